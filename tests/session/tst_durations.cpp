#include "explain/headline.h"
#include "explain/luck.h"
#include "formats/scenario/parser.h"
#include "formats/trace/trace_import.h"
#include "formats/trace/trace_writer.h"
#include "model/story/run_story.h"
#include "session/player/seed_sweep.h"
#include "sim/random/reruns.h"
#include "sim/recorded.h"

#include <QTest>

#include <algorithm>
#include <set>

using namespace flotilla;
using namespace flotilla::test;

namespace {

Script scriptOf(const QByteArray &text)
{
    auto script = parseScript(QStringLiteral("test.flotilla"), text);
    mustWork(script);
    return *std::move(script);
}

std::unique_ptr<Recorded> played(const QByteArray &text)
{
    const Script script = scriptOf(text);
    auto run = std::make_unique<Recorded>(script.setup);
    mustWork(playScript(script, *run).done);
    return run;
}

std::optional<Wait> lastWaitForLeader(const Engine &run)
{
    return waitForLeader(run.timeline(), run.timeline().end() - 1);
}

double millisOf(std::optional<Duration> length)
{
    return length ? static_cast<double>(length->micros) / 1000 : -1;
}

/// Returns the wait that begins where a run stands.
Reruns rerunsFrom(const Recorded &run)
{
    const auto from = std::make_shared<const EngineCheckpoint>(run.checkpoint());
    return {{{}, 0, run.now(), {}, {}},
            from,
            {from->state.options, run.links().commonTraits()},
            false,
            true,
            {}};
}

} // namespace

/// How long elections and commands take, in one run and in many.
class TestDurations : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void quantilesCountTheRunsThatNeverEnd()
    {
        const auto ms = Duration::millis;
        const Distribution all({ms(30), std::nullopt, ms(10), ms(20)});
        QCOMPARE(all.notReached(), std::size_t{1});
        QCOMPARE(millisOf(all.within(500)), 20.0);
        QCOMPARE(millisOf(all.within(750)), 30.0);
        QVERIFY(!all.within(990));
        QCOMPARE(millisOf(all.mean()), 20.0);
        QCOMPARE(all.finishedRuns().back().run, std::size_t{0});
    }

    void barsHoldEveryLength()
    {
        for (const std::int64_t least : {0, 7, 100, 150'000, 999'999})
            for (const std::int64_t more : {0, 1, 5000, 150'000, 600'000'000}) {
                const auto edges = histogramEdges({least}, {least + more}, 20);
                QVERIFY(edges.size() >= 2 && edges.size() < 80);
                QVERIFY(edges.front().micros <= least && edges.back().micros > least + more);
                QVERIFY(std::ranges::adjacent_find(edges, std::greater_equal()) == edges.end());
            }
    }

    void aWaitForALeaderBeginsWithItsCause_data()
    {
        QTest::addColumn<QByteArray>("fault");
        QTest::newRow("crash") << QByteArray("crash S1\nrun 20ms\nlink S2 S3 down");
        QTest::newRow("pause") << QByteArray("pause S1\nrun 20ms\nlink S2 S3 down");
        QTest::newRow("cut") << QByteArray("isolate S1\nrun 20ms\nlink S2 S3 down");
        QTest::newRow("stall") << QByteArray("disk S1 delay=4s blocking=on\npropose S1 \"a\"");
        QTest::newRow("pause, then crash") << QByteArray("pause S1\nrun 20ms\ncrash S1");
        QTest::newRow("cut, then crash") << QByteArray("isolate S1\nrun 20ms\ncrash S1");
    }
    void aWaitForALeaderBeginsWithItsCause()
    {
        QFETCH(const QByteArray, fault);
        const auto run = played("cluster 5\ntimeout S1\nat 400ms\nlink S4 S5 down\nat 500ms\n"
                                + fault + "\nrun until leader currentTerm>=2\n");
        const Duration length = run->now() - Instant{500'000};
        runFor(*run, Duration::millis(30));
        const Wait wait = lastWaitForLeader(*run).value_or(Wait{});
        QCOMPARE(wait.from.micros, 500'000);
        QCOMPARE(wait.length.micros, length.micros);
    }

    /// S1 is cut off, and still leads term 1 when its successor fails.
    void aWaitBeginsAfterTheLastWorkingLeader_data()
    {
        QTest::addColumn<QByteArray>("fault");
        QTest::newRow("crash") << QByteArray("crash S2");
        QTest::newRow("both crash") << QByteArray("crash S2\nrun 20ms\ncrash S1");
        QTest::newRow("pause") << QByteArray("pause S2");
    }
    void aWaitBeginsAfterTheLastWorkingLeader()
    {
        QFETCH(const QByteArray, fault);
        const auto run = played("cluster 5\ntimeout S1\nat 400ms\nisolate S1\ntimeout S2\nat 1s\n"
                                + fault + "\nrun until leader currentTerm>=3\n");
        QCOMPARE(lastWaitForLeader(*run).value_or(Wait{}).from.micros, 1'000'000);
    }

    void anOrdinarySaveEndsNoReign()
    {
        const auto run =
            played("cluster 3\ndisk delay=2ms..20ms blocking=on\ntimeout S1\nat 400ms\n"
                   "propose S1 \"a\"\nrun 100ms\npropose S1 \"b\"\nrun 100ms\n");
        QCOMPARE(run->timeline().story().reigns().size(), std::size_t{2});
    }

    /// The timeouts are long enough, so S1 stays the leader.
    void aStallIsAWaitInRunBranchAndTrace_data()
    {
        QTest::addColumn<QByteArray>("slow");
        QTest::addColumn<QString>("title");
        QTest::newRow("leader") << QByteArray("S1")
                                << QStringLiteral("S1 leads term 1, but waits for its disk.");
        QTest::newRow("majority") << QByteArray("S2 S3")
                                  << QStringLiteral("S1 leads term 1, but waits for other disks.");
    }
    void aStallIsAWaitInRunBranchAndTrace()
    {
        QFETCH(const QByteArray, slow);
        QFETCH(const QString, title);
        const Script script = scriptOf(
            "cluster 3\nset electionTimeout=1000..2000\nnet delay=10ms\ntimeout S1\nat 1s\n"
            "disk "
            + slow + " delay=600ms blocking=on\npropose S1 \"a\"\nat 1300ms\n");
        std::string trace;
        TraceWriter writer([&trace](std::string_view lines) { trace += lines; });
        PureEngine run(script.setup);
        run.keepTimeline();
        run.addSink(&writer);
        mustWork(run.start());
        mustWork(playScript(script, run).done);
        PureEngine branch(run.checkpoint());
        branch.keepTimeline(run.timeline());
        mustWork(branch.start());
        runFor(branch, Duration::seconds(1));
        runFor(run, Duration::seconds(1));
        writer.flush();
        const auto imported = importTrace(trace);
        mustWork(imported);
        for (const Timeline &timeline : {run.timeline(), branch.timeline(), imported->timeline}) {
            QCOMPARE(waitForLeader(timeline, timeline.end() - 1).value_or(Wait{}).length.micros,
                     600'000);
            QCOMPARE(QString::fromStdString(headlineOf(timeline.at(Instant{1'300'000})).title),
                     title);
        }
    }

    /// The new leader stalls at once, on its no-op.
    void aScenarioWaitsForNoSaveOfANewLeader()
    {
        const auto run = played("cluster 3 electionTimeout=1000..2000\ntimeout S1\nat 400ms\n"
                                "disk S2 delay=100ms blocking=on\ncrash S1\ntimeout S2\n"
                                "run until new leader\n");
        QVERIFY(run->server(S2).leads() && run->server(S2).isBlocked());
    }

    void anOlderLeaderEndsNoContinuation()
    {
        Reruns reruns = rerunsFrom(
            *played("cluster 5\ntimeout S1\nat 400ms\nisolate S1\ntimeout S2\nat 1s\npause S2"));
        reruns.actions.push_back({Instant{1'020'000}, 0, act::Crash{S2}});
        const Distribution all(reruns.play(reruns.settings, 0, 10));
        QVERIFY(all.finishedRuns().front().duration > Duration::millis(100));
    }

    void aTransferIsNoWaitSinceAnEarlierFault()
    {
        const auto run = played("cluster 3\ntimeout S1\nat 400ms\nlink S2 S3 down\nat 500ms\n"
                                "transfer S1 S2\nrun until S2 state=Leader\n");
        QVERIFY(lastWaitForLeader(*run).value_or(Wait{{}, 0, run->now(), {}, {}}).from.micros
                > 500'000);
    }

    /// The second command waits in line, which does not count. The run spans several chunks.
    void aCommandTakesFromItsFirstMessageToItsAnswer()
    {
        const auto run = played("cluster 3\nclient C1 at=S2\nnet delay=10ms..10ms\ntimeout S1\n"
                                "at 200ms\nsubmit C1 \"a\"\nsubmit C1 \"b\"\nrun 30s\n");
        const Timeline timeline = run->timeline();
        QVERIFY(timeline.end() > 2 * std::uint64_t{Timeline::kChunk});
        QCOMPARE(timeline.at(Instant{270'000}).history.answers.at(0).took.micros, 60'000);
        QCOMPARE(timeline.at(run->now()).history.answers.at(0).took.micros, 40'000);
        const Wait wait = waitForAnswer(timeline, timeline.end() - 1, C1).value_or(Wait{});
        QCOMPARE(wait.from.micros, 260'000);
        QCOMPARE(wait.length.micros, 40'000);
    }

    void manyRunsAreTheSingleRunsOnAnyNumberOfThreads()
    {
        const QByteArray lines = "\nmeasure first until leader within 180ms\ncrash leader\n"
                                 "measure second until followed\nexpect not S1 state=Leader\n";
        const SeedSweep one(scriptOf("cluster 5" + lines), 11, 200, 1);
        const SeedSweep three(scriptOf("cluster 5" + lines), 11, 200, 3);
        QVERIFY(one.measures == three.measures && one.outcomes == three.outcomes);
        QVERIFY(one.errors == three.errors);
        QCOMPARE(std::set(one.outcomes.begin(), one.outcomes.end()).size(), std::size_t{3});
        for (std::size_t i = 0; i < 20; ++i) {
            const Script script = scriptOf("cluster 5 seed=" + QByteArray::number(11 + i) + lines);
            Recorded run(script.setup);
            const bool holds = playScript(script, run).done.ok();
            QCOMPARE(one.outcomes[i] == SeedSweep::Outcome::Held, holds);
            if (const auto first = one.measures[0][i])
                QCOMPARE(*first + one.measures[1][i].value_or(Duration{}), run.now() - Instant{});
            else
                QVERIFY(one.outcomes[i] == SeedSweep::Outcome::MeasureNotReached
                        && !one.measures[1][i]);
        }
    }

    /// Ongaro's dissertation, section 9.4.
    void electionsAcrossAContinentTakeThePublishedTime_data()
    {
        QTest::addColumn<double>("mean");
        QTest::addColumn<double>("nearlyAll");
        QTest::newRow("wan-one-down") << 475.0 << 1500.0;
        QTest::newRow("wan-two-down") << 650.0 << 3000.0;
    }
    void electionsAcrossAContinentTakeThePublishedTime()
    {
        QFETCH(const double, mean);
        QFETCH(const double, nearlyAll);
        const auto script =
            loadScript(QStringLiteral(FLOTILLA_SOURCE_DIR "/resources/scenarios/%1.flotilla")
                           .arg(QLatin1StringView(QTest::currentDataTag())));
        mustWork(script);
        const Distribution all(SeedSweep(*script, 1, 10'000).measures.at(0));
        QCOMPARE(all.notReached(), std::size_t{0});
        QVERIFY(qAbs(millisOf(all.mean()) - mean) < mean / 10);
        QVERIFY(millisOf(all.within(999)) <= nearlyAll);
    }

    /// With fixed delays, all seeds are in the same state at the crash but for their timers.
    void continuationsAreDistributedLikeRunsWithOtherSeeds_data()
    {
        QTest::addColumn<QByteArray>("crash");
        QTest::addColumn<QByteArray>("timeouts");
        QTest::newRow("heartbeats in flight") << QByteArray("325ms") << QByteArray("150ms..300ms");
        QTest::newRow("timers running") << QByteArray("365ms") << QByteArray("150ms..300ms");
        QTest::newRow("other timeouts") << QByteArray("365ms") << QByteArray("200ms..500ms");
    }
    void continuationsAreDistributedLikeRunsWithOtherSeeds()
    {
        QFETCH(const QByteArray, crash);
        QFETCH(const QByteArray, timeouts);
        const QByteArray lines = "\nnet delay=10ms..10ms\ntimeout S1\nat " + crash + "\ncrash S1\n";
        const Script whole =
            scriptOf("cluster 5 electionTimeout=" + timeouts + lines + "measure e until leader");
        const Distribution seeds(SeedSweep(whole, 1, 1000).measures.at(0));
        const Reruns reruns = rerunsFrom(*played("cluster 5" + lines));
        RerunSettings settings = reruns.settings;
        std::ranges::fill(settings.servers, whole.setup.options);
        const Distribution others(reruns.play(settings, 0, 1000));
        for (const std::size_t share : {100U, 500U, 800U})
            QVERIFY2(qAbs(millisOf(others.within(share)) - millisOf(seeds.within(share))) < 10,
                     qPrintable(QStringLiteral("%1 against %2")
                                    .arg(millisOf(others.within(share)))
                                    .arg(millisOf(seeds.within(share)))));
    }

    void theStoryGivesTheReasonForALength()
    {
        const auto reason = [](const QByteArray &lines, NodeId client = {}) {
            const Timeline all =
                played("cluster 3\nclient C1\ntimeout S1\nat 310ms\n" + lines)->timeline();
            const auto wait = client.isClient() ? waitForAnswer(all, all.end() - 1, client)
                                                : waitForLeader(all, all.end() - 1);
            return QString::fromStdString(waitLengthExplanationWords(all, wait.value_or(Wait{})));
        };
        QCOMPARE(reason("crash S1\nrun 20ms\ntimeout S2\nrun until leader"),
                 u"In your run, the election that S2 won began after 20 ms.");
        QVERIFY(reason("timers align\ncrash S1\nrun until leader").contains(u"were split"));
        QVERIFY(reason("crash S1\ncrash S2\nrun 1s")
                    .contains(u"S3 could not get answers from a majority"));
        // One refusal for an outdated log does not explain a wait of nine terms.
        const Timeline lossy =
            played("cluster 5 seed=12\nclient C1 retry=all\nat 1165078us\nnet loss=0.4\n"
                   "at 1469305us\ncall C1 put order 17\nat 1695321us\npause S3\nat 1885035us\n"
                   "call C1 put pay 17\nrun until new leader")
                ->timeline();
        QVERIFY(waitLengthExplanationWords(lossy, *waitForLeader(lossy, lossy.end() - 1))
                    .ends_with("there were elections in 9 terms."));
        // S5's elections reach nobody, and do not delay the others.
        const Timeline aside = played("cluster 5\ntimeout S1\nat 310ms\nisolate S5\ncrash S1\n"
                                      "timeout S5\nrun 10ms\ntimeout S5\nrun 10ms\ntimeout S2\n"
                                      "run until leader")
                                   ->timeline();
        QCOMPARE(waitLengthExplanationWords(aside, *waitForLeader(aside, aside.end() - 1)),
                 "In your run, the election that S2 won began after 20 ms.");
        // S2 lost its requests while it was cut off, which was before the wait.
        const QString deposed =
            reason("isolate S2\ncall C1 put x 1\nrun 1s\nheal\nrun until leaders 0\n"
                   "timeout S2\nrun until leader");
        QVERIFY2(deposed.contains(u"S1 stepped down for term ")
                     && deposed.contains(u"which S2 had started") && !deposed.contains(u"lost"),
                 qPrintable(deposed));
        // S3 cannot reach S1, which gets the term from S2.
        const QString passedOn = reason("link S1 S3 down\ncall C1 put x 1\nrun 50ms\ntimeout S3\n"
                                        "run until leaders 0");
        QVERIFY2(passedOn.startsWith(u"S1 stepped down for term 2, which S3 had started."),
                 qPrintable(passedOn));
        const QByteArray call = "call C1 put x 1 at=S2\nrun until client C1 done";
        QVERIFY(reason(call, Names::clientId(0)).contains(u"first asked S2"));
        QVERIFY(reason("crash S2\n" + call, Names::clientId(0)).contains(u"no reply from S2"));
    }

    void laterActionsKeepTheirTimesInAContinuation()
    {
        Reruns reruns = rerunsFrom(*played("cluster 3\ntimeout S1\nat 300ms\ncrash S2\ncrash S1"));
        QCOMPARE(Distribution(reruns.play(reruns.settings, 0, 10)).notReached(), std::size_t{10});
        reruns.actions.push_back({Instant{2'300'000}, 0, act::Restart{{S2}}});
        const Distribution all(reruns.play(reruns.settings, 0, 10));
        QCOMPARE(all.between(Duration::seconds(2), Duration::seconds(4)).size(), std::size_t{10});
    }
};

QTEST_GUILESS_MAIN(TestDurations)
#include "tst_durations.moc"
