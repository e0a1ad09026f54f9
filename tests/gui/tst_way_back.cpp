#include "gui/canvas/cluster_canvas.h"
#include "gui/files/lesson_shelf.h"
#include "gui/main_window.h"
#include "gui/widgets/message_bar.h"
#include "session/session_thread.h"

#include <QDir>
#include <QLineEdit>
#include <QMenu>
#include <QMessageBox>
#include <QPushButton>
#include <QSettings>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>

using namespace flotilla;

/// Whatever takes the place of a run, on a real cluster: one click brings the run back as it was left.
class TestWayBack : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        QStandardPaths::setTestModeEnabled(true);
        QCoreApplication::setOrganizationName(QStringLiteral("flotilla-test"));
        QCoreApplication::setApplicationName(QStringLiteral("tst_way_back"));
    }

    void init()
    {
        QSettings().clear();
        m_folder = std::make_unique<QTemporaryDir>();
        open();
    }

    void open()
    {
        m_window = std::make_unique<MainWindow>(RunBook(m_folder->filePath(QStringLiteral("runs"))),
                                                MainWindow::Begin{});
        m_session = std::make_unique<SessionThread>();
        m_session->serve(m_window->session());
        connect(&m_window->session(), &SessionLink::recorded, this,
                [this](const RunRecord &run) { m_saved = run.scenario; });
        m_window->show();
        QTRY_VERIFY_WITH_TIMEOUT(isThere(), 20'000);
    }

    void cleanup()
    {
        m_window.reset();
        m_session.reset();
    }

    void bringsBackARunThatAnotherReplaced_data()
    {
        QTest::addColumn<QString>("command");
        QTest::addRow("diverged logs") << QStringLiteral("DivergedLogs");
        QTest::addRow("a lesson") << QString();
    }

    void bringsBackARunThatAnotherReplaced()
    {
        QFETCH(QString, command);
        const auto before = playAWhile();
        auto *search = m_window->findChild<QLineEdit *>(QStringLiteral("textEdit"));
        search->setText(QStringLiteral("S3"));
        if (command.isEmpty())
            m_window->opener().openScenario(shelfLessons().front().file);
        else
            m_window->findChild<QAction *>(command)->trigger();
        QTRY_VERIFY_WITH_TIMEOUT(isThere() && view()->now < before->now, 20'000);
        QVERIFY2(said().startsWith(QStringLiteral("Your run is kept: 5 servers")),
                 qPrintable(said()));
        QCOMPARE(search->text(), QString());
        // Twice by accident: the way back is still that to the run in which something happened.
        m_window->opener().openPlain(3, 1);
        QTRY_VERIFY_WITH_TIMEOUT(isThere(), 20'000);
        press();
        QTRY_VERIFY_WITH_TIMEOUT(isThere() && *view() == *before, 20'000);
    }

    void leadsToTheOwnRunPastLessons()
    {
        const auto own = playAWhile();
        for (const int lesson : {0, 4}) {
            m_window->opener().openScenario(shelfLessons().at(lesson).file);
            QTRY_VERIFY_WITH_TIMEOUT(isThere() && view()->now == Instant{}, 20'000);
            if (lesson == 0)
                playAWhile(Duration{1});
        }
        m_window->commands()[CommandId::PreviousRun]->trigger();
        QTRY_VERIFY_WITH_TIMEOUT(isThere() && *view() == *own, 20'000);
    }

    /// The run goes on, and the new server joins when a leader has been elected.
    void addsAServerWithoutALeader()
    {
        playAWhile();
        m_window->commands()[CommandId::CrashLeader]->trigger();
        QTRY_VERIFY_WITH_TIMEOUT(!view()->leader(), 20'000);
        const Instant crashed = view()->now;
        QVERIFY(!m_window->commands()[CommandId::RemoveServer]->isEnabled());
        m_window->commands()[CommandId::AddServer]->trigger();
        QTRY_COMPARE_WITH_TIMEOUT(view()->servers.size(), std::size_t{6}, 20'000);
        QCOMPARE(view()->now, crashed);
        Q_EMIT m_window->session().playRequested();
        QTRY_VERIFY_WITH_TIMEOUT(view()->members.voters.size() == 6, 20'000);
    }

    /// With the page that was read, and what its reader did.
    void bringsBackALesson()
    {
        m_window->opener().openScenario(shelfLessons().front().file);
        QTRY_VERIFY_WITH_TIMEOUT(isThere() && m_window->windowTitle() != QStringLiteral("Flotilla"),
                                 20'000);
        const QString title = m_window->windowTitle();
        const auto before = playAWhile(Duration{1}); // a page stops the time
        m_window->opener().openPlain(3, 1);
        QTRY_VERIFY_WITH_TIMEOUT(isThere() && view()->now == Instant{}, 20'000);
        QVERIFY2(said().contains(QStringLiteral("lesson is kept")), qPrintable(said()));
        press();
        QTRY_VERIFY_WITH_TIMEOUT(isThere() && *view() == *before, 20'000);
        QCOMPARE(m_window->windowTitle(), title);
    }

    /// Its servers are gone with the program, but not the page.
    void offersALessonAfterARestart()
    {
        const QString file = shelfLessons().front().file;
        m_window->opener().openScenario(file);
        QTRY_VERIFY_WITH_TIMEOUT(isThere() && m_window->windowTitle() != QStringLiteral("Flotilla"),
                                 20'000);
        const QString title = m_window->windowTitle();
        Q_EMIT m_window->session().speedRequested(5);
        while (lessonPage(file) < 2) {
            m_window->commands()[CommandId::LessonNext]->trigger();
            QTest::qWait(20);
        }
        const std::size_t page = lessonPage(file);
        m_window->close();
        QVERIFY(!m_window->isVisible()); // nothing to ask about
        cleanup();
        open();
        QTRY_VERIFY2(said().contains(QStringLiteral("page %1").arg(page)), qPrintable(said()));
        press();
        QTRY_COMPARE_WITH_TIMEOUT(m_window->windowTitle(), title, 20'000);
        QTRY_COMPARE(lessonPage(file), page);
    }

    /// Any of them, not only the last one.
    void continuesAnEarlierRun()
    {
        const auto before = playAWhile();
        for (std::size_t servers = 3; servers <= 4; ++servers) {
            m_window->opener().openPlain(static_cast<int>(servers), 1);
            QTRY_VERIFY_WITH_TIMEOUT(isThere() && view()->servers.size() == servers, 20'000);
            playAWhile();
        }
        auto *menu = m_window->findChild<QMenu *>(QStringLiteral("menuPastRuns"));
        Q_EMIT menu->aboutToShow();
        const QList<QAction *> runs = menu->actions();
        QCOMPARE(runs.size(), 2); // and the one that is open
        QVERIFY2(runs[0]->text().contains(QStringLiteral("3 servers")),
                 qPrintable(runs[0]->text()));
        QVERIFY2(runs[1]->text().contains(QStringLiteral("5 servers")),
                 qPrintable(runs[1]->text()));
        runs[1]->trigger();
        QTRY_VERIFY_WITH_TIMEOUT(isThere() && *view() == *before, 20'000);
    }

    void opensTheFolderOfAStoredRun()
    {
        const auto before = playAWhile();
        const QDir runs(m_folder->filePath(QStringLiteral("runs")));
        const QString folder =
            runs.filePath(runs.entryList(QDir::Dirs | QDir::NoDotAndDotDot).value(0));
        m_window->opener().openPlain(3, 1);
        QTRY_VERIFY_WITH_TIMEOUT(isThere() && view()->servers.size() == 3, 20'000);
        Q_EMIT m_window->opener().fileNamed(folder);
        QTRY_VERIFY_WITH_TIMEOUT(isThere() && *view() == *before, 20'000);
    }

    /// It is a crash and a restart.
    void oneUndoTakesBackARestartOfTheLeader()
    {
        const NodeId leader = playAWhile()->leader()->id;
        m_window->commands()[CommandId::RestartLeader]->trigger();
        QTRY_VERIFY_WITH_TIMEOUT(!view()->leader() && view()->server(leader)->up, 20'000);
        QTRY_VERIFY(m_window->commands()[CommandId::UndoAct]->isEnabled());
        m_window->commands()[CommandId::UndoAct]->trigger();
        QTRY_VERIFY_WITH_TIMEOUT(view()->leader() && view()->leader()->id == leader, 20'000);
    }

    /// Its files could not be written, so nothing of it would be left.
    void asksBeforeARunInMemoryIsLost()
    {
        m_window->opener().openUnkept();
        QTRY_VERIFY_WITH_TIMEOUT(isThere() && view()->now == Instant{}, 20'000);
        m_window->close();
        QVERIFY(!m_window->isVisible()); // nothing has happened in it
        m_window->show();
        playAWhile();
        m_window->close();
        QVERIFY(m_window->isVisible());
        const auto asked = [this] { return m_window->findChild<QMessageBox *>(); };
        QTRY_VERIFY(asked());
        asked()->button(QMessageBox::Cancel)->click();
        QVERIFY(m_window->isVisible());
        m_window->close();
        QTRY_VERIFY(asked() && asked()->isVisible());
        asked()->button(QMessageBox::Discard)->click();
        QVERIFY(!m_window->isVisible());
    }

    void continuesARunThatHadToStop()
    {
        const auto before = playAWhile();
        m_window->showFailure(QStringLiteral("a thread fell silent"));
        QVERIFY2(said().startsWith(QStringLiteral("The run has stopped")), qPrintable(said()));
        press();
        QTRY_VERIFY_WITH_TIMEOUT(m_window->opener().isOpening(), 20'000);
        QTRY_VERIFY_WITH_TIMEOUT(isThere() && *view() == *before, 20'000);
    }

    /// Yesterday's file: under its name, where it was left, and with all that had happened.
    void opensASavedRunWhereItWasLeft()
    {
        const auto before = playAWhile();
        Q_EMIT m_window->session().backendRequested(request::MakeRunRecord{});
        QTRY_VERIFY(!m_saved.isEmpty());
        const QString name = m_folder->filePath(QStringLiteral("yesterday.flotilla"));
        QFile file(name);
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(m_saved.toUtf8());
        file.close();
        m_window->opener().openPlain(3, 1);
        QTRY_VERIFY_WITH_TIMEOUT(isThere() && view()->servers.size() == 3, 20'000);
        QVERIFY(m_window->opener().openScenario(name));
        QTRY_VERIFY_WITH_TIMEOUT(isThere() && view()->servers.size() == 5, 20'000);
        QVERIFY(*view() == *before);
        QVERIFY(m_window->windowTitle().startsWith(QStringLiteral("yesterday.flotilla")));
        cleanup();

        const auto past = RunBook(m_folder->filePath(QStringLiteral("runs"))).lastRun();
        QVERIFY(past);
    }

private:
    [[nodiscard]] std::shared_ptr<const ClusterView> view() const
    {
        return m_window->findChild<ClusterCanvas *>()->view();
    }
    [[nodiscard]] bool isThere() const { return view() && !m_window->opener().isOpening(); }
    [[nodiscard]] QString said() const { return bar()->isVisible() ? bar()->text() : QString(); }
    [[nodiscard]] MessageBar *bar() const { return m_window->findChild<MessageBar *>(); }
    void press() { bar()->findChild<QPushButton *>()->click(); }

    /// Returns how it stands then, at rest.
    std::shared_ptr<const ClusterView> playAWhile(Duration least = Duration::millis(500))
    {
        const Instant from = view()->now;
        Q_EMIT m_window->session().speedRequested(5);
        Q_EMIT m_window->session().playRequested();
        [this, from, least] { QTRY_VERIFY_WITH_TIMEOUT(view()->now > from + least, 20'000); }();
        Q_EMIT m_window->session().pauseRequested();
        // What happened until then is in the snapshot that says so, and it may take a while.
        const QAction *play = m_window->commands()[CommandId::PlayPause];
        [play] { QTRY_COMPARE_WITH_TIMEOUT(play->text(), QStringLiteral("Play"), 20'000); }();
        return view();
    }

    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<MainWindow> m_window;
    std::unique_ptr<SessionThread> m_session;
    QString m_saved;
};

QTEST_MAIN(TestWayBack)
#include "tst_way_back.moc"
