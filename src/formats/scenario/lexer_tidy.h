#pragma once

#include "formats/scenario/lexer.h"

#include <QString>

#include <variant>
#include <vector>

namespace flotilla {

/// Splits `line` into words leniently. The parser uses this to retry a line that it has rejected.
/// Typographic quotes, spaces and dashes, and full-width characters, count as their plain forms.
/// Extra spaces and commas are tolerated, as in `2 s`, `seed = 7` and `S1, S2`.
///
/// Characters inside quoted strings are not replaced. Column numbers refer to the line as typed,
/// but may be inexact within a word that was joined or split.
[[nodiscard]] std::variant<std::vector<Word>, Complaint> splitAsMeant(const QString &line);

} // namespace flotilla
