#pragma once

#include "builtin/branch_tree.h"
#include "builtin/replay.h"
#include "session/run_request.h"
#include "storage/journal.h"

#include <QTemporaryDir>

#include <memory>

namespace flotilla {

/// A run as it stood when it gave way to another or had to stop, with its branches and what drives it.
struct LeftRun {
    RunState state;
    BranchTree branches;
    RunSetup begun; ///< how it began
};

/// The branches of a run. The servers of each have a folder and an epoch of their own, so that one can begin
/// before the one before it has ended.
class RunBranches {
public:
    using NextRun = Result<std::unique_ptr<LiveRun>>;

    /// Makes and starts the first live run of a request.
    [[nodiscard]] NextRun open(const RunRequest &request);
    /// Takes over the branches of an earlier life of the run. If they can't be read, the run has one.
    Result<Done> restore(const RunRequest &request);
    /// Returns where the opened run, or else one of its branches, first may differ from its record.
    [[nodiscard]] const std::optional<Deviation> &deviation() const { return m_deviation; }
    void forget();

    /// Makes and starts the run of a new branch, which goes on from a place of the current one.
    /// act: what it begins with; refused if it can't be done there.
    [[nodiscard]] NextRun begin(const LiveRun &current, const RunState &from, BranchFacts facts,
                                const Action *act);
    /// The same for a branch that was left.
    [[nodiscard]] NextRun goTo(int id, const LiveRun &current);
    /// Makes and starts the run again with its files in memory.
    [[nodiscard]] NextRun moveToMemory(const RunState &from, const ClusterOptions &options);
    [[nodiscard]] bool isInMemory() const { return m_memory != nullptr; }

    BranchTree tree;
    Journal journal;

private:
    [[nodiscard]] Result<RunState> relive(const RunRequest &request, const Recording &actions,
                                          const RunPlace &end);
    [[nodiscard]] NextRun goOn(const RunState &state, ClusterOptions options);

    QString m_folder;                        ///< of the first of them; "": a temporary one each
    std::uint32_t m_epoch = 1;               ///< of the last one that began
    std::unique_ptr<QTemporaryDir> m_memory; ///< where the files go since those on the disk failed
    std::optional<Deviation> m_deviation;
};

} // namespace flotilla
