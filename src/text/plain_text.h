#pragma once

#include <string>
#include <string_view>

namespace flotilla {

/// A text as it is shown to people, in the window and in a terminal. Characters that would do something
/// there are written out instead, as in JSON: control characters, line ends, and those that turn the
/// direction of what follows. Bytes that are no UTF-8 become U+FFFD.
[[nodiscard]] std::string plainText(std::string_view text);

} // namespace flotilla
