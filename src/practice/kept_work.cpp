#include "practice/kept_work.h"

#include "formats/files/held_files.h"

#include <QCryptographicHash>
#include <QDir>
#include <QFile>
#include <QRegularExpression>
#include <QStandardPaths>
#include <QUuid>

#include <tuple>
#include <utility>

namespace flotilla {

namespace {

constexpr QLatin1StringView kWorkSuffix(".work");

bool insertIfHigherRank(KeptWork::Items &items, const QString &key, const KeptWork::Item &item)
{
    const auto old = items.constFind(key);
    if (old != items.cend() && std::tie(old->rank, old->text) >= std::tie(item.rank, item.text))
        return false;
    items.insert(key, item);
    return true;
}

QByteArray workFileLine(const QString &key, const KeptWork::Item &item)
{
    constexpr qsizetype kDigits = 8;
    const QByteArray line = key.toUtf8().toPercentEncoding("/") + ' '
                            + QByteArray::number(item.rank) + ' '
                            + item.text.toUtf8().toPercentEncoding(",;[]:") + ' ';
    return line + QCryptographicHash::hash(line, QCryptographicHash::Sha256).toHex().left(kDigits);
}

QByteArray workFileTrailer(qsizetype items)
{
    return "flotilla-work/1 " + QByteArray::number(items);
}

/// Parses a work file, and adds the items with a valid checksum to `items`. Returns false if a line
/// is damaged or missing.
bool readWorkLines(QByteArray content, KeptWork::Items &items)
{
    const QByteArrayList lines = content.replace('\r', "").trimmed().split('\n');
    qsizetype right = 0;
    for (const QByteArray &line : lines) {
        const QByteArrayList words = line.split(' ');
        const auto textAt = [&](qsizetype place) {
            return QString::fromUtf8(QByteArray::fromPercentEncoding(words.value(place)));
        };
        if (const KeptWork::Item item{words.value(1).toLongLong(), textAt(2)};
            line == workFileLine(textAt(0), item)) {
            insertIfHigherRank(items, textAt(0), item);
            ++right;
        }
    }
    return lines.size() == right + 1 && lines.last() == workFileTrailer(right);
}

/// Returns the contents of a work file, or an empty array if it cannot be opened. Retries, because
/// Windows refuses to open a file while another process renames or deletes it.
QByteArray bytesOfWorkFile(const QString &name)
{
    QFile file(name);
    retryWhileLocked([&] { return file.open(QIODevice::ReadOnly) || !QFile::exists(name); });
    return file.isOpen() ? file.readAll() : QByteArray();
}

/// True if `file` has a name that write() generates. Other .work files, such as a user's backup
/// copies, are read but never deleted or renamed.
bool hasGeneratedName(const QString &file)
{
    static const QRegularExpression given(QStringLiteral("^[0-9a-f]{32}$"));
    return QFileInfo(file).completeBaseName().contains(given);
}

QStringList workFiles()
{
    const QDir folder(KeptWork::folder());
    QStringList files;
    for (const QString &name : folder.entryList({QStringLiteral("*") + kWorkSuffix}, QDir::Files))
        files << folder.filePath(name);
    return files;
}

} // namespace

KeptWork &KeptWork::instance()
{
    static KeptWork work;
    return work;
}

QString KeptWork::folder()
{
    return QStandardPaths::writableLocation(QStandardPaths::AppDataLocation)
           + QStringLiteral("/work");
}

KeptWork::Items KeptWork::items(const QString &prefix)
{
    read();
    Items found;
    for (const Items &part : {m_storedItems, m_unsavedItems})
        for (auto each = part.lowerBound(prefix);
             each != part.cend() && each.key().startsWith(prefix); ++each)
            insertIfHigherRank(found, each.key(), each.value());
    return found;
}

std::optional<KeptWork::Item> KeptWork::item(const QString &key)
{
    const Items found = items(key);
    return found.contains(key) ? std::optional(found[key]) : std::nullopt;
}

bool KeptWork::putUnlessOutranked(const QString &key, const Item &item)
{
    Items known = items(key);
    return insertIfHigherRank(known, key, item) && insertIfHigherRank(m_unsavedItems, key, item);
}

bool KeptWork::store()
{
    const Result<Done> written = m_unsavedItems.isEmpty() ? Done{} : write();
    const bool wasStored = m_storeError.isEmpty();
    m_storeError = written ? QString() : whyUnsaved(written);
    if (!written && wasStored)
        Q_EMIT storageProblemOccurred();
    return written.ok();
}

QStringList KeptWork::takeDamagedFiles()
{
    return std::exchange(m_untakenDamagedFiles, {});
}

void KeptWork::reportDamagedFile(const QString &file)
{
    if (m_knownDamagedFiles.contains(file))
        return;
    m_knownDamagedFiles << file;
    m_untakenDamagedFiles << file;
    Q_EMIT storageProblemOccurred();
}

void KeptWork::read()
{
    // Another window may replace a file between listing and reading, so try again if the list of
    // files has changed.
    constexpr int kMostAttempts = 100;
    for (int attempt = 0; attempt < kMostAttempts; ++attempt) {
        QStringList listed = workFiles();
        if (listed == m_filesAtLastRead)
            return;
        m_filesAtLastRead = std::move(listed);
        m_intactFiles.clear();
        m_storedItems.clear();
        for (const QString &file : std::as_const(m_filesAtLastRead)) {
            if (readWorkLines(bytesOfWorkFile(file), m_storedItems))
                m_intactFiles << file;
            else if (QFile::exists(file) && hasGeneratedName(file))
                reportDamagedFile(file);
        }
    }
}

/// Writes all items to a new file, and then cleans up the files that they were read from. Intact
/// files are deleted, and damaged ones are renamed if they can be opened. Files that fail
/// hasGeneratedName() are kept. No lock is needed: a file is never modified, and is deleted only
/// after a new file has its items.
Result<Done> KeptWork::write()
{
    const Items all = items();
    QByteArray content;
    for (auto each = all.cbegin(); each != all.cend(); ++each)
        content += workFileLine(each.key(), each.value()) + '\n';
    const QString name =
        QDir(folder()).filePath(QUuid::createUuid().toString(QUuid::Id128) + kWorkSuffix);
    if (!QDir().mkpath(folder()))
        return fileError(tr("the folder cannot be created"));
    if (auto saved = saveFile(name, content + workFileTrailer(all.size()) + '\n'); !saved)
        return saved;
    m_unsavedItems.clear();
    syncPath(folder());
    for (const QString &file : std::as_const(m_filesAtLastRead)) {
        if (!hasGeneratedName(file))
            continue;
        if (m_intactFiles.contains(file))
            (void)removeFile(file);
        // A file that cannot be opened is left alone; it may be intact, and readable later.
        else if (QFile(file).open(QIODevice::ReadOnly))
            (void)renamePath(file, file + QStringLiteral("-damaged"));
    }
    return Done{};
}

} // namespace flotilla
