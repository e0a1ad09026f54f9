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

/// The entry of `term` at `index` is committed.
struct Commit {
    Index index;
    Term term;
    bool operator==(const Commit &) const = default;
};
/// `server` is a leader that can exchange messages with a majority.
struct Lead {
    NodeId server;
    bool operator==(const Lead &) const = default;
};
/// The log of `server` is as up to date as that of a leader with a majority.
struct CatchUp {
    NodeId server;
    bool operator==(const CatchUp &) const = default;
};
/// `client` has the reply to its command number `op`.
struct Reply {
    NodeId client;
    std::uint64_t op = 0;
    bool operator==(const Reply &) const = default;
};

} // namespace goal

using AdviceGoal = std::variant<goal::Commit, goal::Lead, goal::CatchUp, goal::Reply>;

/// Actions to apply at once, in order. After them, time runs. An empty list stands for waiting.
using Candidate = std::vector<Action>;

/// Returns the candidates for `wanted`, shortest first. A candidate may have needless actions, or
/// actions that the engine refuses.
[[nodiscard]] std::vector<Candidate> candidatesFor(const AdviceGoal &wanted,
                                                   const ClusterView &view, ServerOptions options);
/// Returns the goal to offer if no candidate reaches `wanted`: a server whose log is behind has to
/// catch up before it can lead. Returns nothing for other goals.
[[nodiscard]] std::optional<AdviceGoal> preparationFor(const AdviceGoal &wanted,
                                                       const ClusterView &view);
/// Returns the repairs to suggest for servers that cannot be simulated, such as etcd's. The list is
/// empty if there is a leader with a majority, and for goal::Lead.
[[nodiscard]] Candidate untriedRepairsFor(const AdviceGoal &wanted, const ClusterView &view);

/// Actions that have reached a goal in a trial.
struct Advice {
    AdviceGoal goal;
    Candidate actions;
    Duration after; ///< The virtual time from the actions to the goal.
};

/// Returns the sentence that stands above the actions of `advice`, or in their place.
[[nodiscard]] std::string adviceWords(const Advice &advice, const Names &names);
/// Returns the sentence that stands above untriedRepairsFor().
[[nodiscard]] std::string untriedAdviceWords(const AdviceGoal &wanted, const Names &names);
/// Returns a sentence for each action. Equal actions in a row share one.
[[nodiscard]] std::vector<std::string> actionListWords(const Candidate &actions,
                                                       const Names &names);

} // namespace flotilla
