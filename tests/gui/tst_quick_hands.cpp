#include "core/hash.h"
#include "gui/canvas/cluster_canvas.h"
#include "gui/input/input_queue.h"
#include "gui/main_window.h"
#include "gui/time/time_cursor.h"
#include "gui/widgets/message_bar.h"
#include "model/story/run_story.h"
#include "session/session_thread.h"
#include "sim/checkpoint.h"

#include <QApplication>
#include <QInputDialog>
#include <QPushButton>
#include <QSemaphore>
#include <QSettings>
#include <QSignalSpy>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>
#include <QWindow>

#include <atomic>

using namespace flotilla;

namespace {

void waitUntil(const std::function<bool()> &holds)
{
    if (!QTest::qWaitFor(holds, 60'000))
        qFatal("the window has not come to rest");
}

/// FLOTILLA_RUNS asks for more.
void addSeeds(int usual)
{
    QTest::addColumn<quint64>("seed");
    for (int seed = 1; seed <= std::max(usual, qEnvironmentVariableIntValue("FLOTILLA_RUNS"));
         ++seed)
        QTest::addRow("seed %d", seed) << static_cast<quint64>(seed);
}

/// A window with a paused run that has a leader. Input takes the way of a real keyboard and mouse.
class Desk {
public:
    explicit Desk(quint64 seed = 1)
        : m_window(RunBook(m_folder.path()), {.file = {}, .dataFolder = {}, .simulated = true})
    {
        m_session->serve(link());
        m_window.resize(1100, 700);
        m_window.show();
        waitUntil([this] { return m_window.isActiveWindow() && m_window.shown().view; });
        m_window.opener().openPlain(5, seed);
        waitUntil([this] { return !m_window.opener().isOpening(); });
        Q_EMIT link().speedRequested(0.9);
        runTo(Instant{} + Duration::seconds(1));
        m_staller.moveToThread(m_sessionThread);
    }
    ~Desk()
    {
        resume();
        quit();
    }
    Q_DISABLE_COPY_MOVE(Desk)

    MainWindow &window() { return m_window; }
    SessionLink &link() { return m_window.session(); }
    const ClusterView &view() { return *m_window.shown().view; }
    MessageBar &notice() { return *m_window.findChild<MessageBar *>(); }
    void quit() { m_session.reset(); }
    /// Opens a scenario, and does not wait for it.
    void open(const QByteArray &text)
    {
        QFile file(m_folder.filePath(QStringLiteral("saved.flotilla")));
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(text) > 0 && file.flush());
        QVERIFY(m_window.opener().openScenario(file.fileName()));
    }

    void runTo(Instant end)
    {
        Q_EMIT link().runToRequested({.kind = StopCondition::Kind::Condition,
                                      .isMet = [this, end](const ClusterState &state) {
                                          m_sessionThread = QThread::currentThread();
                                          return state.now >= end;
                                      }});
        waitUntil([&] { return link().live().view->now >= end; });
        rest();
    }
    /// The session handles nothing until resume().
    void stall()
    {
        QMetaObject::invokeMethod(&m_staller, [this] { m_gate.acquire(); });
    }
    void resume() { m_gate.release(); }
    void rest()
    {
        waitUntil([this] {
            return m_window.findChild<InputQueue *>()->isEmpty() && !link().isBehind()
                   && !m_window.shown().playing;
        });
    }

    void press(CommandId command)
    {
        const QKeyCombination keys = m_window.commands()[command]->shortcut()[0];
        if (keys.key() < Qt::Key_Escape && keys.keyboardModifiers() == Qt::NoModifier)
            QTest::keyClick(m_window.windowHandle(), static_cast<char>(keys.key()));
        else
            QTest::keyClick(m_window.windowHandle(), keys.key(), keys.keyboardModifiers());
    }
    void give(CommandId command)
    {
        m_window.commands()[command]->trigger();
        rest();
    }
    QPoint placeOf(std::size_t server)
    {
        const auto *canvas = m_window.findChild<ClusterCanvas *>(QStringLiteral("canvas"));
        return canvas->mapTo(&m_window,
                             canvas->serverRect(Names::serverId(server)).center().toPoint());
    }
    void click(std::size_t server)
    {
        QTest::mouseClick(m_window.windowHandle(), Qt::LeftButton, {}, placeOf(server));
    }
    void send(const std::string &command)
    {
        for (const char sign : command)
            QTest::keyClick(m_window.windowHandle(), sign);
        QTest::keyClick(m_window.windowHandle(), Qt::Key_Return);
    }
    void move(std::uint64_t draw)
    {
        using enum CommandId;
        constexpr std::array kKeys{UndoAct,      UndoAct,  UndoAct,  RedoAct,
                                   RedoAct,      NextStep, NextStep, PreviousStep,
                                   PreviousStep, Step,     StepBack, CrashLeader};
        if (const std::size_t kind = draw % (kKeys.size() + 5); kind < kKeys.size())
            press(kKeys.at(kind));
        else if (kind < kKeys.size() + 3)
            click(draw / 100 % 3);
        else
            send("Hi, no. " + std::to_string(draw % 97));
    }

    /// Returns the actions of the run, and what the window shows of it.
    QStringList record()
    {
        QSignalSpy taken(&link(), &SessionLink::checkpointTaken);
        Q_EMIT link().checkpointRequested();
        waitUntil([&taken] { return !taken.isEmpty(); });
        const auto run = engineStateOf(*taken.front().front().value<SessionCheckpointPtr>());
        QStringList lines;
        for (const RecordedAction &done : run->state.recording)
            lines << QString::fromStdString(std::to_string(done.at.micros) + ' '
                                            + actionText(done.action, run->state.names));
        return lines << QStringLiteral("at %1 of %2, %3 branches, redo %4")
                            .arg(view().now.micros)
                            .arg(run->state.now.micros)
                            .arg(link().live().branches->all.size())
                            .arg(link().live().undoneAct);
    }

private:
    QTemporaryDir m_folder;
    MainWindow m_window;
    QSemaphore m_gate;
    QObject m_staller;
    std::atomic<QThread *> m_sessionThread = nullptr;
    std::unique_ptr<SessionThread> m_session = std::make_unique<SessionThread>();
};

QStringList recordOfMoves(quint64 seed, bool waits)
{
    Desk desk(seed);
    QStringList records;
    for (int burst = 0; burst < 4; ++burst) {
        if (!waits)
            desk.stall();
        for (int i = 0; i < 7; ++i) {
            desk.move(hashOf(seed, burst, i));
            if (waits)
                desk.rest();
        }
        if (!waits)
            desk.resume();
        desk.rest();
        records += desk.record();
    }
    return records;
}

} // namespace

/// The window does the same for quick hands and for slow ones, in short runs and in long ones.
class TestQuickHands : public QObject {
    Q_OBJECT

private Q_SLOTS:
    static void initTestCase()
    {
        QStandardPaths::setTestModeEnabled(true);
        QCoreApplication::setOrganizationName(QStringLiteral("flotilla-test"));
        QCoreApplication::setApplicationName(QStringLiteral("tst_quick_hands"));
        QSettings().clear();
    }

    static void inputGivesTheSameRecordWithoutWaiting_data() { addSeeds(4); }
    static void inputGivesTheSameRecordWithoutWaiting()
    {
        QFETCH(quint64, seed);
        const QStringList patient = recordOfMoves(seed, true);
        QCOMPARE(recordOfMoves(seed, false), patient);
    }

    static void redoWaitsForItsUndo()
    {
        using enum CommandId;
        Desk desk;
        desk.stall();
        desk.click(0);
        QTest::mouseDClick(desk.window().windowHandle(), Qt::LeftButton, {}, desk.placeOf(1));
        desk.click(2);
        for (const CommandId key : {UndoAct, UndoAct, RedoAct, RedoAct, UndoAct})
            desk.press(key);
        desk.resume();
        desk.rest();
        QCOMPARE(desk.link().live().acts, 2U);
        QCOMPARE(desk.link().live().undoneAct, QStringLiteral("crash S3"));
    }

    static void aCommandAfterTheUndoOfABranchGoesWhereTheWindowIs()
    {
        Desk desk;
        desk.give(CommandId::PreviousStep);
        const Instant parting = desk.view().now;
        desk.click(0);
        desk.rest();
        desk.stall();
        desk.press(CommandId::UndoAct);
        desk.send("hello");
        desk.resume();
        desk.rest();
        QCOMPARE(desk.link().live().view->now, parting);
        QCOMPARE(desk.view().clients.front().command, std::string("hello"));
    }

    static void keysForADialogDoNotOvertakeThoseThatWait()
    {
        Desk desk;
        desk.give(CommandId::CrashLeader);
        desk.stall();
        desk.press(CommandId::UndoAct);
        desk.press(CommandId::Bookmark);
        for (const char sign : std::string("my bookm"))
            QTest::keyClick(desk.window().windowHandle(), sign);
        desk.resume();
        while (QApplication::activeModalWidget() == nullptr) // a round delivers one key
            QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
        const auto *dialog = qobject_cast<QInputDialog *>(QApplication::activeModalWidget());
        QVERIFY(dialog != nullptr && !desk.window().findChild<InputQueue *>()->isEmpty());
        for (const char sign : std::string("ark"))
            QTest::keyClick(dialog->windowHandle(), sign);
        desk.rest();
        QCOMPARE(dialog->textValue(), QStringLiteral("my bookmark"));
    }

    static void aMissingAnswerDoesNotLockTheWindow()
    {
        Desk desk;
        desk.link().setSyncTimeout(std::chrono::milliseconds{50});
        desk.stall();
        desk.click(0);
        desk.press(CommandId::PreviousStep);
        QTRY_VERIFY(desk.window().shown().past);
    }

    static void aHeldKeyAddsOneServer()
    {
        Desk desk;
        for (int i = 0; i < 4; ++i) {
            QKeyEvent key(QEvent::KeyPress, Qt::Key_A, Qt::ControlModifier | Qt::ShiftModifier, {},
                          i > 0);
            QCoreApplication::sendEvent(desk.window().focusWidget(), &key);
            desk.rest();
        }
        QCOMPARE(desk.view().servers.size(), 6U);
    }

    static void aServerThatRedoBringsBackJoins()
    {
        using enum CommandId;
        Desk desk;
        for (const CommandId command : {CrashLeader, AddServer, UndoAct, RedoAct})
            desk.give(command);
        desk.press(PlayPause);
        QTRY_COMPARE(desk.view().members.voters.size(), 6U);
        desk.give(UndoAct);
        QCOMPARE(desk.view().servers.size(), 5U);
        desk.give(AddServer);
        QCOMPARE(desk.view().servers.back().name, std::string("S6"));
    }

    static void stepBackVisitsTheTimesOfStep_data() { addSeeds(6); }
    static void stepBackVisitsTheTimesOfStep()
    {
        QFETCH(quint64, seed);
        Desk desk(seed);
        for (quint64 i = 0; i < seed % 6; ++i) {
            desk.move(hashOf(seed, i));
            desk.rest();
        }
        const auto walk = [&](CommandId command) {
            QList<qint64> times{desk.view().now.micros};
            for (quint64 i = 0; i < 4 + seed % 9; ++i) {
                desk.give(command);
                times << desk.view().now.micros;
            }
            return times;
        };
        const QList<qint64> forth = walk(CommandId::NextStep);
        QVERIFY(forth.back() > forth.front());
        QCOMPARE(walk(CommandId::PreviousStep), QList<qint64>(forth.rbegin(), forth.rend()));
        QCOMPARE(walk(CommandId::NextStep), forth);
    }

    static void aQuietRangeThatWasPlayedIsOneStepBack()
    {
        Desk desk;
        desk.runTo(Instant{} + Duration::seconds(5));
        const Instant played = desk.view().now;
        for (const CommandId command : {CommandId::NextStep, CommandId::CrashLeader,
                                        CommandId::UndoAct, CommandId::PreviousStep})
            desk.give(command);
        QCOMPARE(desk.view().now, played);
        desk.give(CommandId::PreviousStep);
        QVERIFY(desk.view().now < Instant{} + Duration::seconds(1));
    }

    static void aRunThatWasSavedAfterAnActionOffersItsEnd()
    {
        Desk desk;
        desk.open("cluster 3\nat 2s\ncrash S2\n");
        QTRY_VERIFY(desk.notice().text().contains(u"Play repeats it"));
        QCOMPARE(desk.view().now, Instant());
        desk.notice().findChild<QPushButton *>()->click();
        QTRY_COMPARE(desk.view().now, Instant() + Duration::seconds(2));
        QVERIFY(!desk.view().servers[1].up);
    }

    static void aLongRunShowsItsProgressAndEndsWithTheProgram()
    {
        Desk desk;
        QSignalSpy opened(&desk.link(), &SessionLink::opened);
        desk.open("cluster 15\nat 30000s\n");
        QTRY_VERIFY(desk.notice().isVisible()
                    && desk.notice().text().startsWith(u"Opening the run"));
        desk.quit();
        QCoreApplication::processEvents();
        QVERIFY(opened.isEmpty());
    }

    static void aSplitVoteOutlastsTheHeartbeatsInFlight_data() { addSeeds(3); }
    static void aSplitVoteOutlastsTheHeartbeatsInFlight()
    {
        QFETCH(quint64, seed);
        Desk desk(seed);
        desk.give(CommandId::NextStep);
        QCOMPARE(desk.view().inFlight.size(), 4U);
        desk.give(CommandId::AlignTimers);
        QVERIFY(desk.view().leader() == nullptr);
        QVERIFY(desk.notice().text().contains(u"crashes first"));
        desk.give(CommandId::UndoAct);
        QVERIFY(desk.view().leader() != nullptr);
        desk.give(CommandId::AlignTimers);
        desk.runTo(desk.view().now + Duration::seconds(1));
        const Timeline &run = desk.link().live().timeline;
        const auto first = run.next(*run.previous(run.end(), Mark::Act), Mark::Election);
        const ClusterView later = run.at(run.moment(*first).at + Duration::millis(100));
        for (const ServerView &server : later.servers)
            QVERIFY(!server.up || server.status.role == Role::Candidate);
    }
};

QTEST_MAIN(TestQuickHands)
#include "tst_quick_hands.moc"
