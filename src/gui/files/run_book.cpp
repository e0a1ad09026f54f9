#include "gui/files/run_book.h"

#include "scenario/recording.h"
#include "storage/data_folder.h"
#include "storage/journal.h"
#include "storage/run_folder.h"
#include "store/ledger_file.h"

#include <QDateTime>
#include <QDir>
#include <QFileInfo>
#include <QSettings>
#include <QStandardPaths>
#include <QStringList>

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

// In run.ini.
const QString kBookmark = QStringLiteral("bookmark");
const QString kAt = QStringLiteral("at");
const QString kCaption = QStringLiteral("caption");

QString iniOf(const QString &folder)
{
    return QDir(folder).filePath(QStringLiteral("run.ini"));
}

/// True if entries have been committed in the run. A damaged mark says neither, and counts as yes.
bool hasCommitted(const QString &folder)
{
    return WrittenMark(QDir(folder).filePath(LedgerFile::fileName())).read().value_or(1) > 0;
}

std::vector<RunBookmark> bookmarksIn(const QString &root)
{
    QSettings ini(iniOf(root), QSettings::IniFormat);
    std::vector<RunBookmark> bookmarks;
    const int count = ini.beginReadArray(kBookmark);
    for (int i = 0; i < count; ++i) {
        ini.setArrayIndex(i);
        bookmarks.push_back({Instant{ini.value(kAt).toLongLong()}, ini.value(kCaption).toString()});
    }
    return bookmarks;
}

} // namespace

RunSetup plainSetup(std::size_t servers, std::uint64_t seed, std::size_t clients)
{
    QStringList serverNames, clientNames;
    for (std::size_t i = 1; i <= servers; ++i)
        serverNames << QStringLiteral("S%1").arg(i);
    for (std::size_t i = 1; i <= clients; ++i)
        clientNames << QStringLiteral("C%1").arg(i);
    RunSetup setup = setupOf(serverNames, clientNames, seed);
    setup.options.snapshotCatchUp = setup.options.quietWhenRemoved = true;
    setup.options.joinTimeout = Duration::seconds(3); // the window is mostly in slow motion
    for (ServerSetup &server : setup.servers)
        server.options = setup.options;
    return setup;
}

RunSetup resized(const RunSetup &setup, std::size_t servers)
{
    RunSetup result;
    result.seed = setup.seed;
    result.options = setup.options;
    result.invariants = setup.invariants;
    result.links.setTraits(setup.links.commonTraits());
    for (std::size_t i = 0; i < servers; ++i) {
        ServerSetup server;
        if (i < setup.servers.size()) {
            server.name = setup.servers[i].name;
            server.options = setup.servers[i].options;
        } else {
            std::size_t number = i + 1;
            const Names taken = result.names();
            while (taken.find("S" + std::to_string(number)))
                ++number;
            server.name = "S" + std::to_string(number);
            server.options = result.servers.empty() ? setup.options : result.servers.back().options;
        }
        result.voters.insert(Names::serverId(i));
        result.servers.push_back(std::move(server));
    }
    for (ClientSetup client : setup.clients) {
        if (client.at.value >= servers)
            client.at = Names::serverId(0);
        result.clients.push_back(std::move(client));
    }
    return result;
}

RunBook::RunBook(QString root) : m_root(std::move(root)) {}

QString RunBook::usualRoot()
{
    return QStandardPaths::writableLocation(QStandardPaths::AppLocalDataLocation)
           + QStringLiteral("/runs");
}

std::optional<PastRun> RunBook::lastRun() const
{
    std::vector<PastRun> last = pastRuns(1);
    return last.empty() ? std::nullopt : std::optional(std::move(last.front()));
}

std::vector<PastRun> RunBook::pastRuns(std::size_t most) const
{
    QFileInfoList folders =
        QDir(m_root).entryInfoList(QDir::Dirs | QDir::NoDotAndDotDot, QDir::Name | QDir::Reversed);
    // Their names are in local time, which may have gone back since.
    const auto played = [](const QFileInfo &folder) {
        return QFileInfo(iniOf(folder.filePath())).lastModified();
    };
    std::stable_sort(folders.begin(), folders.end(),
                     [&](const QFileInfo &a, const QFileInfo &b) { return played(a) > played(b); });
    std::vector<PastRun> runs;
    for (const QFileInfo &folder : folders) {
        if (runs.size() == most)
            break;
        auto run = runIn(folder.filePath());
        if (run && run->lived.micros > 0 && DataFolder::isFree(run->folder))
            runs.push_back(*std::move(run));
    }
    return runs;
}

std::optional<PastRun> RunBook::runIn(const QString &root)
{
    const QSettings ini(iniOf(root), QSettings::IniFormat);
    const QString folder = liveFolder(root, ini.value(QStringLiteral("branch")).toString());
    auto setup = storedSetup(root, folder, ini.value(QStringLiteral("setup")).toString().toUtf8());
    if (!setup)
        return std::nullopt;
    const Instant told{ini.value(QStringLiteral("lived"), 0).toLongLong()};
    const Instant lived = std::max(told, endOfJournal(root).value_or(Instant{}));
    return PastRun{root, folder, *std::move(setup),
                   hasCommitted(folder) ? std::max(lived, Instant{1}) : lived, bookmarksIn(root)};
}

QString RunBook::newFolder()
{
    const QString stem =
        QDateTime::currentDateTime().toString(QStringLiteral("yyyy-MM-dd HH-mm-ss-zzz"));
    QString folder = QDir(m_root).filePath(stem);
    for (int i = 2; QFileInfo::exists(folder) || m_given.contains(folder); ++i)
        folder = QDir(m_root).filePath(QStringLiteral("%1 %2").arg(stem).arg(i));
    m_given << folder;
    return folder;
}

void RunBook::begin(const QString &folder, const RunSetup &setup)
{
    if (folder.isEmpty())
        return; // a run that leaves nothing behind
    QDir().mkpath(folder);
    QSettings ini(iniOf(folder), QSettings::IniFormat);
    ini.setValue(QStringLiteral("setup"), setUpLinesOf(setup));
}

void RunBook::note(const QString &folder, const QString &goesOn, Instant lived)
{
    if (!QFileInfo::exists(iniOf(folder)))
        return;
    QSettings ini(iniOf(folder), QSettings::IniFormat);
    ini.setValue(QStringLiteral("branch"), QDir(folder).relativeFilePath(goesOn));
    ini.setValue(QStringLiteral("lived"), QVariant::fromValue(lived.micros));
}

void RunBook::note(const QString &folder, const std::vector<RunBookmark> &bookmarks)
{
    QSettings ini(iniOf(folder), QSettings::IniFormat);
    if (!QFileInfo::exists(ini.fileName())
        || (bookmarks.empty() && !ini.childGroups().contains(kBookmark)))
        return;
    ini.remove(kBookmark);
    ini.beginWriteArray(kBookmark);
    for (std::size_t i = 0; i < bookmarks.size(); ++i) {
        ini.setArrayIndex(static_cast<int>(i));
        ini.setValue(kAt, QVariant::fromValue(bookmarks[i].at.micros));
        ini.setValue(kCaption, bookmarks[i].caption);
    }
    ini.endArray();
}

void RunBook::forgetUnlived() const
{
    for (const QString &name : QDir(m_root).entryList(QDir::Dirs | QDir::NoDotAndDotDot)) {
        const QString folder = QDir(m_root).filePath(name);
        const auto run = QFileInfo::exists(iniOf(folder)) ? runIn(folder) : std::nullopt;
        if (!run || run->lived.micros > 0)
            continue;
        if (DataFolder::isFree(run->folder)) // else another window has just begun it
            QDir(folder).removeRecursively();
    }
}

} // namespace flotilla
