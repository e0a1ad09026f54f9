// main() of flotilla-tests: runs the test that the first argument names.

#include "build/test_registry.h"

#include <QCoreApplication>
#include <QFileInfo>
#include <QMap>

#include <cstdio>

namespace {

QMap<QString, flotilla::TestMain> &tests()
{
    static QMap<QString, flotilla::TestMain> byName;
    return byName;
}

} // namespace

bool flotilla::registerTest(const char *file, TestMain testMain)
{
    const QString name = QFileInfo(QString::fromUtf8(file)).baseName();
    if (tests().contains(name))
        qFatal("Two tests are named %s", qPrintable(name));
    tests().insert(name, testMain);
    return true;
}

int main(int argc, char *argv[])
{
    const QString name = argc > 1 ? QString::fromUtf8(argv[1]) : QString();
    if (!tests().contains(name)) {
        std::fprintf(stderr, "Usage: flotilla-tests TEST [FUNCTION ..]\nTests: %s\n",
                     qPrintable(tests().keys().join(u' ')));
        return 2;
    }
    QCoreApplication::setApplicationName(name);
    argv[1] = argv[0]; // Qt finds the program's file by it
    return tests().value(name)(argc - 1, argv + 1);
}
