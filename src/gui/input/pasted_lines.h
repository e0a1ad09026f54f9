#pragma once

#include <QStringList>

namespace flotilla {

/// What a pasted text appears to be: blank, a Flotilla link, a table of logs, or client commands.
enum class PastedKind { Nothing, Link, TableOfLogs, Commands };

[[nodiscard]] PastedKind kindOfPasted(const QString &text);
/// Returns the lines of a text that are not blank.
[[nodiscard]] QStringList nonBlankLinesOf(const QString &text);

} // namespace flotilla
