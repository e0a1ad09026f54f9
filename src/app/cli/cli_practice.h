#pragma once

#include "app/cli/cli_verb.h"
#include "practice/grading/grading.h"

namespace flotilla {

/// Returns the option --language.
[[nodiscard]] QCommandLineOption languageOption();
/// Installs the translation that the option --language names. Fails for an unknown language.
[[nodiscard]] Result<Done> installChosenTranslation(const CliVerb &verb);
/// Returns a callback that prints progress, such as "files read: 12 of 200", on standard error at
/// most once per second. For a task with 50 or more steps, it also prints a line at the start.
[[nodiscard]] practice::ProgressCallback terminalProgressReporter();

} // namespace flotilla
