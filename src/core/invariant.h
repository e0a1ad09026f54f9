#pragma once

namespace flotilla {

/// Receives the line that reports a broken invariant, without a line end. It is called on the thread
/// that has failed, right before the program aborts.
using InvariantHook = void (*)(const char *line);
/// Sets the program's only hook; nullptr removes it.
void setInvariantHook(InvariantHook hook);

/// Says which invariant of our own code is broken, and ends the program.
[[noreturn]] void invariantBroken(const char *condition, const char *why, const char *file,
                                  int line);

} // namespace flotilla

/// Broken code, never a failing world: on in every build.
#define FLOTILLA_INVARIANT(condition, why)                                                         \
    do {                                                                                           \
        if (!(condition)) [[unlikely]]                                                             \
            ::flotilla::invariantBroken(#condition, why, __FILE__, __LINE__);                      \
    } while (false)
