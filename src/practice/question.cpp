#include "practice/question.h"

#include "core/invariant.h"
#include "practice/answer.h"
#include "practice/kinds/question_case.h"

#include <QCoreApplication>

#include <array>

namespace flotilla::practice {

namespace {

struct KindRow {
    const char *id;
    std::shared_ptr<const QuestionCase> (*make)(Dice &, Grade);
    const char *title;
    const char *about;
    const char *topic;
};

constexpr const char *kElectionsTopic = QT_TRANSLATE_NOOP("Question", "Elections");
constexpr const char *kLogsTopic = QT_TRANSLATE_NOOP("Question", "Logs");
constexpr const char *kCommitmentTopic = QT_TRANSLATE_NOOP("Question", "Commitment");
constexpr const char *kFailuresTopic = QT_TRANSLATE_NOOP("Question", "Failures");

constexpr std::array kKindRows{
    KindRow{"electable", makeElectableCase, QT_TRANSLATE_NOOP("Question", "Who can be elected?"),
            QT_TRANSLATE_NOOP("Question", "Compare logs as a voter does."), kElectionsTopic},
    KindRow{"who-wins", makeElectionRaceCase,
            QT_TRANSLATE_NOOP("Question", "Who wins the election?"),
            QT_TRANSLATE_NOOP("Question", "Follow timeouts, delays and votes to the next leader."),
            kElectionsTopic},
    KindRow{"reply", makeReplyCase, QT_TRANSLATE_NOOP("Question", "What is the reply?"),
            QT_TRANSLATE_NOOP("Question", "Handle one RequestVote or AppendEntries."), kLogsTopic},
    KindRow{"repair", makeLogRepairCase, QT_TRANSLATE_NOOP("Question", "How is this log repaired?"),
            QT_TRANSLATE_NOOP("Question", "Count the round trips, and find the deleted entries."),
            kLogsTopic},
    KindRow{"log-possible", makeLogPossibleCase,
            QT_TRANSLATE_NOOP("Question", "Can these logs exist?"),
            QT_TRANSLATE_NOOP("Question", "Tell real logs from those that Raft cannot produce."),
            kLogsTopic},
    KindRow{"committed", makeCommittedEntriesCase,
            QT_TRANSLATE_NOOP("Question", "What is safe to apply?"),
            QT_TRANSLATE_NOOP("Question", "Find the last entry that every future leader has."),
            kCommitmentTopic},
    KindRow{"can-be-lost", makeCanBeLostCase,
            QT_TRANSLATE_NOOP("Question", "Can this entry be lost?"),
            QT_TRANSLATE_NOOP("Question", "Decide what can still happen to one entry."),
            kCommitmentTopic},
    KindRow{"tolerance", makeFaultToleranceCase,
            QT_TRANSLATE_NOOP("Question", "Does the cluster still commit?"),
            QT_TRANSLATE_NOOP("Question",
                              "Count majorities with crashes, partitions and changing members."),
            kFailuresTopic},
    KindRow{"stale-read", makeStaleReadCase,
            QT_TRANSLATE_NOOP("Question", "May the leader answer?"),
            QT_TRANSLATE_NOOP("Question", "Decide whether a read could return an old value."),
            kFailuresTopic},
    KindRow{"forgets", makeLostVariableCase, QT_TRANSLATE_NOOP("Question", "Is it safe to forget?"),
            QT_TRANSLATE_NOOP("Question", "Decide what a server has to keep on its disk."),
            kFailuresTopic},
};

QString translatedQuestionText(const char *text)
{
    return QCoreApplication::translate("Question", text);
}

} // namespace

QString difficultyId(Grade grade)
{
    return QLatin1StringView(valueForDifficulty(grade, "easy", "medium", "hard"));
}

std::optional<Grade> difficultyFromId(const QString &id)
{
    for (const Grade grade : {Grade::Easy, Grade::Medium, Grade::Hard})
        if (id == difficultyId(grade))
            return grade;
    return std::nullopt;
}

QString difficultyTitle(Grade grade)
{
    return translatedQuestionText(valueForDifficulty(grade, QT_TRANSLATE_NOOP("Question", "Easy"),
                                                     QT_TRANSLATE_NOOP("Question", "Medium"),
                                                     QT_TRANSLATE_NOOP("Question", "Hard")));
}

std::vector<QuestionKind> questionKinds()
{
    std::vector<QuestionKind> kinds;
    kinds.reserve(kKindRows.size());
    for (const KindRow &row : kKindRows)
        kinds.push_back({QLatin1StringView(row.id), translatedQuestionText(row.title),
                         translatedQuestionText(row.about), translatedQuestionText(row.topic)});
    return kinds;
}

QStringList questionKindIds()
{
    QStringList ids;
    for (const KindRow &row : kKindRows)
        ids << QLatin1StringView(row.id);
    return ids;
}

Question makeQuestion(const QString &kind, Grade grade, std::uint64_t seed)
{
    const qsizetype place = questionKindIds().indexOf(kind);
    FLOTILLA_INVARIANT(place >= 0, "the caller checks the kind");
    const KindRow &row = kKindRows[static_cast<std::size_t>(place)];
    Dice dice(hashOf(seed, hashOf(std::string_view(row.id)), grade));
    Question question;
    question.kind = kind;
    question.grade = grade;
    question.seed = seed;
    question.title = translatedQuestionText(row.title);
    question.questionCase = row.make(dice, grade);
    question.questionCase->fillQuestion(question);
    Log &committed = question.view.history.committed;
    for (const ServerView &server : question.view.servers)
        if (server.status.commitIndex > committed.lastIndex())
            committed = server.log.prefix(server.status.commitIndex);
    return question;
}

Feedback judge(const Question &question, const Answer &answer)
{
    FLOTILLA_INVARIANT(isComplete(question, answer), "only a complete answer is judged");
    Feedback feedback = question.questionCase->feedbackFor(question, answer);
    feedback.isRight = answer == question.right;
    if (feedback.isRight) {
        feedback.verdict = translatedQuestionText(QT_TRANSLATE_NOOP("Question", "Right."));
        feedback.retryHint.clear();
    }
    return feedback;
}

Feedback solution(const Question &question)
{
    Feedback feedback = judge(question, question.right);
    feedback.verdict = translatedQuestionText(QT_TRANSLATE_NOOP("Question", "The answer: %1"))
                           .arg(answerWords(question, question.right));
    return feedback;
}

QString historyScenarioOf(const Question &question)
{
    return question.questionCase->historyScenario(question);
}

} // namespace flotilla::practice
