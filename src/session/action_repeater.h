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

/// Repeats the later actions of a branch's parent, at their times and on the same servers. A record
/// does not say which actions were one click, so the parent's state before each action has to tell.
class ActionRepeater {
public:
    /// `live` is the branch, and `driver` its driver right after the branch's last action.
    ActionRepeater(BackendCheckpointPtr parent, const BranchDiff &diff, const BranchFacts &branch,
                   const Engine &live, Driver driver);
    ActionRepeater(const ActionRepeater &) = delete;
    ActionRepeater &operator=(const ActionRepeater &) = delete;

    /// Handles one event or action. Returns false when the ends of both branches are reached.
    /// engine: begins right after the last action of the branch.
    bool playNext(Engine &engine);
    [[nodiscard]] const RepeatReport &report() const { return m_report; }
    /// Returns the driver that follows the changes of members which are not committed yet.
    [[nodiscard]] const Driver &driver() const { return m_driver; }

private:
    using SkipReason = RepeatReport::SkipReason;

    /// Counts the events of a place's time that come before it, for places in ascending order.
    class SameTimeEventCounter {
    public:
        [[nodiscard]] std::uint64_t countBefore(const RunPlace &place, const Recording &actions);

    private:
        RunPlace m_countedUpTo; ///< its turnsFirst is the sum for that time
    };

    // A number is that of an action in the parent, and `there` the parent's state before it.

    void repeat(Engine &engine, std::size_t number);
    // These return false if the action is not of their kind.
    bool repeatSplitVote(Engine &engine, std::size_t number, const ClusterView &inParent);
    bool repeatDropAfterCrash(Engine &engine, std::size_t number, const ClusterView &inParent);
    bool repeatMemberChange(Engine &engine, std::size_t number, const ClusterView &inParent);
    bool repeatStopOfRemovedServer(Engine &engine, std::size_t number, const ClusterView &inParent);
    void repeatOrdinaryAction(Engine &engine, std::size_t number, Action action,
                              const std::optional<ClusterView> &inParent);

    /// Tends the changes of members, and adds their outcomes to the report.
    void advanceMemberChanges(Engine &engine);
    void finish(Engine &engine);
    /// Applies and counts an action. Returns false if it is refused.
    bool apply(Engine &engine, const Action &action);
    void skip(std::size_t number, SkipReason reason);
    /// Handles as many events of the current time as the parent had before one of its places.
    void catchUpOnEvents(Engine &engine, const RunPlace &place);

    /// Returns nothing if the parent's timeline does not reach back so far.
    [[nodiscard]] std::optional<ClusterView> parentStateBefore(std::size_t number) const;
    /// Returns those of the servers that ran on after this action had removed them, as in a scenario.
    [[nodiscard]] NodeSet removedServersRunningInParent(std::size_t number, NodeSet leaving) const;

    BackendCheckpointPtr m_parentCheckpoint;
    const EngineState &m_parentEndState; ///< at the parent's end
    Driver m_driver;
    Instant m_endTime;
    std::vector<Action> m_branchOnlyActions; ///< the branch's own actions
    std::vector<RecordedAction> m_actionsToRepeat;
    std::vector<std::size_t> m_actionIndexesInParent; ///< of these, in the parent
    std::vector<std::uint64_t> m_parentActionMoments; ///< of the parent's last actions
    std::span<const RecordedAction> m_pendingActions;
    SameTimeEventCounter m_parentEventCounter;
    SameTimeEventCounter m_branchEventCounter;
    std::map<NodeId, std::size_t>
        m_deferredServerStops;     ///< the parent's, of servers that are members here
    NodeSet m_serversStoppedEarly; ///< by the driver, before the parent's stop was due
    std::set<std::pair<std::string, std::uint64_t>>
        m_externalWrites; ///< client and op of each write
    RepeatReport m_report;
};

} // namespace flotilla
