#include "explain/action_words.h"
#include "explain/headline.h"
#include "explain/story.h"
#include "sim/recorded.h"

#include <QTest>

using namespace flotilla;
using namespace flotilla::test;

namespace {

QString headlineText(const Engine &engine)
{
    const Timeline timeline = engine.timeline();
    const std::uint64_t now = timeline.end() - 1;
    const Headline headline =
        headlineOf(timeline.at(now), timeline.options(now), engine.violations());
    return QString::fromStdString(headline.title + " " + headline.detail);
}

void deliver(Engine &engine, NodeId from, NodeId to)
{
    Match match;
    match.from = {from};
    match.to = {to};
    perform(engine, act::Deliver{match});
}

void turnOff(Engine &engine, Rule rule)
{
    OptionsChange change;
    change.rulesOff.insert(rule);
    perform(engine, act::Set{{}, change});
}

} // namespace

/// The words of the stage, for runs that are made message by message.
class TestHeadline : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void namesATimerOnlyIfItStartsTheNextElection()
    {
        const auto opening = [](const Action &action) {
            Recorded engine(clusterOf(3));
            runFor(engine, Duration::millis(20));
            perform(engine, action);
            runFor(engine, Duration::millis(400));
            const Timeline timeline = engine.timeline();
            return QString::fromStdString(
                headlineOf(timeline.at(0), timeline.options(0), {}, &timeline).detail);
        };
        int predictions = 0;
        for (const NodeId server : {S1, S2, S3}) {
            QVERIFY(opening(act::Timeout{server}).startsWith(u"The first server whose"));
            const QString detail = opening(act::Crash{server});
            QVERIFY(!detail.contains(QStringLiteral("S%1").arg(server.value + 1)));
            predictions += detail.contains(u"expires first") ? 1 : 0;
        }
        QCOMPARE(predictions, 2);
    }

    void followsAnElectionAndACommand()
    {
        Recorded engine(clusterOf(5));
        perform(engine, act::Net{true, {}});
        QVERIFY(headlineText(engine).startsWith(u"There is no leader. The election timer of S"));
        perform(engine, act::Timeout{S1});
        QCOMPARE(headlineText(engine),
                 u"S1 is a candidate for term 1. It has 1 of 5 votes, and needs 3.");
        perform(engine, act::DeliverAll{});
        perform(engine, act::Propose{S1, "y=7"});
        deliver(engine, S1, S2);
        QCOMPARE(headlineText(engine),
                 u"S1 leads term 1. Entry 2, \"y=7\", is on 2 of 5 servers. One "
                 u"more, and S1 can commit it.");
        deliver(engine, S1, S3);
        QCOMPARE(headlineText(engine),
                 u"S1 leads term 1. Entry 2, \"y=7\", is on 3 of 5 servers. S1 "
                 u"can commit it once a majority has confirmed it.");
        perform(engine, act::DeliverAll{});
        perform(engine, act::Crash{S2});
        QCOMPARE(headlineText(engine),
                 u"S1 leads term 1. All its entries are committed. It gets no "
                 u"replies from S2, but the others are enough.");
        perform(engine, act::Propose{S1, " "});
        QVERIFY(headlineText(engine).contains(u"Entry 3, an empty command, is on 1 of 5"));
        perform(engine, act::Crash{S3});
        perform(engine, act::Crash{S4});
        QCOMPARE(headlineText(engine), u"S1 leads term 1 without a majority. Only 2 of 5 servers "
                                       u"are running. A decision needs 3.");
    }

    void countsTheOthersThatALeaderReaches()
    {
        Recorded engine(clusterOf(5));
        perform(engine, act::Net{true, {}});
        perform(engine, act::Timeout{S1});
        perform(engine, act::DeliverAll{});
        perform(engine, act::Isolate{S1});
        QVERIFY(headlineText(engine).contains(u"It can exchange messages with no other server."));
        perform(engine, act::SetLink{S1, S2, true, false});
        QVERIFY(headlineText(engine).contains(u"only 2 of 5 servers, counting itself."));
        for (const NodeId server : {S2, S3, S4, S5})
            perform(engine, act::Crash{server});
        QVERIFY(headlineText(engine).contains(u"Only 1 of 5 servers is running."));
    }

    void givesARefusedCandidateNoHope()
    {
        Recorded engine(clusterOf(5));
        perform(engine, act::Net{true, {}});
        perform(engine, act::Timeout{S1});
        perform(engine, act::Isolate{S5});
        perform(engine, act::DeliverAll{});
        perform(engine, act::Heal{});
        perform(engine, act::Crash{S1});
        perform(engine, act::Timeout{S5});
        perform(engine, act::Timeout{S5});
        deliver(engine, S5, S2);
        deliver(engine, S5, S3);
        QVERIFY(headlineText(engine).endsWith(u"It has 1 of 5 votes, and needs 3."));
        deliver(engine, S5, S4);
        QVERIFY(headlineText(engine).endsWith(u"so it gets no majority in this term."));
    }

    void namesAMessageAndNotItsNumber()
    {
        QCOMPARE(actionWords(std::string("drop from=S1 to=S2 type=AppendEntries id=377")),
                 std::string("drop the AppendEntries from S1 addressed to S2"));
        QCOMPARE(actionWords(std::string("drop id=377")), std::string("drop a message"));
    }

    void countsAsAServerWithoutTheRuleDoes()
    {
        Recorded engine(clusterOf(5));
        turnOff(engine, Rule::Majority);
        perform(engine, act::Timeout{S2});
        QVERIFY(headlineText(engine).endsWith(u"It has 1 of 5 votes, and needs 2."));
    }

    void tellsTheStoryOfAForgottenVote()
    {
        Recorded engine(clusterOf(3));
        perform(engine, act::Net{true, {}});
        turnOff(engine, Rule::PersistVote);
        perform(engine, act::Timeout{S3});
        deliver(engine, S3, S1);
        deliver(engine, S1, S3);
        perform(engine, act::Crash{S1});
        perform(engine, act::Restart{{S1}});
        perform(engine, act::Timeout{S2});
        deliver(engine, S2, S1);
        deliver(engine, S1, S2);
        QVERIFY(!engine.violations().empty());
        const Violation &violation = engine.violations().back();
        QCOMPARE(violation.kind, ViolationKind::TwoLeaders);
        const auto story = storyOf(engine.timeline(), violation);
        QCOMPARE(QString::fromStdString(story.summary),
                 u"S1 votes for S2. A rule is off: it has forgotten its vote for S3.");
        QStringList steps;
        for (const WhyStep &step : story.steps)
            steps << QString::fromStdString(step.text);
        QCOMPARE(steps.join(u'\n'),
                 u"The rule “The vote is saved” is off.\n"
                 u"S1 votes for S3 in term 1.\n"
                 u"S3 is elected leader of term 1. S3 has counted S1 and S3: 2 of 3.\n"
                 u"S1 crashes. A rule is off: S1 loses its vote of term 1.\n"
                 u"S1 restarts.\n"
                 u"S1 votes for S2. A rule is off: it has forgotten its vote for S3.\n"
                 u"S2 is elected leader of term 1. S2 has counted S1 and S2: 2 of 3.\n"
                 u"Election Safety is violated: S3 and S2 were both elected in term 1.");
    }

    /// Later, the headline tells the state again.
    void showsAViolationAtItsTime()
    {
        const auto run = eventfulRun();
        Violation broken{"Replies to an older term are ignored",
                         ViolationKind::RuleBroken,
                         {"S1 counts it"},
                         run->now()};
        const Headline now = headlineOf(run->view(), {}, {broken});
        QVERIFY(now.isBroken);
        QCOMPARE(QString::fromStdString(now.title),
                 u"The rule “Replies to an older term are ignored” is violated.");
        broken.at = Instant{1};
        QVERIFY(!headlineOf(run->view(), {}, {broken}).isBroken);
    }

    void saysActionsInTheUsersWords()
    {
        const auto words = [](const char *line) {
            return QString::fromStdString(actionWords(std::string(line)));
        };
        QCOMPARE(words("set rule.persistVote=off"), u"turn off the rule “The vote is saved”");
        QCOMPARE(words("set S1 electionTimeout=150ms..300ms preVote=on"),
                 u"set the election timeout to 150 ms – 300 ms and turn on pre-vote on S1");
        QCOMPARE(words("net S1 S2 loss=0.055 oneway"),
                 u"set the share of lost messages to 5.5 % on the link from S1 to S2");
        QCOMPARE(words("set compactAfter=0"), u"turn off automatic snapshots");
        QVERIFY(words("set joinTimeout=0ms").endsWith(u"without a time limit"));
        QCOMPARE(words("partition {S1 S2} {S3}"), u"divide the network: S1, S2 | S3");
        QCOMPARE(words("link S1 S2 down"), u"cut the link between S1 and S2");
        QCOMPARE(words("call C1 put x 1 at=S2"), u"let C1 send x=1");
        QCOMPARE(words("submit C1 \"a=b c\" at=S2"), u"let C1 send \"a=b c\"");
        QCOMPARE(words("all members restart at mark 1"), u"all members restart at mark 1");
        QCOMPARE(words(""), u"");
    }
};

// CI also runs this test under the sanitizers.
QTEST_GUILESS_MAIN(TestHeadline)
#include "tst_headline.moc"
