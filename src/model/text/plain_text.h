#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace flotilla {

/// Returns the length in bytes of the text's first character; 0 if that is not well-formed UTF-8.
[[nodiscard]] std::size_t utf8Length(std::string_view text);

/// True for the ASCII characters that need no escape in a JSON string.
[[nodiscard]] constexpr bool isPlainJson(char c)
{
    return static_cast<signed char>(c) >= 0x20 && c != '"' && c != '\\';
}

/// A text as it is shown to people, in the window and in a terminal. Characters that would do something
/// there are written out instead, as in JSON: control characters, line ends, and those that turn the
/// direction of what follows. Bytes that are no UTF-8 become U+FFFD.
[[nodiscard]] std::string plainText(std::string_view text);

/// Returns so many characters as plain text, and an ellipsis if there are more.
[[nodiscard]] std::string beginningOf(std::string_view text, std::size_t characters);

/// So many characters of a message stand in a sentence.
inline constexpr std::size_t kShownCharacters = 40;

/// While it exists, the sentences that its thread makes show another number of characters of a
/// message. Keep it around the wording only, so that no other output changes.
class SentenceRoom {
public:
    static constexpr std::size_t kTerminal = 80;
    static constexpr std::size_t kWhole = std::string::npos;

    explicit SentenceRoom(std::size_t characters);
    ~SentenceRoom();
    SentenceRoom(const SentenceRoom &) = delete;
    SentenceRoom &operator=(const SentenceRoom &) = delete;

    /// Returns the number of the innermost room, or else kShownCharacters.
    [[nodiscard]] static std::size_t characters();

private:
    std::size_t m_outer;
};

/// False if nothing can have been left out of a text.
[[nodiscard]] bool hasEllipsis(std::string_view text);

/// Returns `text` as plain text. A longer one is cut to `characters`: the beginning, an ellipsis, and
/// the end, which often tells two messages apart. A few more are kept if that leaves a number whole.
[[nodiscard]] std::string shortenedText(std::string_view text,
                                        std::size_t characters = SentenceRoom::characters());

/// Returns a command's shortened text in quotes.
[[nodiscard]] std::string commandWords(std::string_view command);
/// Returns the beginning of a command in quotes, for the sentences of violations. Traces have these,
/// so it must not change.
[[nodiscard]] std::string tracedCommand(std::string_view command);

/// Returns the texts with a separator between them.
[[nodiscard]] std::string joinedWords(const std::vector<std::string> &texts,
                                      const char *separator = ", ");

} // namespace flotilla
