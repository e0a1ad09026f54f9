#include "app/cli/cli_verbs.h"

#include <QTextStream>

namespace flotilla {

/// For browsers.
int runBench(const QStringList &)
{
    QTextStream(stderr)
        << "flotilla-cli: bench needs sockets and processes, which a browser does not have; "
           "run it with the desktop program\n";
    return 2;
}

} // namespace flotilla
