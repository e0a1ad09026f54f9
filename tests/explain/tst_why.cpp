#include "explain/why/why.h"

#include "formats/trace/trace_import.h"
#include "servers/random_run.h"
#include "sim/recorded.h"

#include <QTest>

using namespace flotilla;
using namespace flotilla::test;

namespace {

/// How each message between servers was answered, by the core's own word.
class Verdicts final : public TraceSink {
public:
    struct Heard {
        std::uint32_t id;
        std::uint64_t seq;
        MessagePtr message;
        Verdict verdict;
    };
    struct Committed {
        NodeId leader;
        Index index;
        std::uint64_t seq;
    };
    std::vector<Heard> heard;
    std::vector<Committed> commits;

    void begin(const TraceHeader &) override {}
    void take(const Event &event, const Names &) override
    {
        if (const auto *receive = std::get_if<what::Receive>(&event.body))
            heard.push_back({receive->id, event.seq, receive->message, receive->verdict});
        if (std::holds_alternative<what::Commit>(event.body))
            commits.push_back({event.node, event.status->commitIndex, event.seq});
    }
};

/// A wild run with what its core said, and the moment of each of its events.
struct Wild {
    explicit Wild(std::uint64_t seed, std::size_t servers) : engine(setupOf(servers, seed))
    {
        engine.addSink(&verdicts);
        playOn(engine, seed, 120, [](const auto &done) { mustWork(done); });
        timeline = engine.timeline();
        momentOf.assign(timeline.moment(timeline.end() - 1).seq + 1, 0);
        std::uint64_t seq = 0;
        timeline.forEach(0, timeline.end(), [&](const Moment &moment) {
            for (; seq <= moment.seq; ++seq)
                momentOf[seq] = moment.number;
        });
    }

    Recorded engine;
    Verdicts verdicts;
    Timeline timeline;
    std::vector<std::uint64_t> momentOf;
};

std::string all(const Explanation &explanation)
{
    std::string text;
    for (const WhyStep &step : explanation.steps)
        text += std::to_string(step.moment) + ' ' + step.text + step.section + '\n';
    return text;
}

const char *sectionOf(const Verdicts::Heard &heard)
{
    const bool vote = std::holds_alternative<RequestVote>(heard.message->body);
    switch (heard.verdict) {
    case Verdict::Granted:
        return "§5.2, §5.4.1";
    case Verdict::StaleTerm:
        return "§5.1";
    case Verdict::AlreadyVoted:
        return "§5.2";
    case Verdict::LogBehind:
        return "§5.4.1";
    case Verdict::Appended:
    case Verdict::Replaced:
    case Verdict::NoSuchEntry:
    case Verdict::TermMismatch:
        return "§5.3";
    case Verdict::Plain:
        return vote ? "" : "§5.3";
    case Verdict::NotExpected:
    case Verdict::Contradiction:
    case Verdict::NotLeader:
    case Verdict::Repeated:
    case Verdict::HandingOver:
    case Verdict::HearsLeader:
    case Verdict::Installed:
    case Verdict::Removed:
        break;
    }
    return "";
}

} // namespace

/// The chain of causes, found in the record alone.
class TestWhy : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void saysOfEachAnswerWhatTheCoreSaid();
    void countsNoMoreThanTheMajority();
    void saysThatADuplicatedVoteCountsOnce();
    void saysThatTheConfirmationOfACrashedServerCounts();
    void goesBackInTimeOnly();
    void saysTheSameOfAnImportedTrace();
    void saysWhyEachServerStandsAsItDoes();
    void saysWhyAServerLeadsThatWasCreatedLater();
    void namesAChangeOfMembers();
    void saysWhyAMessageWasLost();
    void saysWhyAClientIsSentOn();
    void saysHowAReadWasAnswered_data();
    void saysHowAReadWasAnswered();
};

void TestWhy::saysOfEachAnswerWhatTheCoreSaid()
{
    std::size_t asked = 0;
    std::size_t refused = 0;
    for (std::uint64_t seed = 1; seed <= 12; ++seed) {
        const Wild run(seed, 3 + seed % 3);
        for (const Verdicts::Heard &heard : run.verdicts.heard) {
            const std::uint64_t moment = run.momentOf[heard.seq];
            const bool request = std::holds_alternative<RequestVote>(heard.message->body)
                                 || std::holds_alternative<AppendEntries>(heard.message->body);
            // What an action delivers among other things is known by its outcome only.
            if (!request || run.timeline.moment(moment).marks.contains(Mark::Act)
                || heard.verdict == Verdict::Contradiction)
                continue;
            const Explanation told = explain(run.timeline, moment, why::Letter{heard.id});
            QVERIFY(!told.steps.empty());
            QCOMPARE(told.steps.front().section, std::string(sectionOf(heard)));
            const bool no = told.steps.front().text.find(" rejected ") != std::string::npos;
            const bool isNo =
                heard.verdict == Verdict::StaleTerm || heard.verdict == Verdict::AlreadyVoted
                || heard.verdict == Verdict::LogBehind || heard.verdict == Verdict::NoSuchEntry
                || heard.verdict == Verdict::TermMismatch;
            QVERIFY2(no == isNo, all(told).c_str());
            ++asked;
            refused += isNo ? 1 : 0;
        }
    }
    QVERIFY(asked > 1000);
    QVERIFY(refused > 20);
}

void TestWhy::countsNoMoreThanTheMajority()
{
    std::size_t commits = 0;
    for (std::uint64_t seed = 1; seed <= 8; ++seed) {
        const std::size_t servers = 3 + seed % 3;
        const Wild run(seed, servers);
        for (const Verdicts::Committed &commit : run.verdicts.commits) {
            const std::uint64_t moment = run.momentOf[commit.seq];
            const Explanation told =
                explain(run.timeline, moment, why::Commit{commit.leader, commit.index});
            QVERIFY(!told.steps.empty());
            QCOMPARE(told.steps.front().section, std::string("§5.3, §5.4.2"));
            QCOMPARE(told.steps.front().moment, moment);
            std::size_t acknowledged = 0;
            std::size_t causes = 0;
            for (std::size_t i = 1; i < told.steps.size(); ++i) {
                const WhyStep &step = told.steps[i];
                if (step.leadsTo != 0)
                    continue;
                ++causes;
                if (step.text.find("its log matches up to") != std::string::npos)
                    ++acknowledged;
            }
            QCOMPARE(acknowledged, servers / 2);
            QCOMPARE(causes, servers / 2 + 1); // and where the entry came from
            ++commits;
        }
    }
    QVERIFY(commits > 50);
}

void TestWhy::saysThatADuplicatedVoteCountsOnce()
{
    Recorded engine(clusterOf(5));
    for (const NodeId server : {S3, S4, S5})
        perform(engine, act::Crash{server});
    perform(engine, act::Timeout{S1});
    runFor(engine, Duration::millis(15)); // the vote of S2 is on its way
    perform(engine, act::Duplicate{{}});
    runFor(engine, Duration::millis(30));
    const Timeline timeline = engine.timeline();
    QStringList texts;
    timeline.forEachPassage(0, timeline.end(), [&](const Passage &passage) {
        if (passage.message->from == S2)
            texts << QString::fromStdString(
                all(explain(timeline, passage.endMoment, why::Letter{passage.id})));
    });
    QCOMPARE(texts.size(), 2);
    QCOMPARE(texts.filter(QStringLiteral("counts it once")).size(), 1);
}

void TestWhy::saysThatTheConfirmationOfACrashedServerCounts()
{
    Recorded engine(clusterOf(3));
    perform(engine, act::Crash{S3});
    perform(engine, act::Timeout{S1});
    runFor(engine, Duration::millis(35)); // S2 has confirmed the no-op
    perform(engine, act::Crash{S2});
    runFor(engine, Duration::millis(10));
    const Timeline timeline = engine.timeline();
    const std::string text = all(explain(timeline, timeline.end() - 1, why::Commit{S1, Index{1}}));
    QVERIFY2(text.find("S2 was down by then") != std::string::npos, text.c_str());
}

void TestWhy::goesBackInTimeOnly()
{
    for (std::uint64_t seed = 1; seed <= 2; ++seed) {
        const Wild run(seed, 5);
        for (const Verdicts::Heard &heard : run.verdicts.heard) {
            const std::uint64_t moment = run.momentOf[heard.seq];
            const Explanation told = explain(run.timeline, moment, why::Letter{heard.id});
            QVERIFY(told.steps.size() <= Explanation::kMostSteps + 8);
            for (std::size_t i = 0; i < told.steps.size(); ++i) {
                const WhyStep &step = told.steps[i];
                QVERIFY(step.leadsTo <= i);
                QVERIFY(step.moment <= told.steps[step.leadsTo].moment);
                QCOMPARE(step.at, run.timeline.moment(step.moment).at);
                QVERIFY(step.text.find('%') == std::string::npos);
            }
            QCOMPARE(all(explain(run.timeline, moment, why::Letter{heard.id})), all(told));
        }
    }
}

/// Whoever wrote the trace: nothing but the record is asked.
void TestWhy::saysTheSameOfAnImportedTrace()
{
    Recorded engine(clusterOf(5, 1));
    std::string trace;
    {
        PureEngine again(clusterOf(5, 1));
        TraceWriter writer([&](std::string_view piece) { trace += piece; });
        again.addSink(&writer);
        mustWork(again.start());
        for (Engine *run : {static_cast<Engine *>(&engine), static_cast<Engine *>(&again)}) {
            runFor(*run, Duration::millis(600));
            perform(*run, act::Submit{C1, "x", {}});
            runFor(*run, Duration::millis(300));
        }
        writer.flush();
    }
    const auto imported = importTrace(trace);
    QVERIFY(imported);
    const Timeline here = engine.timeline();
    const Timeline there = imported->timeline;
    const ServerView *leader = here.at(here.end() - 1).leader();
    const ClusterView last = here.at(here.end() - 1);
    leader = last.leader();
    QVERIFY(leader);
    const why::Commit subject{leader->id, leader->status.commitIndex};
    const Explanation told = explain(here, here.end() - 1, subject);
    const Explanation read = explain(there, there.end() - 1, subject);
    QVERIFY(told.steps.size() > 4);
    QCOMPARE(read.steps.size(), told.steps.size());
    for (std::size_t i = 0; i < told.steps.size(); ++i)
        QCOMPARE(read.steps[i].text, told.steps[i].text);
}

void TestWhy::saysWhyEachServerStandsAsItDoes()
{
    const auto run = eventfulRun();
    const Timeline timeline = run->timeline();
    const std::uint64_t last = timeline.end() - 1;
    const auto first = [&](const WhySubject &subject) {
        const Explanation told = explain(timeline, last, subject);
        return told.steps.empty() ? std::string() : told.steps.front().text;
    };
    QCOMPARE(
        first(why::Standing{S2}),
        "S2 got the votes of S2, S3 and S4. 3 of 5 is a majority, so it became leader of term 2");
    QCOMPARE(
        first(why::Standing{S3}),
        "S3 follows S2: it received AppendEntries of term 2, which is not older than its own term");
    QCOMPARE(first(why::CurrentTerm{S4}), "S4 received term 2 from S2 (RequestVote), newer than "
                                          "its own term 1. So it became a follower in term 2");
    QCOMPARE(first(why::Commit{S3, Index{3}}),
             "S3 received leaderCommit 3 from S2, and its log matches up to entry 3. So it set "
             "commitIndex to the smaller value, 3");
}

/// The search for its election goes back to times at which it did not exist.
void TestWhy::saysWhyAServerLeadsThatWasCreatedLater()
{
    Recorded engine(clusterOf(3));
    perform(engine, act::Timeout{S1});
    runFor(engine, Duration::seconds(1));
    perform(engine, act::CreateServer{"S4", std::nullopt});
    perform(engine, act::Reconfig{S1, {S1, S2, S3, S4}, std::nullopt});
    runFor(engine, Duration::millis(300));
    perform(engine, act::Transfer{S1, S4});
    for (int i = 0; i < 10; ++i) {
        runFor(engine, Duration::millis(300));
        const Timeline timeline = engine.timeline();
        const std::string told = all(explain(timeline, timeline.end() - 1, why::Standing{S4}));
        QVERIFY2(told.find("became leader of term 2") != std::string::npos, told.c_str());
    }
}

void TestWhy::namesAChangeOfMembers()
{
    Recorded engine(clusterOf(3));
    perform(engine, act::Timeout{S1});
    runFor(engine, Duration::millis(100));
    perform(engine, act::Reconfig{S1, {S1, S2}, std::nullopt});
    runFor(engine, Duration::millis(100));
    const Timeline timeline = engine.timeline();
    const std::string told = all(explain(timeline, timeline.end() - 1, why::Commit{S1, Index{2}}));
    QVERIFY2(told.find("appended a change of members as entry 2") != std::string::npos,
             told.c_str());
}

void TestWhy::saysWhyAMessageWasLost()
{
    Recorded engine(clusterOf(3));
    perform(engine, act::Timeout{S1});
    runFor(engine, Duration::millis(100));
    perform(engine, act::SetLink{S1, S2, false, true});
    perform(engine, act::Crash{S3});
    runFor(engine, Duration::millis(150)); // at least one heartbeat
    const Timeline timeline = engine.timeline();
    std::vector<std::string> texts;
    timeline.forEachPassage(0, timeline.end(), [&](const Passage &passage) {
        if (passage.fate == Fate::Lost && passage.message->from == S1)
            texts.push_back(all(explain(timeline, passage.endMoment, why::Letter{passage.id})));
    });
    const auto told = [&](const char *words) {
        return std::any_of(texts.begin(), texts.end(), [&](const std::string &text) {
            return text.find(words) != std::string::npos;
        });
    };
    QVERIFY(told("dropped, S3 is down"));
    QVERIFY(told("S3 crashed"));
    QVERIFY(told("S1 → S2: heartbeat dropped, the link is cut"));
}

void TestWhy::saysWhyAClientIsSentOn()
{
    Recorded engine(clusterOf(3, 1));
    perform(engine, act::Timeout{S2});
    runFor(engine, Duration::millis(200));
    perform(engine, act::Submit{C1, "x", S1});
    runFor(engine, Duration::millis(21)); // there and back
    const Timeline sentOn = engine.timeline();
    const Explanation redirected = explain(sentOn, sentOn.end() - 1, why::Client{C1});
    QVERIFY(redirected.steps.size() > 2);
    QCOMPARE(redirected.steps[0].text, "S1 redirected C1 to S2, the leader it knows");
    QCOMPARE(redirected.steps[1].text,
             "S1 is not the leader, so it redirected C1 to S2, which it follows in term 1");
    runFor(engine, Duration::millis(200));
    const Timeline done = engine.timeline();
    const Explanation answered = explain(done, done.end() - 1, why::Client{C1});
    QCOMPARE(answered.steps[0].text,
             "C1 received the reply from S2: its command is committed and applied as entry 2");
    QVERIFY(answered.steps[1].text.find("S2 committed entry 2: it is of the current term") == 0);
}

void TestWhy::saysHowAReadWasAnswered_data()
{
    QTest::addColumn<int>("read");
    QTest::addColumn<QByteArray>("first");
    QTest::addColumn<QByteArray>("second");
    QTest::addRow("log") << int(ReadBy::Log)
                         << QByteArray("C1 received the reply from S1: its command is committed "
                                       "and applied as entry 3")
                         << QByteArray("S1 committed entry 3");
    QTest::addRow("index") << int(ReadBy::Index)
                           << QByteArray("C1 received the value of x from S1: \"7\"")
                           << QByteArray("S1 answered as soon as a majority had answered");
    QTest::addRow("lease") << int(ReadBy::Lease)
                           << QByteArray("C1 received the value of x from S1: \"7\"")
                           << QByteArray("S1 answered at once: its lease had not expired");
}

void TestWhy::saysHowAReadWasAnswered()
{
    QFETCH(const int, read);
    Recorded engine(clusterOf(3, 1));
    OptionsChange change;
    change.read = static_cast<ReadBy>(read);
    change.checkQuorum = change.read == ReadBy::Lease;
    perform(engine, act::Set{{}, change});
    perform(engine, act::Timeout{S1});
    runFor(engine, Duration::millis(200));
    for (const char *command : {"put x 7", "get x"}) {
        perform(engine, act::Submit{C1, command, S1});
        runFor(engine, Duration::millis(200));
    }
    const Timeline timeline = engine.timeline();
    const Explanation told = explain(timeline, timeline.end() - 1, why::Client{C1});
    QVERIFY(told.steps.size() > 1);
    QTEST(QByteArray::fromStdString(told.steps[0].text), "first");
    QFETCH(const QByteArray, second);
    QVERIFY2(told.steps[1].text.find(second.toStdString()) == 0, told.steps[1].text.c_str());
}

QTEST_GUILESS_MAIN(TestWhy)
#include "tst_why.moc"
