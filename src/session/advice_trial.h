#pragma once

#include "explain/why/advice.h"
#include "session/scripted_branch.h"
#include "sim/random/reruns.h"

#include <optional>

namespace flotilla {

/// Applies `actions` to a copy of `from` in the reference simulation, and lets time run for at most
/// waitingLimitFor(). A server that is to lead without any action gets only three election
/// timeouts. Returns nothing if `wanted` is not reached in time, if a safety property is violated
/// first, or if `isStopped` returns true. The returned advice omits the actions that the engine has
/// refused or would ignore.
///
/// `from` must have an engine, and a driver without script and autopilot, as
/// Session::takeCheckpoint() provides.
[[nodiscard]] std::optional<Advice> tryActions(const SessionCheckpoint &from,
                                               const AdviceGoal &wanted, const Candidate &actions,
                                               const Reruns::StopPredicate &isStopped = {});

/// Returns the first of candidatesFor() that reaches `wanted`, without its needless actions. If no
/// candidate does, returns advice for the intermediate goal from preparationFor(), or nothing if
/// that fails too. Any thread may call this.
[[nodiscard]] std::optional<Advice> findAdvice(const SessionCheckpoint &from,
                                               const AdviceGoal &wanted,
                                               const Reruns::StopPredicate &isStopped = {});

} // namespace flotilla
