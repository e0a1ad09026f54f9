#include "app/terminal.h"

#include "core/types.h"
#include "model/text/plain_text.h"

#include <QByteArray>
#include <QString>

#include <atomic>
#include <cerrno>
#include <csignal>
#include <string>

#ifdef Q_OS_WIN
#include <cstdio>
#include <fcntl.h>
#include <io.h>
#include <qt_windows.h>
#else
#include <algorithm>
#include <sys/resource.h>
#include <termios.h>
#include <unistd.h>
#endif

namespace flotilla {

namespace {

std::atomic<int> caughtSignal = 0;

void keepSignal(int number)
{
    caughtSignal = number;
    std::signal(number, SIG_DFL);
}

} // namespace

void showProgress(std::string_view what, std::size_t done, std::size_t all)
{
    if (!isTerminal(stderr))
        return;
    std::string line =
        std::to_string(done) + " of " + std::to_string(all) + ' ' + std::string(what);
    if (done >= all)
        line = std::string(line.size(), ' ') + '\r';
    std::fprintf(stderr, "\r%s", line.c_str());
}

void catchInterruption([[maybe_unused]] bool endsReading)
{
    std::signal(SIGINT, keepSignal);
    std::signal(SIGTERM, keepSignal);
#ifdef SIGHUP
    if (std::signal(SIGHUP, keepSignal) == SIG_IGN) // as under nohup
        std::signal(SIGHUP, SIG_IGN);
    for (const int number : {SIGINT, SIGTERM, SIGHUP})
        if (struct sigaction action = {}; endsReading && sigaction(number, nullptr, &action) == 0) {
            action.sa_flags &= ~SA_RESTART;
            sigaction(number, &action, nullptr);
        }
#endif
}

int interruption()
{
    return caughtSignal;
}

int endByInterruption()
{
#ifndef Q_OS_WIN // there, the default action is the exit code 3
    std::signal(interruption(), SIG_DFL);
    std::raise(interruption());
#endif
    return 128 + interruption();
}

void say(std::FILE *to, std::string_view line)
{
    const std::string shown = plainText(line) + '\n';
    std::fwrite(shown.data(), 1, shown.size(), to);
}

void complain(std::string_view why)
{
    std::fflush(stdout);
    say(stderr, "flotilla-cli: " + std::string(why));
}

bool writeUnbuffered(int descriptor, std::string_view bytes)
{
    while (!bytes.empty()) {
        const auto count = write(descriptor, bytes.data(), static_cast<unsigned>(bytes.size()));
        if (count > 0)
            bytes.remove_prefix(static_cast<std::size_t>(count));
        else if (count == 0 || errno != EINTR)
            return false;
    }
    return true;
}

bool isAtTerminal()
{
#ifdef Q_OS_WIN // isatty() is also true for NUL
    DWORD mode = 0;
    return GetConsoleMode(GetStdHandle(STD_INPUT_HANDLE), &mode) != 0
           && GetConsoleMode(GetStdHandle(STD_OUTPUT_HANDLE), &mode) != 0;
#else
    return isTerminal(stdin) && isTerminal(stdout) && isInForeground();
#endif
}

bool isTerminal(std::FILE *stream)
{
    return isatty(fileno(stream)) != 0;
}

bool isInForeground()
{
#ifdef Q_OS_WIN
    return true;
#else
    const pid_t foreground = tcgetpgrp(STDIN_FILENO);
    return foreground <= 0 || foreground == getpgrp();
#endif
}

bool readsUneditedLines()
{
#ifdef Q_OS_WIN // a console edits lines itself
    return false;
#else
    termios modes{};
    return tcgetattr(STDIN_FILENO, &modes) == 0 && (modes.c_lflag & ICANON) != 0;
#endif
}

std::optional<std::string> readInput()
{
#ifdef Q_OS_WIN // through read(), Windows 10 gives a NUL for each letter that is not ASCII
    const HANDLE console = GetStdHandle(STD_INPUT_HANDLE);
    if (DWORD mode = 0; GetConsoleMode(console, &mode) != 0) {
        // The console takes no longer line than this, and gives it whole.
        std::wstring line(2 * kMaxCommandBytes, L'\0');
        DWORD length = 0;
        SetLastError(0);
        ReadConsoleW(console, line.data(), static_cast<DWORD>(line.size()), &length, nullptr);
        if (length == 0 && GetLastError() == ERROR_OPERATION_ABORTED) // Ctrl+C
            return std::nullopt;
        line.resize(line.starts_with(L'\x1a') ? 0 : length); // Ctrl+Z ends the input
        return QString::fromStdWString(line).toStdString();
    }
#endif
    std::string bytes(4096, '\0');
    const auto count = read(0, bytes.data(), static_cast<unsigned>(bytes.size()));
    if (count < 0 && errno == EISDIR)
        complain("standard input is a folder, so nothing was read; name a file behind <");
    else if (count < 0 && (errno == EINTR || errno == EAGAIN || !isInForeground()))
        return std::nullopt;
    bytes.resize(count > 0 ? static_cast<std::size_t>(count) : 0);
    return bytes;
}

void joinTerminal()
{
#ifdef Q_OS_WIN
    // A program with a window has no console, and no streams but those that lead to a file or a pipe.
    const bool joined = AttachConsole(ATTACH_PARENT_PROCESS) != 0;
    for (std::FILE *stream : {stdout, stderr})
        if (joined && _fileno(stream) < 0)
            (void)std::freopen("CONOUT$", "w", stream);
    for (std::FILE *stream : {stdin, stdout, stderr})
        if (_fileno(stream) >= 0)
            _setmode(_fileno(stream), _O_BINARY); // else "\n" becomes "\r\n"
    // Into a pipe or a file, as in Git Bash, warnings and questions would wait for the program's end.
    std::setvbuf(stderr, nullptr, _IONBF, 0);
    SetConsoleCP(CP_UTF8);
    SetConsoleOutputCP(CP_UTF8);
#endif
}

void leaveTerminal()
{
#ifdef Q_OS_WIN
    for (std::FILE *stream : {stdout, stderr})
        if (_fileno(stream) >= 0 && isTerminal(stream))
            (void)std::freopen("NUL", "w", stream);
    FreeConsole();
#endif
}

void raiseFileLimit()
{
#ifndef Q_OS_WIN
    constexpr rlim_t kEnough = 4096;
    rlimit limit{};
    if (getrlimit(RLIMIT_NOFILE, &limit) != 0 || limit.rlim_cur >= kEnough)
        return;
    limit.rlim_cur = std::min(kEnough, limit.rlim_max);
    (void)setrlimit(RLIMIT_NOFILE, &limit);
#endif
}

void matchWithoutJit()
{
#ifdef Q_OS_WIN
    if (!qEnvironmentVariableIsSet("QT_ENABLE_REGEXP_JIT"))
        qputenv("QT_ENABLE_REGEXP_JIT", "0");
#endif
}

void doWithoutScreen()
{
#if defined(Q_OS_MACOS)
    qputenv("QT_MAC_DISABLE_FOREGROUND_APPLICATION_TRANSFORM", "1"); // nothing in the Dock
#elif !defined(Q_OS_WIN)
    qputenv("QT_QPA_PLATFORM", "offscreen");
#endif
}

bool hasScreen()
{
#if defined(Q_OS_WIN) || defined(Q_OS_MACOS) || defined(Q_OS_WASM)
    return true;
#else
    return !qEnvironmentVariableIsEmpty("DISPLAY")
           || !qEnvironmentVariableIsEmpty("WAYLAND_DISPLAY")
           || !qEnvironmentVariableIsEmpty("QT_QPA_PLATFORM");
#endif
}

} // namespace flotilla
