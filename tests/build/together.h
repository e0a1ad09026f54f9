#pragma once

// The start of each unit of flotilla-tests. The unity build puts every test into a namespace of its
// own, so tests may use the same names. A header must not be read first inside such a namespace,
// so all of them are included here. Add a standard or system header when a test needs a new one.

#include "build/test_registry.h"

#include <QtCore>
#include <QtGui>
#include <QtNetwork>
#include <QtSql>
#include <QtSvg>
#include <QtTest>
#include <QtWidgets>

// moc's output includes these since Qt 6.5.
#if __has_include(<QtCore/qtmochelpers.h>)
#include <QtCore/qtmochelpers.h>
#endif
#if __has_include(<QtCore/qxptype_traits.h>)
#include <QtCore/qxptype_traits.h>
#endif

#include <cmath>
#include <csignal>
#include <cstdio>
#include <cstring>
#include <ctime>
#include <deque>
#include <future>
#include <random>
#include <set>
#include <sstream>
#include <thread>

#ifdef Q_OS_UNIX
#include <fcntl.h>
#include <netinet/in.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>
#endif
#ifdef __GLIBC__
#include <malloc.h>
#endif

// Many tests run at once, on computers with other work, so a condition gets more than Qt's 5 s.
#undef QTRY_VERIFY
#undef QTRY_VERIFY2
#undef QTRY_COMPARE
#define QTRY_VERIFY(condition) QTRY_VERIFY_WITH_TIMEOUT(condition, 30'000)
#define QTRY_VERIFY2(condition, message) QTRY_VERIFY2_WITH_TIMEOUT(condition, message, 30'000)
#define QTRY_COMPARE(actual, expected) QTRY_COMPARE_WITH_TIMEOUT(actual, expected, 30'000)

#include "all_headers.h" // the headers of src and tests, listed by CMake

namespace flotilla {

/// Runs a test as QTEST_MAIN does. `Application` is std::monostate for a test without one.
template <typename Test, typename Application>
int runTest(int argc, char **argv)
{
    if constexpr (requires { Test::initMain(); })
        Test::initMain();
    std::optional<Application> application;
    if constexpr (std::is_base_of_v<QCoreApplication, Application>) {
        application.emplace(argc, argv);
        QCoreApplication::setAttribute(Qt::AA_Use96Dpi);
    }
    Test test;
    return QTest::qExec(&test, argc, argv);
}

} // namespace flotilla

#undef QTEST_MAIN
#undef QTEST_GUILESS_MAIN
#undef QTEST_APPLESS_MAIN
#define FLOTILLA_REGISTER(Test, Application)                                                       \
    const bool isRegistered =                                                                      \
        flotilla::registerTest(__FILE__, flotilla::runTest<Test, Application>);
#define QTEST_MAIN(Test) FLOTILLA_REGISTER(Test, QApplication)
#define QTEST_GUILESS_MAIN(Test) FLOTILLA_REGISTER(Test, QCoreApplication)
#define QTEST_APPLESS_MAIN(Test) FLOTILLA_REGISTER(Test, std::monostate)
