#pragma once

#include <utility>

#include "session/backend/backend.h"
#include "session/player/driver.h"
#include "session/what_if.h"

#include <set>
#include <span>
#include <vector>

namespace flotilla {

class BranchGap;

/// Repeats the later actions of a branch's parent, at their times and on the same servers. A record
/// does not say which actions were one click, so the parent's state before each action has to tell.
class ActionRepeater {
public:
    /// `live` is the branch, and `driver` its driver right after the branch's last action.
    ActionRepeater(BackendCheckpointPtr parent, const BranchGap &gap, const BranchFacts &branch,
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
    using Reason = RepeatReport::Reason;

    /// Counts the events of a place's time that come before it, for places in ascending order.
    class EventCount {
    public:
        [[nodiscard]] std::uint64_t before(const RunPlace &place, const Recording &actions);

    private:
        RunPlace m_read; ///< its turnsFirst is the sum for that time
    };

    // A number is that of an action in the parent, and `there` the parent's state before it.

    void repeat(Engine &engine, std::size_t number);
    // These return false if the action is not of their kind.
    bool repeatSplitVote(Engine &engine, std::size_t number, const ClusterView &there);
    bool repeatUnsent(Engine &engine, std::size_t number, const ClusterView &there);
    bool repeatMemberChange(Engine &engine, std::size_t number, const ClusterView &there);
    bool repeatStop(Engine &engine, std::size_t number, const ClusterView &there);
    void repeatPlainly(Engine &engine, std::size_t number, Action action,
                       const std::optional<ClusterView> &there);

    /// Tends the changes of members, and adds their outcomes to the report.
    void tendMembers(Engine &engine);
    void finish(Engine &engine);
    /// Applies and counts an action. Returns false if it is refused.
    bool apply(Engine &engine, const Action &action);
    void skip(std::size_t number, Reason reason);
    /// Handles as many events of the current time as the parent had before one of its places.
    void catchUp(Engine &engine, const RunPlace &place);

    /// Returns nothing if the parent's timeline does not reach back so far.
    [[nodiscard]] std::optional<ClusterView> stateBefore(std::size_t number) const;
    /// Returns those of the servers that ran on after this action had removed them, as in a scenario.
    [[nodiscard]] NodeSet leftRunning(std::size_t number, NodeSet leaving) const;

    BackendCheckpointPtr m_parent;
    const EngineState &m_there; ///< at the parent's end
    Driver m_driver;
    Instant m_end;
    std::vector<Action> m_changes; ///< the branch's own actions
    std::vector<RecordedAction> m_actions;
    std::vector<std::size_t> m_numbers;   ///< of these, in the parent
    std::vector<std::uint64_t> m_moments; ///< of the parent's last actions
    std::span<const RecordedAction> m_pending;
    EventCount m_eventsThere;
    EventCount m_eventsHere;
    std::map<NodeId, std::size_t> m_openStops; ///< the parent's, of servers that are members here
    NodeSet m_stopped;                         ///< by the driver, before the parent's stop was due
    std::set<std::pair<std::string, std::uint64_t>> m_external; ///< client and op of each write
    RepeatReport m_report;
};

} // namespace flotilla
