#include "formats/files/held_files.h"
#include "formats/input/file_kind.h"
#include "formats/input/input_file.h"
#include "formats/input/text_input.h"
#include "formats/situation/situation_text.h"

#include <QCoreApplication>
#include <QDir>

#include <cstdio>

namespace flotilla::situation {

namespace {

struct TableFileWords {
    Q_DECLARE_TR_FUNCTIONS(TableFileWords)
};

Error unreadableTableError(const QString &fileName, const QString &why)
{
    return inputError(
        TableFileWords::tr("%1 cannot be read: %2. Name a text file with a table of logs.")
            .arg(QDir::toNativeSeparators(fileName), why));
}

Result<QByteArray> bytesOfTable(const QString &fileName)
{
    constexpr qsizetype kMostBytes = 4 * kMostTableTextLength;
    InputFile file(fileName);
    if (!(fileName == u"-" ? file.open(stdin, QIODevice::ReadOnly)
                           : file.open(QIODevice::ReadOnly)))
        return unreadableTableError(fileName, file.errorString());
    QByteArray bytes = file.read(kMostBytes + 1);
    if (bytes.size() > kMostBytes)
        return tableTooLongError();
    return bytes;
}

} // namespace

Result<QString> loadText(const QString &fileName)
{
    const auto bytes = bytesOfTable(fileName);
    if (!bytes)
        return bytes.error();
    const QString name =
        fileName == u"-" ? QStringLiteral("stdin") : QDir::toNativeSeparators(fileName);
    auto text = decodeText(name, *bytes);
    if (!text && kindOf(bytes->left(kSniffedBytes)).hasSignature)
        return unreadableTableError(fileName, TableFileWords::tr("it is not text"));
    return text;
}

bool isTableFile(const QString &fileName)
{
    const auto text = loadText(fileName);
    if (!text)
        return false;
    const auto reading = readSituation(*text);
    return isTable(*text) || (reading && reading->situation.rows.size() > 1);
}

} // namespace flotilla::situation
