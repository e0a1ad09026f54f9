#include "core/hash.h"
#include "gui/canvas/cluster_canvas.h"
#include "gui/main_window.h"
#include "gui/widgets/message_bar.h"
#include "servers/data_folder/run_directory.h"
#include "servers/sqlite/ledger_file.h"
#include "session/builtin/replay.h"
#include "session/session_thread.h"
#include "sim/pure_engine.h"

#include <QAction>
#include <QDir>
#include <QElapsedTimer>
#include <QEventLoop>
#include <QFileInfo>
#include <QLineEdit>
#include <QProcess>
#include <QPushButton>
#include <QSettings>
#include <QStandardPaths>
#include <QTableView>
#include <QTemporaryDir>
#include <QTest>
#include <QThread>
#include <QTimer>

#include <array>
#include <chrono>
#include <cstdio>
#include <ctime>
#include <set>

using namespace flotilla;

namespace {

/// What all threads together use in a quarter of a second of the wall clock.
double cpuMillisOfAWhile()
{
    using namespace std::chrono_literals;
    const auto now = [] {
        timespec time{};
        clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &time);
        return static_cast<double>(time.tv_sec) * 1e3 + static_cast<double>(time.tv_nsec) / 1e6;
    };
    const double before = now();
    QEventLoop loop;
    QTimer::singleShot(250ms, &loop, &QEventLoop::quit);
    loop.exec();
    return now() - before;
}

} // namespace

/// The window on a real cluster: threads, sockets, files.
class TestLiveWindow : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        QStandardPaths::setTestModeEnabled(true);
        QCoreApplication::setOrganizationName(QStringLiteral("flotilla-test"));
        QCoreApplication::setApplicationName(QStringLiteral("tst_live_window"));
    }

    void init()
    {
        QSettings().clear();
        m_folder = std::make_unique<QTemporaryDir>();
        open({});
    }

    void cleanup()
    {
        m_window.reset();
        m_session.reset();
    }

    /// The program's main job: a leader is seen, crashed by a click, and seen to be down; another follows.
    void crashesTheLeaderWithAClick()
    {
        QTest::keyClick(canvas(), Qt::Key_Space);
        const NodeId first = awaitLeader();
        QVERIFY(first.isServer());
        QTest::mouseClick(canvas(), Qt::LeftButton, {}, centreOf(first));
        QTRY_VERIFY_WITH_TIMEOUT(!view()->server(first)->up, 20'000);
        const NodeId second = awaitLeader();
        QVERIFY(second.isServer() && second != first);
        QTest::mouseClick(canvas(), Qt::LeftButton, {}, centreOf(first));
        QTRY_VERIFY_WITH_TIMEOUT(view()->server(first)->up, 20'000);
    }

    void showsACommandInTheLedger()
    {
        QTest::keyClick(canvas(), Qt::Key_Space);
        QVERIFY(awaitLeader().isServer());
        auto *edit = m_window->findChild<QLineEdit *>(QStringLiteral("submitEdit"));
        QTest::keyClicks(edit, QStringLiteral("x=3"));
        QTest::keyClick(edit, Qt::Key_Return);
        m_window->findChild<QAction *>(QStringLiteral("ShowDisk"))->trigger();
        const auto *model = m_window->findChild<QTableView *>(QStringLiteral("diskView"))->model();
        QTRY_VERIFY_WITH_TIMEOUT(model->rowCount() >= 2, 20'000);
        QCOMPARE(model->index(0, 2).data().toString(), QStringLiteral("put x 3"));
    }

    /// Closing must neither hang nor crash, whatever goes on.
    void closesWhilePlaying()
    {
        Q_EMIT m_window->session().speedRequested(std::numeric_limits<double>::infinity());
        QTest::keyClick(canvas(), Qt::Key_Space);
        QVERIFY(awaitLeader().isServer());
        QVERIFY(m_window->close());
        m_session.reset();
    }

    /// "Reopening the same data folder continues with the persisted terms and logs."
    void goesOnFromItsFolder()
    {
        QTest::keyClick(canvas(), Qt::Key_Space);
        const NodeId leader = awaitLeader();
        QVERIFY(leader.isServer());
        const Term term = view()->server(leader)->status.currentTerm;
        QTRY_VERIFY_WITH_TIMEOUT(view()->server(leader)->status.commitIndex.value >= 1, 20'000);
        m_window->close();
        cleanup();

        const auto past = RunBook(m_folder->path()).lastRun();
        QVERIFY(past);
        open({{}, past->folder, false});
        QCOMPARE(view()->server(leader)->status.currentTerm, term);
        QVERIFY(view()->server(leader)->log.lastIndex().value >= 1);
        QVERIFY(view()->now >= past->end);
    }

    /// "The server stays down and says what to do": one click has it rebuilt.
    void rebuildsAServerWhoseFileIsLost()
    {
        QTest::keyClick(canvas(), Qt::Key_Space);
        const NodeId leader = awaitLeader();
        QVERIFY(leader.isServer());
        const NodeId lost = Names::serverId(leader.value == 0 ? 1 : 0);
        m_window->selection().choose(lost);
        QAction *toggle = m_window->commands()[CommandId::ToggleServer];
        toggle->trigger();
        QTRY_VERIFY(!view()->server(lost)->up);
        const QDir runs(m_folder->path(), {}, QDir::Name, QDir::Dirs | QDir::NoDotAndDotDot);
        QFile file(runs.filePath(runs.entryList().last())
                   + QStringLiteral("/node-S%1.db").arg(lost.value + 1));
        QVERIFY(file.open(QIODevice::ReadWrite));
        file.write(QByteArray(8192, 'x'));
        file.close();
        toggle->trigger();
        const auto *bar = m_window->findChild<MessageBar *>();
        QTRY_VERIFY(bar->text().contains(u"stays down"));
        QVERIFY2(bar->text().contains(file.fileName()), qPrintable(bar->text()));
        QVERIFY(!view()->server(lost)->up);
        QTest::mouseClick(bar->findChild<QPushButton *>(), Qt::LeftButton);
        QTRY_VERIFY(view()->server(lost)->up);
        QCOMPARE(view()->server(lost)->status.votedFor, std::optional(leader));
    }

    /// Who asks for one run after the other gets the last; of each the book knows what it was.
    void opensTheLastThatWasAskedFor()
    {
        const QTemporaryDir temporary;
        qputenv("TMPDIR", QFile::encodeName(temporary.path()));
        m_window->opener().openPlain(3, 1);
        m_window->opener().openUnkept(); // given up before its turn comes
        m_window->opener().openPlain(7, 1);
        const auto runs = [this] {
            return QDir(m_folder->path()).entryInfoList(QDir::Dirs | QDir::NoDotAndDotDot);
        };
        QTRY_COMPARE_WITH_TIMEOUT(view()->servers.size(), std::size_t{7}, 20'000);
        QCOMPARE(runs().size(), 3);
        for (const QFileInfo &run : runs()) {
            const QDir folder(run.filePath());
            QVERIFY(folder.exists(QStringLiteral("run.ini")));
            QCOMPARE(qsizetype(RunDirectory(folder.path()).describe()->setup.servers.size()),
                     folder.entryList({QStringLiteral("node-*.db")}).size());
        }
        QCOMPARE(QDir(temporary.path()).entryList(QDir::AllEntries | QDir::NoDotAndDotDot),
                 QStringList());
        qunsetenv("TMPDIR");
    }

    /// Nothing is painted, and no thread wakes up.
    void restsWhilePaused()
    {
        QTest::keyClick(canvas(), Qt::Key_Space);
        QVERIFY(awaitLeader().isServer());
        QTest::keyClick(canvas(), Qt::Key_Space);
        double used = 0;
        const bool rests =
            QTest::qWaitFor([&] { return (used = cpuMillisOfAWhile()) < 1; }, 10'000);
        QVERIFY2(rests, qPrintable(QStringLiteral("%1 ms in 250").arg(used)));
    }

    /// Two programs never share a run's files; one that was killed leaves its run to the next.
    void offersTheRunOfAProgramThatWasKilled()
    {
        cleanup();
        QProcess other;
        start(other, m_folder->path(), 1);
        QVERIFY(other.waitForReadyRead(20'000));
        while (!other.readLine().startsWith("at "))
            QVERIFY(other.canReadLine() || other.waitForReadyRead(20'000));
        const QDir runs(m_folder->path(), {}, QDir::Name, QDir::Dirs | QDir::NoDotAndDotDot);
        const QString folder = runs.filePath(runs.entryList().last());

        m_window = std::make_unique<MainWindow>(RunBook(m_folder->path()),
                                                MainWindow::Begin{{}, folder, false});
        m_session = std::make_unique<SessionThread>();
        m_session->serve(m_window->session());
        m_window->show();
        const auto said = [this] { return m_window->findChild<MessageBar *>()->text(); };
        QTRY_VERIFY_WITH_TIMEOUT(!said().isEmpty(), 20'000);
        QVERIFY2(said().contains(QDir::toNativeSeparators(folder)
                                 + QStringLiteral(" is in use by another Flotilla; close")),
                 qPrintable(said()));
        cleanup();

        other.kill();
        other.waitForFinished();
        open({});
        QTRY_VERIFY_WITH_TIMEOUT(!m_window->opener().isOpening(), 20'000);
        QVERIFY2(said().contains(QStringLiteral("(3 servers, ")), qPrintable(said()));
        m_window->findChild<MessageBar *>()->findChild<QPushButton *>()->click();
        QTRY_VERIFY_WITH_TIMEOUT(view()->servers.size() == 3 && view()->now > Instant{}, 20'000);
    }

    /// "After kill -9 the window offers the run again, to the last second", and the ledger holds
    /// every acknowledged command once, in order.
    void losesNothingWhenItIsKilled()
    {
        cleanup();
        std::size_t kept = 0;
        const int rounds = qEnvironmentVariableIntValue("FLOTILLA_SOAK") ? 200 : 1;
        for (int round = 0; round < rounds; ++round) {
            const QTemporaryDir folder;
            const Killed killed = killOne(folder.path(), round);
            QVERIFY(killed.acknowledged > Index{});
            const auto past = RunBook(folder.path()).lastRun();
            QVERIFY(past);
            QVERIFY2(past->end >= killed.aSecondBefore,
                     qPrintable(QStringLiteral("offered up to %1, and a second before it was at %2")
                                    .arg(past->end.micros)
                                    .arg(killed.aSecondBefore.micros)));

            const auto journal = RunDirectory(past->root).readJournal();
            QVERIFY2(journal, journal ? "" : journal.error().message.c_str());
            const RunRecord &run = journal->run;
            const auto state = replay(run.begun, run.actions, run.end);
            QVERIFY(state);
            auto file = LedgerFile::open(past->folder + u'/' + RunDirectory::ledgerName(),
                                         Durability::Full, {});
            QVERIFY2(file, file ? "" : file.error().message.c_str());
            const auto rows = (*file)->load();
            QVERIFY2(rows, rows ? "" : rows.error().message.c_str());
            QVERIFY(rows->size() >= killed.acknowledged.value);
            kept += rows->size();
            // What came after the journal's end comes again.
            PureEngine again(*state->state.engine);
            QVERIFY(again.start());
            while (again.ledger().size() < rows->size())
                QVERIFY(again.run(again.now() + Duration::millis(5)));
            std::set<std::pair<std::string, std::uint64_t>> commands;
            for (std::size_t i = 0; i < rows->size(); ++i) {
                const Entry &entry = (*rows)[i].entry;
                QCOMPARE((*rows)[i].index.value, i + 1);
                QVERIFY(entry == again.ledger().at((*rows)[i].index).entry);
                QVERIFY(!entry.fromClient()
                        || commands.emplace(entry.command->client, entry.command->op).second);
            }
            if (round > 0)
                continue;
            // The window goes on with it, as if nothing had been.
            m_folder = std::make_unique<QTemporaryDir>();
            open({});
            m_window->opener().openPast(*past);
            QTRY_VERIFY_WITH_TIMEOUT(view() && view()->now >= run.end.at, 20'000);
            QVERIFY(m_window->session().live().ledgerRows >= rows->size());
            QCOMPARE(view()->servers.size(), std::size_t{3});
            const Index before = view()->server(NodeId{0})->status.commitIndex;
            // It may have been killed during a fault of the autopilot, or with no command open.
            m_window->commands()[CommandId::BringAllBack]->trigger();
            m_window->commands()[CommandId::HealAll]->trigger();
            m_window->session().act(act::Submit{view()->clients.front().id, "x", {}});
            Q_EMIT m_window->session().speedRequested(1);
            QTest::keyClick(canvas(), Qt::Key_Space);
            QTRY_VERIFY_WITH_TIMEOUT(view()->server(NodeId{0})->status.commitIndex > before,
                                     20'000);
            cleanup();
        }
        qInfo("killed %d times, %zu rows of the ledger kept", rounds, kept);
    }

    /// Not a test: who is killed in the one above. It is busy, and tells after each snapshot how far it
    /// has come.
    void isTheOneThatIsKilled()
    {
        const QString folder = qEnvironmentVariable("FLOTILLA_VICTIM_FOLDER");
        if (folder.isEmpty())
            return;
        cleanup();
        m_window = std::make_unique<MainWindow>(RunBook(folder), MainWindow::Begin{});
        m_session = std::make_unique<SessionThread>();
        m_session->serve(m_window->session());
        m_window->show();
        QTRY_VERIFY_WITH_TIMEOUT(view() != nullptr, 20'000);
        const auto seed =
            static_cast<std::uint64_t>(qEnvironmentVariableIntValue("FLOTILLA_VICTIM_SEED"));
        m_window->opener().openSetup(plainSetup(3, seed, 3));
        QTRY_VERIFY_WITH_TIMEOUT(view() && view()->servers.size() == 3, 20'000);
        Q_EMIT m_window->session().speedRequested(1);
        Q_EMIT m_window->session().autopilotRequested({true, 2, seed});
        Q_EMIT m_window->session().playRequested();
        QElapsedTimer wall;
        wall.start();
        while (true) {
            QVERIFY(QTest::qWaitFor([&, now = view()->now] { return view()->now > now; }, 20'000));
            Index acknowledged;
            for (const ClientView &client : view()->clients) {
                acknowledged = std::max(acknowledged, client.status.lastIndex.value_or(Index{}));
                if (client.status.done())
                    Q_EMIT m_window->session().actionRequested(act::Submit{client.id, "x", {}});
            }
            std::printf("at %lld %lld %u\n", static_cast<long long>(wall.elapsed()),
                        static_cast<long long>(view()->now.micros), acknowledged.value);
            std::fflush(stdout);
        }
    }

private:
    struct Killed {
        Index acknowledged;    ///< of the last command of which a client knew, as far as was told
        Instant aSecondBefore; ///< on the wall: how far the run had come then
    };
    /// Another window of this program.
    static void start(QProcess &victim, const QString &folder, int seed)
    {
        QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
        environment.insert(QStringLiteral("FLOTILLA_VICTIM_FOLDER"), folder);
        environment.insert(QStringLiteral("FLOTILLA_VICTIM_SEED"), QString::number(seed));
        victim.setProcessEnvironment(environment);
        QStringList arguments{QStringLiteral("isTheOneThatIsKilled")};
        const QString program = QCoreApplication::applicationFilePath();
        if (const QString test = QStringLiteral("tst_live_window");
            QFileInfo(program).baseName() != test)
            arguments.prepend(test); // it is one of several in this program
        victim.start(program, arguments);
    }
    /// One that is killed at a moment that is drawn.
    static Killed killOne(const QString &folder, int round)
    {
        QProcess victim;
        start(victim, folder, round + 1);
        const std::uint64_t last = 40 + hashOf(3, round) % 120;
        std::vector<std::array<qint64, 3>> told; // milliseconds on the wall, the run's time, index
        const auto isEnough = [&] { return told.size() >= last && told.back()[2] > 0; };
        while (!isEnough() && victim.waitForReadyRead(60'000))
            while (victim.canReadLine()) {
                const QList<QByteArray> words = victim.readLine().trimmed().split(' ');
                if (words.size() == 4 && words[0] == "at")
                    told.push_back(
                        {words[1].toLongLong(), words[2].toLongLong(), words[3].toLongLong()});
            }
        victim.kill();
        victim.waitForFinished();
        if (!isEnough())
            return {};
        Killed killed{{static_cast<std::uint32_t>(told.back()[2])}, {}};
        for (const auto &[wall, now, index] : told)
            if (wall + 1000 <= told.back()[0])
                killed.aSecondBefore = {now};
        return killed;
    }
    void open(const MainWindow::Begin &begin)
    {
        m_window = std::make_unique<MainWindow>(RunBook(m_folder->path()), begin);
        m_session = std::make_unique<SessionThread>();
        m_session->serve(m_window->session());
        m_window->resize(1400, 900); // with room for the panels
        m_window->show();
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
        QTRY_VERIFY_WITH_TIMEOUT(view() != nullptr, 20'000);
        Q_EMIT m_window->session().speedRequested(1);
    }
    ClusterCanvas *canvas()
    {
        return m_window->findChild<ClusterCanvas *>(QStringLiteral("canvas"));
    }
    std::shared_ptr<const ClusterView> view() { return canvas()->view(); }
    QPoint centreOf(NodeId server) { return canvas()->serverRect(server).center().toPoint(); }
    /// No server where none leads in time.
    NodeId awaitLeader()
    {
        if (!QTest::qWaitFor([this] { return view()->leader() != nullptr; }, 20'000))
            return {};
        return view()->leader()->id;
    }

    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<MainWindow> m_window;
    std::unique_ptr<SessionThread> m_session;
};

// CI also runs this test under the sanitizers.
QTEST_MAIN(TestLiveWindow)
#include "tst_live_window.moc"
