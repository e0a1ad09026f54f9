#include "builtin/run_branches.h"

#include "schedule/pure_engine.h"

#include <QDir>
#include <QFileInfo>

#include <utility>

namespace flotilla {

namespace {

/// A folder that takes no disk, where the system has one.
QString memoryTemplate()
{
    const QFileInfo shared(QStringLiteral("/dev/shm"));
    const QString folder =
        shared.isDir() && shared.isWritable() ? shared.filePath() : QDir::tempPath();
    return folder + QStringLiteral("/flotilla-XXXXXX");
}

/// Asked of the pure engine, so that nothing has changed where it is refused.
Result<Done> tryOut(const Action &act, const EngineCheckpoint &place)
{
    PureEngine there(place);
    auto done = there.start();
    const std::size_t before = there.recording().size();
    if (done)
        if (const auto acted = there.act(act); !acted && there.recording().size() == before)
            return acted.error();
    return done;
}

} // namespace

Result<RunState> RunBranches::relive(const RunRequest &request, const Recording &actions,
                                     const RunPlace &end)
{
    auto played = replay(request.setup, actions, end);
    if (!played)
        return played.error();
    // A correction is the cause of an omission that follows it.
    const auto &[state, omission, correction] = *played;
    const bool isCorrected = !request.filesOfEarlierRaft.isEmpty() && correction
                             && (!omission || correction->at <= omission->at);
    if (!m_deviation)
        m_deviation = isCorrected ? correction : omission;
    return std::move(played->state);
}

RunBranches::NextRun RunBranches::open(const RunRequest &request)
{
    m_deviation.reset();
    m_memory.reset();
    m_epoch = request.options.epoch;
    m_folder = request.options.dataFolder;
    if (request.left)
        return goOn(request.left->state, request.options);
    if (request.goesOnFrom == RunPlace{})
        return LiveRun::make(request.setup, request.options, request.driver);
    const auto state = relive(request, request.lived, request.goesOnFrom);
    return state ? goOn(*state, request.options) : state.error();
}

Result<Done> RunBranches::restore(const RunRequest &request)
{
    tree = request.left ? request.left->branches : BranchTree();
    if (request.left || request.branches.left.empty())
        return Done{};
    std::map<int, RunState> left;
    for (const auto &[id, branch] : request.branches.left) {
        auto state = relive(request, branch.actions, branch.end);
        if (!state)
            return state.error();
        left.emplace(id, *std::move(state));
    }
    tree = BranchTree(request.branches.facts, std::move(left));
    return Done{};
}

void RunBranches::forget()
{
    tree = {};
    m_memory.reset();
}

RunBranches::NextRun RunBranches::goOn(const RunState &state, ClusterOptions options)
{
    options.resume = false;
    options.epoch = ++m_epoch;
    if (!m_folder.isEmpty())
        options.dataFolder = RunDirectory(m_folder).newBranchFolder(m_epoch);
    return LiveRun::goOn(state, options);
}

RunBranches::NextRun RunBranches::begin(const LiveRun &current, const RunState &from,
                                        BranchFacts facts, const Action *act)
{
    if (act)
        if (const auto done = tryOut(*act, *from.checkpoint); !done)
            return done.error();
    auto left = current.stateNow();
    if (!left)
        return left.error();
    auto run = goOn(from, current.options);
    if (run) {
        journal.leave(tree.current(), current.engine());
        tree.begin(*std::move(left), std::move(facts));
    }
    return run;
}

RunBranches::NextRun RunBranches::goTo(int id, const LiveRun &current)
{
    auto left = current.stateNow();
    if (!left)
        return left.error();
    auto run = goOn(*tree.left(id), current.options);
    if (run) {
        journal.leave(tree.current(), current.engine());
        tree.goTo(id, *std::move(left));
    }
    return run;
}

RunBranches::NextRun RunBranches::moveToMemory(const RunState &from, const ClusterOptions &options)
{
    auto memory = std::make_unique<QTemporaryDir>(memoryTemplate());
    const QString onDisk = std::exchange(m_folder, memory->path());
    auto run = goOn(from, options);
    if (run)
        m_memory = std::move(memory);
    else
        m_folder = onDisk;
    return run;
}

} // namespace flotilla
