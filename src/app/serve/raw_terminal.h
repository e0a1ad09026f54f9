#pragma once

namespace flotilla {

/// Puts the terminal of standard input into raw mode: each key is delivered at once, without echo.
/// Ctrl+C, Ctrl+S and Ctrl+Z keep their meaning. The destructor leaves raw mode. At most one
/// instance may exist, and the class is available on Unix only.
class RawTerminal {
public:
    RawTerminal();
    ~RawTerminal();
    RawTerminal(const RawTerminal &) = delete;
    RawTerminal &operator=(const RawTerminal &) = delete;

    enum class Ownership {
        Owned,
        /// This call of claim() has re-entered raw mode. The process was stopped or in the
        /// background before, so a shell may have written to the terminal.
        Regained,
        Background, ///< The process is a background job, and must not read from the terminal.
    };
    /// Re-enters raw mode if the process is back in the foreground, as after Ctrl+Z and `fg`.
    /// Returns the terminal's state. Call it before reading each key.
    [[nodiscard]] Ownership claim();
};

} // namespace flotilla
