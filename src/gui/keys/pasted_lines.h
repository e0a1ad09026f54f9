#pragma once

#include <QStringList>

namespace flotilla {

/// What a text in the clipboard is meant as.
enum class Pasted { Nothing, Link, Logs, Commands };

[[nodiscard]] Pasted kindOfPasted(const QString &text);
/// Returns the lines of a text that are not blank.
[[nodiscard]] QStringList filledLinesOf(const QString &text);

} // namespace flotilla
