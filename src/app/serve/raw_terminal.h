#pragma once

namespace flotilla {

/// Keeps the terminal of standard input in raw mode while this object exists: each key is delivered
/// at once, without echo. Ctrl+C, Ctrl+S and Ctrl+Z keep their meaning. At most one instance may
/// exist, and the class is available on Unix only.
class RawTerminal {
public:
    RawTerminal();
    ~RawTerminal();
    RawTerminal(const RawTerminal &) = delete;
    RawTerminal &operator=(const RawTerminal &) = delete;

    enum class Ownership {
        Owned,
        /// Back in raw mode. A shell has used the terminal since the last claim().
        Regained,
        Background, ///< The process is a background job, and must not read from the terminal.
    };
    /// Re-enters raw mode if the process is back in the foreground, as after Ctrl+Z and `fg`.
    /// Returns the terminal's state. Call it before reading each key.
    [[nodiscard]] Ownership claim();
};

} // namespace flotilla
