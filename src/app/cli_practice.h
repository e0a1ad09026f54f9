#pragma once

#include "app/cli_verb.h"
#include "practice/grading.h"

namespace flotilla {

/// Returns the option --language.
[[nodiscard]] QCommandLineOption languageOption();
/// Installs the translation that this option names.
[[nodiscard]] Result<Done> installChosenTranslation(const CliVerb &verb);
/// Returns a function that prints "files read: 12 of 200" on standard error, once a second. A task
/// of many steps is also announced at its start.
[[nodiscard]] practice::ProgressCallback terminalProgressReporter();

} // namespace flotilla
