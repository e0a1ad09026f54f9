#pragma once

#include "practice/role_play_run.h"

#include <QString>

namespace flotilla::practice {

/// Returns a lesson script that shows the consequences of a wrong `answer` to `decision`. The
/// script replays the run up to the decision, makes S2 act on the answer, and then injects faults
/// that turn the mistake into a safety violation.
///
/// If no such faults are found and the mistake corresponds to a Rule that can be disabled, the
/// script is instead the shortest run from empty logs that violates safety without that rule.
/// Failing that, the run continues without faults. After a violation, the script continues until an
/// applied entry is lost, if possible.
///
/// `answer` is encoded as described at RolePlayDecision::DecisionKind. The call can take a few
/// tenths of a second.
[[nodiscard]] QString mistakeScenario(const RolePlayRun &run, const RolePlayDecision &decision,
                                      std::uint32_t answer);

} // namespace flotilla::practice
