#include "formats/files/held_files.h"
#include "formats/input/input_file.h"
#include "formats/input/text_input.h"
#include "formats/situation/situation_text.h"

#include <QCoreApplication>
#include <QDir>
#include <QStringDecoder>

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

/// Returns the content of `fileName`. UTF-16 and UTF-32 are converted to UTF-8, and other bytes
/// stay as they are.
Result<QByteArray> bytesOfTable(const QString &fileName)
{
    constexpr qsizetype kMostBytes = 4 * kMostTableTextLength;
    InputFile file(fileName);
    if (!(fileName == u"-" ? file.open(stdin, QIODevice::ReadOnly)
                           : file.open(QIODevice::ReadOnly)))
        return unreadableTableError(fileName, file.errorString());
    const QByteArray bytes = file.read(kMostBytes + 1);
    if (bytes.size() > kMostBytes)
        return tableTooLongError();
    const auto text = utf8Of(bytes);
    if (!text || text->contains('\0'))
        return unreadableTableError(fileName, TableFileWords::tr("it is not text"));
    return *text;
}

/// Decodes `bytes` as UTF-8, and each line that is not UTF-8 as Windows-1252. In other code pages
/// the letters come out wrong, but they are still letters.
QString withAnsiLines(const QByteArray &bytes)
{
    // Windows-1252 differs from Latin-1 in 0x80 to 0x9f. An unassigned byte becomes a letter.
    constexpr QStringView kFrom0x80 = u"€Ł‚ƒ„…†‡ˆ‰Š‹ŒŤŽŹł‘’“”•–—˜™š›œťžŸ";
    QStringList lines;
    for (const QByteArray &line : bytes.split('\n')) {
        QStringDecoder decoder(QStringDecoder::Utf8, QStringDecoder::Flag::Stateless);
        QString text = decoder.decode(line);
        if (decoder.hasError()) {
            text = QString::fromLatin1(line);
            for (QChar &character : text)
                if (const int place = character.unicode() - 0x80;
                    place >= 0 && place < kFrom0x80.size())
                    character = kFrom0x80[place];
        }
        lines << text;
    }
    return lines.join(u'\n');
}

/// True if both texts give the same logs, or the same error.
bool areReadAlike(const QString &one, const QString &other)
{
    const auto first = readSituation(one);
    const auto second = readSituation(other);
    if (first && second)
        return first->situation == second->situation;
    return !first && !second && first.error().message == second.error().message;
}

} // namespace

Result<QString> loadText(const QString &fileName)
{
    const auto bytes = bytesOfTable(fileName);
    if (!bytes)
        return bytes.error();
    QString text = QString::fromUtf8(*bytes);
    // A byte that is not UTF-8 splits a name, which can turn a server's row into prose.
    if (const QString ansi = withAnsiLines(*bytes); ansi != text && !areReadAlike(text, ansi))
        return inputError(
            TableFileWords::tr("%1 is not in UTF-8, but probably in Windows' ANSI encoding, so "
                               "some of its servers cannot be read. Save it as UTF-8.")
                .arg(QDir::toNativeSeparators(fileName)));
    return text;
}

bool isTableFile(const QString &fileName)
{
    const auto bytes = bytesOfTable(fileName);
    return bytes && (isTable(QString::fromUtf8(*bytes)) || isTable(withAnsiLines(*bytes)));
}

} // namespace flotilla::situation
