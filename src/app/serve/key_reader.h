#pragma once

#include <deque>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

namespace flotilla {

/// Reads key presses from a RawTerminal (Unix only). Use it on a thread with a UTF-8 locale. It
/// buffers input before the caller asks for it, because Ctrl+C would otherwise be stuck behind a
/// long paste.
class KeyReader {
public:
    /// Creates a reader. `isKnownSequence` is called for complete escape sequences that begin with
    /// ESC [ or ESC O. If it returns false, the sequence is discarded.
    explicit KeyReader(std::function<bool(const std::wstring &)> isKnownSequence)
        : m_isKnownSequence(std::move(isKnownSequence))
    {
    }

    /// Moves the terminal's pending input into the buffer, as long as canReadMore() is true. If no
    /// input is pending, waits for up to `millis` milliseconds.
    void readAhead(int millis = 0);
    /// Returns false after the terminal has hung up, and while the buffer is full.
    [[nodiscard]] bool canReadMore() const;
    [[nodiscard]] bool hasKey() const { return !m_buffer.empty(); }
    [[nodiscard]] bool hasEnded() const { return m_hasHungUp && m_buffer.empty(); }
    /// Returns the number of complete, non-empty lines in the buffer.
    [[nodiscard]] std::size_t bufferedLineCount() const;
    /// Removes the next key from the buffer, and returns its characters. Returns an empty string
    /// for an escape sequence that is unknown, incomplete or too long, and for the Esc key alone.
    [[nodiscard]] std::wstring takeKey();

    /// Converts a line of characters from takeKey() back to the bytes that were typed, including
    /// bytes that are not valid UTF-8.
    [[nodiscard]] static std::string typedBytesOf(std::wstring_view line);

private:
    [[nodiscard]] std::optional<char> takeByte();
    [[nodiscard]] std::wstring takeEscapeSequence();

    std::function<bool(const std::wstring &)> m_isKnownSequence;
    std::deque<char> m_buffer;
    bool m_hasHungUp = false;
};

} // namespace flotilla
