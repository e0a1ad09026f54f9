#include "gui/files/run_book.h"

#include "servers/data_folder/data_folder.h"

#include <QDateTime>
#include <QDir>
#include <QFileInfo>
#include <QRegularExpression>
#include <QStandardPaths>
#include <QStringList>

#include <algorithm>
#include <utility>

namespace flotilla {

RunSetup plainSetup(std::size_t servers, std::uint64_t seed, std::size_t clients)
{
    RunSetup setup;
    setup.seed = seed;
    setup.options.joinTimeout = Duration::seconds(3); // the window is mostly in slow motion
    for (std::size_t i = 1; i <= clients; ++i)
        setup.clients.push_back(usualClient("C" + std::to_string(i)));
    return resized(setup, servers);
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

namespace {

/// True if time has advanced in `run`, or if the run has a bookmark or a user action.
bool isWorthKeeping(const PastRun &run)
{
    return run.end > Instant{} || !run.bookmarks.empty() || RunDirectory(run.root).hasActions();
}

} // namespace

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

bool RunBook::isLastRunInUse() const
{
    for (const QFileInfo &folder : foldersByLastPlayed())
        if (const auto run = RunDirectory(folder.filePath()).describe(); run && isWorthKeeping(*run))
            return !DataFolder::isFree(run->folder);
    return false;
}

QFileInfoList RunBook::foldersByLastPlayed() const
{
    QFileInfoList folders =
        QDir(m_root).entryInfoList(QDir::Dirs | QDir::NoDotAndDotDot, QDir::Name | QDir::Reversed);
    // Their names are in local time, which may have gone back since.
    const auto played = [](const QFileInfo &folder) {
        return RunDirectory(folder.filePath()).lastPlayed();
    };
    std::ranges::stable_sort(folders, std::greater(), played);
    return folders;
}

std::vector<PastRun> RunBook::pastRuns(std::size_t most) const
{
    std::vector<PastRun> runs;
    for (const QFileInfo &folder : foldersByLastPlayed()) {
        if (runs.size() == most)
            break;
        auto run = RunDirectory(folder.filePath()).describe();
        if (run && isWorthKeeping(*run) && DataFolder::isFree(run->folder))
            runs.push_back(*std::move(run));
    }
    return runs;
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

void RunBook::spare(const QString &folder)
{
    m_spared = folder;
    // m_spared protects the run only in this window. Store a minimal progress too, so that other
    // windows and later starts of the program treat the run as played, and keep it.
    const RunDirectory directory(folder);
    if (const auto run = directory.describe(); run && !isWorthKeeping(*run))
        (void)directory.setProgress(Instant{1}, directory.view());
}

void RunBook::forgetUnlived() const
{
    static const QRegularExpression given(QStringLiteral(R"(^\d{4}-\d\d-\d\d[ \d-]*$)"));
    for (const QString &name :
         QDir(m_root).entryList(QDir::Dirs | QDir::NoDotAndDotDot).filter(given)) {
        const RunDirectory directory(QDir(m_root).filePath(name));
        const auto run = directory.lastPlayed().isValid() ? directory.describe() : std::nullopt;
        if (!run || isWorthKeeping(*run) || QDir(run->root) == QDir(m_spared))
            continue;
        // A folder that is not free has just been begun by another window.
        if (DataFolder::isFree(run->folder) && !directory.hasAdditions())
            QDir(run->root).removeRecursively();
    }
}

} // namespace flotilla
