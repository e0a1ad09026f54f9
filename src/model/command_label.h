#pragma once

#include "core/key_value.h"
#include "model/text/plain_text.h"

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

namespace flotilla {

/// Returns the short form of a command: `x=1` for `put x 1`, and `x+=a` for `append x a`. Other
/// commands keep their form.
[[nodiscard]] std::string commandLabel(std::string_view command);

/// Returns `command` for display, shortened by shortenedText(). Text that is not a key-value call
/// is put in quotation marks, so that the text `"x=1"` differs from the call `x=1`. A call gets its
/// short form, unless its key begins with a quotation mark. Returns "" if the command has only
/// spaces.
[[nodiscard]] std::string shownCommand(std::string_view command,
                                       std::size_t maxCharacters = SentenceRoom::characters());

/// Converts a line that a user has typed to a command. The forms of quotedCommand() come first.
/// Otherwise, behind `put` or `append`, the first word is the key and the rest is the value. Any
/// other text is returned unchanged.
[[nodiscard]] std::string typedCommand(std::string_view text);

/// Converts text that a user has put in quotes to a command: `x=1` and `put x=1` become `put x 1`,
/// and `x+=a` becomes `append x a`. The key may contain letters and digits of most scripts, `_`,
/// `-` and `.`, but no other ASCII characters. It must not begin with `-`. So a URL or `a+b=c` is
/// not converted, and neither is `x==1`. A call is normalized as by typedCall(). Any other text is
/// returned unchanged.
[[nodiscard]] std::string quotedCommand(std::string_view text);

/// Parses `KEY=VALUE` as a put, and `KEY+=VALUE` as an append. Returns nothing if `text` has no
/// `=`, or if the key is empty or has a space in it.
[[nodiscard]] std::optional<Call> parseAssignment(std::string_view text);

/// Normalizes the quotes and spaces of a typed call, so that the key-value store can parse it:
/// `put p /var/lib` becomes `put p "/var/lib"`. Text that is not a call is returned unchanged.
[[nodiscard]] std::string typedCall(std::string_view text);

/// Guesses the key-value call that the user meant by `text`: `put x 5` for `set x 5` or `x=5`.
/// Returns nothing if `text` already is a valid call, or if it is ordinary text such as
/// `hello world` or `put the kettle on please`. The guess may word a note or a refusal, but must
/// not decide what is sent.
[[nodiscard]] std::optional<Call> callMeantBy(std::string_view text);

} // namespace flotilla
