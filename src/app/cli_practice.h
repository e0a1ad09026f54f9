#pragma once

#include "app/cli_verb.h"

#include <QStringList>

namespace flotilla {

// The commands for practice and classes. Each takes what follows its name, and returns the exit code.
int runQuestion(const QStringList &arguments);
int runGrade(const QStringList &arguments);
int runSheet(const QStringList &arguments);

/// Returns the option --language.
[[nodiscard]] QCommandLineOption languageOption();
/// Installs the translation that this option names.
[[nodiscard]] Result<Done> useLanguage(const CliVerb &verb);

} // namespace flotilla
