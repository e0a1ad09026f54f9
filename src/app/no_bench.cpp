#include "app/cli_verbs.h"

#include <QTextStream>

namespace flotilla {

/// For Windows and browsers.
int runBench(const QStringList &)
{
    QTextStream(stderr)
        << "flotilla-cli: bench measures against the sockets and clocks of POSIX, which "
           "Windows does not have: run it on Linux or macOS\n";
    return 2;
}

} // namespace flotilla
