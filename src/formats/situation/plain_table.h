#pragma once

#include "model/situation.h"

#include <QString>

#include <optional>

namespace flotilla::situation {

/// Parses a table of logs in the strict notation, with lines such as
/// "S1: 1 2:x term=2 leader # a comment". Returns std::nullopt for any other text.
///
/// The ids of assignments are computed from the result. This parser therefore guesses nothing, uses
/// none of the parsing code of readSituation(), and must not change its behaviour.
[[nodiscard]] std::optional<Situation> readStrictLogTable(const QString &text);

} // namespace flotilla::situation
