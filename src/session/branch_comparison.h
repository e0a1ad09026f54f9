#pragma once

#include "model/action_kinds.h"
#include "model/figure_verdict.h"
#include "session/scripted_branch.h"
#include "sim/random/reruns.h"

#include <map>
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
    FigureSamples timeWithoutLeader;
    /// For each run, the longest wait of a built-in client for a reply. External clients are left
    /// out, because they do not retry in a rerun.
    FigureSamples longestWait;
    std::size_t violatedRuns = 0; ///< The runs with a new safety violation.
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
/// to the later of their ends, each with its own actions, and under the same seeds.
///
/// The object is immutable, so any thread may use it.
class BranchComparison {
public:
    enum class Side { Parent, Branch };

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
    BranchComparison(SessionCheckpointPtr start, std::shared_ptr<const BackendCheckpoint> parent,
                     std::shared_ptr<const BackendCheckpoint> branch);

    [[nodiscard]] Instant from() const { return placeOfCheckpoint(*m_start).at; }
    [[nodiscard]] Instant to() const { return m_to; }
    [[nodiscard]] const std::vector<ComparedAction> &actionsOf(Side side) const
    {
        return side == Side::Parent ? m_parentActions : m_branchActions;
    }
    /// True if both sides send the same commands at the same times. Otherwise their longest waits
    /// are not comparable.
    [[nodiscard]] bool hasSameCommands() const { return m_hasSameCommands; }
    [[nodiscard]] bool hasExternalCommands() const { return m_hasExternalCommands; }

    /// Plays `count` reruns of `side` on all cores, and adds them to `trials`. Their numbers, which
    /// select their seeds, begin with `first`.
    void play(Side side, std::size_t first, std::size_t count, BranchTrials &trials,
              const Reruns::StopPredicate &isStopped = {}) const;

private:
    SessionCheckpointPtr m_start;
    std::shared_ptr<const BackendCheckpoint> m_parent;
    std::shared_ptr<const BackendCheckpoint> m_branch;
    Instant m_to;
    std::vector<ComparedAction> m_parentActions;
    std::vector<ComparedAction> m_branchActions;
    /// For each client, the time at which it first sent the command that is unanswered at the
    /// parting. It is never() for an external client, and for a client without such a command.
    std::vector<Instant> m_waitingSince;
    bool m_hasSameCommands = false;
    bool m_hasExternalCommands = false;
};

} // namespace flotilla
