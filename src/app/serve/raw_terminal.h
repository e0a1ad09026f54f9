#pragma once

namespace flotilla {

/// While it exists, the terminal at standard input passes on each key at once, and shows none.
/// Ctrl+C, Ctrl+S and Ctrl+Z keep their meaning. There is at most one, and only on Unix.
class RawTerminal {
public:
    RawTerminal();
    ~RawTerminal();
    RawTerminal(const RawTerminal &) = delete;
    RawTerminal &operator=(const RawTerminal &) = delete;

    enum class Ownership {
        Owned,
        Regained,   ///< a shell has used it since the last call
        Background, ///< this is a background job, which must not read
    };
    /// Takes the terminal again after Ctrl+Z and `fg`. To be called before each key.
    [[nodiscard]] Ownership claim();
};

} // namespace flotilla
