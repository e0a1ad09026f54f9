#pragma once

#include <deque>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

namespace flotilla {

/// Reads the keys of a RawTerminal, in a thread whose locale is UTF-8. It reads ahead of its user,
/// because Ctrl+C would otherwise wait behind a long paste. Only on Unix.
class KeyReader {
public:
    /// isKnown: true for a sequence that begins with ESC [ or ESC O, and that means something.
    explicit KeyReader(std::function<bool(const std::wstring &)> isKnownSequence)
        : m_isKnownSequence(std::move(isKnownSequence))
    {
    }

    /// Reads what the terminal has, or gets within so many milliseconds.
    void readAhead(int millis = 0);
    /// False after a hang-up, and while too much is waiting.
    [[nodiscard]] bool canReadMore() const;
    [[nodiscard]] bool hasKey() const { return !m_buffer.empty(); }
    [[nodiscard]] bool hasEnded() const { return m_hasHungUp && m_buffer.empty(); }
    /// Returns the number of whole lines that wait, and are not empty.
    [[nodiscard]] std::size_t bufferedLineCount() const;
    /// Returns the characters of the next key; none for an unknown one, and for Esc itself.
    [[nodiscard]] std::wstring takeKey();

    /// Returns the bytes that a line of these keys was typed with, even if they are no UTF-8.
    [[nodiscard]] static std::string typedBytesOf(std::wstring_view line);

private:
    [[nodiscard]] std::optional<char> takeByte();
    [[nodiscard]] std::wstring takeEscapeSequence();

    std::function<bool(const std::wstring &)> m_isKnownSequence;
    std::deque<char> m_buffer;
    bool m_hasHungUp = false;
};

} // namespace flotilla
