#pragma once

#include "practice/question.h"
#include "practice/role_play_run.h"

namespace flotilla::practice {

/// Returns a decision as a question, with everything that S2 knows when it makes it.
[[nodiscard]] Question rolePlayQuestion(const RolePlayRun &run, const RolePlayDecision &decision);
/// Returns what S2 does and why, with the section of the paper.
[[nodiscard]] Feedback rolePlaySolution(const RolePlayDecision &decision);

} // namespace flotilla::practice
