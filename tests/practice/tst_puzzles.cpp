#include "formats/input/run_link.h"
#include "formats/scenario/parser.h"
#include "practice/puzzle_game.h"
#include "practice/puzzle_words.h"

#include <QSet>
#include <QTest>

#include <algorithm>
#include <atomic>

using namespace flotilla;
using namespace flotilla::practice;

namespace {

Result<Puzzle> puzzleIn(const QString &text)
{
    const auto script = parseScript(QStringLiteral("level"), text.toUtf8());
    return script ? puzzleOf(*script) : script.error();
}

Puzzle level(const char *id)
{
    return *builtInPuzzle(QString::fromLatin1(id));
}

PuzzleHint hintFor(const PuzzleGame &game)
{
    return findHint(game.puzzle(), game.moves(), false);
}

bool playLabel(PuzzleGame &game, const char *label)
{
    for (const PuzzleMove &offer : game.possibleMoves())
        if (offer.label == QString::fromUtf8(label))
            return game.play(search::Move(offer.move));
    return false;
}

} // namespace

class TestPuzzles : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void goalsAndLimitsAreSaidInWords()
    {
        const auto said = [](const char *goalConditions) {
            const auto puzzle =
                puzzleIn(QStringLiteral("cluster 3\n") + QLatin1StringView(goalConditions));
            return goalWords(*puzzle).replace(QChar::Nbsp, u' ');
        };
        QCOMPARE(goalWords(level("split-vote")), u"no server leads, S1 is in term 1, S2 is in term "
                                                 "1, S3 has voted, S4 has voted");
        QCOMPARE(said("goal leader commitIndex>=1 log=1,2"),
                 u"the leader has commitIndex ≥ 1, the log of the leader is [1 2]");
        QCOMPARE(said("goal not S1 state=Follower"), u"it is not so that S1 has state = Follower");
        QCOMPARE(said("goal violation \"Log Matching\""), u"Log Matching is violated");
        QCOMPARE(moveLimitsWords(*puzzleIn(QStringLiteral(
                     "cluster 3\ngoal leader\nmoves timeout vote command terms=2 late=1"))),
                 u"Limits: elections up to term 2, commands up to index 1, late messages: 1 at a "
                 "time");
    }

    void listsItsLevels()
    {
        QSet<QString> ids;
        for (const PuzzleLevel &one : builtInPuzzleLevels()) {
            QVERIFY2(!one.title.isEmpty() && !one.text.isEmpty() && one.par > 0,
                     qPrintable(one.file));
            ids.insert(one.id);
        }
        QCOMPARE(ids.size(), 22);
        QVERIFY(!builtInPuzzle(QStringLiteral("unknown")));
    }

    void hintsSolveEachLevelAtItsPar_data()
    {
        QTest::addColumn<QString>("id");
        for (const PuzzleLevel &one : builtInPuzzleLevels())
            QTest::newRow(qPrintable(one.id)) << one.id;
    }
    void hintsSolveEachLevelAtItsPar()
    {
        QFETCH(QString, id);
        const auto puzzle = builtInPuzzle(id);
        QVERIFY2(puzzle, puzzle ? "" : puzzle.error().message.c_str());
        PuzzleGame game(*puzzle);
        for (int left = puzzle->par.value_or(0); left > 0; --left) {
            const PuzzleHint hint = hintFor(game);
            QCOMPARE(hint.kind, PuzzleHint::Kind::Move);
            QCOMPARE(hint.movesToGoal, left);
            QVERIFY(game.play(hint.move.move));
        }
        QVERIFY(game.isSolved() && game.possibleMoves().empty()
                && !puzzle->textWhenSolved.isEmpty());
        QCOMPARE(hintFor(game).kind, PuzzleHint::Kind::Solved);
        QCOMPARE(game.violations().empty(), puzzle->problem.setup.options.broken.empty());
        QVERIFY(parseScript(id, game.scenario().toUtf8()));
    }

    void showsMessagesUntilAMoveDeliversThem()
    {
        PuzzleGame game(level("elect-s3"));
        QVERIFY(!playLabel(game, "RequestVote S3 → S1"));
        QVERIFY(playLabel(game, "Time out S3"));
        QVERIFY(game.viewDuringLastMove(0.1).inFlight.at(0).arrives);
        QCOMPARE(game.view().inFlight.size(), 2U);
        QVERIFY(!game.view().inFlight.at(0).arrives);
        QVERIFY(playLabel(game, "RequestVote S3 → S1"));
        QCOMPARE(game.playedMoves().back().sentence,
                 QStringLiteral("S1 votes for S3 in term 1. S3 becomes the leader of term 1."));
        const ClusterView halfway = game.viewDuringLastMove(0.5);
        QVERIFY(!halfway.leader() && isReply(*halfway.inFlight.back().message));
        QVERIFY(game.isSolved() && game.view().leader() && game.view().inFlight.empty());

        QVERIFY(game.undo());
        QVERIFY(!game.isSolved() && !game.view().leader());
        game.restart();
        QVERIFY(!game.undo() && game.view().inFlight.empty());
    }

    void knowsWhatIsCommitted()
    {
        PuzzleGame game(level("tell-everyone"));
        QVERIFY(playLabel(game, "Give S1 a command") && playLabel(game, "AppendEntries S1 → S2"));
        QCOMPARE(game.view().history.committed.lastIndex().value, 1U);
    }

    void saysWhenThereIsNoWayLeft()
    {
        PuzzleGame game(level("lost-entry"));
        QVERIFY(playLabel(game, "AppendEntries S1 → S2")); // rejected: nextIndex goes back
        QCOMPARE(hintFor(game).kind, PuzzleHint::Kind::Move);
        QVERIFY(playLabel(game, "AppendEntries S1 → S2"));
        QCOMPARE(hintFor(game).kind, PuzzleHint::Kind::NoSolution);
        QCOMPARE(findHint(game.puzzle(), {}, true).kind, PuzzleHint::Kind::Cancelled);
    }

    void offersACopyOnlyIfItChangesSomething()
    {
        for (const auto &[id, counts] : {std::pair("counted-twice", true), {"partition", false}}) {
            PuzzleGame game(level(id));
            QVERIFY(playLabel(game, "Time out S2") && playLabel(game, "RequestVote S2 → S4"));
            QCOMPARE(playLabel(game, "RequestVote S2 → S4, again"), counts);
        }
    }

    void travelsInALink()
    {
        const Puzzle sent = level("minority-leader");
        const auto target = parseLink(*linkTo(LinkedRun{sent.source, {}}, {}));
        const auto received = puzzleIn(std::get<LinkedRun>(*target).scenario);
        QVERIFY(received && received->id.isEmpty());
        QCOMPARE(received->text, sent.text);
        QCOMPARE(received->par, sent.par);
        QCOMPARE(received->problem.cutLinks.size(), 6U);
    }

    void aGoalCanNameTheLeader()
    {
        const auto puzzle = puzzleIn(QStringLiteral("cluster 3\ngoal leader commitIndex=1"));
        QCOMPARE(findHint(*puzzle, {}, false).movesToGoal, 3); // the no-op is entry 1
    }

    void refusesABadLevel_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("error");
        const auto row = [](const char *text, const char *error) {
            QTest::newRow(error) << QString::fromLatin1(text) << QString::fromLatin1(error);
        };
        row("cluster 3\nmoves vote", "level:1: the puzzle has no goal");
        row("cluster 3\ngoal leaders 0", "level:2: the goal is reached before");
        row("cluster 3\ngoal quiet", "level:2: this condition cannot be a goal");
        row("cluster 3\ngoal not violation", "level:2: this condition cannot");
        row("cluster 3\ngoal violation \"Ledger\"", "level:2: moves cannot violate \"Ledger\"");
        row("cluster 3\ngoal leader\nrun 1s", "level:3: \"run 1s\" is not possible");
        row("cluster 3\nlink S1 S2 down oneway\ngoal leader", "level:2: \"link S1 S2 down");
        row("cluster 3\ngoal leader\nmoves vote\nmoves timeout", "level:4: a puzzle has one moves");
        row("cluster 3\ngoal leader\nmoves votes", "level:3:7: \"votes\" is not an option");
        row("cluster 3\ngoal leader\nmoves late=3", "level:3:12:");
        row("cluster 3\nclient C1\ngoal leader", "a puzzle has no clients");
        row("cluster 7\ngoal leader", "2 to 5 servers, not 7");
        row("cluster 3 preVote=on\ngoal leader", "S1 has an option that moves cannot play");
        row("cluster 3\npreset S1 term=99\ngoal leader", "S1 can begin with a term up to 60");
    }
    void refusesABadLevel()
    {
        QFETCH(QString, text);
        QFETCH(QString, error);
        const auto puzzle = puzzleIn(text);
        QVERIFY(!puzzle);
        QVERIFY2(QString::fromStdString(puzzle.error().message).contains(error),
                 puzzle.error().message.c_str());
    }
};

QTEST_GUILESS_MAIN(TestPuzzles)
#include "tst_puzzles.moc"
