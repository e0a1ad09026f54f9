#pragma once

#include <cstdio>
#include <optional>
#include <string>
#include <string_view>

namespace flotilla {

/// A line for people: what somebody else wrote may stand in it, and does nothing to their terminal.
void say(std::FILE *to, std::string_view line);
/// The same on standard error, as "flotilla-cli: …".
void complain(std::string_view why);
/// Writes `bytes` directly to the file `descriptor`, and returns false if that fails. It bypasses
/// stdio, because a blocked write would hold the stream's lock and keep the program from exiting.
bool writeUnbuffered(int descriptor, std::string_view bytes);
inline constexpr std::string_view kUnwritableOutput =
    "standard output cannot be written, so it is incomplete; check the free space, or the program "
    "that reads it";
/// True if standard input and output are a terminal, and this is not one of its background jobs.
[[nodiscard]] bool isAtTerminal();
[[nodiscard]] bool isTerminal(std::FILE *stream);
/// False while this is a background job of the terminal at standard input. A signal handler may call it.
[[nodiscard]] bool isInForeground();
/// True if standard input is a terminal that collects lines itself, and knows no cursor keys.
[[nodiscard]] bool readsUneditedLines();
/// Waits for the next bytes of standard input; those of a Windows console come as UTF-8. Returns "" at its end, and
/// nothing if it cannot be read just now. It takes no lock of the C library, for which the program's end would wait.
[[nodiscard]] std::optional<std::string> readInput();
/// Shows "3 of 40 runs" on one line of standard error, if that is a terminal. The last call clears it.
void showProgress(std::string_view what, std::size_t done, std::size_t all);

/// Bytes go through the standard streams as they are, text as UTF-8, and a program with a window says its
/// words in the terminal that it was started from. Only Windows has to be told.
void joinTerminal();
/// Leaves the console of Windows, so that closing it does not end the program. Redirected streams stay.
void leaveTerminal();

/// From now on, the first Ctrl+C, SIGTERM or SIGHUP does not end the program, but is kept for interruption().
/// endsReading: it also ends a wait for standard input.
void catchInterruption(bool endsReading = false);
/// Returns the number of the signal that was caught; 0 if there was none.
[[nodiscard]] int interruption();
/// Lets that signal end the program, since a shell continues its script after any exit code. Where it cannot, returns
/// the exit code that shells have for the signal.
[[nodiscard]] int endByInterruption();

/// Raises this program's limit of open files, as far as the system allows. macOS starts programs with 256, and
/// each pair of servers has two sockets.
void raiseFileLimit();

/// Turns off the JIT compiler of regular expressions on Windows, unless QT_ENABLE_REGEXP_JIT is set. To be called
/// before the first match. With JIT, Qt keeps a thread_local object for every thread that matches one, and MinGW's
/// runtime frees its memory before it runs its destructor (GCC bug 80816): the thread can die with a lock that the
/// program needs to end.
void matchWithoutJit();

/// For words and for pictures no screen is needed; to be called before there is an application.
void doWithoutScreen();

/// There is a screen for a window, as far as one can tell without asking it.
[[nodiscard]] bool hasScreen();

} // namespace flotilla
