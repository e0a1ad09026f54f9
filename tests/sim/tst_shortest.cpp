#include "core/hash.h"
#include "sim/exhaustive/breaking.h"
#include "sim/exhaustive/move_stepper.h"
#include "sim/exhaustive/staging.h"
#include "sim/plain_search.h"

#include <QTest>

#include <map>
#include <string>
#include <vector>

using namespace flotilla;
using namespace flotilla::search;

namespace {

RuleSet without(const QString &rules)
{
    RuleSet broken;
    for (const QString &name : rules.split(u' ', Qt::SkipEmptyParts))
        broken.insert(ruleNamed(name.toStdString()).value());
    return broken;
}

Problem withAllRules(Bounds bounds)
{
    return {setupWithEmptyLogs(3), bounds, anyViolationGoal({})};
}

} // namespace

class TestShortest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void findsARunThatViolatesInItsLastMove_data()
    {
        QTest::addColumn<int>("servers");
        QTest::addColumn<int>("moves");
        QTest::addColumn<QString>("property");
        const auto row = [](const char *rule, int servers, int moves, const char *property) {
            QTest::newRow(rule) << servers << moves << QString::fromLatin1(property);
        };
        row("majority", 3, 2, "Election Safety");
        row("oneVote", 3, 4, "Election Safety");
        row("persistVote", 3, 5, "Election Safety");
        row("persistTerm", 3, 5, "Election Safety");
        row("saveFirst", 3, 5, "Commit on Majority");
        row("upToDate", 3, 6, "Leader Completeness");
        row("ignoreStale", 3, 6, "Election Safety");
        row("countOnce", 4, 6, "Election Safety");
        row("keepMatching", 3, 8, "Commit on Majority");
        row("ackChecked", 3, 8, "Commit on Majority");
        row("prevLogTerm", 3, 11, "Log Matching");
        row("currentTermCommit", 3, 14, "Leader Completeness");
    }
    void findsARunThatViolatesInItsLastMove()
    {
        QFETCH(int, servers);
        QFETCH(int, moves);
        QFETCH(QString, property);
        const BreakingAnswer answer = findBreakingRun(
            {without(QString::fromLatin1(QTest::currentDataTag())), std::size_t(servers)});
        QCOMPARE(answer.outcome, SearchOutcome::Found);
        QCOMPARE(int(answer.moves.size()), moves);
        const StagedRun run = stage(answer.problem, answer.moves);
        QVERIFY(!run.violations.empty());
        QCOMPARE(QString::fromStdString(run.violations.front().property), property);
        QVERIFY(run.violations.front().at >= run.end() - kMoveLength);
        if (answer.progress.states > 400'000)
            QVERIFY(answer.progress.peakBytes <= 64 * answer.progress.states);
    }

    void findsNoViolationWithAllRules()
    {
        for (const Bounds bounds : {Bounds{3, 1, 0}, Bounds{2, 1, 1}}) {
            const ShortestRunResult answer = findShortestRun(withAllRules(bounds));
            QCOMPARE(answer.outcome, SearchOutcome::Exhausted);
            QVERIFY(answer.progress.states > 5'000);
        }
    }

    /// Each position is reached by both searches, and in the same number of moves.
    void reachesTheStatesOfAPlainSearch_data()
    {
        QTest::addColumn<QString>("rules");
        QTest::addColumn<int>("servers");
        QTest::addColumn<int>("late");
        QTest::addColumn<int>("moves");
        QTest::addColumn<bool>("anyNames");
        const auto row = [](const char *name, const char *rules, int servers, int late, int moves,
                            bool anyNames) {
            QTest::newRow(name) << QString::fromLatin1(rules) << servers << late << moves
                                << anyNames;
        };
        row("all rules", "", 3, 0, 7, true);
        row("named servers", "", 3, 0, 5, false);
        row("to the end", "", 2, 1, 99, true);
        row("late messages", "ignoreStale", 3, 2, 4, true);
        row("disk differs", "saveFirst persistTerm", 3, 0, 5, true);
        row("repeated votes", "countOnce", 4, 0, 4, true);
    }
    void reachesTheStatesOfAPlainSearch()
    {
        QFETCH(QString, rules);
        QFETCH(int, servers);
        QFETCH(int, late);
        QFETCH(int, moves);
        QFETCH(bool, anyNames);
        Problem problem{setupWithEmptyLogs(std::size_t(servers), without(rules)),
                        {2, 1, std::uint32_t(late)}};
        std::map<std::string, std::uint32_t> reached;
        std::uint32_t depth = 0;
        problem.goal.distinguishedServers = anyNames ? NodeSet() : problem.setup.voters;
        problem.goal.predicate = [&](const std::vector<ServerView> &views) {
            reached.emplace(positionText(views, anyNames), depth);
            return false;
        };
        Effort effort;
        effort.moveLimit = std::uint32_t(moves);
        effort.goOn = [&](const Progress &progress) {
            depth = progress.depth + 1;
            return true;
        };
        (void)findShortestRun(problem, effort);
        const auto expected = PlainSearch(problem).positions(effort.moveLimit, anyNames);
        QVERIFY(expected.size() > 30);
        QCOMPARE(reached.size(), expected.size());
        QVERIFY(reached == expected);
    }

    /// Random moves end in the same state on the engine, and its monitor comes to the same verdict.
    void agreesWithTheEngine()
    {
        int violated = 0;
        for (std::uint64_t seed = 0; seed < 130; ++seed) {
            RuleSet broken;
            broken.insert(static_cast<Rule>(seed % 13));
            Problem problem{
                setupWithEmptyLogs(3 + seed % 3 / 2, broken), {5, 3, 2}, anyViolationGoal(broken)};
            for (ServerSetup &server : problem.setup.servers) {
                server.options.noop = seed % 4 == 0;
                server.options.maxEntries = seed % 5 == 0 ? 2 : 1;
            }
            MoveStepper walk(problem);
            std::vector<ServerView> last;
            problem.goal = {{}, [&](const std::vector<ServerView> &servers) {
                                last = servers;
                                return true;
                            }};
            MoveStepper watched(problem);
            for (std::uint64_t draw = 0; walk.playedMoves().size() < 50 && !walk.isAtGoal();
                 ++draw) {
                const std::vector<Move> moves = walk.possibleMoves();
                const Move move = moves[hashOf(seed, draw) % moves.size()];
                const bool isRare = move.kind == MoveKind::Reboot || move.kind == MoveKind::Timeout;
                if (!isRare || hashOf(seed, draw, 1) % 4 == 0)
                    QVERIFY(walk.play(move) && watched.play(move));
            }
            QVERIFY(watched.isAtGoal());
            const StagedRun run =
                stage(problem, walk.playedMoves(),
                      seed % 2 == 0 ? UndeliveredPolicy::Dropped : UndeliveredPolicy::KeptInFlight);
            const ClusterView view = run.timeline.at(run.end());
            const std::string where = "seed " + numeral(seed);
            QVERIFY2(positionText(view.servers) == positionText(last), where.c_str());
            QVERIFY2(run.violations.empty() != walk.isAtGoal(), where.c_str());
            QVERIFY2(seed % 2 != 0 || view.inFlight.empty(), where.c_str());
            violated += walk.isAtGoal() ? 1 : 0;
        }
        QVERIFY2(violated >= 5, numeral(violated).c_str());
    }

    void answersAlikeWithAnyNumberOfThreads()
    {
        const ViolationSearchQuery breaking{without(QStringLiteral("ackChecked"))};
        Effort effort;
        effort.threads = 1;
        const BreakingAnswer alone = findBreakingRun(breaking, effort);
        effort.threads = 5;
        const BreakingAnswer shared = findBreakingRun(breaking, effort);
        QVERIFY(alone.moves == shared.moves);
        QCOMPARE(alone.progress.states, shared.progress.states);
        QCOMPARE(alone.progress.peakBytes, shared.progress.peakBytes);
    }

    void stopsAtItsLimitOfMemory()
    {
        Effort effort;
        effort.memoryLimit = 2'000'000;
        const ShortestRunResult answer = findShortestRun(withAllRules({4, 2, 1}), effort);
        QCOMPARE(answer.outcome, SearchOutcome::MemoryLimit);
        QVERIFY(answer.progress.peakBytes <= effort.memoryLimit && answer.progress.depth >= 5);
    }

    void canBeCancelled()
    {
        Effort effort;
        effort.goOn = [](const Progress &progress) { return progress.depth < 4; };
        const ShortestRunResult answer = findShortestRun(withAllRules({4, 2, 1}), effort);
        QCOMPARE(answer.outcome, SearchOutcome::Cancelled);
        QCOMPARE(answer.progress.depth, 4U);
    }

    void keepsToTheAllowedMovesAndLinks()
    {
        Problem problem{setupWithEmptyLogs(3)};
        problem.goal.predicate = [](const std::vector<ServerView> &servers) {
            return servers[2].status.role == Role::Leader;
        };
        problem.goal.distinguishedServers.insert(NodeId{2});
        problem.cutLinks = {{NodeId{0}, NodeId{2}}};
        const Move timeout{MoveKind::Timeout, NodeId{2}};
        const Move vote{MoveKind::Vote, NodeId{2}, NodeId{1}};
        QVERIFY(findShortestRun(problem).moves == (std::vector{timeout, vote}));
        QVERIFY(findShortestRun(problem, {}, {timeout}).moves == std::vector{vote});
        problem.bounds = {2, 0, 0};
        problem.forbiddenServersByMoveKind[std::size_t(MoveKind::Timeout)].insert(NodeId{2});
        QCOMPARE(findShortestRun(problem).outcome, SearchOutcome::Exhausted);
    }

    void refusesWhatMovesCannotPlay()
    {
        Problem problem{setupWithEmptyLogs(3)};
        QVERIFY(!whyUnsearchable(problem));
        problem.setup.servers[1].options.preVote = true;
        QVERIFY(whyUnsearchable(problem)->message.starts_with("S2 has an option"));
        QVERIFY(whyUnsearchable({setupWithEmptyLogs(6)}));
    }
};

QTEST_APPLESS_MAIN(TestShortest)
#include "tst_shortest.moc"
