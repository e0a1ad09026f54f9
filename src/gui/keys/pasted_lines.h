#pragma once

#include <QStringList>

namespace flotilla {

/// What a text in the clipboard is meant as.
enum class PastedKind { Nothing, Link, TableOfLogs, Commands };

[[nodiscard]] PastedKind kindOfPasted(const QString &text);
/// Returns the lines of a text that are not blank.
[[nodiscard]] QStringList nonBlankLinesOf(const QString &text);

} // namespace flotilla
