#pragma once

// Proposes actions that may reach a goal. Nothing here predicts whether they do: the session tries
// them in the reference simulation (session/advice_trial.h).

#include "model/action.h"
#include "model/view.h"
#include "model/working_leader.h"

#include <optional>
#include <string>
#include <variant>
#include <vector>

namespace flotilla {

namespace goal {

/// The goal that the entry with this `index` and `term` is committed.
struct Commit {
    Index index;
    Term term;
    bool operator==(const Commit &) const = default;
};
/// The goal that `server` is leader and can exchange messages with a majority.
struct Lead {
    NodeId server;
    bool operator==(const Lead &) const = default;
};
/// The goal that `server` is running, and that its log ends with the same entry as the log of a
/// leader that can reach a majority.
struct CatchUp {
    NodeId server;
    bool operator==(const CatchUp &) const = default;
};
/// The goal that `client` has received the reply to its command with the number `op`.
struct Reply {
    NodeId client;
    std::uint64_t op = 0;
    bool operator==(const Reply &) const = default;
};

} // namespace goal

using AdviceGoal = std::variant<goal::Commit, goal::Lead, goal::CatchUp, goal::Reply>;

/// A list of actions that may reach a goal. They are applied in order at the same virtual time, and
/// then the run continues. An empty list means just waiting.
using Candidate = std::vector<Action>;

/// Returns the action lists that may reach `wanted`, shortest first. But lists that name a server
/// which is being removed come after all others. A list may contain needless actions, or actions
/// that the engine refuses.
[[nodiscard]] std::vector<Candidate> candidatesFor(const AdviceGoal &wanted,
                                                   const ClusterView &view, ServerOptions options);
/// Returns an intermediate goal to offer if no candidate reaches `wanted`. That is goal::CatchUp if
/// `wanted` is goal::Lead and a voter's log is more up to date than that server's log. Returns
/// nullopt in all other cases.
[[nodiscard]] std::optional<AdviceGoal> preparationFor(const AdviceGoal &wanted,
                                                       const ClusterView &view);
/// Returns actions that repair faults, such as restarts and heals, for servers that cannot be
/// simulated, such as etcd's. The list is empty if a leader can reach a majority, or if `wanted` is
/// goal::Lead.
[[nodiscard]] Candidate untriedRepairsFor(const AdviceGoal &wanted, const ClusterView &view);

/// Actions that have reached a goal when they were tried in the reference simulation.
struct Advice {
    AdviceGoal goal;
    Candidate actions;
    Duration after; ///< The virtual time from the actions to the goal.
};

/// Returns the text that introduces the list of actions in `advice`, and says when the goal is
/// reached. If `advice` has no actions, the text says that none is needed.
[[nodiscard]] std::string adviceWords(const Advice &advice, const Names &names);
/// Returns the sentence for the case that no candidate has reached `wanted`.
[[nodiscard]] std::string noAdviceWords(const AdviceGoal &wanted, const Names &names);
/// Returns the sentence that introduces the list of actions from untriedRepairsFor().
[[nodiscard]] std::string untriedAdviceWords(const AdviceGoal &wanted, const Names &names);
/// Returns a sentence for each action. Consecutive equal actions share one sentence with a count.
[[nodiscard]] std::vector<std::string> actionListWords(const Candidate &actions,
                                                       const Names &names);

} // namespace flotilla
