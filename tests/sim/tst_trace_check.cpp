#include <QTest>

#include "explain/violation_words.h"
#include "formats/trace/trace_check.h"
#include "formats/trace/trace_writer.h"
#include "sim/pure_engine.h"
#include "sim/random/explorer.h"

using namespace flotilla;
using namespace flotilla::explore;

namespace {

std::string traceOf(const Story &story)
{
    std::string text;
    TraceWriter writer([&](std::string_view piece) { text += piece; });
    PureEngine engine(story.setup);
    engine.addSink(&writer);
    enact(story, engine);
    writer.flush();
    return text;
}

/// Three servers that stand for election together, and then a client that writes twice and reads.
std::string shortTrace()
{
    Story story = storyOf({.seed = 3, .servers = 3, .length = Duration::seconds(10)});
    const NodeId client = Names::clientId(0);
    const auto at = [](std::int64_t millis) { return Instant{millis * 1000}; };
    story.actions = {{at(0), act::Timers{true, {}}},
                     {at(3000), act::Submit{client, "put x 1", {}}},
                     {at(4000), act::Submit{client, "put x 2", {}}},
                     {at(5000), act::Submit{client, "get x", {}}}};
    story.end = at(6000);
    return traceOf(story);
}

/// The first line that has both, with `from` changed to `to`. Its number.
std::uint64_t doctor(std::string &trace, std::string_view has, std::string_view from,
                     std::string_view to)
{
    std::uint64_t line = 1;
    for (std::size_t at = 0; at < trace.size(); ++line) {
        const std::size_t end = trace.find('\n', at);
        const std::string_view text(trace.data() + at, end - at);
        if (const std::size_t place = text.find(from);
            text.find(has) != std::string_view::npos && place != std::string_view::npos) {
            trace.replace(at + place, from.size(), to);
            return line;
        }
        at = end + 1;
    }
    return 0;
}

} // namespace

/// What a trace proves is found in it, whoever wrote it; and nothing else is.
class TestTraceCheck : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void hasNothingAgainstRaft()
    {
        std::uint64_t operations = 0;
        for (std::uint64_t seed = 1; seed <= 6; ++seed)
            for (const Profile profile : {Profile::Calm, Profile::Swarm}) {
                const auto verdict = checkTrace(traceOf(
                    storyOf({.seed = seed, .profile = profile, .length = Duration::seconds(20)})));
                QVERIFY2(verdict, verdict ? "" : verdict.error().message.c_str());
                QVERIFY2(verdict->proofs.empty(),
                         verdict->proofs.empty()
                             ? ""
                             : violationSentence(verdict->proofs[0].violation).c_str());
                operations += verdict->operations;
            }
        QVERIFY(operations > 300);
    }

    /// The trace alone tells what the engine saw when a rule was off, and where.
    void findsWhatTheEngineSaw_data()
    {
        QTest::addColumn<QString>("property");
        for (const Rule rule :
             {Rule::UpToDate, Rule::OneVote, Rule::Majority, Rule::CurrentTermCommit,
              Rule::PrevLogTerm, Rule::KeepMatching, Rule::Sessions, Rule::ReadAfterCommit})
            QTest::newRow(ruleName(rule));
    }
    void findsWhatTheEngineSaw()
    {
        Search search{.lastSeed = 50};
        search.broken.insert(*ruleNamed(QTest::currentDataTag()));
        const auto found = explore::explore(search).finding;
        QVERIFY(found);
        const auto verdict = checkTrace(traceOf(found->story));
        QVERIFY2(verdict, verdict ? "" : verdict.error().message.c_str());
        QVERIFY(!verdict->proofs.empty());
        QVERIFY(std::any_of(verdict->proofs.begin(), verdict->proofs.end(), [&](const Proof &p) {
            return p.violation.property == found->violation.property
                   && p.violation.at == found->violation.at;
        }));
    }

    void findsTheLineThatWasChanged_data()
    {
        QTest::addColumn<std::string>("event");
        QTest::addColumn<std::string>("was");
        QTest::addColumn<std::string>("is");
        QTest::addColumn<std::size_t>("calls");
        const auto row = [](const char *property, const std::string &event, const std::string &was,
                            const std::string &is, std::size_t calls = 0) {
            QTest::newRow(property) << event << was << is << calls;
        };
        row("Linearizability", "return", R"("value":"2")", R"("value":"1")", 3);
        row("One Vote", "send", R"("voteGranted":false)", R"("voteGranted":true)");
        row("Log Kept", "apply", R"("lastLogIndex":3)", R"("lastLogIndex":2)");
        row("State Machine Safety", "apply", "put x 2", "put x 3");
        row("Consistency", "recv", R"("voteGranted":false)", R"("voteGranted":true)");
    }
    void findsTheLineThatWasChanged()
    {
        QFETCH(std::string, event);
        QFETCH(std::string, was);
        QFETCH(std::string, is);
        std::string trace = shortTrace();
        const auto line = doctor(trace, "\"ev\":\"" + event + "\"", was, is);
        const auto verdict = checkTrace(trace);
        QVERIFY2(verdict, verdict ? "" : verdict.error().message.c_str());
        QVERIFY(!verdict->proofs.empty());
        QCOMPARE(verdict->proofs[0].line, line);
        QCOMPARE(verdict->proofs[0].violation.property, std::string(QTest::currentDataTag()));
        QTEST(verdict->proofs[0].violation.calls.size(), "calls");
    }

    void refusesWhatIsNoTrace()
    {
        QVERIFY(!checkTrace("cluster S1 S2\n", "x"));
        QVERIFY(!checkTrace("", "x"));
    }
};

// CI also runs this test under the sanitizers.
QTEST_APPLESS_MAIN(TestTraceCheck)
#include "tst_trace_check.moc"
