#include "explain/headline.h"
#include "explain/why/why.h"
#include "explain/why/why_not.h"
#include "formats/scenario/parser.h"
#include "formats/trace/trace_import.h"
#include "formats/trace/trace_writer.h"
#include "model/option_text.h"
#include "servers/real_run.h"
#include "session/player/runner.h"
#include "sim/pure_engine.h"

#include <QTest>

using namespace flotilla;
using namespace flotilla::test;

namespace {

struct NarratedRun {
    explicit NarratedRun(const QByteArray &scenario)
    {
        const auto script = parseScript(QStringLiteral("narrated"), scenario);
        mustWork(script);
        TraceWriter writer([this](std::string_view lines) { trace += lines; });
        PureEngine engine(script->setup);
        engine.keepTimeline();
        engine.addSink(&writer);
        mustWork(engine.start());
        mustWork(playScript(*script, engine).done);
        writer.flush();
        timeline = engine.timeline();
    }

    [[nodiscard]] std::uint64_t last() const { return timeline.end() - 1; }
    [[nodiscard]] ClusterView view() const { return timeline.at(last()); }
    [[nodiscard]] const std::vector<RaftOptions> &options() const
    {
        return timeline.options(last());
    }

    std::string trace;
    Timeline timeline;
};

} // namespace

/// The headline, "Why?" and traces use the options and the servers of the moment that they tell.
class TestNarrators : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aTraceFollowsEveryOption()
    {
        const NarratedRun run(
            "cluster 3\nrun 1ms\n"
            "set S2 electionTimeout=1000..2000 heartbeat=1500us noop=off replicate=heartbeat\n"
            "set maxEntries=2 splitTerms=on preVote=on checkQuorum=on pipeline=on inflight=3\n"
            "set S3 read=lease compactAfter=9 keepEntries=2 chunk=99 persist=explicit\n"
            "set snapshotCatchUp=on quietWhenRemoved=off\n" // the header does not name these
            "set membership=single joinTimeout=3s rule.oneVote=off\ncreate S4\n"
            "net delay=1..80 loss=0.15 dup=0.007\nnet S1 S2 reorder=1 longreorder=on oneway\n");
        const auto imported = importTrace(run.trace);
        QVERIFY(imported.ok());
        const Timeline &told = imported->timeline;
        QVERIFY(told.options(told.end() - 1) == run.options());
        QVERIFY(told.at(told.end() - 1).links == run.view().links);
    }

    void theOptionsOfOtherProgramsAreIgnored()
    {
        TraitsChange change;
        for (const char *text : {"", "ms", "..", "-1ms..2ms", "2ms..1ms", "0.", "0.5x", "7",
                                 "1ms..9999999999999999999ms"})
            for (const char *name : {"delay", "loss", "longreorder", "jitter"})
                readOption(change, name, text);
        QVERIFY(change == TraitsChange{});
    }

    void heartbeatsRestartTheTimerOnlyByTheirRule()
    {
        const NarratedRun run("cluster 3\ntimeout S1\nrun 60ms\nset S2 rule.heartbeatReset=off\n");
        const auto reason = [&](NodeId server) {
            const WhyNot told =
                whyNot(run.view(), run.timeline.names(), why::Unelected{server}, run.options());
            return QString::fromStdString(told.missing.at(0).text);
        };
        QVERIFY(!reason(NodeId{1}).contains(u"restarts"));
        QVERIFY(reason(NodeId{2}).contains(u"restarts"));
    }

    void theFirstCommitIsNotCreditedToALaterLeader()
    {
        const NarratedRun run("cluster 3\ntimeout S1\nrun 100ms\npropose S1 \"a\"\n"
                              "run until committed 2\ncrash S1\nrun 2s\nrestart S1\nrun 1s\n");
        for (const NodeId server : run.timeline.names().serverIds()) {
            const auto steps =
                explain(run.timeline, run.last(), why::FirstCommit{server, Index{2}}).steps;
            QVERIFY2(steps.at(0).text.starts_with("S1 committed entry 2"),
                     steps.at(0).text.c_str());
        }
    }

    void aVoterThatLeavesIsCountedForTheJointConfiguration()
    {
        const NarratedRun run(
            "cluster 5\ntimeout S1\nrun 100ms\nreconfig S1 voters=S1,S2\nrun 100ms\n");
        const auto steps =
            explain(run.timeline, run.last(), why::FirstCommit{NodeId{0}, Index{2}}).steps;
        QVERIFY2(steps.at(0).text.starts_with("S1 committed entry 2: it is"),
                 steps.at(0).text.c_str());
    }

    void aLateTimeoutNowStartsNoElection()
    {
        const NarratedRun run(
            "cluster 3\ntimeout S1\nrun 100ms\nnet manual\ndrop all\ntransfer S1 S2\ntimeout S3\n"
            "deliver from=S3 to=S2\ndeliver type=TimeoutNow\n");
        const ClusterView before = run.timeline.at(run.last() - 1);
        const auto steps =
            explain(run.timeline, run.last(), why::Letter{before.inFlight.at(0).id}).steps;
        QVERIFY2(steps.at(0).text.starts_with("S2 ignored the TimeoutNow"),
                 steps.at(0).text.c_str());
    }

    void allCandidatesAreCounted()
    {
        const NarratedRun run(
            "cluster 5\nisolate S5\ntimeout S1\ntimeout S2\ntimeout S3\ntimeout S4\ntimeout S5\n");
        QCOMPARE(headlineOf(run.view(), run.options()).title,
                 std::string("5 servers are candidates for term 1."));
    }
};

QTEST_GUILESS_MAIN(TestNarrators)
#include "tst_narrators.moc"
