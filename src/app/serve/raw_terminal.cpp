#include "app/serve/raw_terminal.h"

#ifndef _WIN32

#include "app/terminal.h"

#include <atomic>
#include <cerrno>
#include <csignal>
#include <initializer_list>

#include <termios.h>
#include <unistd.h>

namespace flotilla {

namespace {

termios usualModes;
std::atomic<bool> isRaw = false;

void enterRaw()
{
    termios modes = usualModes;
    modes.c_lflag &= ~static_cast<tcflag_t>(ICANON | ECHO | IEXTEN);
    modes.c_cc[VMIN] = 0; // so that no read() waits
    modes.c_cc[VTIME] = 0;
    isRaw = true;
    tcsetattr(STDIN_FILENO, TCSANOW, &modes);
}

/// It does not wait for the output, which Ctrl+S may have stopped.
void leaveRaw()
{
    if (isRaw.exchange(false) && isInForeground())
        tcsetattr(STDIN_FILENO, TCSANOW, &usualModes);
}

/// Lets a signal do what it usually does. Only a stop returns.
void leaveRawBefore(int number)
{
    const int error = errno;
    leaveRaw();
    struct sigaction usual = {};
    struct sigaction own = {};
    usual.sa_handler = SIG_DFL;
    sigaction(number, &usual, &own);
    raise(number);
    sigaction(number, &own, nullptr);
    errno = error;
}

} // namespace

RawTerminal::RawTerminal()
{
    tcgetattr(STDIN_FILENO, &usualModes);
    std::signal(SIGTTIN, SIG_IGN);
    for (const int number : {SIGHUP, SIGQUIT, SIGTSTP, SIGPIPE, SIGALRM, SIGUSR1, SIGUSR2, SIGXCPU,
                             SIGXFSZ, SIGABRT, SIGBUS, SIGFPE, SIGILL, SIGSEGV, SIGTRAP}) {
        struct sigaction action = {};
        if (sigaction(number, nullptr, &action) != 0 || action.sa_handler != SIG_DFL)
            continue;
        action.sa_handler = leaveRawBefore;
        action.sa_flags = SA_NODEFER | SA_RESTART;
        sigaction(number, &action, nullptr);
    }
    enterRaw();
}

RawTerminal::~RawTerminal()
{
    leaveRaw();
}

RawTerminal::State RawTerminal::claim()
{
    if (!isInForeground()) {
        isRaw = false;
        return State::Lent;
    }
    if (isRaw)
        return State::Ours;
    enterRaw();
    return State::Regained;
}

} // namespace flotilla

#endif
