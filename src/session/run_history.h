#pragma once

#include "session/branch_diff.h"
#include "session/branch_tree.h"
#include "session/run_switch.h"

#include <QCoreApplication>

#include <optional>
#include <vector>

namespace flotilla {

/// The states that a run can return to: the actions for Undo and Redo, the branches, and the marks.
///
/// It changes no back end. Its `plan` functions return a RunSwitch; Session restores that state,
/// and then calls commit().
class RunHistory {
    Q_DECLARE_TR_FUNCTIONS(RunHistory)

public:
    RunHistory() = default;
    /// Begins with the actions and branches of an opened run. Undo takes them back one by one.
    explicit RunHistory(LoadedHistory past);

    [[nodiscard]] const BranchesPtr &branches() const { return m_branches.facts(); }
    [[nodiscard]] const BranchFacts &currentBranch() const;
    /// True if the run has a branch with this id, other than the current one.
    [[nodiscard]] bool hasOtherBranch(int id) const { return m_branches.left(id) != nullptr; }
    /// Returns nullptr in the original run, and for a back end without Capabilities::repeats.
    [[nodiscard]] BackendCheckpointPtr parentEndCheckpoint() const;
    [[nodiscard]] bool canUndo() const { return !m_undoableActions.empty(); }
    [[nodiscard]] bool canRedo() const { return !m_redoStack.empty(); }
    /// True if the last click has begun with the action at this place of the recording.
    [[nodiscard]] bool isFirstActionOfLastClick(std::size_t place) const;

    /// Returns the current state of the run, from which its branch can continue later.
    [[nodiscard]] Result<SessionCheckpoint> currentState(Backend &backend,
                                                         const Driver &driver) const;
    /// Returns the state at a place of the current branch. It has no script and no autopilot.
    [[nodiscard]] Result<SessionCheckpoint> stateAt(const RunPlace &place, Backend &backend,
                                                    const Driver &driver) const;

    /// Adds the first action of a click, and so ends the offer of Redo.
    void addAction(UserAction action);
    void addMark(BackendCheckpointPtr checkpoint);
    void nameBranch(int id, const QString &name);
    /// Removes a branch with its descendants. Returns false if the current branch is among them.
    bool removeBranch(int id) { return m_branches.remove(id); }

    /// Returns an error if the run has too many branches.
    [[nodiscard]] Result<RunSwitch> planBranch(SessionCheckpoint from, BranchFacts facts) const;
    /// Returns nothing if the run has no mark with this number, from 0.
    [[nodiscard]] std::optional<Result<RunSwitch>> planBranchAtMark(int mark) const;
    /// Requires hasLeft(id).
    [[nodiscard]] RunSwitch planGoToBranch(int id, bool showsForkPoint) const;
    /// Requires canUndo().
    [[nodiscard]] Result<RunSwitch> planUndo(Backend &backend, const Driver &driver) const;
    /// Requires canRedo().
    [[nodiscard]] RunSwitch planRedo() const;
    /// Simulates the later actions of the parent in the current branch, and requires endOfParent().
    /// The arrival of the plan has the report, and stays at `shown` if that point is unchanged.
    [[nodiscard]] Result<RunSwitch> planRepeat(Backend &backend, const Driver &driver,
                                               const BranchPoint &shown) const;
    /// Records a switch that `backend` has carried out. `left` is the state before the switch.
    void commit(const RunSwitch &done, SessionCheckpoint left, const Backend &backend);

    /// Returns the last switch once, if it was an Undo.
    [[nodiscard]] std::optional<RunSwitch::Undo> takeLastUndo();
    /// Returns the arrival of the last switch once, if it has one.
    [[nodiscard]] std::optional<BranchArrival> takeBranchArrival();
    /// Adds the offers of Undo, Redo and Repeat, the branches and the marks to a snapshot.
    void addToSnapshot(const Backend &backend, Snapshot &now);

private:
    struct Mark {
        BackendCheckpointPtr checkpoint;
        int branch = 0;
    };
    struct RedoEntry {
        SessionCheckpoint state; ///< The run before the Undo.
        RunSwitch::Undo undo;
    };

    // run_history.cpp
    /// Returns the line of the action that Undo takes back, or words for several actions.
    [[nodiscard]] QString lastActionText(const Engine &engine) const;
    void commitUndo(const RunSwitch::Undo &undo, SessionCheckpoint left, Instant now);
    void commitRedo(SessionCheckpoint left);

    // run_history_parent.cpp
    /// Returns the point at which a branch that was just left has parted from the live one.
    [[nodiscard]] BranchArrival arrivalFromChildBranch(int child, const Engine &live) const;
    void addParentDiffToSnapshot(const Engine &engine, Snapshot &now);

    std::vector<UserAction> m_undoableActions;
    std::vector<RedoEntry>
        m_redoStack; ///< The latest is last. An action or another branch empties it.
    BranchTree m_branches;
    std::vector<Mark> m_marks;
    std::optional<BranchDiff>
        m_parentDiff; ///< The gap to the parent; empty until a snapshot needs it.
    std::optional<RunSwitch::Undo> m_lastUndo;
    std::optional<BranchArrival> m_pendingBranchArrival;
};

} // namespace flotilla
