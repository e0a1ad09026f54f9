#include "formats/situation/situation_text.h"
#include "gui/base/language.h"
#include "gui/practice_desk.h"
#include "practice/answer.h"
#include "practice/progress.h"
#include "practice/quiz.h"

#include <QPushButton>
#include <QSignalSpy>
#include <QTranslator>

using namespace flotilla;
using namespace flotilla::practice;
using namespace flotilla::test;

namespace {

const QString kElectable = QStringLiteral("electable");

/// Returns a complete answer that differs from the right one in its first part.
Answer wrongAnswerTo(const Question &question)
{
    Answer answer = question.right;
    for (const unsigned other : possiblePicks(question, 0))
        if (answer == question.right)
            pick(question, answer, 0, other);
    return answer;
}

} // namespace

/// Questions and "You are S2" in the window.
class TestQuestionWindow : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void cleanup() { qDeleteAll(qApp->findChildren<QTranslator *>()); }

    void everyKindIsAnsweredByClicksAndFitsEveryScreen_data()
    {
        QTest::addColumn<QSize>("size");
        QTest::addColumn<QString>("language");
        QTest::addColumn<bool>("isDark");
        QTest::newRow("laptop") << QSize(1366, 768) << QStringLiteral("en") << false;
        QTest::newRow("phone") << QSize(390, 844) << QStringLiteral("en") << true;
        QTest::newRow("phone zh") << QSize(390, 844) << QStringLiteral("zh_CN") << false;
    }
    void everyKindIsAnsweredByClicksAndFitsEveryScreen()
    {
        QFETCH(const QSize, size);
        QFETCH(const QString, language);
        QFETCH(const bool, isDark);
        installLanguage(language);
        PracticeDesk desk;
        desk.window().resize(size);
        if (isDark)
            desk.window().commands()[CommandId::ThemeDark]->trigger();
        desk.window().commands()[CommandId::Questions]->trigger();
        QStringList faults = desk.faults(QStringLiteral("home"));
        for (const Grade grade : {Grade::Easy, Grade::Hard}) {
            const auto twin = makeQuestionRound({}, grade, 7);
            desk.window().practice().openQuiz(makeQuestionRound({}, grade, 7));
            for (std::size_t i = 0; i < twin->size(); ++i) {
                const Question question = twin->selectQuestion(i);
                desk.choose(question, question.right);
                faults << desk.faults(question.kind + u' ' + difficultyId(grade));
                desk.click("leadButton");
                QCOMPARE(desk.tone(), QStringLiteral("right"));
                faults << desk.faults(question.kind + u' ' + difficultyId(grade) + u'!');
                QCOMPARE(
                    progress::of(progress::rightAnswerCountKey(question.kind, difficultyId(grade))),
                    1);
                desk.click("leadButton");
            }
            QVERIFY(desk.text("exerciseTitle").count(QString::number(twin->size())) == 2);
            faults << desk.faults(QStringLiteral("review ") + difficultyId(grade));
        }
        QCOMPARE(desk.window().size(), size);
        QVERIFY2(faults.isEmpty(), qPrintable(faults.join(u'\n')));
    }

    void aWrongAnswerIsRefutedOnRealServersAndOnlyTheFirstTryCounts()
    {
        PracticeDesk desk;
        const Question question = makeQuestion(kElectable, Grade::Medium, 3);
        const Answer wrong = wrongAnswerTo(question);
        desk.window().practice().openQuiz(makeQuestionRound(kElectable, Grade::Medium, 3));
        desk.choose(question, wrong);
        desk.click("leadButton");
        QCOMPARE(desk.tone(), QStringLiteral("wrong"));
        QCOMPARE(desk.text("verdictReason"), judge(question, wrong).reason);
        QCOMPARE(desk.faults(QStringLiteral("wrong")), QStringList());

        desk.click("watchButton");
        QVERIFY(desk.awaitRun());
        QVERIFY(desk.stage() == nullptr);
        QTRY_VERIFY(desk.shown("textLabel") != nullptr);
        const auto *canvas = desk.shown<ClusterCanvas>("canvas");
        for (const ServerView &asked : question.view.servers)
            QCOMPARE(canvas->view()->server(asked.id)->log.lastTerm(), asked.log.lastTerm());
        QVERIFY(canvas->headline().detail.find("expires first") == std::string::npos);
        QVERIFY(canvas->stage().table.termColumns > 0);

        QTRY_COMPARE_WITH_TIMEOUT(desk.text("nextButton"), u"Go back", 60'000); // without a click
        QCOMPARE(desk.faults(QStringLiteral("watching")), QStringList());
        desk.click("nextButton");
        QTRY_VERIFY(desk.stage() != nullptr);
        QVERIFY(desk.window().windowTitle().startsWith(u"Practice"));
        QVERIFY(!desk.window().opener().isOnlyInMemory()); // or closing would ask to save it
        QCOMPARE(desk.tone(), QStringLiteral("wrong"));
        desk.click("skipButton");
        QCOMPARE(desk.text("verdictTitle"), solution(question).verdict);
        for (const ServerView &server : question.view.servers)
            QCOMPARE(desk.stage()->isPicked(server.id),
                     question.right.parts[0].contains(server.id.value));
        QCOMPARE(
            progress::of(progress::rightAnswerCountKey(kElectable, difficultyId(Grade::Medium))),
            0);
    }

    void aRoundNeedsNoMouseAndItsKeysDoNotReachTheRun()
    {
        PracticeDesk desk;
        const QSignalSpy played(&desk.window().session(), &SessionLink::playRequested);
        const QSignalSpy acted(&desk.window().session(), &SessionLink::actionRequested);
        desk.window().commands()[CommandId::Questions]->trigger();
        desk.press(Qt::Key_Return);
        QVERIFY(desk.stage() != nullptr && desk.stage()->hasFocus());

        const Question question = makeQuestion(kElectable, Grade::Easy, 5);
        desk.window().practice().openQuiz(makeQuestionRound(kElectable, Grade::Easy, 5));
        for (const Qt::Key key : {Qt::Key_Space, Qt::Key_K, Qt::Key_R})
            desk.press(key);
        for (const ServerView &server : question.view.servers) {
            desk.press(Qt::Key_Tab);
            if (question.right.parts[0].contains(server.id.value))
                desk.press(Qt::Key_Return);
        }
        for (int i = 0; i < 4 && !desk.shown("leadButton")->hasFocus(); ++i)
            desk.press(Qt::Key_Tab);
        desk.press(Qt::Key_Return);
        QCOMPARE(desk.tone(), QStringLiteral("right"));
        desk.press(Qt::Key_Return);
        const Question second = makeQuestion(kElectable, Grade::Easy, 6);
        for (const unsigned server : second.right.parts[0])
            desk.press(static_cast<Qt::Key>(Qt::Key_1 + server));
        desk.press(Qt::Key_Return, Qt::ControlModifier);
        QCOMPARE(desk.tone(), QStringLiteral("right"));
        QCOMPARE(played.size() + acted.size(), 0);

        desk.click("homeButton");
        QCOMPARE(desk.shown<QListWidget>("lessonsView")
                     ->findItems(QStringLiteral("2\u00a0right"), Qt::MatchContains)
                     .size(),
                 1);
    }

    void aRoundEndsWithAReviewAndItsMistakesAreAskedAgain()
    {
        PracticeDesk desk;
        const auto twin = makeQuestionRound(kElectable, Grade::Easy, 1);
        desk.window().practice().openQuiz(makeQuestionRound(kElectable, Grade::Easy, 1));
        QVERIFY(!desk.shown("leadButton")->isEnabled()); // nothing is chosen
        QVERIFY(desk.shown("logsButton") == nullptr);
        constexpr std::size_t kMissed = 2;
        const Question missed = twin->selectQuestion(kMissed);
        for (std::size_t i = 0; i < twin->size(); ++i) {
            const Question question = twin->selectQuestion(i);
            desk.choose(question, i == kMissed ? emptyAnswer(question) : question.right);
            desk.click("leadButton");
            if (i == kMissed)
                desk.click("skipButton"); // shows the answer
            desk.click("leadButton");
        }
        QCOMPARE(desk.text("exerciseTitle"), u"7 of 8 right at the first try");
        QCOMPARE(desk.text("verdictTitle"), solution(missed).verdict);
        QCOMPARE(desk.stage()->headline().title, missed.headline.toStdString());
        QCOMPARE(desk.faults(QStringLiteral("review")), QStringList());

        desk.click("logsButton");
        QCOMPARE(desk.shown("logsEdit")->property("plainText").toString(),
                 situation::textOf(situation::situationOf(missed.view)).trimmed());
        desk.click("homeButton");
        QCOMPARE(desk.text("verdictTitle"), solution(missed).verdict);

        QCOMPARE(desk.text("leadButton"), u"Practise my mistakes");
        desk.click("leadButton");
        QCOMPARE(desk.text("trailLabel"), u"Your mistakes · Easy · 1 of 2");
        const Question fresh = twin->makeReviewRound({kMissed})->selectQuestion(0);
        desk.choose(fresh, fresh.right);
        desk.click("leadButton");
        QCOMPARE(desk.tone(), QStringLiteral("right"));
    }

    /// Neither the picture nor the words for a screen reader depend on what is committed.
    void theStageDoesNotGiveTheAnswerAway()
    {
        PracticeDesk desk;
        const QString kind = QStringLiteral("committed");
        const Question question = makeQuestion(kind, Grade::Medium, 1);
        desk.window().practice().openQuiz(makeQuestionRound(kind, Grade::Medium, 1));
        const NodeId leader = question.parts[0].logOwner;
        const EntryHit safe{leader, Index{*question.right.parts[0].begin()}};
        QVERIFY(!desk.stage()->wordsOf(safe).contains(u"committed"));
        QVERIFY(desk.stage()->wordsOf(safe).contains(u"term"));
        QCOMPARE(desk.faults(kind), QStringList());
        const QImage before = desk.stage()->grab().toImage();
        auto told = std::make_shared<ClusterView>(question.view);
        told->history.committed = told->server(leader)->log.prefix(safe.index);
        desk.stage()->setView(told);
        QCOMPARE(desk.stage()->grab().toImage(), before);
        auto known = std::make_shared<ClusterView>(question.view);
        known->servers[leader.value].status.commitIndex = safe.index;
        desk.stage()->setView(known);
        QVERIFY(!desk.stage()->wordsOf(leader).contains(u"commitIndex"));
    }

    void asS2AMistakeCanBeWatched()
    {
        PracticeDesk desk;
        const auto twin = makeRolePlayQuiz(1);
        desk.window().practice().openQuiz(makeRolePlayQuiz(1));
        QStringList faults;
        for (std::size_t i = 0; i < twin->size(); ++i) {
            if (desk.shown("partPrompt") == nullptr)
                desk.click("leadButton"); // skips the time before the decision
            const Question question = twin->selectQuestion(i);
            desk.choose(question, i == 0 ? wrongAnswerTo(question) : question.right);
            desk.click("leadButton");
            QCOMPARE(desk.tone(), QLatin1StringView(i == 0 ? "wrong" : "right"));
            faults << desk.faults(QStringLiteral("role %1").arg(i));
            if (i == 0) {
                desk.click("watchButton");
                QVERIFY(desk.awaitRun());
                QTRY_VERIFY(desk.window().shown().lesson
                            && !desk.window().shown().lesson->pages.empty());
                QVERIFY(desk.window().shown().lesson->pages[0].text.contains(
                    u"the moment of your decision"));
                desk.click(desk.shown("wayBackToPractice")->findChild<QPushButton *>());
                desk.click("skipButton");
            }
            desk.click("leadButton");
        }
        QCOMPARE(progress::of(progress::rolePlayRightCountKey()),
                 static_cast<int>(twin->size()) - 1);
        faults << desk.faults(QStringLiteral("role review"));
        QVERIFY2(faults.isEmpty(), qPrintable(faults.join(u'\n')));
    }
};

QTEST_MAIN(TestQuestionWindow)
#include "tst_question_window.moc"
