#pragma once

#include "model/situation.h"

#include <QString>

#include <optional>

namespace flotilla::situation {

/// Parses a table of logs in the strict notation, with lines such as
/// "S1: 1 2:x term=2 leader # a comment". Returns std::nullopt for any other text.
///
/// The id of an assignment is computed from the result, so this parser's behaviour must not change.
/// For that reason it guesses nothing, and is independent of the lenient parser in readSituation().
[[nodiscard]] std::optional<Situation> readStrictLogTable(const QString &text);

} // namespace flotilla::situation
