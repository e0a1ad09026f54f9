#include "formats/scenario/parser.h"
#include "gui/files/run_book.h"
#include "session/player/faults.h"
#include "session/watched.h"
#include "sim/pure_engine.h"

#include <QTest>

#include <random>

using namespace flotilla;
using SkipReason = RepeatReport::SkipReason;

namespace {

/// A session on simulated servers, at the end of a recorded run.
struct Repeating : test::Watched {
    RepeatReport report;
    BranchPoint look;

    explicit Repeating(const RunRecord &record)
    {
        QObject::connect(&session, &Session::branched, [this](const Snapshot &first) {
            if (!first.arrival)
                return;
            report = std::get<RepeatReport>(first.arrival->how);
            look = first.arrival->look;
        });
        QObject::connect(&session, &Session::nothingRepeated,
                         [this](const RepeatReport &told) { report = told; });
        RunSource source{RecordedRun{record}};
        source.options.simulated = true;
        session.open(source);
    }
    [[nodiscard]] const Engine &engine() const { return *session.backend()->engine(); }
    void changeAt(Instant at, const Action &change)
    {
        session.branchAt({engine().timeline().lastUpTo(at), at}, change);
    }
    void repeat() { session.repeatLaterActions({engine().timeline().end() - 1, engine().now()}); }
    [[nodiscard]] std::string commits() const
    {
        std::string all;
        for (const LedgerRow &row : engine().ledger().rows())
            all += std::to_string(row.entry.term.value) + ' ' + std::string(row.entry.value()) + ' '
                   + row.leader + ' ' + std::to_string(row.committedAt.micros) + '\n';
        return all;
    }
};

/// S3 is its first leader.
RunRecord recordWith(const QByteArray &lines)
{
    const auto script = parseScript(QStringLiteral("t"), "cluster 5 seed=12\nclient C1\n" + lines);
    if (!script)
        qFatal("%s", script.error().message.c_str());
    return *recordOf(*script);
}

Action actionOf(const QByteArray &line)
{
    return recordWith("at 1ms\n" + line).actions[0].action;
}

/// Two clicks on "Remove a server", as the window records them.
constexpr const char *kRemovals =
    "at 2s\nreconfig S3 voters=S1,S2,S3,S4\nat 2035586us\nstep 1\ncrash S5\n"
    "at 3s\nreconfig S3 voters=S1,S2,S3\nat 3039583us\nstep 1\ncrash S4\n"
    "at 3500ms\nsubmit C1 \"pay rent\"\nat 4500ms\n";
constexpr Instant kSecond{1'000'000};

/// Faults and commands begin after 400 ms. They come between events, at their times, and in bursts.
RunRecord randomRecord(std::uint64_t seed)
{
    const RunSetup setup = plainSetup(3 + seed % 3, seed);
    PureEngine engine(setup);
    std::mt19937_64 random(seed);
    (void)engine.start();
    (void)engine.run(Instant{400'001});
    for (std::uint64_t i = 0; i < 30; ++i) {
        if (const auto action = (random() % 3 == 0 ? drawFault : drawWork)(engine, seed, i))
            (void)engine.act(*action);
        if (random() % 2 == 0)
            (void)engine.run(engine.now()
                             + Duration{static_cast<std::int64_t>(random() % 300'000)});
        for (auto events = random() % 3; events > 0; --events)
            (void)engine.step();
    }
    return recordOf(setup, engine);
}

} // namespace

/// "Repeat my later actions" tells the parent's story with one change, and says where it cannot.
class TestRepeatActions : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aChangeWithoutEffectGivesTheCommitsOfTheParent()
    {
        const int seeds = std::max(100, qEnvironmentVariableIntValue("FLOTILLA_SEQUENCES"));
        for (std::uint64_t seed = 1; seed <= static_cast<std::uint64_t>(seeds); ++seed) {
            const RunRecord record = randomRecord(seed);
            Repeating run(record);
            const std::string parent = run.commits();
            run.changeAt(Instant{static_cast<std::int64_t>(seed * 7919 % 400'000)}, act::Heal{});
            const RunPlace before = run.engine().place();
            run.repeat();
            QVERIFY2(run.commits() == parent, QByteArray::number(qulonglong{seed}).constData());
            QCOMPARE(run.report.repeatedCount, record.actions.size());
            QVERIFY(run.report.roleMismatches.empty());
            QVERIFY(run.last.behind == LeftBehind{} && !run.last.hasLaterActions);
            QCOMPARE(run.look.at, before.at);
            run.session.undo();
            QVERIFY(run.engine().place() == before && run.last.branches->current == 2);
            run.session.redo();
            QCOMPARE(run.commits(), parent);
        }
    }

    void saysWhereARoleDiffers()
    {
        Repeating run(recordWith("at 1s\ncrash S3\nat 1100ms\npause S5\nat 2s\n"));
        run.changeAt(Instant{500'000}, actionOf("transfer S3 S1"));
        run.repeat();
        QVERIFY(!run.engine().servers()[2].up && run.engine().servers()[0].leads());
        QCOMPARE(run.report.roleMismatches.size(), std::size_t(1));
        const RepeatReport::RoleMismatch &role = run.report.roleMismatches.front();
        QVERIFY(role.server == "S3" && role.parentRole == Role::Leader
                && role.branchRole == Role::Follower);
        QCOMPARE(role.at, Instant{1'000'000});
    }

    void skipsAndCounts_data()
    {
        QTest::addColumn<QByteArray>("change");
        QTest::addColumn<QByteArray>("later");
        QTest::addColumn<QByteArray>("result");
        const auto row = [](const char *change, const char *later, const char *result) {
            QTest::addRow("%s, %s", change, later)
                << QByteArray(change) << QByteArray(later) << QByteArray(result);
        };
        row("set heartbeat=20ms", "set S2 heartbeat=70ms", "overwriting");
        row("set S1 heartbeat=20ms", "set S2 heartbeat=70ms", "repeated");
        row("set heartbeat=20ms", "set preVote=on", "repeated");
        row("set rule.persistVote=off", "set rule.persistVote=on", "overwriting");
        row("net auto loss=0.1", "net auto loss=0.3", "overwriting");
        row("net auto loss=0.1", "net auto dup=0.3", "repeated");
        row("net S1 S2 loss=0.1", "net auto dup=0.3", "overwriting");
        row("net S1 S2 loss=0.1", "net S2 S1 loss=0.3", "overwriting");
        row("net S1 S2 loss=0.1", "net S2 S4 loss=0.3", "repeated");
        row("disk S3 delay=1ms", "disk S3 delay=600ms", "overwriting");
        row("set heartbeat=20ms", "disk S3 delay=600ms", "repeated");
        row("heal", "drop id=150", "onMessages");
        row("heal", "drop from=S3", "repeated");
        row("crash S1", "crash S1", "inapplicable");
        row("transfer S3 S1", "propose S3 \"Pay the rent\"", "inapplicable");
        row("advance 600ms", "crash S1", "past");
    }
    void skipsAndCounts()
    {
        QFETCH(QByteArray, change);
        QFETCH(QByteArray, later);
        QFETCH(QByteArray, result);
        Repeating run(recordWith("at 1s\n" + later + "\nat 2s\n"));
        run.changeAt(Instant{500'000}, actionOf(change));
        run.repeat();
        QCOMPARE(run.report.repeatedCount, std::size_t(result == "repeated"));
        QCOMPARE(run.report.skipped[SkipReason::TimeAlreadyPassed].size(),
                 std::size_t(result == "past"));
        QCOMPARE(run.report.skipped[SkipReason::TargetsMessage].size(),
                 std::size_t(result == "onMessages"));
        QCOMPARE(run.report.skipped[SkipReason::OverwritesBranchSetting].size(),
                 std::size_t(result == "overwriting"));
        QCOMPARE(run.report.skipped[SkipReason::Inapplicable].size(),
                 std::size_t(result == "inapplicable"));
        QCOMPARE(run.engine().recording().size(), 1 + run.report.repeatedCount);
    }

    void beginsAtTheLastActionOfABranchThatHasPlayedOn()
    {
        Repeating run(recordWith("at 1s\nsubmit C1 \"Call the bank\"\nat 2s\n"));
        run.changeAt(Instant{500'000}, act::Heal{});
        QVERIFY(run.session.backend()->run(Instant{3'000'000}));
        const std::uint64_t before = run.engine().runHash();
        run.repeat();
        QVERIFY(run.commits().find("Call the bank") != std::string::npos);
        QCOMPARE(run.look.at, Instant{3'000'000});
        QCOMPARE(run.engine().now(), run.look.at);
        run.session.undo();
        QCOMPARE(run.engine().runHash(), before);
    }

    void anotherLeaderRemovesTheSameServers()
    {
        Repeating run(recordWith(kRemovals));
        run.changeAt(kSecond, actionOf("crash S3"));
        run.repeat();
        QVERIFY(run.engine().voters() == NodeSet::first(3) && run.report.skipped.empty());
        QVERIFY(!run.engine().servers()[3].up && !run.engine().servers()[4].up);
        QVERIFY(run.commits().find("pay rent") != std::string::npos);
        QCOMPARE(run.report.repeatedCount, std::size_t(5));
    }

    void aServerThatCannotBeRemovedKeepsRunning()
    {
        Repeating run(recordWith(kRemovals));
        run.changeAt(kSecond, actionOf("powerfail S1 S2 S3"));
        run.repeat();
        QVERIFY(run.engine().servers()[3].up && run.engine().servers()[4].up);
        QCOMPARE(run.report.skipped[SkipReason::NoLeader].at(0).words, "remove S5");
        QCOMPARE(run.report.skipped[SkipReason::StillMember].at(1).words, "crash S4");
    }

    void aRemovedServerRunsAsLongAsInAScenario()
    {
        Repeating run(
            recordWith("at 2s\nreconfig S3 voters=S1,S2,S3,S4\nat 3s\ncrash S5\nat 4s\n"));
        const std::string parent = run.commits();
        run.changeAt(kSecond, act::Heal{});
        run.repeat();
        QCOMPARE(run.engine().recording().back().at, Instant{3'000'000});
        QCOMPARE(run.commits(), parent);
    }

    void aNewServerWaitsForTheNextLeader()
    {
        Repeating run(
            recordWith("at 1010ms\ncreate S6\nreconfig S3 voters=S1,S2,S3,S4,S5,S6\nat 3s\n"));
        run.changeAt(kSecond, actionOf("crash S3"));
        run.repeat();
        QVERIFY(run.engine().voters() == NodeSet::first(6));
        QCOMPARE(run.report.postponedMemberChanges.at(0).words, "add S6");
    }

    void aChangeAtACutOffLeaderIsReported()
    {
        for (const bool isSettled : {true, false}) {
            Repeating run(recordWith("at 1010ms\ncreate S6\nreconfig S3 voters=S1,S2,S3,S4,S5,S6\n"
                                     + QByteArray(isSettled ? "at 3s\n" : "at 1050ms\n")));
            run.changeAt(kSecond, actionOf("isolate S3"));
            run.repeat();
            QCOMPARE(run.report.lostMemberChanges.size()
                         + run.report.uncommittedMemberChanges.size(),
                     std::size_t(1));
            QCOMPARE(
                (isSettled ? run.report.lostMemberChanges : run.report.uncommittedMemberChanges)
                    .at(0)
                    .words,
                "add S6");
        }
    }

    void aSplitVoteDeliversTheHeartbeatsOfTheBranch()
    {
        Repeating run(
            recordWith("at 2022ms\ncrash S3\ndeliver id=305,306,307,308\ntimers align\nat 4s\n"));
        run.changeAt(kSecond, actionOf("dup from=S3"));
        run.repeat();
        QVERIFY(run.report.skipped.empty());
        QVERIFY(run.commits().find("\n2 ") == std::string::npos);
        QVERIFY(leaderAmong(run.engine().servers()) != nullptr);
    }

    void anExternalCommandFindsTheLeaderOrIsCounted()
    {
        for (const bool hasLeader : {true, false}) {
            Repeating run(recordWith("at 2s\nclient X1 outside\ninject S3 ClientRequest from=X1 "
                                     "client=X1 op=1 command=\"Buy milk\"\nat 3s\n"));
            run.changeAt(kSecond, actionOf(hasLeader ? "transfer S3 S1" : "powerfail S1 S2 S4"));
            run.repeat();
            QCOMPARE(run.commits().find("Buy milk") != std::string::npos, hasLeader);
            QCOMPARE(run.report.uncommittedExternalWriteCount, std::size_t(!hasLeader));
        }
    }

    void stopsAServerThatTheChangeRemoves()
    {
        Repeating run(recordWith("at 1s\nsubmit C1 \"Call the bank\"\nat 2s\n"));
        run.changeAt(Instant{500'000}, actionOf("reconfig S3 voters=S1,S2,S3,S4"));
        run.repeat();
        QVERIFY(!run.engine().servers()[4].up);
        QCOMPARE(highestTermOf(run.engine().servers()), Term{1});
    }
};

QTEST_GUILESS_MAIN(TestRepeatActions)
#include "tst_repeat_actions.moc"
