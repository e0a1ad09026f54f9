#pragma once

#include "core/key_value.h"
#include "model/text/plain_text.h"

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

namespace flotilla {

/// Returns `x=1` for `put x 1`, and `x+=a` for `append x a`. Other commands are unchanged.
[[nodiscard]] std::string commandLabel(std::string_view command);

/// Returns a command as people see it, as of shortenedText(): the label of a call, or other text in
/// quotation marks, so that `"x=1"` differs from `x=1`. Empty if the command has only spaces.
[[nodiscard]] std::string shownCommand(std::string_view command,
                                       std::size_t maxCharacters = SentenceRoom::characters());

/// Returns the command that typed text stands for: `put x 1` for `x=1`, `append x a` for `x+=a`.
/// The key has to be plain: letters and digits of any script, `_`, `-` and `.`. So an address or a
/// formula stays text. Other text is as of typedCall().
[[nodiscard]] std::string typedCommand(std::string_view text);

/// Returns the put or append that `KEY=VALUE` or `KEY+=VALUE` says, with any key that has no space.
[[nodiscard]] std::optional<Call> parseAssignment(std::string_view text);

/// Returns a call with the quotes and spaces that the key-value store needs: `put p "/var/lib"` for
/// `put p /var/lib`. Other text is unchanged.
[[nodiscard]] std::string typedCall(std::string_view text);

/// Returns the call that a plain text reads like: `put x 5` for `set x 5` or `x=5`. Empty for a
/// call, and for text such as `hello world` or the sentence `put the kettle on please`.
[[nodiscard]] std::optional<Call> callMeantBy(std::string_view text);

} // namespace flotilla
