#include "core/invariant.h"
#include "gui/base/problem_log.h"
#include "gui/dialogs/about_dialog.h"
#include "gui/story_teller.h"

#include <QClipboard>
#include <QPlainTextEdit>
#include <QProcess>
#include <QPushButton>
#include <QRegularExpression>
#include <QStandardPaths>
#include <QThread>

#include <memory>

using namespace flotilla;
using test::StoryTeller;

namespace {

constexpr const char *kFolderVariable = "FLOTILLA_CHILD_FOLDER";
constexpr int kWarningsPerChild = 150;

/// Starts this program again, to run the test function `function` with its log in `folder`.
void startChild(QProcess &child, const char *function, const QString &folder)
{
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    environment.insert(QLatin1StringView(kFolderVariable), folder);
    // Otherwise QtTest starts a debugger when the child aborts.
    environment.insert(QStringLiteral("QTEST_DISABLE_STACK_DUMP"), QStringLiteral("1"));
    environment.insert(QStringLiteral("QTEST_DISABLE_CORE_DUMP"), QStringLiteral("1"));
    child.setProcessEnvironment(environment);
    QStringList arguments{QLatin1StringView(function)};
    const QString program = QCoreApplication::applicationFilePath();
    if (const QString test = QStringLiteral("tst_problem_log");
        QFileInfo(program).baseName() != test)
        arguments.prepend(test); // The program holds all tests.
    child.start(program, arguments);
}

} // namespace

/// A failure of Flotilla itself leaves a line in the log, and one notice at the next start.
class TestProblemLog : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        QStandardPaths::setTestModeEnabled(true);
        QCoreApplication::setOrganizationName(QStringLiteral("flotilla-test"));
        QCoreApplication::setApplicationName(QStringLiteral("tst_problem_log"));
        QSettings().clear();
        m_folder = std::make_unique<QTemporaryDir>();
    }
    static void cleanup() { problem_log::start({}); }

    void aBrokenInvariantIsLoggedAndToldOnce()
    {
        const QString logs = m_folder->filePath(QStringLiteral("logs"));
        const QString error = errorOfFailingChild(m_folder->path());
        QVERIFY2(error.contains(u"flotilla: broken invariant at "), qPrintable(error));
        problem_log::start(logs);
        const QString log = problem_log::text();
        QVERIFY2(log.contains(u"tst_problem_log.cpp:") && log.contains(u"the test breaks it"),
                 qPrintable(log));
        QVERIFY(!log.contains(u"milk"));
        const auto run = RunBook(m_folder->filePath(QStringLiteral("runs"))).lastRun();
        QVERIFY(run);
        {
            StoryTeller user;
            QVERIFY(user.isReady());
            const QString notice = user.notice("failureBar");
            QVERIFY2(notice.contains(QDir::toNativeSeparators(problem_log::fileName()))
                         && notice.contains(QDir::toNativeSeparators(run.value_or(PastRun{}).root)),
                     qPrintable(notice));
            QVERIFY(user.pressButton(QStringLiteral("Show the log")));
            const auto *about = user.window().findChild<AboutDialog *>();
            QVERIFY(about != nullptr);
            QVERIFY(about->findChild<QPlainTextEdit *>()->toPlainText().contains(log.trimmed()));
            for (QPushButton *button : about->findChildren<QPushButton *>())
                if (button->text().contains(u"Copy"))
                    button->click();
            const QString copied = QApplication::clipboard()->text();
            QVERIFY(copied.startsWith(versionsText()) && copied.contains(log.trimmed()));
        }
        StoryTeller user;
        QVERIFY(user.isReady());
        QCOMPARE(user.notice("failureBar"), QString());
    }

    void aLogThatCannotBeWrittenChangesNothingElse()
    {
        const QString logs = m_folder->filePath(QStringLiteral("logs"));
        QVERIFY(QFile(logs).open(QIODevice::WriteOnly)); // A file is in the folder's way.
        const QString error = errorOfFailingChild(m_folder->path());
        QVERIFY2(error.contains(u"the test breaks it"), qPrintable(error));
        problem_log::start(logs);
        QTest::ignoreMessage(QtWarningMsg, "still printed");
        qWarning("still printed");
        StoryTeller user;
        QVERIFY(user.isReady());
        QCOMPARE(user.notice("failureBar"), QString());
        QCOMPARE(problem_log::text(), QString());
    }

    void twoProgramsShareTheLog()
    {
        QProcess one;
        QProcess other;
        startChild(one, "warnsAsAChild", m_folder->path());
        startChild(other, "warnsAsAChild", m_folder->path());
        QVERIFY(one.waitForFinished(-1));
        QVERIFY(other.state() == QProcess::NotRunning || other.waitForFinished(-1));
        problem_log::start(m_folder->path());
        const QRegularExpression whole(QStringLiteral(R"(^\S+Z \S+ \[\d+\] warning: line \d+$)"));
        QCOMPARE(problem_log::text().split(u'\n').filter(whole).size(), 2 * kWarningsPerChild);
    }

    void theLogStaysSmallAndKeepsItsEnd()
    {
        problem_log::start(m_folder->path());
        for (int line = 0; line <= 500; ++line)
            problem_log::addMessage(QtWarningMsg, QString::number(line) + QString(5000, u'x'));
        const QString log = problem_log::text();
        QVERIFY(log.size() > problem_log::kMostBytes && log.size() < 3 * problem_log::kMostBytes);
        QVERIFY(log.contains(u"warning: 500x"));
    }

    void repeatsDebugLinesAndArgumentsAreLeftOut()
    {
        problem_log::start(m_folder->path());
        problem_log::addMessage(QtDebugMsg, QStringLiteral("detail"));
        for (int count = 0; count < 3; ++count)
            problem_log::addMessage(
                QtWarningMsg, QStringLiteral("QString::arg: Argument missing: Sent, Buy milk"));
        const QString log = problem_log::text();
        QCOMPARE(log.mid(log.indexOf(u']')), u"] warning: QString::arg: Argument missing\n");
    }

    // The last two functions do something only in a child process.

    static void failsAsAChild()
    {
        const QString folder = qEnvironmentVariable(kFolderVariable);
        if (folder.isEmpty())
            return;
        problem_log::start(folder + QStringLiteral("/logs"));
        test::LiteralUser user(folder + QStringLiteral("/runs"));
        QVERIFY(user.isReady());
        user.window().session().act(act::Submit{Names::clientId(0), "Buy milk", {}});
        user.window().commands()[CommandId::NextStep]->trigger();
        QVERIFY(user.awaits([&] { return user.view().now > Instant{}; }));
        user.window().opener().note();
        const std::unique_ptr<QThread> thread(
            QThread::create([&] { FLOTILLA_INVARIANT(folder.isEmpty(), "the test breaks it"); }));
        thread->start();
        thread->wait();
    }

    static void warnsAsAChild()
    {
        const QString folder = qEnvironmentVariable(kFolderVariable);
        if (folder.isEmpty())
            return;
        problem_log::start(folder);
        for (int line = 0; line < kWarningsPerChild; ++line)
            qWarning("line %d", line);
    }

private:
    /// Returns the standard error of a window that has broken an invariant; "" if it did not abort.
    static QString errorOfFailingChild(const QString &folder)
    {
        QProcess child;
        startChild(child, "failsAsAChild", folder);
        const bool hasFailed = child.waitForFinished(-1)
                               && (child.exitStatus() == QProcess::CrashExit
                                   || child.exitCode() == 3); // abort() on Windows
        return hasFailed ? QString::fromUtf8(child.readAllStandardError()) : QString();
    }

    std::unique_ptr<QTemporaryDir> m_folder;
};

QTEST_MAIN(TestProblemLog)
#include "tst_problem_log.moc"
