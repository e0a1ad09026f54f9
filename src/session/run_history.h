#pragma once

#include "session/branch_comparison.h"
#include "session/branch_diff.h"
#include "session/branch_tree.h"
#include "session/run_switch.h"

#include <QCoreApplication>

#include <optional>
#include <vector>

namespace flotilla {

/// Keeps the states that a run can return to: the actions for Undo and Redo, the branches, and the
/// marks.
///
/// It never changes the state of a back end. Functions such as planUndo() return a RunSwitch;
/// Session restores that state, and then calls commit().
class RunHistory {
    Q_DECLARE_TR_FUNCTIONS(RunHistory)

public:
    RunHistory() = default;
    /// Creates the history of an opened run, with its actions and branches. Undo takes these
    /// actions back one by one.
    explicit RunHistory(LoadedHistory past);

    [[nodiscard]] const BranchesPtr &branches() const { return m_branches.facts(); }
    [[nodiscard]] const BranchFacts &currentBranch() const;
    /// True if the run has a branch with this id, other than the current one.
    [[nodiscard]] bool hasOtherBranch(int id) const { return m_branches.left(id) != nullptr; }
    /// Returns the end state of the current branch's parent. Returns nullptr if there is no parent,
    /// or if the back end lacks Capabilities::repeats.
    [[nodiscard]] BackendCheckpointPtr parentEndCheckpoint() const;
    [[nodiscard]] bool canUndo() const { return !m_undoableActions.empty(); }
    [[nodiscard]] bool canRedo() const { return !m_redoStack.empty(); }
    /// True if the click that Undo would take back began with the action at index `place` of the
    /// recording.
    [[nodiscard]] bool isFirstActionOfLastClick(std::size_t place) const;

    /// Returns the current state of the run, from which its branch can continue later. Without
    /// Capabilities::repeats, the result holds only the timeline, for viewing.
    [[nodiscard]] Result<SessionCheckpoint> currentState(Backend &backend,
                                                         const Driver &driver) const;
    /// Returns the state at `place` in the current branch, with a driver that has no script and no
    /// autopilot.
    [[nodiscard]] Result<SessionCheckpoint> stateAt(const RunPlace &place, Backend &backend,
                                                    const Driver &driver) const;

    /// Prepares to compare the branch `id` with its parent, which must exist. Requires
    /// Capabilities::repeats.
    [[nodiscard]] Result<BranchComparisonPtr> comparisonWithParent(int id, Backend &backend,
                                                                   const Driver &driver) const;
    /// True if one of the first `actionCount` actions of `live` is a setting that the parent branch
    /// lacks.
    [[nodiscard]] bool hasOwnSettingAmong(std::size_t actionCount, const Engine &live) const;

    /// Makes a click undoable by adding its first action, and clears the Redo stack.
    void addAction(UserAction action);
    void addMark(BackendCheckpointPtr checkpoint);
    void nameBranch(int id, const QString &name);
    /// Sets BranchFacts::isDeleted. Has no effect on the current branch and its ancestors.
    void setBranchDeleted(int id, bool isDeleted);
    /// Restores a branch if its deletion is what Undo takes back next. Otherwise returns false.
    bool undoDeletion();
    /// Deletes a branch again if its restoration is what Redo takes back next. Otherwise returns
    /// false.
    bool redoDeletion();
    /// Removes a branch with its descendants. Returns false if the current branch is among them.
    bool removeBranch(int id);

    /// Plans a new branch that starts at `from`. Returns an error if the run has too many branches.
    [[nodiscard]] Result<RunSwitch> planBranch(SessionCheckpoint from, BranchFacts facts) const;
    /// Plans a new branch that starts at a mark, counted from 0. Returns nothing if there is no
    /// such mark.
    [[nodiscard]] std::optional<Result<RunSwitch>> planBranchAtMark(int mark) const;
    /// Plans a switch to the branch `id`. Requires hasOtherBranch(id).
    [[nodiscard]] RunSwitch planGoToBranch(int id, bool showsForkPoint) const;
    /// Plans to take back the last click. Requires canUndo().
    [[nodiscard]] Result<RunSwitch> planUndo(Backend &backend, const Driver &driver) const;
    /// Plans to restore the state before the last Undo. Requires canRedo().
    [[nodiscard]] RunSwitch planRedo() const;
    /// Plans a Repeat: simulates the later actions of the parent branch in the current branch.
    /// Requires parentEndCheckpoint(). `shown` is the point that the window shows now. The plan's
    /// BranchArrival holds the RepeatReport, and a point at the same time in the new timeline.
    [[nodiscard]] Result<RunSwitch> planRepeat(Backend &backend, const Driver &driver,
                                               const BranchPoint &shown) const;
    /// Records a switch that `backend` has carried out. `left` is the state before the switch.
    void commit(const RunSwitch &done, SessionCheckpoint left, const Backend &backend);

    /// Returns the latest Undo that was committed since the last call, if there is one.
    [[nodiscard]] std::optional<RunSwitch::Undo> takeLastUndo();
    /// Returns what the window should show after a Repeat, or after a return to the point at which
    /// a branch forked. Returns nothing if neither was committed since the last call.
    [[nodiscard]] std::optional<BranchArrival> takeBranchArrival();
    /// Fills in the fields of `now` that describe the branches, the marks, and what Undo, Redo and
    /// Repeat would do.
    void addToSnapshot(const Backend &backend, Snapshot &now);

private:
    struct Mark {
        BackendCheckpointPtr checkpoint;
        int branch = 0;
    };
    struct RedoEntry {
        SessionCheckpoint state; ///< The run before the Undo.
        RunSwitch::Undo undo;
        /// If not 0, the Undo has only restored this branch, and `state` is empty.
        int restoredBranch = 0;
    };
    struct Deletion {
        int branch = 0;
        std::size_t serial = 0; ///< See UserAction::serial.
    };

    // run_history.cpp
    /// Returns the branch that the user has deleted last, if that was after the last click of the
    /// current branch. Otherwise returns 0.
    [[nodiscard]] int branchToRestore() const;
    /// Describes what Undo would take back. For a click, this is the scenario line of its main
    /// action. For a Repeat, it is a fixed phrase.
    [[nodiscard]] QString lastActionText(const Engine &engine) const;
    void commitUndo(const RunSwitch::Undo &undo, SessionCheckpoint left, Instant now);
    void commitRedo(SessionCheckpoint left);

    // run_history_parent.cpp
    /// Returns the point at which the branch `child` forked from the live branch, and the work that
    /// only `child` has.
    [[nodiscard]] BranchArrival arrivalFromChildBranch(int child, const Engine &live) const;
    /// True if a Repeat would apply at least one action. `diff` compares the current branch with
    /// its parent.
    [[nodiscard]] bool canRepeatAnAction(const BranchDiff &diff, Backend &backend,
                                         const Driver &driver) const;
    void addParentDiffToSnapshot(const Engine &engine, Snapshot &now);

    std::vector<UserAction> m_undoableActions;
    /// The states that Redo can restore, with the latest Undo last. A new undoable action, a
    /// Repeat, or starting or choosing another branch clears the stack.
    std::vector<RedoEntry> m_redoStack;
    std::vector<Deletion> m_deletions; ///< The branches that can be restored, the latest last.
    std::size_t m_lastSerial = 0;
    BranchTree m_branches;
    std::vector<Mark> m_marks;
    /// The difference from the parent branch; empty until a snapshot needs it.
    std::optional<BranchDiff> m_parentDiff;
    std::optional<RunSwitch::Undo> m_lastUndo;
    std::optional<BranchArrival> m_pendingBranchArrival;
};

} // namespace flotilla
