#include "gui/canvas/cluster_canvas.h"
#include "gui/canvas/start_card.h"
#include "gui/dialogs/about_dialog.h"
#include "gui/files/lesson_shelf.h"
#include "gui/main_window.h"
#include "gui/window/side_panel.h"

#include <QDir>
#include <QPushButton>
#include <QSettings>
#include <QSignalSpy>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>

using namespace flotilla;

/// Who opens the program the first time is helped, and never held up.
class TestFirstSteps : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        QStandardPaths::setTestModeEnabled(true);
        QCoreApplication::setOrganizationName(QStringLiteral("flotilla-test"));
        QCoreApplication::setApplicationName(QStringLiteral("tst_first_steps"));
    }

    void init()
    {
        QSettings().clear();
        m_window = std::make_unique<MainWindow>(RunBook(m_folder.path()), MainWindow::Begin{});
        m_window->resize(1200, 800);
        m_window->show();
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
        QTRY_VERIFY(m_window->opener().isOpening());
        m_window->showOpened(oneServer());
    }

    void cleanup() { m_window.reset(); }

    /// The way to begin is a button with its key on it, and it covers no server.
    void beginsWithAButton()
    {
        auto *begin = m_window->findChild<QPushButton *>(QStringLiteral("beginButton"));
        QVERIFY(begin->isVisible());
        QVERIFY(begin->accessibleName().contains(QStringLiteral("Space")));
        Commands &commands = m_window->commands();
        commands.setShortcut(commands[CommandId::PlayPause], QKeySequence(Qt::Key_F6));
        QVERIFY(begin->accessibleName().contains(QStringLiteral("F6")));
        const QRect covered(
            canvas()->mapFrom(m_window.get(), card()->mapTo(m_window.get(), QPoint())),
            card()->size());
        QVERIFY(!canvas()->serverRect(NodeId{0}).toRect().intersects(covered));
        QSignalSpy plays(&m_window->session(), &SessionLink::playRequested);
        begin->click();
        QCOMPARE(plays.size(), 1);
        Snapshot playing = oneServer();
        playing.playing = true;
        m_window->showSnapshot(playing);
        QVERIFY(!begin->isVisible());
    }

    void opensTheFirstLesson()
    {
        QSignalSpy opened(&m_window->session(), &SessionLink::openRequested);
        m_window->findChild<QPushButton *>(QStringLiteral("beginLessons"))->click();
        QCOMPARE(opened.size(), 1);
        const auto run = opened.front().front().value<RunSource>();
        QCOMPARE(std::get<NewRun>(run.run).setup.servers.size(), std::size_t{3}); // of "A first election"
    }

    /// The cluster has three quarters of the width, and one panel is open beside it.
    void leavesTheClusterItsRoom()
    {
        m_window->resize(1366, 768);
        QTRY_VERIFY(canvas()->width() > 1366 * 7 / 10);
        QVERIFY(m_window->side().isVisible());
    }

    void copiesWhereTheRunsAre()
    {
        m_window->commands()[CommandId::About]->trigger();
        const auto *about = m_window->findChild<AboutDialog *>();
        QVERIFY(about);
        QCOMPARE(about->windowModality(), Qt::NonModal);
        QVERIFY(versionsText().contains(QDir::toNativeSeparators(RunBook::usualRoot())));
    }

private:
    static Snapshot oneServer()
    {
        auto view = std::make_shared<ClusterView>();
        ServerView server;
        server.id = NodeId{0};
        server.name = "S1";
        server.up = true;
        view->voters.insert(server.id);
        view->servers.push_back(server);
        Snapshot snapshot;
        snapshot.view = view;
        snapshot.nextEvent = QStringLiteral("S1 starts an election");
        return snapshot;
    }
    ClusterCanvas *canvas() { return m_window->findChild<ClusterCanvas *>(); }
    StartCard *card() { return m_window->findChild<StartCard *>(); }

    QTemporaryDir m_folder;
    std::unique_ptr<MainWindow> m_window;
};

QTEST_MAIN(TestFirstSteps)
#include "tst_first_steps.moc"
