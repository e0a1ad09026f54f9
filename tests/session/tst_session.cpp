#include "formats/scenario/parser.h"
#include "servers/cluster/outside_client.h"
#include "servers/link/client_key.h"
#include "session/watched.h"
#include "sim/checkpoint.h"
#include "sim/pure_engine.h"

#include <QDir>
#include <QElapsedTimer>
#include <QSignalSpy>
#include <QTcpSocket>
#include <QTemporaryDir>
#include <QTest>

#include <algorithm>
#include <optional>

using namespace flotilla;
using namespace flotilla::test;

/// "Pace is only about WHEN the conductor grants." "A slow screen must not change one event."
class TestSession : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init() { m_complaints.emplace(); }
    void cleanup()
    {
        const QStringList complaints = Complaints::lines();
        m_complaints.reset();
        QCOMPARE(complaints, QStringList());
    }

    void opensPaused()
    {
        Watched watched;
        watched.session.open(plainRun(clusterOf(3)));
        QCOMPARE(watched.snapshots, 1);
        QCOMPARE(watched.last.view->servers.size(), std::size_t(3));
        QVERIFY(!watched.last.playing && !watched.isTicking());
        QVERIFY(!watched.last.nextEvent.isEmpty());
        QVERIFY(QFile::exists(watched.last.ledgerFile) || watched.last.ledgerRows == 0);
    }

    /// "Off by default in the window, told when on."
    void takesClientsFromOutsideWhenToldTo()
    {
        if (isSimulated())
            QSKIP("Simulated servers have no ports");
        Watched watched;
        QString feed;
        connect(&watched.session, &Session::snapshotTaken, this, [&](const Snapshot &snapshot) {
            for (const FeedLine &line : snapshot.feed)
                feed += QString::fromStdString(line.text) + u'\n';
        });
        watched.session.open(plainRun(clusterOf(3)));
        QVERIFY(watched.last.clientPort == 0);
        watched.session.request(request::TakeClients{true});
        QTRY_VERIFY(watched.last.clientPort != 0);
        const quint16 port = watched.last.clientPort;
        watched.session.setSpeed(1);
        watched.session.play();

        OutsideClient client(port, *ClientKeyFile().read());
        int answers = 0;
        connect(&client, &OutsideClient::joined, this, [&] { client.submit("from outside"); });
        connect(&client, &OutsideClient::answered, this, [&] { ++answers; });
        QTcpSocket stranger;
        stranger.connectToHost(QHostAddress(QHostAddress::LocalHost), port);
        stranger.write("GET / HTTP/1.1\r\n\r\n");
        QTRY_COMPARE_WITH_TIMEOUT(answers, 1, 30'000);
        QTRY_VERIFY(feed.contains(u"add the client X1"));
        QTRY_VERIFY(feed.contains(u"rejects an unauthenticated connection"));

        watched.session.request(request::TakeClients{false});
        QTRY_VERIFY(watched.last.clientPort == 0);
        bool failed = false;
        OutsideClient late(port, *ClientKeyFile().read());
        connect(&late, &OutsideClient::failed, this, [&] { failed = true; });
        QTRY_VERIFY(failed);
        QCOMPARE(watched.refused, QStringList());
    }

    /// In each branch their clients have sent other commands, and none may seem to have been sent.
    void losesNoCommandFromOutsideInAnotherBranch()
    {
        if (isSimulated())
            QSKIP("Simulated servers have no ports");
        Watched watched;
        watched.session.open(plainRun(clusterOf(3)));
        watched.session.act(act::Timeout{S1});
        watched.session.request(request::TakeClients{true});
        QTRY_VERIFY(watched.last.clientPort != 0);
        watched.session.setSpeed(1);
        watched.session.play();
        const auto ask = [&](OutsideClient &client, const char *text) {
            std::optional<NoteReturned> answer;
            const auto listening = connect(&client, &OutsideClient::answered, this,
                                           [&](const NoteReturned &got) { answer = got; });
            client.submit(text);
            const bool isAnswered = QTest::qWaitFor([&] { return answer.has_value(); }, 30'000);
            disconnect(listening);
            return isAnswered && committedAt(*answer->command, answer->value);
        };
        const auto join = [&] {
            auto client = std::make_unique<OutsideClient>(watched.last.clientPort, *ClientKeyFile().read());
            QSignalSpy(client.get(), &OutsideClient::joined).wait(30'000);
            return client;
        };
        auto first = join();
        for (const char *text : {"a", "b", "c"})
            QVERIFY(ask(*first, text));
        first.reset();
        watched.session.branchAt({0, {}}, act::Timeout{S1}); // before there was a client
        watched.session.play();
        const auto second = join();
        QVERIFY(ask(*second, "d"));
        watched.session.goToBranch(1);
        watched.session.play();
        QVERIFY(ask(*second, "e"));
        QCOMPARE(watched.refused, QStringList());
    }

    /// Released clients return with a small number. Another program has their name by now.
    void refusesTheSessionOfAnotherRunAtOnce()
    {
        if (isSimulated())
            QSKIP("Simulated servers have no ports");
        Watched watched;
        watched.session.open(plainRun(clusterOf(3)));
        watched.session.request(request::TakeClients{true});
        QTRY_VERIFY(watched.last.clientPort != 0);
        const OutsideClient other(watched.last.clientPort, *ClientKeyFile().read());
        QVERIFY(QSignalSpy(&other, &OutsideClient::joined).wait(30'000));
        PeerLink *link =
            PeerLink::dial(watched.last.clientPort, {1, C1, S1}, {*ClientKeyFile().read()}, this);
        std::optional<ClientReply> reply;
        connect(link, &PeerLink::frameArrived, this,
                [&](const Frame &frame) { reply = std::get<ClientReply>(frame.message->body); });
        link->send(
            {0, C1, S1, 0, {}, {}, makeMessage(C1, S1, {}, ClientRequest{makeCommand("x", "c", 6)})});
        QTRY_VERIFY(reply);
        QVERIFY(reply->op == 6 && reply->outcome == Outcome::Unknown);
    }

    /// What a client does with its numbers must not spoil the recording.
    void turnsAwayClientsThatCountAsTheyLike()
    {
        if (isSimulated())
            QSKIP("Simulated servers have no ports");
        Watched watched;
        watched.session.open(plainRun(clusterOf(3)));
        watched.session.request(request::TakeClients{true});
        QTRY_VERIFY(watched.last.clientPort != 0);
        for (const std::uint64_t op : {std::uint64_t{0}, std::uint64_t{1} << 60}) {
            PeerLink *link = PeerLink::dial(watched.last.clientPort, {}, {*ClientKeyFile().read()}, this);
            const QSignalSpy closed(link, &PeerLink::closed);
            connect(link, &PeerLink::frameArrived, this, [&](const Frame &) { // it is welcome
                const NodeId self = link->self();
                const NodeId server = link->peer();
                link->send({0,
                            self,
                            server,
                            0,
                            {},
                            {},
                            std::make_shared<const Message>(Message{
                                self, server, {}, ClientRequest{makeCommand("x", "c", op)}})});
                link->flush();
            });
            QTRY_COMPARE(closed.size(), 1);
        }
    }

    /// "A damaged file: the server stays down and says what to do, the rest goes on."
    void aServerWhoseFileIsDamagedStaysDown()
    {
        if (isSimulated())
            QSKIP("Simulated servers have no files");
        const QTemporaryDir folder;
        const QString files = folder.filePath(QStringLiteral("run"));
        Watched watched;
        lead(watched, files);
        QVERIFY(!QTest::currentTestFailed());
        watched.session.act(act::Crash{S2});
        rawSql(files + QStringLiteral("/node-S2.db"), QStringLiteral("UPDATE log SET term = 7"));
        watched.session.act(act::Restart{{S2}});
        QTRY_COMPARE(watched.refused.size(), 1);
        QVERIFY2(watched.refused.front().contains(u"node-S2.db")
                     && watched.refused.front().contains(u"could vote twice"),
                 qPrintable(watched.refused.front()));
        watched.session.act(act::Propose{S1, "x"});
        watched.session.runTo({StopCondition::Kind::Commit, {}});
        QTRY_VERIFY(watched.last.view->server(S1)->status.commitIndex == Index{2});
        QVERIFY(!watched.last.view->server(S2)->up && watched.failed.isEmpty());
        QCOMPARE(watched.last.dataFolder, files);
    }

    /// In the last message, which is the one that the window shows.
    void allServersWhoseFilesAreLostAreNamedTogether()
    {
        const QTemporaryDir folder;
        {
            const RealRun run(clusterOf(5), inFolder(folder.path()));
        }
        const QStringList lost{QStringLiteral("node-S2.db"), QStringLiteral("node-S4.db")};
        for (const QString &name : lost)
            QVERIFY(QFile::remove(folder.filePath(name)));
        Watched watched;
        const QSignalSpy down(&watched.session, &Session::staysDown);
        RunSource wanted = plainRun(clusterOf(5));
        wanted.options = inFolder(folder.path(), true);
        watched.session.open(wanted);
        QTRY_COMPARE(down.size(), 2);
        const QString why = down.back()[2].toString();
        QVERIFY2(why.contains(lost[0]) && why.contains(lost[1]), qPrintable(why));
    }

    /// "A journal reaches the disk as things happen": with it the run is lived again.
    void goesOnFromARunThatWasLivedBefore()
    {
        const QTemporaryDir folder;
        std::uint64_t hash = 0;
        RunSource wanted = plainRun(clusterOf(3, 1));
        RunRecord record;
        {
            Watched watched;
            watched.session.open(wanted);
            watched.session.setSpeed(kAsFastAsItCan);
            watched.session.act(act::Timeout{S1});
            watched.session.runTo({StopCondition::Kind::Commit, {}});
            QTRY_VERIFY(watched.last.view->leader() && !watched.last.playing);
            watched.session.act(act::Submit{C1, "x", {}});
            watched.session.step();
            watched.inspect([&](const Engine &engine) {
                record = recordOf(clusterOf(3, 1), engine);
                hash = engine.runHash();
            });
        }
        wanted.run = RecordedRun{record};
        wanted.options.dataFolder = folder.path();
        Watched watched;
        watched.session.open(wanted);
        QCOMPARE(watched.last.runHash, hash);
        QCOMPARE(watched.last.view->now, record.end.at);
        QVERIFY(watched.last.feed.size() > 5 && watched.last.timeline.end() > 5);
        watched.session.setSpeed(kAsFastAsItCan);
        watched.session.play();
        QTRY_VERIFY(watched.last.view->clients.front().status.answered == 1);
        QVERIFY(watched.last.determinism.equal);
        watched.session.undo(); // the command, which was given in the life before
        QTRY_COMPARE(watched.last.acts, 1U);
    }

    void thePaceChangesNoEvent()
    {
        std::string traces[2];
        const double speeds[2] = {0.02, kAsFastAsItCan};
        const Instant ends[2] = {Instant{} + Duration::millis(22),
                                 Instant{} + Duration::seconds(1)};
        for (int i = 0; i < 2; ++i) {
            TraceText trace;
            Watched watched;
            watched.session.addSink(trace.sink());
watched.session.open(plainRun(clusterOf(3)));
            watched.session.setSpeed(speeds[i]);
            watched.session.act(act::Timeout{S1});
            watched.session.play();
            QTRY_VERIFY_WITH_TIMEOUT(watched.now() > ends[i], 20'000);
            watched.session.pause();
            QVERIFY(watched.last.determinism.equal);
            traces[i] = trace.text();
        }
        QVERIFY(traces[0].find("\"becomeLeader\"") != std::string::npos);
        QVERIFY(traces[1].size() > traces[0].size());
        QVERIFY(traces[1].starts_with(traces[0]));
    }

    void slowMotionIsNeverFasterThanItsSpeed()
    {
        Watched watched;
        watched.session.open(plainRun(clusterOf(3)));
        watched.session.setSpeed(0.01);
        QElapsedTimer wall;
        wall.start();
        watched.session.play();
        for (int i = 1; i <= 3; ++i) {
            QTRY_VERIFY_WITH_TIMEOUT(watched.now() > Instant{} + Duration::millis(i), 20'000);
            const double now = static_cast<double>(watched.now().micros);
            QVERIFY(now * 1000 <= 0.01 * static_cast<double>(wall.nsecsElapsed()));
        }
    }

    /// "A snapshot that the window has not yet shown holds back the next one, never an event."
    void aWindowThatIsStuckHoldsBackSnapshotsOnly()
    {
        Watched watched;
        watched.shows = false;
        watched.session.open(plainRun(clusterOf(3)));
        watched.session.setSpeed(kAsFastAsItCan);
        watched.session.play();
        QTRY_VERIFY_WITH_TIMEOUT(watched.now() > Instant{} + Duration::seconds(2), 20'000);
        QCOMPARE(watched.snapshots, 1); // that of the opening
        watched.session.pause();
        watched.session.shown();
        QCOMPARE(watched.snapshots, 2);
        QCOMPARE(watched.last.view->now, watched.now());
        QVERIFY(watched.last.turns > 50);
        QVERIFY(watched.last.feed.size() > 20); // what it missed comes with it
        watched.session.shown();
        QCOMPARE(watched.snapshots, 2); // there is nothing new
    }

    void aStepIsOneEvent()
    {
        Watched watched;
        watched.session.open(plainRun(clusterOf(3)));
        watched.session.act(act::Timeout{S1});
        QTRY_COMPARE(watched.last.turns, 1U);
        QVERIFY(watched.last.nextEvent.startsWith(u"S2 receives a RequestVote from S1"));
        watched.session.step();
        QTRY_COMPARE(watched.last.turns, 2U);
        QCOMPARE(watched.now(), Instant{} + kDelay);
        QVERIFY(watched.last.nextEvent.startsWith(u"S3 receives a RequestVote from S1"));
        watched.session.play();
        watched.session.step(); // ends the playing
        QVERIFY(!watched.isTicking());
    }

    /// A paused run uses no timer, and nothing comes of it.
    void aPausedRunIsStill()
    {
        Watched watched;
        watched.session.open(plainRun(clusterOf(3)));
        watched.session.setSpeed(1);
        watched.session.play();
        QTRY_VERIFY(watched.last.playing && watched.now() > Instant{});
        watched.session.pause();
        QVERIFY(!watched.isTicking());
        QTRY_VERIFY(!watched.last.playing);
        QCoreApplication::processEvents();
        const int snapshots = watched.snapshots;
        const Instant now = watched.now();
        for (int i = 0; i < 20; ++i)
            QCoreApplication::processEvents();
        QCOMPARE(watched.snapshots, snapshots);
        QCOMPARE(watched.now(), now);
    }

    /// "What a user does is recorded, each action at its place": done again it gives the same run.
    void whatIsDoneWhilePlayingPlaysAgain()
    {
        for (const double speed : {3.0, kAsFastAsItCan}) {
            Watched watched;
            watched.session.open(plainRun(clusterOf(3, 1)));
            watched.session.setSpeed(speed);
            watched.session.play();
            for (int i = 0; i < 6; ++i) {
                const Instant before = watched.now();
                QTRY_VERIFY(watched.now() > before + Duration::millis(40));
                watched.session.act(act::Submit{C1, "x" + std::to_string(i), {}});
                if (i == 2)
                    watched.session.act(act::Crash{S2});
                if (i == 3)
                    watched.session.step();
                if (i == 3)
                    watched.session.act(act::Restart{{S2}});
                watched.session.play();
            }
            watched.session.pause();
            QCOMPARE(watched.refused + watched.failed, QStringList());
            PureEngine again(clusterOf(3, 1));
            mustWork(again.start());
            std::optional<std::pair<std::uint64_t, std::uint64_t>> hashes;
            watched.inspect([&](const Engine &engine) {
                QCOMPARE(engine.recording().size(), std::size_t(8));
                replay(again, engine.recording());
                mustWork(again.run(engine.now()));
                hashes = {engine.runHash(), again.runHash()};
            });
            QCOMPARE(hashes->first, hashes->second);
            QVERIFY(watched.last.determinism.equal);
        }
    }

    /// Calls that come while the cluster is at work wait, and keep their order.
    void callsKeepTheirOrder()
    {
        Watched watched;
        watched.session.open(plainRun(clusterOf(3)));
        std::uint64_t turns = 0;
        const auto later = [&](auto call) {
            QMetaObject::invokeMethod(&watched.session, call, Qt::QueuedConnection);
        };
        later([&] { watched.session.act(act::Timeout{S1}); });
        later([&] { watched.session.step(); });
        later([&] { watched.session.step(); });
        later([&] {
            watched.inspect([&](const Engine &engine) { turns = engine.turns(); });
        });
        later([&] { watched.session.close(); });
        QSignalSpy closed(&watched.session, &Session::closed);
        QTRY_COMPARE(closed.size(), 1);
        QCOMPARE(turns, 3U);
    }

    void whatIsRefusedIsToldAndTheRunGoesOn()
    {
        Watched watched;
        watched.session.open(plainRun(clusterOf(3)));
        watched.session.setSpeed(1);
        watched.session.play();
        watched.session.act(act::Restart{{S1}});
        QCOMPARE(watched.refused,
                 QStringList(QStringLiteral("You cannot restart S1: it is up; crash it first")));
        QVERIFY(watched.isTicking());
    }

    /// "The server stays down, the rest runs on."
    void aServerThatCannotComeUpStopsNobodyElse()
    {
        if (isSimulated())
            QSKIP("Simulated servers have no files");
        Watched watched;
        watched.session.open(plainRun(clusterOf(3)));
        watched.session.setSpeed(kAsFastAsItCan);
        watched.session.play();
        watched.session.act(act::Crash{S1});
        QFile file(watched.last.dataFolder + QStringLiteral("/node-S1.db"));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(QByteArray(8192, 'x'));
        file.close();
        watched.session.act(act::Restart{{S1}});
        QCOMPARE(watched.failed, QStringList());
        QCOMPARE(watched.refused.size(), 1);
        QVERIFY(watched.refused.first().contains(file.fileName()));
        QVERIFY(watched.isTicking());
        QTRY_VERIFY(watched.last.ledgerRows > 0);
        QVERIFY(watched.last.determinism.equal);
    }

    /// "A broken safety property stops the clock where it broke."
    void aViolationStopsTheClock()
    {
        RunSetup setup = clusterOf(3);
        setup.servers[0].state.currentTerm = {1};
        setup.servers[0].state.log.append({{1}, makeCommand("a")});
        Watched watched;
        watched.session.open(plainRun(std::move(setup)));
        watched.session.setSpeed(0.001);
        watched.session.play();
        const Instant now = watched.now();
        watched.session.act(act::Inject{
            Message{S3, S2, Term{2}, AppendEntries{{}, {}, {{Term{2}, {}}}, Index{1}}}});
        QTRY_VERIFY(!watched.last.violations.empty());
        QVERIFY(!watched.isTicking());
        QVERIFY(!watched.last.playing);
        QCOMPARE(watched.last.view->now, now);
        watched.session.play(); // it may be looked at further
        QVERIFY(watched.isTicking());
        QTRY_VERIFY_WITH_TIMEOUT(watched.now() > now, 20'000);
        QVERIFY(watched.isTicking());
    }

    /// The folder of the run at hand is free for the one that follows.
    void opensAgain()
    {
        const QTemporaryDir folder;
        Watched watched;
        RunSource first = plainRun(clusterOf(3));
        first.options = inFolder(folder.path());
        watched.session.open(first);
        watched.session.act(act::Timeout{S1});
        watched.session.setSpeed(kAsFastAsItCan);
        watched.session.play();
        QTRY_VERIFY(watched.last.ledgerRows > 0);
        RunSource second = plainRun(clusterOf(3));
        second.options = inFolder(folder.path(), true);
        watched.session.open(second);
        QTRY_COMPARE(watched.last.turns, 0U);
        QCOMPARE(watched.failed, QStringList());
        QVERIFY(!watched.isTicking());
        QCOMPARE(words(watched.last.view->servers[0].log), std::string("1:"));
        QCOMPARE(watched.last.ledgerRows, 1U);
    }

    void whatCannotBeOpenedIsTold()
    {
        const QTemporaryDir folder;
        QFile file(folder.filePath(QStringLiteral("a")));
        QVERIFY(file.open(QIODevice::WriteOnly));
        Watched watched;
        RunSource wanted = plainRun(clusterOf(3));
        wanted.options = inFolder(file.fileName());
        watched.session.open(wanted);
        QCOMPARE(watched.failed.size(), 1);
        QVERIFY(watched.failed.first().contains(u"is not a folder"));
        watched.session.play(); // there is nothing to play
        watched.session.step();
        watched.session.act(act::Timeout{S1});
        QVERIFY(!watched.isTicking());
    }

    /// The way is longer than the patience of a run to a condition.
    void aLessonOpensBeforeAFarFirstPageAndThenGetsThere()
    {
        const auto script = parseScript(QStringLiteral("far"), "cluster 2\nrun 70s\nsay \"Far\"\n");
        QVERIFY(script.ok());
        RunSource source = RunSource::of(*script, 1);
        source.options = plainRun({}).options;
        Watched watched;
        watched.session.open(source);
        QVERIFY(watched.last.playing && !watched.last.isLesson());
        QTRY_VERIFY_WITH_TIMEOUT(!watched.last.playing, 60'000);
        QVERIFY(watched.last.isLesson() && watched.refused.isEmpty());
        QCOMPARE(watched.now(), Instant{} + Duration::seconds(70));
    }

    void closesWhilePlaying()
    {
        Watched watched;
        QSignalSpy closed(&watched.session, &Session::closed);
        for (int i = 0; i < 5; ++i) {
            watched.session.open(plainRun(clusterOf(5, 2)));
            watched.session.act(act::Submit{C1, "x", {}});
            watched.session.setSpeed(kAsFastAsItCan);
            watched.session.play();
            QTRY_VERIFY(watched.last.turns > 10);
            watched.session.close();
            QTRY_COMPARE(closed.size(), i + 1);
            QVERIFY(!watched.isTicking());
            watched.last = {};
        }
        QCoreApplication::processEvents();
        QVERIFY(!watched.last.view); // nothing comes after it
    }

    void endsWhilePlaying()
    {
        for (int i = 0; i < 5; ++i) {
            Watched watched;
            watched.session.open(plainRun(clusterOf(3, 1)));
            watched.session.setSpeed(kAsFastAsItCan);
            watched.session.play();
            QTRY_VERIFY(watched.last.turns > 10);
        }
    }

private:
    /// A run with its files in a folder, up to the first entry that S1 commits.
    static void lead(Watched &watched, const QString &files)
    {
        RunSource wanted = plainRun(clusterOf(3));
        wanted.options.dataFolder = files;
        watched.session.open(wanted);
        watched.session.act(act::Timeout{S1});
        watched.session.runTo({StopCondition::Kind::Commit, {}});
        QTRY_VERIFY(watched.last.view->leader() && !watched.last.playing);
    }

    std::optional<Complaints> m_complaints;
};

// CI also runs this test under the sanitizers.
QTEST_GUILESS_MAIN(TestSession)
#include "tst_session.moc"
