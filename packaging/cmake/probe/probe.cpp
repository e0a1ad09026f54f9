// Exits with 0 if this Qt runs and has the driver for SQLite. With an argument, it opens the display.

#include <QGuiApplication>
#include <QSqlDatabase>

#include <algorithm>
#include <cstdio>
#include <cstdlib>

#ifndef _WIN32
#include <unistd.h>
#endif

namespace {

/// Prints Qt's warnings, which have the cause. Its last words would advise to install again.
void endWithoutAbort(QtMsgType type, const QMessageLogContext & /*context*/, const QString &text)
{
    if (type == QtFatalMsg)
        _exit(1); // Qt's MinGW 15.1 cannot link std::_Exit()
    if (type == QtWarningMsg)
        std::fprintf(stderr, "%s\n", qPrintable(text));
}

} // namespace

int main(int argc, char **argv)
{
    qInstallMessageHandler(endWithoutAbort);
    if (argc > 1) {
        const QGuiApplication app(argc, argv);
        return 0;
    }
    const QCoreApplication app(argc, argv);
    // A new compiler may come with an old library, which lacks ranges::contains.
    if (std::ranges::contains(QSqlDatabase::drivers(), QStringLiteral("QSQLITE")))
        return 0;
    std::fputs("error: it has no driver for SQLite\n", stderr);
    return 1;
}
