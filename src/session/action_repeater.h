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

/// Carries out a Repeat: takes the actions that the parent branch has after the fork, and applies
/// them in the current branch. As far as possible, they keep their times and their servers.
///
/// One click of the user, such as "cause a split vote", can consist of several actions, and the
/// recording does not say which actions belong together. To recognise such a click, the repeater
/// looks at the state that the parent branch was in before each action.
class ActionRepeater {
public:
    /// Prepares to repeat the actions of `parent`. `live` is the engine of the branch, and `driver`
    /// is the branch's driver right after its last action.
    ActionRepeater(BackendCheckpointPtr parent, const BranchDiff &diff, const BranchFacts &branch,
                   const Engine &live, Driver driver);
    /// Prepares to repeat all actions of `parent` after the place `from`, except for act::Reseed.
    /// They are repeated in a rerun that begins at `from` and lasts until `end`. That rerun takes
    /// the role of the current branch. Its report lists no role mismatches for commands.
    ActionRepeater(BackendCheckpointPtr parent, const RunPlace &from, Instant end, Driver driver);
    ActionRepeater(const ActionRepeater &) = delete;
    ActionRepeater &operator=(const ActionRepeater &) = delete;

    /// Handles one event or action in `engine`, which must start right after the branch's last
    /// action. Returns false when the Repeat is complete, or if the engine cannot advance. The
    /// Repeat runs to the end time of the parent or of the branch, whichever is later.
    bool playNext(Engine &engine);
    /// Works like playNext(), but handles only the events before `until`, and the actions up to
    /// that time. Returns false if none is left; the time is `until` then, and the Repeat is not
    /// complete. `until` must not be later than the end of the Repeat.
    bool playNextUpTo(Engine &engine, Instant until);
    [[nodiscard]] const RepeatReport &report() const { return m_report; }
    /// Returns the driver, which tracks the membership changes that are not committed yet.
    [[nodiscard]] const Driver &driver() const { return m_driver; }

private:
    using SkipReason = RepeatReport::SkipReason;

    /// Counts the events that have happened before a RunPlace, but at the same virtual time.
    /// Successive calls must pass their places in ascending order.
    class SameTimeEventCounter {
    public:
        [[nodiscard]] std::uint64_t countBefore(const RunPlace &place, const Recording &actions);

    private:
        /// Remembers how many actions have been read, and the time `at` of the last call. Here,
        /// RunPlace::turnsFirst holds the number of events at that time before the last action
        /// read.
        RunPlace m_countedUpTo;
    };

    /// Marks all of m_actionsToRepeat as pending, and fills m_parentActionMoments.
    void prepareActions();

    // In the following functions, `number` is the index of an action in the recording of the parent
    // branch. `inParent` is the state of that branch just before the action.

    void repeat(Engine &engine, std::size_t number);
    // Each of the next four functions handles one special case. It returns true if it has dealt
    // with the action, and false if the case does not apply.
    bool repeatSplitVote(Engine &engine, std::size_t number, const ClusterView &inParent);
    bool repeatDropAfterCrash(Engine &engine, std::size_t number, const ClusterView &inParent);
    bool repeatMemberChange(Engine &engine, std::size_t number, const ClusterView &inParent);
    bool repeatStopOfRemovedServer(Engine &engine, std::size_t number, const ClusterView &inParent);
    void repeatOrdinaryAction(Engine &engine, std::size_t number, Action action,
                              const std::optional<ClusterView> &inParent);

    /// Advances the membership changes, and adds their outcomes to the report.
    void advanceMemberChanges(Engine &engine);
    void finish(Engine &engine);
    /// Applies `action` and counts it as repeated. Returns false if the engine does not record it,
    /// because it is refused or would be ignored.
    bool apply(Engine &engine, const Action &action);
    void skip(std::size_t number, SkipReason reason);
    /// Handles events at the time of `place`, until this branch has had as many at that time as the
    /// parent branch had before `place`, or has no more. Does nothing if `engine` is at another
    /// time.
    void catchUpOnEvents(Engine &engine, const RunPlace &place);

    /// False if `action` is a command that can be repeated in `engine` without parentStateBefore().
    /// That state takes longer to compute than a command takes to play, and the time grows with the
    /// number of messages in flight.
    [[nodiscard]] bool needsParentState(const Engine &engine, const Action &action) const;
    /// Returns the parent branch's state before its action `number`, or nothing if its timeline
    /// does not reach back that far.
    [[nodiscard]] std::optional<ClusterView> parentStateBefore(std::size_t number) const;
    /// Returns the servers of `leaving` that kept running in the parent branch after its action
    /// `number` had removed them from the cluster. This happens in scenarios, which do not stop a
    /// removed server automatically.
    [[nodiscard]] NodeSet removedServersRunningInParent(std::size_t number, NodeSet leaving) const;

    BackendCheckpointPtr m_parentCheckpoint;
    const EngineState &m_parentEndState; ///< The state at the end of the parent branch.
    Driver m_driver;
    Instant m_endTime;
    bool m_isRerun = false;
    /// The actions that this branch has and its parent branch lacks.
    std::vector<Action> m_branchOnlyActions;
    std::vector<RecordedAction> m_actionsToRepeat;
    /// For each of m_actionsToRepeat, its index in the parent's recording.
    std::vector<std::size_t> m_actionIndexesInParent;
    /// The positions (Moment::number) of the parent's actions in the parent's timeline, oldest
    /// first. The list begins at the time of the first action to repeat, or later if the timeline
    /// has dropped those moments. It ends with the parent's last action, so it is indexed from the
    /// end.
    std::vector<std::uint64_t> m_parentActionMoments;
    std::span<const RecordedAction> m_pendingActions;
    SameTimeEventCounter m_parentEventCounter;
    SameTimeEventCounter m_branchEventCounter;
    /// The servers that the parent branch stopped after their removal, but that are still members
    /// in this branch. Each maps to the index of its Crash action in the parent's recording.
    std::map<NodeId, std::size_t> m_deferredServerStops;
    /// The removed servers that the driver has stopped before the parent branch's Crash action for
    /// them is due. If the server is still down then, the Crash counts as repeated without being
    /// applied.
    NodeSet m_serversStoppedEarly;
    /// The writes of external clients that the Repeat has tried to send, as pairs of client and
    /// operation number. finish() removes the committed writes, and reports how many are left.
    std::set<std::pair<std::string, std::uint64_t>> m_externalWrites;
    RepeatReport m_report;
};

} // namespace flotilla
