#include "practice/coursework.h"

#include "core/hash.h"
#include "practice/answer.h"
#include "practice/kept_work.h"

#include <QCoreApplication>
#include <QDateTime>

#include <algorithm>
#include <limits>
#include <utility>

namespace flotilla::practice {

namespace {

constexpr QLatin1StringView kAnswerKeyPart("/answer/");
constexpr QLatin1StringView kHintKeyPart("/hints/");

QString taskItemKey(const QString &work, QLatin1StringView items, std::size_t task)
{
    return work + items + QString::number(task + 1);
}

QString storageKeyPrefixOf(const QString &assignment, const QString &student)
{
    const std::string key = normalizedStudentName(student).toStdString();
    return QStringLiteral("assignments/%1/%2")
        .arg(assignment, QString::number(hashOf(std::string_view(key)), 16));
}

/// Finds the variant of `assignment` that `student` has been working on. Of the
/// parserEditionVariants(), returns the one with the most items stored for this student. Returns
/// `assignment` itself if nothing is stored.
Assignment editionStartedBy(const Assignment &assignment, const QString &student)
{
    const std::vector<Assignment> editions = assignment.parserEditionVariants();
    return *std::ranges::max_element(editions, {}, [&student](const Assignment &edition) {
        return KeptWork::instance().items(storageKeyPrefixOf(edition.id(), student)).size();
    });
}

class TaskQuiz : public Quiz {
    Q_DECLARE_TR_FUNCTIONS(flotilla::Round)

public:
    TaskQuiz(std::shared_ptr<Coursework> work, std::size_t task)
        : m_work(std::move(work)), m_taskIndex(task)
    {
        if (const auto *role = std::get_if<RolePlayTask>(&m_work->tasks()[m_taskIndex].content))
            m_rolePlayQuiz = makeRolePlayQuiz(role->seed);
    }

    [[nodiscard]] QString title() const override
    {
        const QString place = tr("%1 · task %2 of %3")
                                  .arg(m_work->assignment().title, QString::number(m_taskIndex + 1),
                                       QString::number(m_work->tasks().size()));
        return m_work->marks()[m_taskIndex].isAnswered
                   ? tr("%1 · your first answer counts").arg(place)
                   : place;
    }
    [[nodiscard]] std::size_t size() const override { return 1; }
    [[nodiscard]] Question selectQuestion(std::size_t /*place*/) override
    {
        const auto &content = m_work->tasks()[m_taskIndex].content;
        if (const auto *role = std::get_if<RolePlayTask>(&content))
            return m_rolePlayQuiz->selectQuestion(role->index % m_rolePlayQuiz->size());
        if (const auto *own = std::get_if<SituationTask>(&content))
            return *own->question;
        const auto &task = std::get<QuestionTask>(content);
        return makeQuestion(task.kind, task.grade, task.seed);
    }
    [[nodiscard]] Feedback judge(const Question &question, const Answer &answer) const override
    {
        return m_rolePlayQuiz ? m_rolePlayQuiz->judge(question, answer)
                              : Quiz::judge(question, answer);
    }
    [[nodiscard]] Feedback solution(const Question &question) const override
    {
        return m_rolePlayQuiz ? m_rolePlayQuiz->solution(question) : Quiz::solution(question);
    }
    [[nodiscard]] QString computeFeedbackScenario(const Answer &answer) const override
    {
        return m_rolePlayQuiz ? m_rolePlayQuiz->computeFeedbackScenario(answer) : QString();
    }
    [[nodiscard]] Duration simulatedLeadInDuration() const override
    {
        return m_rolePlayQuiz ? m_rolePlayQuiz->simulatedLeadInDuration() : Duration{};
    }
    [[nodiscard]] ClusterView leadInViewAt(double share) const override
    {
        return m_rolePlayQuiz->leadInViewAt(share);
    }
    void recordAnswer(const Question &question, const Answer &answer, bool isRight) override
    {
        m_work->answer(m_taskIndex, serializeAnswer(question, answer), isRight);
    }

private:
    std::shared_ptr<Coursework> m_work;
    std::size_t m_taskIndex;
    std::unique_ptr<Quiz> m_rolePlayQuiz; ///< Null unless the task is a decision of "You are S2".
};

} // namespace

Coursework::Coursework(const Assignment &assignment, const QString &student)
    : m_assignment(editionStartedBy(assignment, student)),
      m_tasks(m_assignment.tasksForStudent(student)), m_handIn{m_assignment.id(), student, {}},
      m_marks(m_tasks.size())
{
    reloadFromKeptWork();
}

void Coursework::reloadFromKeptWork()
{
    HandIn kept{m_handIn.assignment, m_handIn.student, {}};
    const KeptWork::Items items = KeptWork::instance().items(storageKeyPrefix());
    for (std::size_t task = 0; task < m_tasks.size(); ++task) {
        if (const QString key = taskItemKey(storageKeyPrefix(), kAnswerKeyPart, task);
            items.contains(key))
            kept.answers[task] = items[key].text;
        if (const QString key = taskItemKey(storageKeyPrefix(), kHintKeyPart, task);
            items.contains(key))
            kept.hints[task] = static_cast<int>(items[key].rank);
    }
    if (kept == m_handIn)
        return;
    if (auto marks = markHandIn(m_assignment, kept)) {
        m_handIn = std::move(kept);
        m_marks = *std::move(marks);
    }
}

QString Coursework::storageKeyPrefix() const
{
    return storageKeyPrefixOf(m_handIn.assignment, m_handIn.student);
}

void Coursework::answer(std::size_t task, const QString &text, bool isRight)
{
    reloadFromKeptWork();
    // Two windows may each store an answer to this task, and KeptWork keeps the one with the higher
    // rank. Use the negated time as the rank, so that the earliest answer wins.
    if (!m_marks[task].isAnswered)
        storeAnswer(task, text, isRight, -QDateTime::currentMSecsSinceEpoch());
}

void Coursework::recordPrediction(const QString &lesson, int number,
                                  std::optional<std::size_t> option)
{
    for (std::size_t task = 0; task < m_tasks.size(); ++task) {
        const auto *asked = std::get_if<PredictionTask>(&m_tasks[task].content);
        if (asked != nullptr && asked->lesson->script.fileName == lesson
            && static_cast<int>(asked->index) + 1 == number)
            answer(task, option ? QString::number(*option + 1) : QString(kSkippedAnswer),
                   option
                       && std::ranges::contains(asked->prediction().rightOptionIndexes, *option));
    }
}

void Coursework::recordPuzzleSolution(std::size_t task, const std::vector<search::Move> &moves)
{
    reloadFromKeptWork();
    const auto count = static_cast<int>(moves.size());
    if (m_marks[task].isRight && count >= m_marks[task].moves)
        return;
    m_marks[task].moves = count;
    storeAnswer(task, serializePuzzleMoves(moves), true, -count);
}

void Coursework::recordHintTaken(std::size_t task)
{
    reloadFromKeptWork();
    m_handIn.hints[task] = ++m_marks[task].hints;
    KeptWork::instance().putUnlessOutranked(taskItemKey(storageKeyPrefix(), kHintKeyPart, task),
                                            {m_marks[task].hints});
    updatePointsAndSave(task);
}

void Coursework::storeAnswer(std::size_t task, const QString &text, bool isRight, qint64 rank)
{
    KeptWork::instance().putUnlessOutranked(taskItemKey(storageKeyPrefix(), kAnswerKeyPart, task),
                                            {rank, text});
    m_handIn.answers[task] = text;
    m_marks[task].isAnswered = true;
    m_marks[task].isRight = isRight;
    updatePointsAndSave(task);
}

void Coursework::updatePointsAndSave(std::size_t task)
{
    TaskMark &mark = m_marks[task];
    mark.points = mark.isRight ? pointsAfterHints(m_assignment, m_tasks[task], mark.hints) : 0;
    KeptWork::instance().store();
}

bool importLegacyHandIn(const QString &key, const QByteArray &text)
{
    const auto read = HandIn::read(text);
    if (read.empty() || !read.front())
        return false;
    // Import an answer only if the task has none yet: without a timestamp, it is unknown which
    // answer came first. Give it the lowest rank in KeptWork, so that a shorter solution of a
    // puzzle can replace it later.
    for (const auto &[task, answer] : read.front()->answers)
        if (const QString item = taskItemKey(key, kAnswerKeyPart, task);
            !KeptWork::instance().item(item))
            KeptWork::instance().putUnlessOutranked(item,
                                                    {std::numeric_limits<qint64>::min(), answer});
    for (const auto &[task, count] : read.front()->hints)
        KeptWork::instance().putUnlessOutranked(taskItemKey(key, kHintKeyPart, task), {count});
    return true;
}

std::unique_ptr<Quiz> makeTaskQuiz(std::shared_ptr<Coursework> work, std::size_t task)
{
    return std::make_unique<TaskQuiz>(std::move(work), task);
}

} // namespace flotilla::practice
