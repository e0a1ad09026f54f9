#include "practice/answer.h"
#include "practice/question.h"
#include "practice/quiz.h"
#include "practice/referee.h"

#include <QCryptographicHash>
#include <QElapsedTimer>
#include <QJsonDocument>
#include <QRegularExpression>
#include <QTest>

#include <map>

using namespace flotilla;
using namespace flotilla::practice;
namespace referee = flotilla::test::referee;

namespace {

/// Returns how many questions of each kind are played; tests/soak.sh sets the variable.
unsigned playedCount()
{
    const int count = qEnvironmentVariableIntValue("FLOTILLA_QUESTIONS");
    return count > 0 ? static_cast<unsigned>(count) : 30;
}

Question questionNumber(const QString &kind, unsigned number)
{
    return makeQuestion(kind, static_cast<Grade>(number % 3), number / 3 + 1);
}

QByteArray compact(const QJsonValue &value)
{
    return QJsonDocument(QJsonArray{value}).toJson(QJsonDocument::Compact);
}

QByteArray named(const Question &question, const QString &trouble)
{
    return QStringLiteral("flotilla-cli question %1 --grade %2 --seed %3: %4")
        .arg(question.kind, difficultyId(question.grade))
        .arg(question.seed)
        .arg(trouble)
        .toUtf8();
}

/// Returns the right answer and all that are one click away from it.
std::vector<Answer> nearAnswers(const Question &question)
{
    std::vector<Answer> answers{question.right};
    for (std::size_t part = 0; part < question.parts.size(); ++part)
        for (const unsigned picked : possiblePicks(question, part))
            if (Answer answer = question.right;
                pick(question, answer, part, picked) && answer != question.right)
                answers.push_back(answer);
    return answers;
}

/// Returns the servers with the highest score.
template <typename Score>
Picks best(const Question &question, const Score &score)
{
    std::map<qint64, Picks> byScore;
    for (const ServerView &server : question.view.servers)
        if (server.up)
            byScore[score(server)].insert(server.id.value);
    return byScore.rbegin()->second;
}

/// Returns the answers of students who do not think, by their method.
std::map<QString, Answer> guesses(const Question &question)
{
    std::map<QString, Answer> answers;
    for (std::size_t part = 0; part < question.parts.size(); ++part) {
        const std::vector<unsigned> picks = possiblePicks(question, part);
        for (std::size_t place = 0; place < 8; ++place) {
            const std::size_t at = std::min(place, picks.size() - 1);
            answers[QStringLiteral("first + %1").arg(place)].parts.push_back(
                picks.empty() ? Picks() : Picks{picks[at]});
            answers[QStringLiteral("last - %1").arg(place)].parts.push_back(
                picks.empty() ? Picks() : Picks{picks[picks.size() - 1 - at]});
        }
    }
    const QuestionPart &part = question.parts.front();
    if (part.inputType == QuestionPart::InputType::Servers
        || part.inputType == QuestionPart::InputType::Server) {
        const auto length = [](const ServerView &server) { return server.log.lastIndex().value; };
        answers[QStringLiteral("longest log")] = {{best(question, length)}};
        answers[QStringLiteral("all")] = {{best(question, [](const ServerView &) { return 0; })}};
        answers[QStringLiteral("shortest timeout")] = {
            {best(question, [](const ServerView &server) { return -server.timer.due.micros; })}};
    }
    return answers;
}

} // namespace

class TestQuestions : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase_data()
    {
        QTest::addColumn<QString>("kind");
        QCOMPARE(questionKindIds().size(), 10);
        for (const QString &kind : questionKindIds())
            QTest::newRow(qPrintable(kind)) << kind;
    }

    void playingConfirmsStateAndAnswer()
    {
        QFETCH_GLOBAL(QString, kind);
        for (unsigned number = 0; number < playedCount(); ++number) {
            const Question question = questionNumber(kind, number);
            QJsonObject json = questionJson(question);
            const QJsonValue claimed = json.take(u"answer");
            const QString history = historyScenarioOf(question);
            if (kind != u"log-possible" || claimed.toString() == u"possible") {
                const referee::Table table(history);
                QVERIFY2(table.trouble().isEmpty(), named(question, table.trouble()));
                QVERIFY2(referee::shows(table, json), named(question, history));
            }
            const QJsonValue played = referee::answerByPlaying(json, history);
            QVERIFY2(played == claimed, named(question, QString::fromUtf8(compact(played))));
        }
    }

    void everyAnswerGetsAReasonAndARunThatPlays()
    {
        QFETCH_GLOBAL(QString, kind);
        const QRegularExpression source(QStringLiteral("§|Figure \\d"));
        const QRegularExpression check(QStringLiteral("\n(expect|run until violation) "));
        const QRegularExpression unfilled(QStringLiteral("%\\d"));
        for (unsigned number = 0; number < playedCount(); ++number) {
            const Question question = questionNumber(kind, number);
            QSet<QString> played;
            for (const Answer &answer : nearAnswers(question)) {
                const QString text = serializeAnswer(question, answer);
                QVERIFY2(parseAnswerText(question, text) == answer, named(question, text));
                const Feedback feedback = judge(question, answer);
                QCOMPARE(feedback.isRight, answer == question.right);
                QCOMPARE(feedback.retryHint.isEmpty(), feedback.isRight);
                QVERIFY2(!feedback.verdict.isEmpty() && !feedback.watchButtonLabel.isEmpty()
                             && feedback.reason.contains(source)
                             && feedback.scenario.contains(u"\nsay \"")
                             && feedback.scenario.contains(check),
                         named(question, text));
                const QString all = question.headline + question.text + question.facts.join(u' ')
                                    + feedback.verdict + feedback.reason + feedback.scenario;
                QVERIFY2(!all.contains(unfilled), named(question, all));
                if (played.contains(feedback.scenario))
                    continue;
                played << feedback.scenario;
                const referee::Table table(feedback.scenario);
                QVERIFY2(table.trouble().isEmpty(), named(question, text + u' ' + table.trouble()));
            }
        }
    }

    /// With three options, a guess is right in a third of the cases.
    void noGuessPays()
    {
        QFETCH_GLOBAL(QString, kind);
        const unsigned count = std::max(playedCount(), 300U);
        std::map<QString, unsigned> hits;
        std::map<QString, std::map<unsigned, unsigned>> places; // of the right option, by part
        QSet<QByteArray> different;
        qint64 slowest = 0;
        qint64 sum = 0;
        for (unsigned number = 0; number < count; ++number) {
            QElapsedTimer clock;
            clock.start();
            const Question question = questionNumber(kind, number);
            slowest = std::max(slowest, clock.nsecsElapsed());
            sum += clock.nsecsElapsed();
            different << compact(questionJson(question));
            ++hits[QStringLiteral("always ") + serializeAnswer(question, question.right)];
            for (std::size_t part = 0; part < question.parts.size(); ++part)
                if (question.parts[part].inputType == QuestionPart::InputType::Option)
                    ++places[question.parts[part].id][*question.right.parts[part].begin()];
            for (const auto &[method, answer] : guesses(question))
                hits[method] += answer == question.right ? 1U : 0U;
        }
        const auto most =
            std::max_element(hits.begin(), hits.end(),
                             [](const auto &a, const auto &b) { return a.second < b.second; });
        qInfo("%u questions, %d different; best guess \"%s\": %u; mean %.2f ms, most %.1f ms",
              count, static_cast<int>(different.size()), qPrintable(most->first), most->second,
              static_cast<double>(sum) / count / 1e6, static_cast<double>(slowest) / 1e6);
        QVERIFY(most->second * 100 <= count * 42);
        for (const auto &[part, counts] : places) {
            unsigned all = 0;
            unsigned top = 0;
            for (const auto &[place, times] : counts) {
                all += times;
                top = std::max(top, times);
            }
            qInfo("%s: one place has %u of %u", qPrintable(part), top, all);
            QVERIFY(top * 100 <= all * (counts.size() == 2 ? 58 : 50));
        }
        QVERIFY(static_cast<unsigned>(different.size()) * 2 > count);
    }

    void mistakesAreAskedAgainWithNewCasesOfTheirTraps()
    {
        QFETCH_GLOBAL(QString, kind);
        const auto round = makeQuestionRound(kind, Grade::Medium, 1);
        QSet<unsigned> traps;
        for (std::size_t place = 0; place < round->size(); ++place)
            traps << round->selectQuestion(place).pitfallId;
        const std::vector<std::size_t> missed{1, 4, 6};
        const auto again = round->makeReviewRound(missed);
        QCOMPARE(again->size(), std::size_t{6});
        for (std::size_t place = 0; place < again->size(); ++place) {
            const Question old = round->selectQuestion(missed[place % missed.size()]);
            const Question fresh = again->selectQuestion(place);
            QCOMPARE(fresh.pitfallId, old.pitfallId);
            QVERIFY(fresh.kind == kind && questionJson(fresh) != questionJson(old));
        }
        QVERIFY(traps.size() > 1 || kind == u"electable"); // above easy, the lengths always mislead
    }

    void thePictureHidesWhatIsNotShown()
    {
        QFETCH_GLOBAL(QString, kind);
        for (unsigned number = 0; number < 9; ++number) {
            const Question question = questionNumber(kind, number);
            for (const ServerView &server : question.view.servers) {
                QVERIFY(question.shown.commits || server.status.commitIndex == Index{});
                QVERIFY(question.shown.timers || server.timer.due.isNever());
            }
        }
    }

    void refusesTextsThatAreNoAnswer()
    {
        QFETCH_GLOBAL(QString, kind);
        const Question question = questionNumber(kind, 1);
        const QString right = serializeAnswer(question, question.right);
        for (const QString &text :
             {QString(), QStringLiteral("S9"), QStringLiteral("99"), QString(right + u';' + right),
              QString(right + QStringLiteral(",x"))})
            QVERIFY2(!parseAnswerText(question, text), qPrintable(text));
    }

    /// Hand-ins hold answers only, so these must never change. Wordings may.
    void seedsKeepTheirQuestions()
    {
        QFETCH_GLOBAL(QString, kind);
        const QHash<QByteArray, QByteArray> pinned{
            {"electable", "9db0e80b028b"},    {"who-wins", "e0307d195252"},
            {"reply", "633546a90047"},        {"repair", "7ee9c3f7692b"},
            {"log-possible", "10a2ac9d2333"}, {"committed", "da99aa48dbb0"},
            {"can-be-lost", "05dc84196178"},  {"tolerance", "8e801f679f9d"},
            {"stale-read", "850466469590"},   {"forgets", "594e329e7efd"},

        };
        QCryptographicHash hash(QCryptographicHash::Sha256);
        for (unsigned number = 0; number < 60; ++number) {
            const Question question = questionNumber(kind, number);
            QJsonObject json = questionJson(question);
            for (const auto *key : {u"text", u"facts", u"parts"})
                json.remove(key);
            hash.addData(compact(json));
            for (const QuestionPart &part : question.parts)
                for (const QuestionPart::Option &option : part.options)
                    hash.addData(option.id.toUtf8());
        }
        QCOMPARE(hash.result().toHex().left(12), pinned[kind.toUtf8()]);
    }
};

QTEST_GUILESS_MAIN(TestQuestions)
#include "tst_questions.moc"
