#include "app/serve/raw_terminal.h"

#ifndef _WIN32

#include "app/terminal.h"

#include <array>
#include <atomic>
#include <cerrno>
#include <csignal>

#include <poll.h>
#include <pthread.h>
#include <termios.h>
#include <unistd.h>

namespace flotilla {

namespace {

/// The signals for which the terminal's modes are restored before the program ends or stops. A
/// signal that is already handled or ignored is left alone.
constexpr std::array kFatalAndStopSignals{SIGHUP,  SIGQUIT, SIGTSTP, SIGPIPE, SIGALRM,
                                          SIGUSR1, SIGUSR2, SIGXCPU, SIGXFSZ, SIGABRT,
                                          SIGBUS,  SIGFPE,  SIGILL,  SIGSEGV, SIGTRAP};

termios originalModes;
std::atomic<bool> isRaw = false;
std::atomic<bool> areModesLocked = false;

/// A scoped spin lock that lets one thread at a time change the terminal's modes. Unlike a mutex,
/// it can be used in a signal handler.
class TerminalModesLock {
public:
    TerminalModesLock()
    {
        sigset_t handled{};
        sigemptyset(&handled);
        for (const int number : kFatalAndStopSignals)
            sigaddset(&handled, number);
        // Block the signals, because a handler on this thread would deadlock on the lock.
        pthread_sigmask(SIG_BLOCK, &handled, &m_previousSignalMask);
        while (areModesLocked.exchange(true))
            poll(nullptr, 0, 1);
    }
    ~TerminalModesLock()
    {
        areModesLocked = false;
        pthread_sigmask(SIG_SETMASK, &m_previousSignalMask, nullptr);
    }
    TerminalModesLock(const TerminalModesLock &) = delete;
    TerminalModesLock &operator=(const TerminalModesLock &) = delete;

private:
    sigset_t m_previousSignalMask{};
};

void enterRawMode()
{
    termios modes = originalModes;
    modes.c_lflag &= ~static_cast<tcflag_t>(ICANON | ECHO | IEXTEN);
    modes.c_cc[VMIN] = 0; // Makes read() return at once, even without input.
    modes.c_cc[VTIME] = 0;
    isRaw = true;
    tcsetattr(STDIN_FILENO, TCSANOW, &modes);
}

/// Restores the terminal's original modes, if it is in raw mode and this process is in the
/// foreground. It does not wait for pending output to drain, because Ctrl+S may have stopped the
/// output.
void leaveRawMode()
{
    if (isRaw.exchange(false) && isInForeground())
        tcsetattr(STDIN_FILENO, TCSANOW, &originalModes);
}

/// Handles the signal `number`: leaves raw mode, then raises the signal again with its default
/// action. If that stops the process, the handler returns when the process is continued.
void leaveRawModeAndReraise(int number)
{
    const int error = errno;
    // Without the lock, claim() could re-enter raw mode before the program has ended.
    const TerminalModesLock lock;
    leaveRawMode();
    struct sigaction usual = {};
    struct sigaction own = {};
    usual.sa_handler = SIG_DFL;
    sigaction(number, &usual, &own);
    sigset_t raised{};
    sigemptyset(&raised);
    sigaddset(&raised, number);
    pthread_sigmask(SIG_UNBLOCK, &raised, nullptr);
    raise(number);
    pthread_sigmask(SIG_BLOCK, &raised, nullptr);
    sigaction(number, &own, nullptr);
    errno = error;
}

} // namespace

RawTerminal::RawTerminal()
{
    const TerminalModesLock lock;
    tcgetattr(STDIN_FILENO, &originalModes);
    std::signal(SIGTTIN, SIG_IGN);
    for (const int number : kFatalAndStopSignals) {
        struct sigaction action = {};
        if (sigaction(number, nullptr, &action) != 0 || action.sa_handler != SIG_DFL)
            continue;
        action.sa_handler = leaveRawModeAndReraise;
        action.sa_flags = SA_RESTART;
        sigaction(number, &action, nullptr);
    }
    enterRawMode();
}

RawTerminal::~RawTerminal()
{
    const TerminalModesLock lock;
    leaveRawMode();
}

RawTerminal::Ownership RawTerminal::claim()
{
    const TerminalModesLock lock;
    if (!isInForeground()) {
        isRaw = false;
        return Ownership::Background;
    }
    if (isRaw)
        return Ownership::Owned;
    enterRawMode();
    return Ownership::Regained;
}

} // namespace flotilla

#endif
