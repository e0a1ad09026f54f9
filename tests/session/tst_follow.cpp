#include "session/interest.h"
#include "session/pacer.h"
#include "session/watched.h"

#include <QTest>

#include <cmath>

using namespace flotilla;
using namespace flotilla::test;

namespace {

constexpr double kFrameMicros = 16'000;
constexpr Duration kNothing{-1};

/// The factor after so many frames of idleness.
double idleFor(FollowPace &pace, int frames, double speed = 0.02)
{
    for (int i = 0; i < frames; ++i)
        pace.take(kFrameMicros, speed, kNothing);
    return pace.factor();
}

} // namespace

/// At the automatic speed, idle stretches pass quickly.
class TestFollow : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void idleTimeGathersWayWithoutAJerk()
    {
        FollowPace pace;
        double before = 1;
        for (int i = 0; i < 200; ++i) {
            const double now = pace.take(kFrameMicros, 0.02, kNothing);
            QVERIFY(now >= before && now <= before * 1.1);
            before = now;
        }
        QCOMPARE(before, 4.0);
    }

    void staysAWhileWithWhatHasHappened()
    {
        FollowPace pace;
        pace.stop();
        QCOMPARE(idleFor(pace, 20), 1.0);
        QVERIFY(idleFor(pace, 20) > 1.0);
    }

    void slowsDownAheadOfWhatIsSeenComing()
    {
        for (const double speed : {0.001, 0.02, 1.0}) {
            FollowPace pace;
            double before = idleFor(pace, 200, speed);
            double left = 1e6 * speed * 10; // virtual time, ten seconds on the wall
            while (left > 1) {
                const Duration ahead{static_cast<std::int64_t>(left)};
                const double now = pace.take(kFrameMicros, speed, ahead);
                QVERIFY2(now >= before * 0.9, qPrintable(QString::number(now / before)));
                before = now;
                left -= kFrameMicros * speed * now;
            }
            QCOMPARE(before, 1.0);
        }
    }

    void stopsAtOnceForWhatComesUnannounced()
    {
        FollowPace pace;
        QVERIFY(idleFor(pace, 200) > 3);
        pace.stop();
        QCOMPARE(pace.factor(), 1.0);
        QVERIFY(idleFor(pace, 200) > 3);
        QCOMPARE(pace.take(kFrameMicros, 0.02, Duration{0}), 1.0);
    }

    /// With a leader at work and nothing to agree on, nothing can be seen coming.
    void heartbeatsAreOfNoInterest()
    {
        Interest interest;
        PureEngine engine(clusterOf(3, 1));
        engine.addSink(&interest);
        mustWork(engine.start());
        QVERIFY(nextOfInterest(engine) > engine.now()); // an election timer
        QVERIFY(!nextOfInterest(engine).isNever());
        perform(engine, act::Timeout{S1});
        QCOMPARE(nextOfInterest(engine), engine.now());
        runFor(engine, Duration::millis(200));
        const std::uint64_t count = interest.count();
        QVERIFY(count > 5);
        for (int i = 0; i < 400; ++i) {
            runFor(engine, Duration::millis(1));
            QVERIFY(nextOfInterest(engine).isNever());
        }
        QCOMPARE(interest.count(), count);
    }

    /// A command on all its way: asked, replicated, committed everywhere, answered.
    void aCommandIsOfInterestUntilAllKnowIt()
    {
        PureEngine engine(clusterOf(3, 1));
        mustWork(engine.start());
        elect(engine, S1);
        runFor(engine, Duration::millis(200));
        perform(engine, act::Submit{C1, "x", {}});
        // C1 -> S1 -> S2, S3 -> S1 -> C1, and the next heartbeat tells of the commit.
        for (int i = 0; i < 39; ++i) {
            QCOMPARE(nextOfInterest(engine), engine.now());
            runFor(engine, Duration::millis(1));
        }
        bool byHeartbeat = false;
        while (engine.server(S2).status.commitIndex < engine.server(S1).status.commitIndex) {
            byHeartbeat = nextOfInterest(engine) == engine.now();
            runFor(engine, Duration::millis(1));
        }
        QVERIFY(byHeartbeat);
        runFor(engine, Duration::millis(50));
        QVERIFY(nextOfInterest(engine).isNever());
    }

    void theLossOfTheLeaderBringsAnElectionNear()
    {
        PureEngine engine(clusterOf(3));
        mustWork(engine.start());
        elect(engine, S1);
        runFor(engine, Duration::millis(200));
        perform(engine, act::Crash{S1});
        const Instant first = std::min(engine.server(S2).timer.due, engine.server(S3).timer.due);
        mustWork(engine.run(first - Duration::millis(100)));
        QCOMPARE(nextOfInterest(engine), first);
    }

    void whatWillBeLostIsOfNoInterest()
    {
        PureEngine engine(clusterOf(3, 1));
        mustWork(engine.start());
        elect(engine, S1);
        perform(engine, act::Crash{S3});
        perform(engine, act::Submit{C1, "x", {}});
        runFor(engine, Duration::millis(300));
        QVERIFY(engine.inFlightCount() > 0 || engine.server(S1).timer.due > engine.now());
        for (int i = 0; i < 100; ++i) {
            QVERIFY(nextOfInterest(engine).isNever()); // entries go to a server that is down
            runFor(engine, Duration::millis(1));
        }
    }

    /// "Pace only": the trace is the same, byte for byte.
    void followingChangesNoEvent()
    {
        std::string traces[2];
        for (const bool follows : {false, true}) {
            TraceText trace;
            Watched watched;
            watched.session.addSink(trace.sink());
watched.session.open(plainRun(clusterOf(3, 1)));
            watched.session.setFollowing(follows);
            watched.session.setAutopilot({true, 2, 5});
            watched.session.suggestSpeed(follows ? 1 : kAsFastAsItCan);
            watched.session.play();
            QTRY_VERIFY_WITH_TIMEOUT(trace.text().find("\"commit\"") != std::string::npos, 60'000);
            watched.session.pause();
            traces[follows] = trace.text();
        }
        const bool isShorter = traces[1].size() < traces[0].size();
        QVERIFY(traces[isShorter ? 0 : 1].starts_with(traces[isShorter ? 1 : 0]));
    }

    void asFastAsItCanIsNoFaster()
    {
        Watched watched;
        watched.session.open(plainRun(clusterOf(3)));
        watched.session.setFollowing(true);
        watched.session.setSpeed(kAsFastAsItCan);
        watched.session.play();
        QTRY_VERIFY(watched.now() > Instant{} + Duration::seconds(1));
        QTRY_VERIFY(std::isinf(watched.last.effectiveSpeed));
    }
};

QTEST_GUILESS_MAIN(TestFollow)
#include "tst_follow.moc"
