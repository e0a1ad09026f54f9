#include "gui/canvas/cluster_canvas.h"
#include "gui/main_window.h"
#include "gui/time/time_cursor.h"
#include "gui/widgets/message_bar.h"
#include "gui/window/side_panel.h"
#include "sim/recorded.h"

#include <QAbstractItemView>
#include <QAction>
#include <QComboBox>
#include <QDir>
#include <QFile>
#include <QLabel>
#include <QLineEdit>
#include <QLockFile>
#include <QPushButton>
#include <QSettings>
#include <QSignalSpy>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>
#include <QTextCursor>
#include <QTextDocument>
#include <QToolButton>

using namespace flotilla;
using namespace flotilla::test;

namespace {

/// Three servers, S3 leads, S2 is down; C1 has asked for nothing.
Snapshot threeServers()
{
    auto view = std::make_shared<ClusterView>();
    view->now = Instant{1'284'310};
    for (std::uint8_t i = 0; i < 3; ++i) {
        ServerView server;
        server.id = NodeId{i};
        server.name = "S" + std::to_string(i + 1);
        server.up = i != 1;
        server.status.currentTerm = Term{4};
        server.status.role = i == 2 ? Role::Leader : Role::Follower;
        server.timer = {Instant{1'200'000}, Instant{1'450'000}};
        view->voters.insert(server.id);
        view->servers.push_back(server);
    }
    ClientView client;
    client.id = Names::clientId(0);
    client.name = "C1";
    client.status.server = NodeId{0};
    view->clients.push_back(client);
    Snapshot snapshot;
    snapshot.view = view;
    snapshot.nextEvent = QStringLiteral("S1 receives AppendEntries #7 from S3");
    return snapshot;
}

} // namespace

/// The window under mouse and keyboard, with made-up facts.
class TestMainWindow : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        QStandardPaths::setTestModeEnabled(true);
        QCoreApplication::setOrganizationName(QStringLiteral("flotilla-test"));
        QCoreApplication::setApplicationName(QStringLiteral("tst_main_window"));
    }

    void init()
    {
        QSettings().clear();
        m_folder = std::make_unique<QTemporaryDir>();
        m_window = std::make_unique<MainWindow>(RunBook(m_folder->path()), MainWindow::Begin{});
        m_window->resize(1200, 800);
        m_opened = std::make_unique<QSignalSpy>(&m_window->session(), &SessionLink::openRequested);
        m_window->show();
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
        QVERIFY(m_opened->size() == 1 || m_opened->wait(30'000));
        m_window->showOpened(threeServers());
        connect(&m_window->session(), &SessionLink::actionRequested, this,
                [this](const Action &action) { m_actions.push_back(action); });
        m_actions.clear();
    }

    /// A first start shows five servers and a client, and waits for the user.
    void beginsWithAPlainCluster()
    {
        const auto run = m_opened->front().front().value<RunSource>();
        QCOMPARE(std::get<NewRun>(run.run).setup.servers.size(), std::size_t{5});
        QCOMPARE(std::get<NewRun>(run.run).setup.clients.size(), std::size_t{1});
        QVERIFY(run.options.dataFolder.startsWith(m_folder->path()));
        QVERIFY(!run.options.resume);
    }

    /// Or the first Space would be typed into the field.
    void beginsWithTheKeysOnTheStage() { QVERIFY(canvas()->hasFocus()); }

    void crashesTheServerThatIsClicked()
    {
        click(NodeId{2});
        QCOMPARE(m_actions.size(), std::size_t{1});
        const auto *crash = std::get_if<act::Crash>(&m_actions.front());
        QVERIFY(crash);
        QCOMPARE(crash->server, NodeId{2});
    }

    void restartsTheCrashedServerThatIsClicked()
    {
        click(NodeId{1});
        QCOMPARE(m_actions.size(), std::size_t{1});
        const auto *restart = std::get_if<act::Restart>(&m_actions.front());
        QVERIFY(restart);
        QCOMPARE(restart->servers, std::vector{NodeId{1}});
    }

    void saysWhatAClickWillDo()
    {
        QTest::mouseMove(canvas(), centreOf(NodeId{2}));
        QTRY_COMPARE(canvas()->cursor().shape(), Qt::PointingHandCursor);
        QVERIFY(canvas()->inspection().startsWith(QStringLiteral("S3: leader in term 4")));
    }

    /// Nobody needs a mouse: Tab chooses a server, Enter acts on it.
    void reachesEveryServerByKeyboard()
    {
        QTest::keyClick(canvas(), Qt::Key_Tab);
        QCOMPARE(canvas()->chosenServer(), std::optional(NodeId{0}));
        QTest::keyClick(canvas(), Qt::Key_Tab);
        QTest::keyClick(canvas(), Qt::Key_Tab);
        QCOMPARE(canvas()->chosenServer(), std::optional(NodeId{2}));
        QTest::keyClick(canvas(), Qt::Key_Return);
        QCOMPARE(m_actions.size(), std::size_t{1});
        QVERIFY(std::holds_alternative<act::Crash>(m_actions.front()));
    }

    void playsAndPausesWithSpace()
    {
        QSignalSpy played(&m_window->session(), &SessionLink::playRequested);
        QSignalSpy paused(&m_window->session(), &SessionLink::pauseRequested);
        QTest::keyClick(canvas(), Qt::Key_Space);
        QCOMPARE(played.size(), 1);
        Snapshot playing = threeServers();
        playing.playing = true;
        m_window->showSnapshot(playing);
        QTest::keyClick(canvas(), Qt::Key_Space);
        QCOMPARE(paused.size(), 1);
        QCOMPARE(played.size(), 1);
    }

    /// Whatever button was pressed before, and however: Space lets time run, and no server falls.
    void spaceStaysWithTheTime_data()
    {
        QTest::addColumn<bool>("byKey");
        QTest::newRow("a click") << false;
        QTest::newRow("a key") << true;
    }
    void spaceStaysWithTheTime()
    {
        QFETCH(const bool, byKey);
        find<MessageBar>("messageBar")->tell(MessageBar::Tone::Note, QStringLiteral("Words"));
        auto *skip = find<MessageBar>("messageBar")->findChild<QToolButton *>();
        QTRY_VERIFY(skip->isVisible());
        canvas()->setFocus(Qt::OtherFocusReason);
        if (byKey) {
            skip->setFocus(Qt::TabFocusReason);
            QTest::keyClick(skip, Qt::Key_Space);
        } else {
            QTest::mouseClick(skip, Qt::LeftButton);
        }
        QVERIFY(!skip->isVisible());
        QSignalSpy plays(&m_window->session(), &SessionLink::playRequested);
        QTest::keyClick(m_window->focusWidget(), Qt::Key_Space);
        QCOMPARE(plays.size(), 1);
        QVERIFY(m_actions.empty());
    }

    /// A tab or a key shows a panel; the key of the panel that is shown hides the side panel.
    void showsOnePanelAtATime()
    {
        const SidePanel &side = m_window->side();
        action("ShowTiming")->trigger();
        action("ShowNetwork")->trigger();
        QVERIFY(side.panel(CommandId::ShowNetwork)->isVisible());
        QVERIFY(!side.panel(CommandId::ShowTiming)->isVisible());
        QVERIFY(find<QToolButton>("faultsTab")->isChecked());
        action("ShowNetwork")->trigger();
        QTRY_COMPARE(canvas()->width(), m_window->width());
        QTest::mouseClick(find<QToolButton>("ShowWhyTab"), Qt::LeftButton);
        QVERIFY(side.panel(CommandId::ShowWhy)->isVisible());
    }

    void spacePausesAfterAClickOnPlayOrStep()
    {
        for (const char *button : {"playButton", "stepButton"}) {
            find<QLineEdit>("submitEdit")->setFocus(Qt::MouseFocusReason);
            QTest::mouseClick(find<QToolButton>(button), Qt::LeftButton);
            const QSignalSpy toggled(action("PlayPause"), &QAction::triggered);
            QTest::keyClick(m_window->focusWidget(), Qt::Key_Space);
            QCOMPARE(toggled.size(), 1);
        }
    }

    /// A run that opens does not take the keys from the field.
    void typingGoesOnAfterACommand()
    {
        Snapshot unbegun = threeServers();
        auto view = std::make_shared<ClusterView>(*unbegun.view);
        view->now = {};
        unbegun.view = view;
        m_window->showSnapshot(unbegun);
        auto *edit = find<QLineEdit>("submitEdit");
        edit->setFocus();
        QTest::keyClicks(edit, QStringLiteral("x=1"));
        QTest::keyClick(edit, Qt::Key_Return);
        QTest::keyClick(m_window->focusWidget(), 'h');
        QTest::keyClicks(m_window->focusWidget(), QStringLiteral("el"));
        m_window->showOpened(unbegun);
        QTest::keyClicks(m_window->focusWidget(), QStringLiteral("lo"));
        QCOMPARE(edit->text(), QStringLiteral("hello"));
        QCOMPARE(m_actions.size(), std::size_t{1});
    }

    void escapeLeavesTheCommand()
    {
        find<QLineEdit>("submitEdit")->setFocus(Qt::ShortcutFocusReason);
        QTest::keyClick(find<QLineEdit>("submitEdit"), Qt::Key_Escape);
        QCOMPARE(m_window->focusWidget(), canvas());
    }

    void stepsWithAFullStopAndByOneEventWithShift()
    {
        QSignalSpy steps(&m_window->session(), &SessionLink::storyStepRequested);
        QSignalSpy events(&m_window->session(), &SessionLink::stepRequested);
        QTest::keyClick(canvas(), Qt::Key_Period);
        QCOMPARE(steps.size(), 1);
        QTest::keyClick(canvas(), Qt::Key_Right, Qt::ShiftModifier);
        QCOMPARE(steps.size(), 1);
        QCOMPARE(events.size(), 1);
    }

    /// Shortcuts of a single key must leave alone who is typing.
    void typingIsNoCommand()
    {
        QSignalSpy played(&m_window->session(), &SessionLink::playRequested);
        QSignalSpy stepped(&m_window->session(), &SessionLink::storyStepRequested);
        auto *edit = find<QLineEdit>("submitEdit");
        edit->setFocus();
        QTest::keyClicks(edit, QStringLiteral("l c. r[h]"));
        QCOMPARE(edit->text(), QStringLiteral("l c. r[h]"));
        QCOMPARE(played.size() + stepped.size(), 0);
        QVERIFY(m_actions.empty());
    }

    void submitsToTheServerThatIsChosen()
    {
        m_window->selection().choose(NodeId{2});
        action("SubmitHere")->trigger();
        auto *edit = find<QLineEdit>("submitEdit");
        QCOMPARE(edit->placeholderText(), QStringLiteral("Send a command to S3"));
        QTest::keyClicks(edit, QStringLiteral("x=3"));
        QTest::keyClick(edit, Qt::Key_Return);
        QCOMPARE(m_actions.size(), std::size_t{1});
        const auto *submit = std::get_if<act::Submit>(&m_actions.front());
        QVERIFY(submit);
        QCOMPARE(submit->text, std::string("put x 3"));
        QCOMPARE(submit->client, Names::clientId(0));
        QCOMPARE(submit->at, std::optional(NodeId{2}));
        QVERIFY(edit->text().isEmpty());
    }

    /// There is one field for all clients.
    void submitsThroughTheClientThatWasSelected()
    {
        Snapshot snapshot = threeServers();
        auto view = std::make_shared<ClusterView>(*snapshot.view);
        view->clients.push_back(view->clients.front());
        view->clients.back().id = Names::clientId(1);
        view->clients.back().name = "C3";
        snapshot.view = view;
        m_window->showSnapshot(snapshot);
        click(Names::clientId(1));
        m_window->selection().point({});
        m_window->selection().choose(NodeId{2});
        action("SubmitHere")->trigger();
        auto *edit = find<QLineEdit>("submitEdit");
        QCOMPARE(edit->placeholderText(), QStringLiteral("C3: Send a command to S3"));
        QTest::keyClicks(edit, QStringLiteral("y=1"));
        QTest::keyClick(edit, Qt::Key_Return);
        action("AddClient")->trigger();
        QCOMPARE(m_actions.size(), std::size_t{2});
        QCOMPARE(std::get<act::Submit>(m_actions[0]).client, Names::clientId(1));
        QCOMPARE(std::get<act::AddClient>(m_actions[1]).name, std::string("C4")); // C3 is taken
    }

    void faultsLeadsToACrashAndAPartition()
    {
        find<QToolButton>("faultsTab")->click();
        for (const char *name : {"CrashLeaderButton", "PartitionButton"})
            QVERIFY2(find<QToolButton>(name)->isVisible(), name);
        const QSignalSpy partitions(action("Partition"), &QAction::triggered);
        find<QToolButton>("CrashLeaderButton")->click();
        find<QToolButton>("PartitionButton")->click();
        QCOMPARE(std::get<act::Crash>(m_actions.at(0)).server, NodeId{2});
        QCOMPARE(partitions.size(), 1);
    }

    void healsTheLinksOfClientsToo()
    {
        Snapshot snapshot = threeServers();
        auto view = std::make_shared<ClusterView>(*snapshot.view);
        view->links.setUp(Names::clientId(0), NodeId{2}, false);
        snapshot.view = view;
        m_window->showSnapshot(snapshot);
        QTest::keyClick(canvas(), Qt::Key_H, Qt::ControlModifier | Qt::ShiftModifier);
        QCOMPARE(m_actions.size(), std::size_t{1});
        QVERIFY(std::get<act::SetLink>(m_actions.front()).up);
    }

    void theCommandsOfASelectionLeadToItsPanel()
    {
        m_window->selection().choose(LinkHit{NodeId{0}, NodeId{2}});
        action("EditLink")->trigger();
        QVERIFY(find<QComboBox>("linksBox")->isVisible());
        QCOMPARE(find<QComboBox>("linksBox")->currentText(), QStringLiteral("the link S1 – S3"));
        action("Inspect")->trigger();
        QVERIFY(find<QToolButton>("ShowWhyTab")->isChecked());
        QVERIFY(find<QAbstractItemView>("inspectorView")->isVisible());
        QVERIFY(find<QAbstractItemView>("inspectorView")->model()->rowCount() > 0);
    }

    void showsWhatHappened()
    {
        Snapshot snapshot = threeServers();
        FeedLine line;
        line.subject = "S3";
        line.text = "becomes leader of term 4";
        snapshot.feed = {line};
        snapshot.upNext.emplace_back().endpoint = NodeId{0};
        m_window->showSnapshot(snapshot);
        find<QAbstractButton>("everyBox")->setChecked(true);
        QVERIFY(find<QAbstractItemView>("upNextView")->isVisible());
        QCOMPARE(find<QAbstractItemView>("upNextView")->model()->rowCount(), 1);
        const auto *model = find<QAbstractItemView>("feedView")->model();
        QCOMPARE(model->rowCount(), 1);
        QCOMPARE(model->index(0, 0).data().toString(),
                 QStringLiteral("0.000  S3 becomes leader of term 4"));
    }

    void warnsWhenTheEnginesPart()
    {
        Snapshot snapshot = threeServers();
        snapshot.determinism = {12, false, QStringLiteral("turn 12 of S1")};
        snapshot.violations = {
            {"Election Safety", ViolationKind::Other, {"two leaders in term 4"}}};
        m_window->showSnapshot(snapshot);
        QStringList words;
        for (const QLabel *label : m_window->findChildren<QLabel *>())
            words << label->text();
        words << find<QToolButton>("checkButton")->text();
        const QString all = words.join(u'\n');
        QVERIFY(all.contains(QStringLiteral("turn 12 of S1")));
        QVERIFY(all.contains(QStringLiteral("two leaders in term 4")));
    }

    void theStatusNamesAPropertyAsThePanelDoes()
    {
        Snapshot snapshot = threeServers();
        snapshot.violations = {{"Monotonic Term", ViolationKind::Other, {"2 after 3"}}};
        m_window->showSnapshot(snapshot);
        QCOMPARE(find<QLabel>("violationLabel")->text(),
                 QStringLiteral("“Terms never decrease” was violated at 0.000 s: 2 after 3"));
    }

    void theDotIsRedBesideAViolation()
    {
        const auto dot = [this] {
            const QImage image = find<QToolButton>("checkButton")->icon().pixmap(32).toImage();
            return image.pixelColor(image.rect().center());
        };
        QCOMPARE(dot().alpha(), 0); // Nothing is checked yet.
        Snapshot snapshot = threeServers();
        snapshot.turns = snapshot.determinism.turnsCompared = 2;
        m_window->showSnapshot(snapshot);
        QVERIFY(dot().green() > dot().red());
        snapshot.violations = {{"Election Safety", ViolationKind::Other, {"two leaders"}}};
        m_window->showSnapshot(snapshot);
        QVERIFY(dot().red() > dot().green());
    }

    /// The run is told that its picture is on the screen, so that it may send the next.
    void tellsWhenASnapshotIsOnTheScreen()
    {
        QSignalSpy shown(&m_window->session(), &SessionLink::snapshotShown);
        m_window->showSnapshot(threeServers());
        QVERIFY(shown.size() == 1 || shown.wait(30'000));
        QCOMPARE(shown.size(), 1);
    }

    /// A broken scenario leaves a window that says why.
    void tellsOfABadScenario()
    {
        QVERIFY(!m_window->opener().openScenario(QStringLiteral("/nowhere/at.flotilla")));
        QStringList words;
        for (const QLabel *label : m_window->findChildren<QLabel *>())
            words << label->text();
        QVERIFY(words.join(u'\n').contains(QStringLiteral("/nowhere/at.flotilla")));
    }

    void offersTheLastRunAgain()
    {
        const QString folder = m_folder->filePath(QStringLiteral("2020-01-01"));
        QVERIFY(RunDirectory(folder).create(plainSetup(3, 7)));
        QVERIFY(RunDirectory(folder).setProgress(Instant{1'500'000}));
        const auto last = RunBook(m_folder->path()).lastRun();
        QVERIFY(last);
        QCOMPARE(last->setup.servers.size(), std::size_t{3});
        QCOMPARE(last->setup.seed, std::uint64_t{7});
        QCOMPARE(last->end, Instant{1'500'000});
    }

    /// Windows that were only looked at leave nothing behind; a run that lived is never removed.
    void forgetsOnlyRunsThatNeverLived()
    {
        const RunBook book(m_folder->path());
        const QString idle = m_folder->filePath(QStringLiteral("2020-01-01"));
        const QString lived = m_folder->filePath(QStringLiteral("2020-01-02"));
        const QString foreign = m_folder->filePath(QStringLiteral("photos"));
        QVERIFY(RunDirectory(idle).create(plainSetup(3, 7)));
        QVERIFY(RunDirectory(lived).create(plainSetup(3, 7)));
        QVERIFY(RunDirectory(lived).setProgress(Instant{1}));
        QVERIFY(QDir().mkpath(foreign));
        book.forgetUnlived();
        QVERIFY(!QDir(idle).exists());
        QVERIFY(QDir(lived).exists());
        QVERIFY(QDir(foreign).exists());
    }

    /// Two windows never offer each other's runs.
    void offersNoRunThatIsOpenElsewhere()
    {
        const QString folder = m_folder->filePath(QStringLiteral("2020-01-01"));
        QVERIFY(RunDirectory(folder).create(plainSetup(3, 7)));
        QVERIFY(RunDirectory(folder).setProgress(Instant{1'500'000}));
        QLockFile other(QDir(folder).filePath(QStringLiteral("flotilla.lock")));
        QVERIFY(other.tryLock(0));
        QVERIFY(!RunBook(m_folder->path()).lastRun());
        other.unlock();
        QVERIFY(RunBook(m_folder->path()).lastRun());
    }

    /// What goes on keeps its timing; servers that came later have files and no vote.
    void remembersTheOptionsOfARun()
    {
        RunSetup setup = plainSetup(3, 7);
        setup.options.heartbeat = Duration::millis(20);
        for (ServerSetup &server : setup.servers)
            server.options = setup.options;
        const QString folder = m_folder->filePath(QStringLiteral("2020-01-01"));
        QVERIFY(RunDirectory(folder).create(setup));
        QFile created(QDir(folder).filePath(QStringLiteral("node-S4.db")));
        QVERIFY(created.open(QIODevice::WriteOnly));
        const auto run = RunDirectory(folder).describe();
        QVERIFY(run);
        QCOMPARE(run->setup.seed, std::uint64_t{7});
        QCOMPARE(run->setup.servers.size(), std::size_t{4});
        QVERIFY(run->setup.servers[0].options == setup.options);
        QCOMPARE(run->setup.voters.size(), std::size_t{3});
        QCOMPARE(run->setup.clients.size(), std::size_t{1});
    }

    /// Where no folder can be made, the cluster can still be looked at.
    void offersARunThatIsNotKept()
    {
        m_window->opener().openPlain(5, 1);
        m_window->showFailure(QStringLiteral("the folder /nowhere can't be made"));
        auto *bar = find<MessageBar>("messageBar");
        QVERIFY(bar->text().startsWith(QStringLiteral("The run cannot start")));
        QVERIFY(!canvas()->view());
        QVERIFY(!find<QToolButton>("playButton")->isEnabled());
        m_opened->clear();
        bar->findChild<QPushButton *>()->click();
        QCOMPARE(m_opened->size(), 1);
        QVERIFY(m_opened->front().front().value<RunSource>().options.dataFolder.isEmpty());
    }

    /// Who adds a server goes on with the same experiment: seed, clients, timing and network stay.
    void keepsTheExperimentWhenAServerIsAdded()
    {
        RunSetup setup = plainSetup(4, 77);
        setup.options.heartbeat = Duration::millis(20);
        for (ServerSetup &server : setup.servers)
            server.options = setup.options;
        setup.clients.push_back({"C2", NodeId{3}});
        LinkTraits slow;
        slow.delayMax = Duration::millis(90);
        setup.links.setTraits(slow);
        m_window->opener().openSetup(setup);
        Snapshot opened = threeServers(); // one less than it began with
        auto view = std::make_shared<ClusterView>(*opened.view);
        view->now = {}; // later the leader would add it
        view->links.setTraits(slow);
        opened.view = view;
        m_window->showOpened(opened);
        m_opened->clear();
        action("RemoveServer")->trigger();
        action("AddServer")->trigger();
        QCOMPARE(m_opened->size(), 1); // one after the other
        const auto seen = canvas()->view();
        m_window->showOpened(opened);
        m_window->showSnapshot(threeServers()); // of the one that has given way
        QCOMPARE(canvas()->view(), seen);
        QCOMPARE(m_opened->size(), 2);
        const RunSetup less = std::get<NewRun>(m_opened->at(0).front().value<RunSource>().run).setup;
        QCOMPARE(less.servers.size(), std::size_t{2});
        QCOMPARE(less.clients.at(1).at, NodeId{0}); // S4 is no more
        const RunSetup more = std::get<NewRun>(m_opened->at(1).front().value<RunSource>().run).setup;
        QCOMPARE(more.servers.size(), std::size_t{3}); // one more than in the run that is to come
        QCOMPARE(more.seed, std::uint64_t{77});
        QCOMPARE(more.clients.size(), std::size_t{2});
        QVERIFY(more.servers.back().options == setup.options);
        QVERIFY(more.links.commonTraits() == slow);
    }

    void runsToWhatIsAskedFor()
    {
        QSignalSpy asked(&m_window->session(), &SessionLink::runToRequested);
        action("RunToElection")->trigger();
        action("RunToChosen")->trigger(); // nothing is chosen yet
        QCOMPARE(asked.size(), 1);
        QCOMPARE(asked.front().front().value<StopCondition>().kind, StopCondition::Kind::Election);
        m_window->selection().choose(NodeId{2});
        action("RunToChosen")->trigger();
        QCOMPARE(asked.size(), 2);
        const StopCondition chosen{StopCondition::Kind::Endpoint, NodeId{2}};
        QCOMPARE(asked.back().front().value<StopCondition>().kind, chosen.kind);
        QCOMPARE(asked.back().front().value<StopCondition>().endpoint, chosen.endpoint);
    }

    /// A run to something, and only that, can be cancelled.
    void cancelsARunToSomething()
    {
        QVERIFY(!action("Cancel")->isEnabled());
        Snapshot snapshot = threeServers();
        snapshot.stop = StopCondition{};
        snapshot.playing = true;
        m_window->showSnapshot(snapshot);
        QSignalSpy cancelled(&m_window->session(), &SessionLink::cancelRequested);
        action("Cancel")->trigger();
        QCOMPARE(cancelled.size(), 1);
    }

    void undoSaysWhatItTakesBack()
    {
        QVERIFY(!action("UndoAct")->isEnabled());
        Snapshot snapshot = threeServers();
        snapshot.lastAct = QStringLiteral("submit C1 \"a&b\"");
        m_window->showSnapshot(snapshot);
        QCOMPARE(action("UndoAct")->text(), QStringLiteral("&Undo: let C1 send \"a&&b\""));
        QSignalSpy undone(&m_window->session(), &SessionLink::undoRequested);
        action("UndoAct")->trigger();
        QCOMPARE(undone.size(), 1);
    }

    /// The autopilot keeps the rate and seed that were dialled.
    void handsOverToTheAutopilot()
    {
        Snapshot snapshot = threeServers();
        snapshot.autopilot = {false, 2.5, 9};
        m_window->showSnapshot(snapshot);
        QSignalSpy asked(&m_window->session(), &SessionLink::autopilotRequested);
        action("Autopilot")->trigger();
        QCOMPARE(asked.size(), 1);
        const Autopilot wanted{true, 2.5, 9};
        QVERIFY(asked.front().front().value<Autopilot>() == wanted);
    }

    void followsTheActionAsTheRunDoes()
    {
        QSignalSpy asked(&m_window->session(), &SessionLink::followRequested);
        action("Follow")->trigger();
        QCOMPARE(asked.size(), 1);
        QCOMPARE(asked.front().front().toBool(), true);
        m_window->showSnapshot(threeServers()); // which does not follow
        QVERIFY(!action("Follow")->isChecked());
    }

    /// The whole window shows that instant; the run is paused and stays as it is.
    void looksBack()
    {
        const auto run = eventfulRun();
        Snapshot present = threeServers();
        present.timeline = run->timeline();
        present.view = std::make_shared<const ClusterView>(run->view());
        present.playing = true;
        m_window->showOpened(present);
        QSignalSpy paused(&m_window->session(), &SessionLink::pauseRequested);
        m_window->commands()[CommandId::BackToElection]->trigger();
        QVERIFY(!paused.isEmpty());
        QVERIFY(canvas()->view()->now < run->now());
        QVERIFY(canvas()->view()->servers[1].status.role != Role::Follower);
        QVERIFY(m_window->commands()[CommandId::ToPresent]->isEnabled());
        // An act there is for another branch, and leaves the servers of this one alone.
        m_actions.clear();
        QSignalSpy branched(&m_window->session(), &SessionLink::branchRequested);
        m_window->selection().choose(Names::serverId(1));
        m_window->commands()[CommandId::PauseServer]->trigger();
        QVERIFY(m_actions.empty());
        QCOMPARE(branched.size(), 1);
        QCOMPARE(branched[0][0].value<BranchPoint>().moment, m_window->cursor().moment());
        QCOMPARE(branched[0][0].value<BranchPoint>().at, canvas()->view()->now);
        // What the run tells meanwhile does not take the past away.
        present.playing = false;
        m_window->showSnapshot(present);
        QVERIFY(canvas()->view()->now < run->now());
        m_window->commands()[CommandId::ToPresent]->trigger();
        QCOMPARE(canvas()->view()->now, run->now());
    }

    /// Behind the end of what was recorded the servers themselves go on.
    void stepsThroughThePastIntoThePresent()
    {
        const auto run = eventfulRun();
        Snapshot present = threeServers();
        present.timeline = run->timeline();
        present.view = std::make_shared<const ClusterView>(run->view());
        present.nextEvent = QStringLiteral("S1 …");
        m_window->showOpened(present);
        QSignalSpy stepped(&m_window->session(), &SessionLink::stepRequested);
        QSignalSpy runTo(&m_window->session(), &SessionLink::runToRequested);
        m_window->commands()[CommandId::StepBack]->trigger();
        m_window->commands()[CommandId::StepBack]->trigger();
        m_window->commands()[CommandId::Step]->trigger();
        QVERIFY(m_window->cursor().isPast());
        m_window->commands()[CommandId::Step]->trigger();
        QVERIFY(!m_window->cursor().isPast());
        QCOMPARE(stepped.size(), 0);
        m_window->commands()[CommandId::Step]->trigger();
        QCOMPARE(stepped.size(), 1);
        m_window->commands()[CommandId::ToBeginning]->trigger();
        m_window->commands()[CommandId::RunToElection]->trigger();
        QVERIFY(m_window->cursor().isPast());
        QCOMPARE(runTo.size(), 0);
        m_window->commands()[CommandId::ToPresent]->trigger();
        m_window->commands()[CommandId::RunToElection]->trigger();
        QCOMPARE(runTo.size(), 1);
    }

    void keepsThemeAndSizeOfType()
    {
        action("ThemeHighContrast")->trigger();
        action("TermsOkabeIto")->trigger();
        for (int i = 0; i < 20; ++i)
            action("BiggerType")->trigger();
        QVERIFY(!action("BiggerType")->isEnabled());
        m_window->close();
        Appearance next;
        next.restore();
        QCOMPARE(next.choice(), Appearance::Choice::HighContrast);
        QCOMPARE(next.termPalette(), Theme::Palette::OkabeIto);
        QCOMPARE(next.size(),
                 150); // a larger one would push the window off this screen of 800 pixels
        next.setSize(100);
        next.choose(Appearance::Choice::Light);
    }

    void beginsAgainAsItWasLeft()
    {
        m_window->showMaximized();
        for (int i = 0; i < 3; ++i)
            action("BiggerType")->trigger();
        m_window->close();
        m_window = std::make_unique<MainWindow>(RunBook(m_folder->path()), MainWindow::Begin{});
        m_window->show();
        QVERIFY(QTest::qWaitForWindowExposed(m_window.get()));
        QTest::qWait(0);
        QVERIFY(canvas()->isVisible());
        QCOMPARE(find<QToolButton>("playButton")->font().pixelSize(),
                 QApplication::font().pixelSize());
        action("BiggerType")->trigger(); // as large as it is, all is; so it stays
        action("SmallerType")->trigger();
        QCOMPARE(find<QToolButton>("playButton")->font().pixelSize(),
                 QApplication::font().pixelSize());
        m_window->close();
    }

    /// Also while time stands still, when nothing new is to be shown.
    void showsTheWholeClockInEverySizeOfType()
    {
        const auto *clock = find<QLabel>("clockLabel");
        for (const char *command : {"BiggerType", "BiggerType", "BiggerType", "SmallerType"}) {
            action(command)->trigger();
            QTRY_VERIFY(clock->width() >= clock->sizeHint().width());
            QTRY_VERIFY(clock->height() >= clock->fontMetrics().height());
        }
    }

    /// What stands beside the clock stays where it is as the time grows.
    void theToolbarStaysAsTheTimeGrows()
    {
        const auto *edit = find<QLineEdit>("submitEdit");
        QTest::qWait(0);
        const QPoint before = edit->mapTo(m_window.get(), QPoint());
        Snapshot later = threeServers();
        auto view = std::make_shared<ClusterView>(*later.view);
        view->now = Instant{987'654'321};
        later.view = view;
        m_window->showSnapshot(later);
        QTest::qWait(0);
        QCOMPARE(edit->mapTo(m_window.get(), QPoint()), before);
    }

    /// For a class: larger type and no menus; a presenter's remote turns on and back. All comes back.
    void presentsToAClass()
    {
        const int before = QApplication::font().pixelSize();
        QSignalSpy runs(&m_window->session(), &SessionLink::storyStepRequested);
        QTest::keyClick(canvas(), Qt::Key_F5);
        QVERIFY(m_window->isFullScreen());
        QVERIFY(QApplication::font().pixelSize() > before);
        QVERIFY(!m_window->menuWidget()->isVisible());
        QVERIFY(!m_window->side().isVisible());
        QTest::keyClick(canvas(), Qt::Key_PageDown);
        QCOMPARE(runs.size(), 1);
        QTest::keyClick(canvas(), Qt::Key_B); // the remote's button for a blank screen
        QTest::keyClick(m_window->focusWidget(), Qt::Key_PageDown);
        QCOMPARE(runs.size(), 2);
        QTest::keyClick(canvas(), Qt::Key_F5);
        QVERIFY(!m_window->isFullScreen());
        QCOMPARE(QApplication::font().pixelSize(), before);
        QVERIFY(m_window->menuWidget()->isVisible());
        QVERIFY(m_window->side().isVisible());
    }

    /// A message appears over the picture and moves nothing in it.
    void aMessageMovesNothing()
    {
        const QRectF before = canvas()->serverRect(NodeId{0});
        Q_EMIT m_window->session().refused(
            QStringLiteral("It could not be done, for a reason of many words."));
        QTest::qWait(0);
        QVERIFY(find<MessageBar>("messageBar")->isVisible());
        QCOMPARE(canvas()->serverRect(NodeId{0}), before);
    }

    /// What stands beside it must not jump when time begins to run.
    void keepsThePlayButtonsWidth()
    {
        const int before = find<QToolButton>("playButton")->width();
        Snapshot playing = threeServers();
        playing.playing = true;
        m_window->showSnapshot(playing);
        QTest::qWait(0);
        QCOMPARE(find<QToolButton>("playButton")->text(), QStringLiteral("Pause"));
        QCOMPARE(find<QToolButton>("playButton")->width(), before);
    }

    void countsOneEventAsOne()
    {
        Snapshot first = threeServers();
        first.determinism.turnsCompared = 1;
        m_window->showSnapshot(first);
        QCOMPARE(find<QToolButton>("checkButton")->text(), QStringLiteral("1 event checked"));
    }

    void doesNotCallTheEventsBeforeAnUndoUnchecked()
    {
        Snapshot undone = threeServers();
        undone.turns = 40;
        undone.determinism.turnsCompared = 0;
        m_window->showSnapshot(undone);
        QCOMPARE(find<QToolButton>("checkButton")->text(), u"What is checked");
    }

    /// Who uses a screen reader hears the name of everything that can be acted on.
    void namesEveryControl()
    {
        for (const QWidget *widget : m_window->findChildren<QWidget *>()) {
            if (widget->focusPolicy() == Qt::NoFocus || !widget->isVisible()
                || widget->objectName().startsWith(QStringLiteral("qt_")))
                continue;
            QVERIFY2(
                !widget->accessibleName().isEmpty(),
                (widget->objectName().toUtf8() + widget->metaObject()->className()).constData());
        }
    }

private:
    template <typename Widget>
    Widget *find(const char *name)
    {
        return m_window->findChild<Widget *>(QLatin1StringView(name));
    }
    QAction *action(const char *name) { return find<QAction>(name); }
    ClusterCanvas *canvas() { return find<ClusterCanvas>("canvas"); }
    QPoint centreOf(NodeId server) { return canvas()->serverRect(server).center().toPoint(); }
    void click(NodeId server) { QTest::mouseClick(canvas(), Qt::LeftButton, {}, centreOf(server)); }

    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<MainWindow> m_window;
    std::unique_ptr<QSignalSpy> m_opened;
    std::vector<Action> m_actions;
};

// CI also runs this test under the sanitizers.
QTEST_MAIN(TestMainWindow)
#include "tst_main_window.moc"
