#pragma once

#include "practice/role_play/role_play_run.h"

#include <QString>

namespace flotilla::practice {

/// Returns a lesson script that shows the consequences of a wrong `answer` to `decision`. The
/// script replays the run up to the decision. It then imitates that kind of mistake by dropping or
/// forging messages, or by disabling rules on S2. If necessary, it also injects faults that turn
/// the mistake into a safety violation.
///
/// Such faults are not always found, and are not sought for a mistake that only costs time. For
/// some mistakes that amount to disabling a Rule, a search then looks for a short run from empty
/// logs that violates safety without that rule. The script shows that run instead. If there is no
/// such run either, the original run continues without faults.
///
/// After a violation, extendToEntryLoss() tries to continue the script until an applied entry is
/// lost.
///
/// `answer` is encoded as described at RolePlayDecision::DecisionKind. The call can take a few
/// tenths of a second.
[[nodiscard]] QString mistakeScenario(const RolePlayRun &run, const RolePlayDecision &decision,
                                      std::uint32_t answer);

} // namespace flotilla::practice
