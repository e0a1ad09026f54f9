#pragma once

#include <string>

namespace flotilla {

/// Returns the text of a violation as people read it: in their language, and reworded where the text
/// of a trace is hard to read. A trace keeps its texts byte for byte. Returns an unknown text unchanged.
[[nodiscard]] std::string violationWords(const std::string &text);

} // namespace flotilla
