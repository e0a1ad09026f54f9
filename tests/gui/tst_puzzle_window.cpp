#include "gui/practice_desk.h"
#include "practice/progress.h"
#include "practice/puzzle_game.h"
#include "practice/quiz.h"

#include <QClipboard>
#include <QFile>
#include <QMenu>
#include <QToolButton>

using namespace flotilla;
using namespace flotilla::practice;
using namespace flotilla::test;

namespace {

QAbstractButton *moveButton(PracticeDesk &desk, const QString &label)
{
    for (auto *button :
         desk.window().findChildren<QAbstractButton *>(QStringLiteral("answerButton")))
        if (button->isVisible() && button->accessibleName() == label)
            return button;
    return nullptr;
}

/// Asks for a hint, and waits for it.
void awaitHint(PracticeDesk &desk)
{
    desk.click("hintButton");
    QTRY_VERIFY_WITH_TIMEOUT(!desk.text("verdictTitle").startsWith(u"Searching"), 200'000);
}

const QByteArray kOwnLevel = "cluster A B C\ntitle \"<b>Mine</b>\"\nsay \"Elect C.\"\n"
                             "goal C state=Leader\n";

} // namespace

/// Puzzles in the window.
class TestPuzzleWindow : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aQuestionCanFollowAPuzzle()
    {
        PracticeDesk desk;
        desk.window().commands()[CommandId::Puzzles]->trigger();
        desk.openRow(builtInPuzzleLevels().front().title);
        desk.window().practice().openQuiz(makeQuestionRound({}, Grade::Easy, 7));
        QVERIFY(desk.shown("quizPage") != nullptr);
    }

    void everyPuzzleIsSolvedAtItsPar()
    {
        PracticeDesk desk;
        const std::vector<PuzzleLevel> levels = builtInPuzzleLevels();
        desk.window().commands()[CommandId::Puzzles]->trigger();
        QStringList faults = desk.faults(QStringLiteral("puzzles"));
        desk.openRow(levels.front().title);
        for (const PuzzleLevel &level : levels) {
            QCOMPARE(desk.text("exerciseTitle"), level.title);
            for (int move = 0; move < level.par; ++move) {
                awaitHint(desk);
                if (move == level.par / 2)
                    faults << desk.faults(level.id);
                desk.click(moveButton(desk, desk.text("verdictTitle")));
                if (QTest::currentTestFailed())
                    return;
            }
            QCOMPARE(desk.text("verdictTitle"), QStringLiteral("Solved with hints."));
            QCOMPARE(desk.shown<QListWidget>("playedList")->count(), level.par);
            QCOMPARE(progress::of(progress::hintedBestMovesKey(level.id)), level.par);
            QCOMPARE(progress::of(progress::unhintedBestMovesKey(level.id)), 0);
            faults << desk.faults(level.id + u'!');
            desk.click("leadButton");
        }
        QCOMPARE(desk.shown<QListWidget>("lessonsView")
                     ->findItems(QStringLiteral("with\u00a0hints"), Qt::MatchContains)
                     .size(),
                 static_cast<qsizetype>(levels.size()));
        QVERIFY2(faults.isEmpty(), qPrintable(faults.join(u'\n')));
    }

    void aPuzzleShowsItsGoalAndASolutionWithoutHintsIsAtPar()
    {
        PracticeDesk desk;
        desk.window().commands()[CommandId::Puzzles]->trigger();
        desk.openRow(builtInPuzzleLevels().front().title);
        desk.click(moveButton(desk, QStringLiteral("Time out S3")));
        QCOMPARE(desk.stage()->headline().title, std::string("Goal: S3 leads"));
        QCOMPARE(desk.text("limitsLabel"), u"Limits: elections up to term 3");
        QCOMPARE(desk.shown<QListWidget>("playedList")->item(0)->text(), u"1. Time out S3");
        QVERIFY(!desk.stage()->stage().hasLogs); // they stay empty
        desk.click(moveButton(desk, QStringLiteral("RequestVote S3 → S1")));
        QCOMPARE(desk.text("verdictTitle"), u"Solved at par.");
        QCOMPARE(progress::of(progress::unhintedBestMovesKey(builtInPuzzleLevels().front().id)), 2);
    }

    void anEntryIsToldByItsTermUnlessAnotherHasTheSame()
    {
        PracticeDesk desk;
        desk.window().commands()[CommandId::Puzzles]->trigger();
        desk.openRow(QStringLiteral("On a majority, and still lost"));
        const EntryHit first{NodeId{0}, Index{1}};
        QCOMPARE(desk.stage()->wordsOf(first), u"S1, entry 1 · term 1 · not committed");
        QVERIFY(!desk.stage()->stage().table.hasLedger);
        auto twins = std::make_shared<ClusterView>(*desk.stage()->view());
        twins->servers[2].log = {};
        twins->servers[2].log.append({Term{1}, makeCommand("other")});
        desk.stage()->setView(twins);
        QVERIFY(desk.stage()->wordsOf(EntryHit{NodeId{2}, Index{1}}).contains(u"other"));
    }

    void theLongestGoalsFitAPhone()
    {
        PracticeDesk desk;
        desk.window().resize(390, 844);
        for (const PuzzleLevel &level : builtInPuzzleLevels()) {
            const Puzzle puzzle = *builtInPuzzle(level.id);
            if (puzzle.goalConditions.size() < 2)
                continue;
            desk.window().practice().openPuzzle(puzzle);
            desk.click(moveButton(desk, PuzzleGame(puzzle).possibleMoves().front().label));
            QCOMPARE(desk.faults(level.id), QStringList());
        }
    }

    void aTeachersLevelIsPlayedOnTheStageAndSharedByLink()
    {
        const QTemporaryDir folder;
        QFile file(folder.filePath(QStringLiteral("mine.flotilla")));
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(kOwnLevel) > 0 && file.flush());
        PracticeDesk desk(file.fileName());
        desk.window().resize(390, 844);
        QCOMPARE(desk.text("exerciseTitle"), QStringLiteral("<b>Mine</b>"));
        QCOMPARE(desk.shown<QLabel>("exerciseTitle")->textFormat(), Qt::PlainText);
        const NodeId c{2};
        const auto timeOut = [&] {
            desk.clickOnStage(c);
            if (auto *menu = desk.shown<QMenu>("movesMenu")) {
                menu->actions().front()->trigger();
                menu->close();
            }
        };
        timeOut();
        desk.press(Qt::Key_Z, Qt::ControlModifier);
        QCOMPARE(desk.stage()->view()->server(c)->status.currentTerm, Term{});
        timeOut();
        QTRY_VERIFY(desk.stage()->view()->inFlight.size() == 2
                    && !desk.stage()->view()->inFlight.front().arrives);
        QCOMPARE(desk.faults(QStringLiteral("own level")), QStringList());
        desk.clickOnStage(MessageHit{desk.stage()->view()->inFlight.front().id});
        QCOMPARE(desk.text("verdictTitle"), QStringLiteral("Solved."));

        desk.click("watchButton");
        QVERIFY(desk.awaitRun());
        QTRY_VERIFY(desk.shown("textLabel") != nullptr);
        desk.click(desk.shown("wayBackToPractice")->findChild<QAbstractButton *>());
        desk.shown<QToolButton>("puzzleMenuButton")->menu()->actions().back()->trigger();
        desk.click("homeButton");
        QVERIFY(desk.window().opener().openLink(QGuiApplication::clipboard()->text()));
        QCOMPARE(desk.text("exerciseTitle"), QStringLiteral("<b>Mine</b>"));
        QCOMPARE(desk.text("scoreLabel"), QStringLiteral("Moves: 0"));
    }
};

QTEST_MAIN(TestPuzzleWindow)
#include "tst_puzzle_window.moc"
