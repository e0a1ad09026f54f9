#pragma once

#include "practice/role_play_run.h"

#include <QString>

namespace flotilla::practice {

/// Returns a scenario with pages. It repeats the run up to a decision, lets S2 act on a wrong
/// answer, and continues with faults that turn the mistake into a violation, if it finds some.
/// If not, it is the shortest run from empty logs in which the same mistake violates a property.
/// After a violation it continues until an applied entry is lost, if that is possible.
///
/// answer: as in RolePlayDecision::DecisionKind. It takes up to a few tenths of a second.
[[nodiscard]] QString mistakeScenario(const RolePlayRun &run, const RolePlayDecision &decision,
                                      std::uint32_t answer);

} // namespace flotilla::practice
