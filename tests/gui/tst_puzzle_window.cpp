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
        desk.openRow(puzzleLevels().front().title);
        desk.window().practice().openQuiz(makeRound({}, Grade::Easy, 7));
        QVERIFY(desk.shown("quizPage") != nullptr);
    }

    void everyPuzzleIsSolvedAtItsPar()
    {
        PracticeDesk desk;
        const std::vector<PuzzleLevel> levels = puzzleLevels();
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
            QCOMPARE(desk.text("verdictTitle"), QStringLiteral("Solved at par."));
            QCOMPARE(progress::of(progress::puzzleKey(level.id)), level.par);
            faults << desk.faults(level.id + u'!');
            desk.click("leadButton");
        }
        QCOMPARE(desk.shown<QListWidget>("lessonsView")
                     ->findItems(QStringLiteral("at\u00a0par"), Qt::MatchContains)
                     .size(),
                 static_cast<qsizetype>(levels.size()));
        QVERIFY2(faults.isEmpty(), qPrintable(faults.join(u'\n')));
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
