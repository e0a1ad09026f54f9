#pragma once

#include "explain/why/advice.h"
#include "session/scripted_branch.h"
#include "sim/random/reruns.h"

#include <optional>

namespace flotilla {

/// Tries `actions` in the reference simulation, on a copy of `from`, and lets time run for
/// waitingLimitFor(). Returns nothing if `wanted` is not reached by then, or if a safety property
/// is violated first. The result lacks the actions that the engine has refused.
///
/// `from` must have an engine, and a driver without script and autopilot, as
/// Session::takeCheckpoint() provides.
[[nodiscard]] std::optional<Advice> tryActions(const SessionCheckpoint &from,
                                               const AdviceGoal &wanted, const Candidate &actions,
                                               const Reruns::StopPredicate &isStopped = {});

/// Returns the first of candidatesFor() that reaches `wanted`, without its needless actions. If no
/// candidate does, the result may be advice for preparationFor(). Any thread may call this.
[[nodiscard]] std::optional<Advice> findAdvice(const SessionCheckpoint &from,
                                               const AdviceGoal &wanted,
                                               const Reruns::StopPredicate &isStopped = {});

} // namespace flotilla
