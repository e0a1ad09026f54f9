#pragma once

#include "app/cli_verb.h"

namespace flotilla {

/// Returns the option --language.
[[nodiscard]] QCommandLineOption languageOption();
/// Installs the translation that this option names.
[[nodiscard]] Result<Done> useLanguage(const CliVerb &verb);

} // namespace flotilla
