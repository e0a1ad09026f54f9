#pragma once

#include "formats/scenario/lexer.h"

#include <QString>

#include <variant>
#include <vector>

namespace flotilla {

/// Splits a line into words leniently, for lines that the parser rejects as written. It accepts the
/// quotes, spaces, dashes and full-width characters of word processors, web pages and input
/// methods, and extra spaces and commas (`2 s`, `seed = 7`, `S1, S2`).
///
/// The content of quoted strings stays unchanged. Column numbers refer to the line as typed.
[[nodiscard]] std::variant<std::vector<Word>, Complaint> splitAsMeant(const QString &line);

} // namespace flotilla
