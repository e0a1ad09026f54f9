#pragma once

#include <utility>

#include "session/backend/backend.h"
#include "session/player/driver.h"
#include "session/what_if.h"

#include <set>
#include <span>
#include <vector>

namespace flotilla {

class BranchDiff;

/// Repeats the later actions of a branch's parent in that branch, at the same times and on the same
/// servers. A recording does not say which actions belonged to one click, so this is inferred from
/// the parent's state before each action.
class ActionRepeater {
public:
    /// Prepares to repeat the actions of `parent`. `live` is the engine of the branch, and `driver`
    /// is the branch's driver right after its last action.
    ActionRepeater(BackendCheckpointPtr parent, const BranchDiff &diff, const BranchFacts &branch,
                   const Engine &live, Driver driver);
    ActionRepeater(const ActionRepeater &) = delete;
    ActionRepeater &operator=(const ActionRepeater &) = delete;

    /// Handles one event or action in `engine`, which must start right after the branch's last
    /// action. Returns false once `engine` has reached the end time of the parent or of the branch,
    /// whichever is later.
    bool playNext(Engine &engine);
    [[nodiscard]] const RepeatReport &report() const { return m_report; }
    /// Returns the driver, which tracks the membership changes that are not committed yet.
    [[nodiscard]] const Driver &driver() const { return m_driver; }

private:
    using SkipReason = RepeatReport::SkipReason;

    /// Counts the events that precede a place and have the same time. Places must be passed in
    /// ascending order.
    class SameTimeEventCounter {
    public:
        [[nodiscard]] std::uint64_t countBefore(const RunPlace &place, const Recording &actions);

    private:
        /// The position up to which the actions have been read. Its `turnsFirst` is the sum over
        /// all actions read that happened at its time `at`.
        RunPlace m_countedUpTo;
    };

    // In the following functions, `number` is the index of an action in the parent's recording, and
    // `inParent` is the parent's state before that action.

    void repeat(Engine &engine, std::size_t number);
    // The next four functions return false if the action is not of the kind that they handle.
    bool repeatSplitVote(Engine &engine, std::size_t number, const ClusterView &inParent);
    bool repeatDropAfterCrash(Engine &engine, std::size_t number, const ClusterView &inParent);
    bool repeatMemberChange(Engine &engine, std::size_t number, const ClusterView &inParent);
    bool repeatStopOfRemovedServer(Engine &engine, std::size_t number, const ClusterView &inParent);
    void repeatOrdinaryAction(Engine &engine, std::size_t number, Action action,
                              const std::optional<ClusterView> &inParent);

    /// Advances the membership changes, and adds their outcomes to the report.
    void advanceMemberChanges(Engine &engine);
    void finish(Engine &engine);
    /// Applies and counts an action. Returns false if it is refused.
    bool apply(Engine &engine, const Action &action);
    void skip(std::size_t number, SkipReason reason);
    /// Handles events of the current time until the branch has had as many as the parent had before
    /// `place`.
    void catchUpOnEvents(Engine &engine, const RunPlace &place);

    /// Returns the parent's state before an action, or nothing if its timeline does not reach back
    /// that far.
    [[nodiscard]] std::optional<ClusterView> parentStateBefore(std::size_t number) const;
    /// Returns the servers of `leaving` that kept running in the parent after the action had
    /// removed them from the cluster. That happens in a scenario, where removed servers are not
    /// stopped automatically.
    [[nodiscard]] NodeSet removedServersRunningInParent(std::size_t number, NodeSet leaving) const;

    BackendCheckpointPtr m_parentCheckpoint;
    const EngineState &m_parentEndState; ///< The state at the end of the parent.
    Driver m_driver;
    Instant m_endTime;
    std::vector<Action> m_branchOnlyActions; ///< The actions that only the branch has.
    std::vector<RecordedAction> m_actionsToRepeat;
    /// For each of m_actionsToRepeat, its index in the parent's recording.
    std::vector<std::size_t> m_actionIndexesInParent;
    /// The moment numbers of the parent's actions, as far back as its timeline reaches.
    std::vector<std::uint64_t> m_parentActionMoments;
    std::span<const RecordedAction> m_pendingActions;
    SameTimeEventCounter m_parentEventCounter;
    SameTimeEventCounter m_branchEventCounter;
    /// Servers that the parent stopped after their removal, but that are still members in the
    /// branch, each with the index of the parent's action.
    std::map<NodeId, std::size_t> m_deferredServerStops;
    /// Removed servers that the driver has stopped before the parent's action for that was due.
    NodeSet m_serversStoppedEarly;
    /// The client and the operation number of each repeated write of an external client.
    std::set<std::pair<std::string, std::uint64_t>> m_externalWrites;
    RepeatReport m_report;
};

} // namespace flotilla
