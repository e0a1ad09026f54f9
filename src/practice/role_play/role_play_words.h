#pragma once

#include "practice/question.h"
#include "practice/role_play/role_play_run.h"

namespace flotilla::practice {

/// Returns `decision` as a question. Its picture shows the logs, and its facts state what else S2
/// needs to know about its own state and about the message.
[[nodiscard]] Question rolePlayQuestion(const RolePlayRun &run, const RolePlayDecision &decision);
/// Returns feedback that says what S2 decides and why, citing the section of the paper.
[[nodiscard]] Feedback rolePlaySolution(const RolePlayDecision &decision);

} // namespace flotilla::practice
