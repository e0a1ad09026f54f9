#include "gui/canvas/callouts.h"
#include "gui/canvas/cluster_canvas.h"
#include "gui/canvas/situation.h"
#include "gui/canvas/start_card.h"
#include "gui/dialogs/about_dialog.h"
#include "gui/files/lesson_shelf.h"
#include "gui/main_window.h"
#include "gui/side_panel.h"
#include "gui/time/opening_pace.h"
#include "picture/stories.h"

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
        QSignalSpy plays(m_window.get(), &MainWindow::playRequested);
        begin->click();
        QCOMPARE(plays.size(), 1);
        Snapshot playing = oneServer();
        playing.playing = true;
        m_window->showSnapshot(playing);
        QVERIFY(!begin->isVisible());
    }

    void opensTheFirstLesson()
    {
        QSignalSpy opened(m_window.get(), &MainWindow::openRequested);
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

    /// Each sign is explained once, when it first appears, and not again at the next start.
    void explainsASignWhenItAppears()
    {
        ViewMaker make(5);
        make.view.now = Instant{1'000};
        QCOMPARE(signToExplain(make.view, {})->name, QStringLiteral("electionTimer"));
        make.lead(3);
        QCOMPARE(signToExplain(make.view, {})->name, QStringLiteral("crown"));
        QCOMPARE(signToExplain(make.view, {})->at, Hit(NodeId{2}));

        Callouts &callouts = canvas()->callouts();
        canvas()->setView(std::make_shared<const ClusterView>(make.view));
        QVERIFY(callouts.words().isEmpty()); // it is off until somebody new is there
        callouts.begin();
        canvas()->setView(std::make_shared<const ClusterView>(make.view));
        QVERIFY(callouts.words().contains(QStringLiteral("S3")));
        callouts.setSilent(true);
        QVERIFY(callouts.words().isEmpty());
        QVERIFY(QSettings()
                    .value(QStringLiteral("signsExplained"))
                    .toStringList()
                    .contains(QStringLiteral("crown")));
    }

    /// A message that explains itself is in flight for at least two seconds.
    void slowsDownForAnElection()
    {
        ViewMaker make(5);
        const double waiting = OpeningPace::paceFor(make.view, false);
        make.stand(2, 5, 1);
        const double election = OpeningPace::paceFor(make.view, false);
        QVERIFY(waiting > election);
        QVERIFY(election <= 1.0 / 200);
        make = ViewMaker(5);
        make.lead(3);
        make.server(3).status.commitIndex = make.server(3).log.lastIndex();
        const double heartbeats = OpeningPace::paceFor(make.view, false);
        QVERIFY(heartbeats > election && heartbeats < waiting);
    }

    /// A speed that the user has chosen is never changed.
    void leavesTheSpeedToTheUser()
    {
        OpeningPace pace;
        QSignalSpy asked(&pace, &OpeningPace::speedRequested);
        Snapshot playing = oneServer();
        playing.playing = true;
        pace.begin();
        pace.show(playing, false);
        QCOMPARE(asked.size(), 1);
        pace.end();
        pace.show(playing, false);
        QCOMPARE(asked.size(), 1);
    }

    /// The lines below the picture, in each state that a cluster can be in.
    void tellHowThingsStand_data()
    {
        QTest::addColumn<ClusterView>("view");
        QTest::addColumn<QString>("words");
        const auto row = [](const char *name, ViewMaker made, const QString &words) {
            made.fillLogs();
            QTest::newRow(name) << made.view << words;
        };
        ViewMaker make(5);
        row("at first", make,
            QStringLiteral("There is no leader. The election timer of S5 expires first. Then S5 "
                           "starts an election."));
        make.stand(2, 5, 2);
        row("an election", make,
            QStringLiteral("S2 is a candidate: it wants to lead term 5. It needs 3 of 5 votes and "
                           "has 2."));
        make.stand(4, 5, 1);
        row("a split vote", make,
            QStringLiteral(
                "S2 and S4 are candidates for term 5. The first with 3 of 5 votes leads. "
                "If no candidate gets them, a new election follows."));
        make = ViewMaker(5);
        make.lead(3);
        make.server(3).status.peers.insert(NodeId{0});
        make.server(3).status.matchIndex[0] = Index{8};
        row("an entry on its way", make,
            QStringLiteral("S3 leads term 4. As far as it knows, entry 8 (no-op) is on 2 of 5 "
                           "servers. With 3 it is committed."));
        make.server(3).status.lastLogIndex = Index{7};
        row("all committed", make,
            QStringLiteral(
                "S3 leads term 4. All its entries are committed. Its heartbeats keep the "
                "other servers from starting an election."));
        make.cut(2, 1);
        make.cut(2, 3);
        make.cut(2, 4);
        make.cut(2, 5);
        make.stand(2, 9, 1);
        row("who is cut off and stands again and again", make,
            QStringLiteral("S3 leads term 4. All its entries are committed."));
        row("two leaders", partition(),
            QStringLiteral("S4 leads term 6. All its entries are committed. S1 does not know that "
                           "yet and still acts as leader of term 4."));
        make = ViewMaker(3);
        make.lead(1);
        make.lead(2);
        for (const std::size_t leader : {1U, 2U})
            make.server(leader).status.lastLogIndex = Index{7};
        row("two leaders of one term", make,
            QStringLiteral("S1 and S2 lead term 4 at the same time. A term must have one leader at "
                           "most: Election Safety is violated."));
        make = ViewMaker(3);
        make.lead(1);
        make.crash(2);
        make.crash(3);
        row("no majority", make,
            QStringLiteral("S1 leads term 4, but cannot commit anything. 2 of 3 voters are down. A "
                           "commit takes 2."));
        make.crash(1);
        row("all down", make,
            QStringLiteral("No server can be elected. 3 of 3 voters are down. An election takes 2 "
                           "votes."));
    }
    void tellHowThingsStand()
    {
        QFETCH(ClusterView, view);
        QFETCH(QString, words);
        QCOMPARE(situationOf(view).text(), words);
    }

    /// Where the rule is broken, half of the votes is enough, and the sentence says so.
    void tellsOfBrokenRules()
    {
        ViewMaker make(5);
        make.stand(2, 5, 1);
        RuleSet broken;
        broken.insert(Rule::Majority);
        QCOMPARE(situationOf(make.view, broken).detail,
                 QStringLiteral("It needs 2 of 5 votes and has 1."));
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
