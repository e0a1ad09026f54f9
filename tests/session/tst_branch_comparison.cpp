#include "session/click_actions.h"
#include "session/compared_run.h"

#include <QTest>

using namespace flotilla;
using test::ComparedRun;
using test::trialsOf;

namespace {

using Side = BranchComparison::Side;
using Timeout = BranchComparison::Timeout;

Duration medianWaitOf(const BranchComparison &comparison, Side side,
                      Timeout timeout = Timeout::OfClients)
{
    const BranchTrials trials = trialsOf(comparison, side, 21, 0, timeout);
    return *Distribution(trials.longestWait.lowerBounds()).within(500);
}

CountSamples countsOf(std::initializer_list<std::pair<std::size_t, std::int64_t>> groups)
{
    CountSamples counts;
    for (const auto &[runs, count] : groups)
        counts.insert(counts.end(), runs, count);
    return counts;
}

FigureSamples samplesOf(std::initializer_list<std::tuple<int, int, bool>> groups)
{
    FigureSamples samples;
    for (const auto &[runs, millis, isOpen] : groups)
        for (int run = 0; run < runs; ++run)
            samples.add(Duration::millis(millis), isOpen);
    return samples;
}

} // namespace

/// A branch and its parent are judged by many runs, in which each plays its own actions.
class TestBranchComparison : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aDifferenceNeedsATenthAndEnoughRuns()
    {
        using enum FigureVerdict::Trend;
        const FigureSamples parent = samplesOf({{1000, 100, false}});
        QCOMPARE(verdictOn(samplesOf({{1000, 92, false}}), parent), FigureVerdict());
        QCOMPARE(verdictOn(samplesOf({{1000, 90, false}}), parent),
                 (FigureVerdict{Better, Better}));
        QCOMPARE(verdictOn(samplesOf({{520, 10, false}, {480, 100, false}}), parent),
                 FigureVerdict());
        QCOMPARE(verdictOn(samplesOf({{800, 10, false}, {200, 900, false}}), parent),
                 (FigureVerdict{Better, Worse}));
        // A wait that has not ended can be worse, but never better.
        QCOMPARE(verdictOn(samplesOf({{1000, 10, true}}), parent), FigureVerdict());
        QCOMPARE(verdictOn(samplesOf({{1000, 200, true}}), parent), (FigureVerdict{Worse, Worse}));
    }

    void moreAnswersAreBetterAndTheFewestAreTheBadRuns()
    {
        using enum FigureVerdict::Trend;
        const CountSamples parent = countsOf({{1000, 100}});
        QCOMPARE(verdictOn(countsOf({{1000, 109}}), parent), FigureVerdict());
        QCOMPARE(verdictOn(countsOf({{1000, 111}}), parent), (FigureVerdict{Better, Better}));
        QCOMPARE(verdictOn(countsOf({{800, 150}, {200, 0}}), parent),
                 (FigureVerdict{Better, Worse}));
        QCOMPARE(verdictOn(countsOf({{800, 100}, {200, 900}}), parent), FigureVerdict());
    }

    /// The runs last from 0.5 to 2.51 s. A command needs four messages, or two on a single server.
    void theSteadyClientSendsWhenAnsweredButAtMostEvery20Millis_data()
    {
        QTest::addColumn<QByteArray>("setUp");
        QTest::addColumn<QByteArray>("change");
        QTest::addColumn<int>("answered");
        QTest::addColumn<int>("longestMillis");
        QTest::addColumn<bool>("isOpen");
        const QByteArray three = "cluster 3\nnet delay=0ms\ntimeout S2\n";
        QTest::newRow("slow") << three << QByteArray("net delay=10ms") << 50 << 40 << false;
        QTest::newRow("fast") << three << QByteArray("net delay=1ms") << 101 << 4 << false;
        QTest::newRow("no delay") << three << QByteArray("net delay=0ms") << 101 << 0 << false;
        QTest::newRow("one server")
            << QByteArray("cluster 1\n") << QByteArray("net delay=3ms") << 101 << 6 << false;
        QTest::newRow("held") << three << QByteArray("net manual") << 0 << 2010 << true;
        QTest::newRow("all down") << QByteArray("cluster 1\ncrash S1\n")
                                  << QByteArray("set preVote=on") << 0 << 2010 << true;
    }
    void theSteadyClientSendsWhenAnsweredButAtMostEvery20Millis()
    {
        QFETCH(QByteArray, setUp);
        QFETCH(QByteArray, change);
        QFETCH(int, answered);
        QFETCH(int, longestMillis);
        QFETCH(bool, isOpen);
        ComparedRun run(setUp.mid(setUp.indexOf('\n') + 1) + "at 2510ms\n",
                        setUp.left(setUp.indexOf('\n') + 1));
        run.branchWith(change);
        const BranchTrials trials = trialsOf(*run.comparison(), Side::Branch, 1);
        QCOMPARE(trials.answeredCommands.at(0), answered);
        QCOMPARE(trials.longestWait.lowerBounds().at(0)->micros / 1000, longestMillis);
        QCOMPARE(!trials.longestWait.finished().at(0), isOpen);
    }

    void aShortWaitAtTheEndLeavesTheLongestFinal()
    {
        ComparedRun run("at 600ms\ncrash S3\nat 3s\nnet manual\nat 3050ms\n");
        run.branchWith("set heartbeat=40ms");
        const BranchTrials trials = trialsOf(*run.comparison(), Side::Parent, 20);
        QCOMPARE(Distribution(trials.longestWait.finished()).notReached(), std::size_t{0});
    }

    void theSteadyClientHasTheTimeoutOfTheUsersClients()
    {
        const QByteArray outage = "at 600ms\ncrash S3\nat 4s\n";
        for (const char *shared : {"set clientTimeout=2s\n", "at 550ms\nset clientTimeout=2s\n"}) {
            ComparedRun run(shared + outage);
            run.branchWith("set heartbeat=40ms");
            run.repeat();
            QVERIFY(run.comparison()->sharesLongTimeout());
            QVERIFY(medianWaitOf(*run.comparison(), Side::Branch) > Duration::seconds(2));
            QVERIFY(medianWaitOf(*run.comparison(), Side::Branch, Timeout::Short)
                    < Duration::millis(400));
        }
        ComparedRun run(outage);
        run.branchWith("set clientTimeout=2s");
        run.repeat();
        QVERIFY(!run.comparison()->sharesLongTimeout());
        QVERIFY(medianWaitOf(*run.comparison(), Side::Branch) > Duration::seconds(2));
        const Duration inParent = medianWaitOf(*run.comparison(), Side::Parent);
        QVERIFY(inParent > Duration::millis(500) && inParent < Duration::millis(600));
    }

    void aShortTimeoutOfTheClientsNeedsNoSecondRuns()
    {
        ComparedRun run("set clientTimeout=100ms\nat 1s\n");
        run.branchWith("set heartbeat=40ms");
        QVERIFY(!run.comparison()->sharesLongTimeout());
    }

    /// C2 has the id that the steady client gets in the reruns.
    void faultsOfOtherClientsSpareTheSteadyClient()
    {
        ComparedRun run("at 600ms\nclient C2\nlink C2 S3 down\nlink C1 S3 down\nat 700ms\n"
                        "delay to=C2 by=1s\ndelay from=C2 by=1s\nat 2s\n");
        run.branchWith("set heartbeat=40ms");
        QVERIFY(run.comparison()->differsInClientLink());
        const BranchTrials trials = trialsOf(*run.comparison(), Side::Parent, 20);
        QVERIFY(Distribution(trials.longestWait.lowerBounds()).longest() <= Duration::millis(60));
        run.repeat();
        QVERIFY(!run.comparison()->differsInClientLink());
    }

    /// The user's own run has no command, and so no violation.
    void violationsIncludeTheSteadyClientsCommands()
    {
        ComparedRun run("at 600ms\ncrash S3\nat 1200ms\npowerfail all\nrestart all\nat 2500ms\n");
        run.branchWith("disk flush=5s");
        run.repeat();
        QCOMPARE(trialsOf(*run.comparison(), Side::Parent, 10).violatedRuns, std::size_t{0});
        QVERIFY(trialsOf(*run.comparison(), Side::Branch, 10).violatedRuns > 0);
    }

    void namesTheWritesThatOnlyOneRunHasCommitted()
    {
        ComparedRun run("at 300ms\ncall C1 put city Oslo\nat 600ms\ncall C1 put order 17\n"
                        "call C1 put order 17\ncall C1 get order\nat 2s\n");
        run.branchWith("call C1 put order 17\nsubmit C1 \"Pay rent\"");
        run.session.act(act::Settle{});
        const BranchComparisonPtr comparison = run.comparison();
        QCOMPARE(comparison->commandsCommittedOnlyIn(Side::Parent),
                 std::vector<std::string>{"put order 17"});
        QCOMPARE(comparison->commandsCommittedOnlyIn(Side::Branch),
                 std::vector<std::string>{"Pay rent"});
    }

    void countsTheRunsInWhichAnActionIsImpossible()
    {
        ComparedRun run("at 600ms\ncrash S3\nat 2s\npropose S4 \"late\"\nat 3s\n");
        run.branchWith("set preVote=on");
        const BranchTrials trials = trialsOf(*run.comparison(), Side::Parent, 100);
        QCOMPARE(trials.leaderHits.at({Instant{600'000}, "crash S3"}), std::size_t{100});
        QCOMPARE(trials.refusals.size(), std::size_t{1});
        QVERIFY(trials.refusals.begin()->second > 50 && trials.refusals.begin()->second < 100);
    }

    void clicksThatRepeatAdaptsAreRepeatedInEachRun()
    {
        QByteArray splitVote = "at 1s\nheartbeat S3\ncrash S3\n";
        const ComparedRun crashed(splitVote);
        const auto click = splitVoteActions(crashed.engine().view(), crashed.engine().options());
        QVERIFY(click && click->size() == 2);
        for (const Action &action : *click)
            splitVote +=
                QByteArray::fromStdString(actionText(action, crashed.engine().names()) + '\n');
        const QByteArray removal =
            "at 2s\nreconfig S3 voters=S1,S2,S3,S4\nat 2035586us\nstep 1\ncrash S5\n";
        for (const auto &[parent, change] :
             {std::pair(splitVote, "set heartbeat=40ms"), std::pair(removal, "transfer S3 S1")}) {
            ComparedRun run(parent + "at 5s\n");
            run.branchWith(change);
            run.repeat();
            const BranchComparisonPtr comparison = run.comparison();
            for (const Side side : {Side::Parent, Side::Branch}) {
                const BranchTrials trials = trialsOf(*comparison, side, 20);
                QVERIFY(trials.unrepeatable.empty() && trials.refusals.empty());
                for (const BranchComparison::ComparedAction &action : comparison->actionsOf(side))
                    QVERIFY2(action.isShared || action.line.second == change,
                             action.line.second.c_str());
            }
        }
    }

    void aNameStatesOnlyASettingThatIsInForce_data()
    {
        QTest::addColumn<QString>("lines");
        QTest::addColumn<QString>("replacement");
        QTest::newRow("kept") << "set checkQuorum=on\nset preVote=on"
                              << "-";
        QTest::newRow("adjusted") << "set heartbeat=40ms\nset heartbeat=30ms\nset heartbeat=20ms"
                                  << "set heartbeat=20ms";
        QTest::newRow("taken back first")
            << "set checkQuorum=on\nset checkQuorum=off\nset preVote=on"
            << "set preVote=on";
        QTest::newRow("taken back last")
            << "set checkQuorum=on\nset preVote=on\nset checkQuorum=off"
            << "set preVote=on";
        QTest::newRow("a fault that has ended") << "net manual\nnet auto"
                                                << "-";
    }
    void aNameStatesOnlyASettingThatIsInForce()
    {
        QFETCH(QString, lines);
        QFETCH(QString, replacement);
        ComparedRun run("at 1s\n");
        run.branchWith(lines.toUtf8());
        run.session.goToBranch(1);
        QCOMPARE(run.last.branches->find(2)->causeReplacement.value_or(QStringLiteral("-")),
                 replacement);
    }
};

// CI also runs this test under the sanitizers.
QTEST_GUILESS_MAIN(TestBranchComparison)
#include "tst_branch_comparison.moc"
