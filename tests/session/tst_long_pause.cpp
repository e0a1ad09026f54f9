#include "formats/scenario/parser.h"
#include "servers/cluster/client_ports.h"
#include "servers/cluster/outside_client.h"
#include "servers/link/awake_timeout.h"
#include "session/player/runner.h"
#include "session/watched.h"
#include "sim/pure_engine.h"

#include <QSignalSpy>
#include <QTest>
#include <QTimer>

#include <functional>

using namespace flotilla;
using namespace flotilla::test;

namespace {

void letPass(AwakeTimeout &timeout, int quarters)
{
    for (int i = 0; i < quarters; ++i)
        timeout.tick();
}

/// An hour on the clock of everything that can give up waiting.
void letAnHourPass(const QObject &in)
{
    const auto timeouts = in.findChildren<AwakeTimeout *>();
    QVERIFY(!timeouts.isEmpty());
    for (AwakeTimeout *timeout : timeouts)
        letPass(*timeout, 3600);
}

RunSource lesson()
{
    auto script = loadScript(
        QStringLiteral(FLOTILLA_SOURCE_DIR "/resources/lessons/01-first-election.flotilla"));
    if (!script)
        qFatal("%s", script.error().message.c_str());
    RunSource wanted = plainRun(script->setup);
    wanted.run = NewRun{script->setup, *script, 1};
    return wanted;
}

} // namespace

/// However long nobody asks anything of the servers, the run plays on.
class TestLongPause : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void playsOnAfterAnHour_data()
    {
        QTest::addColumn<RunSource>("run");
        QTest::addColumn<std::function<void(Watched &)>>("before");
        QTest::addColumn<std::function<void(Watched &)>>("after");
        const auto plain = plainRun(clusterOf(3));
        const std::function<void(Watched &)> play = [](Watched &run) { run.session.play(); };
        const auto playALittle = [](Watched &run) {
            run.session.setSpeed(1);
            run.session.play();
            QTRY_VERIFY(run.last.view->now > Instant{} + Duration::millis(300));
        };
        const std::function<void(Watched &)> pause = [playALittle](Watched &run) {
            playALittle(run);
            run.session.pause();
        };
        const std::function<void(Watched &)> nothing = [](Watched &) {};
        const std::function<void(Watched &)> actInThePast = [](Watched &run) {
            run.session.branchAt({0, {}}, act::Timeout{S1});
            run.session.play();
        };
        // A dialog, or a window that is hidden: nobody says that snapshots were shown.
        const std::function<void(Watched &)> hide = [playALittle](Watched &run) {
            playALittle(run);
            run.shows = false;
        };
        const std::function<void(Watched &)> showAgain = [](Watched &run) {
            run.shows = true;
            run.session.shown();
        };
        QTest::newRow("not begun") << plain << nothing << play;
        QTest::newRow("paused") << plain << pause << play;
        QTest::newRow("looking back") << plain << pause << actInThePast;
        QTest::newRow("behind a dialog") << plain << hide << showAgain;
        QTest::newRow("reading a lesson") << lesson() << nothing << play;
    }
    void playsOnAfterAnHour()
    {
        QFETCH(const RunSource, run);
        QFETCH(const std::function<void(Watched &)>, before);
        QFETCH(const std::function<void(Watched &)>, after);
        Watched watched;
        watched.session.open(run);
        before(watched);
        watched.inspect(
            [](const Engine &engine) { letAnHourPass(dynamic_cast<const Cluster &>(engine)); });
        after(watched);
        const Instant then = watched.now();
        QTRY_VERIFY(watched.now() > then || !watched.failed.isEmpty());
        QCOMPARE(watched.failed, QStringList());
    }

    /// `flotilla-cli client` waits with its command until the teacher plays on.
    void clientsWaitForAPausedRun()
    {
        PureEngine engine(clusterOf(3));
        QVERIFY(engine.start());
        const RunKey key = RunKey::forClients("secret");
        auto ports = ClientPorts::open(0, engine.names(), key);
        QVERIFY(ports);
        engine.addSink(ports->get());
        OutsideClient client((*ports)->portOf(S1), key);
        QSignalSpy joined(&client, &OutsideClient::joined);
        const QSignalSpy failed(&client, &OutsideClient::failed);
        const QSignalSpy answered(&client, &OutsideClient::answered);
        QVERIFY(joined.wait(30'000));
        client.submit("x");

        auto *silence = client.findChild<AwakeTimeout *>();
        int arrived = 0;
        connect(client.findChild<PeerLink *>(), &PeerLink::frameArrived, &client,
                [&arrived](const Frame &frame) {
                    if (std::get<ClientReply>(frame.message->body).outcome != Outcome::Redirect)
                        ++arrived;
                });
        for (int beat = 1; beat <= 10; ++beat) {
            letPass(*silence, 2);
            (*ports)->tellOfPause();
            QTRY_COMPARE(arrived, beat);
        }
        QCOMPARE(failed.size(), 0);

        const auto isAnswered = [&] {
            (*ports)->handOver(engine);
            return engine.run(engine.now() + Duration::millis(10)) && !answered.isEmpty();
        };
        QTRY_VERIFY(isAnswered());
        QCOMPARE(failed.size(), 0);
    }

    /// Each try gets a caption in the window, so needless ones would stop its time.
    void clientsInSlowMotionTryAgainOnlyWhenItIsDue()
    {
        PureEngine engine(clusterOf(5));
        QVERIFY(engine.start() && engine.act(act::Timeout{S1}));
        QVERIFY(engine.run(Instant{} + Duration::millis(60)) && engine.servers().front().leads());
        QVERIFY(engine.act(act::Isolate{S1})); // it takes the command, and never answers
        const RunKey key = RunKey::forClients("secret");
        auto ports = ClientPorts::open(0, engine.names(), key);
        QVERIFY(ports);
        engine.addSink(ports->get());
        OutsideClient client((*ports)->portOf(S1), key);
        QSignalSpy answered(&client, &OutsideClient::answered);
        QVERIFY(QSignalSpy(&client, &OutsideClient::joined).wait(30'000));
        client.submit("x");

        QTimer slowMotion;
        connect(&slowMotion, &QTimer::timeout, this, [&] {
            (*ports)->handOver(engine);
            QVERIFY(engine.run(engine.now() + Duration::millis(1)));
        });
        slowMotion.start(10);
        QVERIFY(QTest::qWaitFor([&] { return engine.now() >= Instant{} + Duration::millis(260); },
                                30'000));
        QVERIFY(client.findChildren<PeerLink *>().size()
                <= 2); // a stall of this thread can cost one try
        slowMotion.start(3);
        QVERIFY(!answered.isEmpty() || answered.wait(30'000));
    }
};

// CI also runs this test under the sanitizers.
QTEST_GUILESS_MAIN(TestLongPause)
#include "tst_long_pause.moc"
