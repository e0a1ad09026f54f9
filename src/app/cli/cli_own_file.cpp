#include "app/cli/cli_own_file.h"

#include "app/cli/cli_verb.h"
#include "app/terminal.h"
#include "core/hash.h"

namespace flotilla {

namespace {

constexpr const char *kChecksumWords = " may replace this file until you edit it. Checksum: ";

QByteArray checksumDigitsOf(const QByteArray &content)
{
    return QByteArray::number(qulonglong{hashOf(content.toStdString())}, 16);
}

} // namespace

QByteArray checksumLineFor(const QByteArray &content, const char *comment)
{
    return comment + QByteArray(" flotilla-cli") + kChecksumWords + checksumDigitsOf(content)
           + '\n';
}

bool isUneditedOutput(const QString &name)
{
    const QByteArray bytes = bytesOfFile(name);
    const qsizetype words = bytes.lastIndexOf(kChecksumWords);
    if (words < 0)
        return false;
    const qsizetype begin = bytes.lastIndexOf('\n', words) + 1;
    const qsizetype end = bytes.indexOf('\n', words) + 1;
    const QByteArray digits = checksumDigitsOf(bytes.left(begin) + bytes.mid(end));
    return bytes.mid(words).startsWith(kChecksumWords + digits + '\n');
}

Result<Done> saveUnnamedOutput(const QString &name, const QByteArray &content, BackupName form)
{
    if (const QFileInfo old(name); !old.isFile() || old.size() == 0 || isUneditedOutput(name))
        return saveOutput(name, content);
    const auto copy = makeBackupCopy(name, form);
    if (!copy)
        return copy.error();
    auto saved = saveOutput(name, content);
    if (saved)
        complain(QStringLiteral("%1 may have had changes of yours, so a copy is kept as %2")
                     .arg(QDir::toNativeSeparators(name), QDir::toNativeSeparators(*copy))
                     .toStdString());
    else
        (void)removeFile(*copy);
    return saved;
}

} // namespace flotilla
