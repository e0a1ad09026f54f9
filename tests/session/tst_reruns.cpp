#include "core/invariant.h"
#include "explain/luck.h"
#include "formats/scenario/parser.h"
#include "sim/pure_engine.h"
#include "sim/random/reruns.h"

#include <QTest>

#include <atomic>

using namespace flotilla;

/// The other runs of "Was that luck?".
class TestReruns : public QObject {
    Q_OBJECT

private:
    /// S1 leads from 0 on. The timers are set at one time, and S1 crashes at 310 ms.
    static Reruns afterCrash(bool aligns, std::int64_t setAtMillis)
    {
        const NodeId leader = Names::serverId(0);
        act::Timers timers;
        timers.align = aligns;
        PureEngine engine(parseScript({}, "cluster 5")->setup);
        const bool isPlayed = engine.start() && engine.act(act::Timeout{leader})
                              && engine.run(Instant{setAtMillis * 1000}) && engine.act(timers)
                              && engine.run(Instant{310'000}) && engine.act(act::Crash{leader});
        FLOTILLA_INVARIANT(isPlayed, "these actions are possible");
        Reruns reruns;
        reruns.wait.from = engine.now();
        reruns.startCheckpoint = std::make_shared<const EngineCheckpoint>(engine.checkpoint());
        reruns.settings = {reruns.startCheckpoint->state.options, engine.links().commonTraits()};
        return reruns;
    }

    static Duration shortest(const Reruns &reruns)
    {
        return Distribution(reruns.play(reruns.settings, 0, 30)).finishedRuns().front().duration;
    }

private Q_SLOTS:
    /// A split vote costs a second timeout.
    void alignedTimersStayAligned()
    {
        QVERIFY(shortest(afterCrash(true, 305)) > Duration::millis(280));
    }

    void aHeartbeatEndsTheAlignment()
    {
        QVERIFY(shortest(afterCrash(true, 200)) < Duration::millis(200));
    }

    void timersThatWereSpreadEarlierAreNotCompared()
    {
        QVERIFY(afterCrash(false, 310).areComparableToOriginal());
        QVERIFY(!afterCrash(false, 305).areComparableToOriginal());
    }

    void noOtherRunHasTheSeedOfTheOriginal()
    {
        const Reruns reruns = afterCrash(true, 200);
        for (std::size_t run = 0; run < 30; ++run) {
            PureEngine engine(*reruns.startCheckpoint);
            QVERIFY(engine.start());
            const std::uint64_t own = engine.currentSeed();
            QVERIFY(own >= 1 && own <= 30);
            QVERIFY(reruns.play(engine, reruns.settings, run));
            QVERIFY(engine.currentSeed() != own);
        }
    }

    void theVerdictNeedsARareAndClearDifference()
    {
        // The other runs take 1 to 200 ms more than `least`.
        const auto verdict = [](std::int64_t least, std::int64_t own, bool hasEnded = true) {
            Samples others;
            for (int more = 1; more <= 200; ++more)
                others.emplace_back(Duration::millis(least + more));
            Wait wait;
            wait.length = Duration::millis(own);
            if (hasEnded)
                wait.end = 1;
            return QString::fromStdString(
                luckVerdictWords(wait, Distribution(others), Duration::seconds(20)));
        };
        QCOMPARE(verdict(100, 110), u"Lucky: 190 of 200 other runs were slower.");
        QCOMPARE(verdict(100, 151), u"Usual: 50 of 200 other runs were faster.");
        QCOMPARE(verdict(100, 291), u"Unlucky: 190 of 200 other runs were faster.");
        QVERIFY(verdict(9000, 9199).startsWith(u"Usual: it is close"));
        QVERIFY(verdict(100, 110, false).startsWith(u"Usual so far"));

        Wait fixed; // as when the user restarts a majority for the same leader
        fixed.length = Duration::millis(728);
        fixed.end = 1;
        QVERIFY(
            luckVerdictWords(fixed, Distribution(Samples(200, fixed.length)), Duration::seconds(20))
                .starts_with("No luck is involved"));
    }

    void aStopEndsARunAtItsNextEvent()
    {
        const Reruns reruns = afterCrash(true, 305);
        std::atomic<int> asked = 0;
        const Samples samples =
            reruns.play(reruns.settings, 0, 100, [&asked] { return ++asked > 5; });
        QCOMPARE(Distribution(samples).notReached(), samples.size());
    }
};

QTEST_GUILESS_MAIN(TestReruns)
#include "tst_reruns.moc"
