#pragma once

#include "model/action_kinds.h"
#include "model/figure_verdict.h"
#include "session/scripted_branch.h"
#include "sim/random/reruns.h"

#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace flotilla {

struct BackendCheckpoint;

/// Identifies an action in any run: its time, and its text.
using TimedLine = std::pair<Instant, std::string>;

/// What the reruns of one branch have shown.
struct BranchTrials {
    std::size_t runs = 0;
    /// For each run, the longest wait of the steady client. It is open if the wait that had not
    /// ended with the run was the longest.
    FigureSamples longestWait;
    CountSamples
        answeredCommands; ///< For each run, the steady client's commands that got an answer.
    /// The runs with a new safety violation, which may concern the steady client's commands.
    std::size_t violatedRuns = 0;
    /// For each fault, the number of runs in which it was aimed at the working leader. The text in
    /// the key is the action in the scenario language.
    std::map<TimedLine, std::size_t> leaderHits;
    /// For each action, the number of runs in which it could not be applied. The text in the key,
    /// as in `unrepeatable`, is the action's description for the user.
    std::map<TimedLine, std::size_t> refusals;
    /// The actions on single messages, which could not be repeated.
    std::set<TimedLine> unrepeatable;
};

/// Compares a branch with its parent over many runs. Both are played from the place where they part
/// to the later of their ends, each with its own actions, and under the same seeds. A
/// SteadyClient works in each run, and supplies the figures.
///
/// The object is immutable, so any thread may use it.
class BranchComparison {
public:
    enum class Side { Parent, Branch };
    /// Selects the time after which the steady client tries the next server.
    enum class Timeout {
        OfClients, ///< The timeout of the user's clients on that side, with its later changes.
        Short,     ///< SteadyClient::kShortTimeout.
    };

    /// An action after the parting, other than a command, a reseed or an action on single messages.
    struct ComparedAction {
        TimedLine line; ///< The action's time, and its text in the scenario language.
        ActionKind kind = ActionKind::Other;
        bool isShared = false; ///< True if the other branch has the same action.
        /// True if the action is a fault that was aimed at the working leader in the recorded
        /// branch, as opposed to the reruns.
        bool hitLeader = false;
    };

    /// `start` is the state at the parting. `parent` and `branch` are the ends of the two branches.
    /// `canRepeatMore` is the value for canRepeatMore().
    BranchComparison(SessionCheckpointPtr start, std::shared_ptr<const BackendCheckpoint> parent,
                     std::shared_ptr<const BackendCheckpoint> branch, bool canRepeatMore = false);

    [[nodiscard]] Instant from() const { return placeOfCheckpoint(*m_start).at; }
    [[nodiscard]] Instant to() const { return m_to; }
    [[nodiscard]] const std::vector<ComparedAction> &actionsOf(Side side) const
    {
        return side == Side::Parent ? m_parentActions : m_branchActions;
    }
    /// Returns the time up to which the user's own run of `side` has come.
    [[nodiscard]] Instant endOf(Side side) const;
    /// Returns the commands that the user's own run of `side` has committed, and that of the other
    /// side has not. Reads are left out.
    [[nodiscard]] const std::vector<std::string> &commandsCommittedOnlyIn(Side side) const
    {
        return side == Side::Parent ? m_parentOnlyCommands : m_branchOnlyCommands;
    }
    /// True if a Repeat would add at least one of the parent's later actions to the branch.
    [[nodiscard]] bool canRepeatMore() const { return m_canRepeatMore; }
    /// True if an action on a link of a client is on only one side. The steady client has links of
    /// its own, so it cannot feel that difference.
    [[nodiscard]] bool differsInClientLink() const { return m_differsInClientLink; }
    /// True if both sides have the same clients' timeout, and it exceeds the short one at some
    /// time. It can then hide a difference that reruns with Timeout::Short show.
    [[nodiscard]] bool sharesLongTimeout() const { return m_sharesLongTimeout; }
    /// False if a side has kMaxClients clients, so that the steady client cannot be added.
    [[nodiscard]] bool hasRoomForSteadyClient() const;

    /// Plays `count` reruns of `side` on all cores, and adds them to `trials`. Their numbers, which
    /// select their seeds, begin with `first`. Requires hasRoomForSteadyClient().
    void play(Side side, Timeout timeout, std::size_t first, std::size_t count,
              BranchTrials &trials, const Reruns::StopPredicate &isStopped = {}) const;

private:
    SessionCheckpointPtr m_start;
    std::shared_ptr<const BackendCheckpoint> m_parent;
    std::shared_ptr<const BackendCheckpoint> m_branch;
    Instant m_to;
    std::vector<ComparedAction> m_parentActions;
    std::vector<ComparedAction> m_branchActions;
    std::vector<std::string> m_parentOnlyCommands;
    std::vector<std::string> m_branchOnlyCommands;
    bool m_canRepeatMore;
    bool m_differsInClientLink = false;
    bool m_sharesLongTimeout = false;
};

} // namespace flotilla
