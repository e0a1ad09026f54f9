#include "practice/assignment.h"

#include "core/hash.h"

#include <QCoreApplication>

#include <algorithm>
#include <utility>

namespace flotilla::practice {

namespace {

class AssignmentText {
    Q_DECLARE_TR_FUNCTIONS(AssignmentReader)
};

std::uint64_t hashOfText(const QString &text)
{
    return hashOf(std::string_view(text.toStdString()));
}

std::uint64_t hashWithTask(std::uint64_t hash, const Task &task)
{
    const std::uint64_t id = hashOfText(task.id());
    return std::visit(
        Overload{[&](const QuestionTask &asked) {
                     return asked.hasSameSeedForAll ? hashOf(hash, id, asked.grade, asked.seed)
                                                    : hashOf(hash, id, asked.grade);
                 },
                 [&](const SituationTask &own) { return hashOf(hash, id, own.hash); },
                 [&](const RolePlayTask &role) {
                     return hashOf(hash, id, role.index, role.hasSameSeedForAll, role.seed);
                 },
                 [&](const PredictionTask &asked) {
                     return hashOf(hash, id, hashOfText(asked.lesson->identity), asked.index);
                 },
                 [&](const PuzzleTask &level) {
                     return level.puzzle->id.isEmpty()
                                ? hashOf(hash, id, hashOfText(level.puzzle->source))
                                : hashOf(hash, id);
                 }},
        task.content);
}

std::uint64_t hashOfAssignment(const Assignment &assignment)
{
    std::uint64_t hash =
        hashOf(assignment.seed, hashOfText(normalizedStudentName(assignment.title)));
    for (const Task &task : assignment.tasks)
        hash = hashWithTask(hash, task);
    return hash;
}

} // namespace

QString Task::id() const
{
    return std::visit(Overload{[](const QuestionTask &asked) { return asked.kind; },
                               [](const SituationTask &own) { return own.question->kind; },
                               [](const RolePlayTask &) { return QStringLiteral("role"); },
                               [](const PredictionTask &) { return QStringLiteral("lesson"); },
                               [](const PuzzleTask &level) {
                                   return level.puzzle->id.isEmpty() ? QStringLiteral("puzzle")
                                                                     : level.puzzle->id;
                               }},
                      content);
}

QString Task::title() const
{
    return std::visit(
        Overload{[](const QuestionTask &asked) {
                     const std::vector<QuestionKind> kinds = questionKinds();
                     return std::ranges::find(kinds, asked.kind, &QuestionKind::id)->title;
                 },
                 [](const SituationTask &own) { return own.question->title; },
                 [](const RolePlayTask &role) {
                     return AssignmentText::tr("You are S2: decision %1").arg(role.index + 1);
                 },
                 [](const PredictionTask &asked) {
                     return AssignmentText::tr("Lesson “%1”: prediction %2")
                         .arg(asked.lesson->title, QString::number(asked.index + 1));
                 },
                 [](const PuzzleTask &level) {
                     return AssignmentText::tr("Puzzle: %1").arg(level.puzzle->title);
                 }},
        content);
}

bool Task::isSameForAllStudents() const
{
    return std::visit(Overload{[](const QuestionTask &asked) { return asked.hasSameSeedForAll; },
                               [](const RolePlayTask &role) { return role.hasSameSeedForAll; },
                               [](const auto &) { return true; }},
                      content);
}

QString Assignment::id() const
{
    return QStringLiteral("%1").arg(hashOfAssignment(*this) >> 16, 12, 16, QChar(u'0'));
}

std::vector<Assignment> Assignment::parserEditionVariants() const
{
    std::vector<Assignment> all{*this};
    const auto add = [&all](const Assignment &variant) {
        if (!std::ranges::contains(all, variant.id(), &Assignment::id))
            all.push_back(variant);
    };
    Assignment earlier = *this;
    for (const auto &[place, task] : earlierLessonTasks)
        earlier.tasks[place].content = task;
    add(earlier);
    for (const auto &own : situationTasksByEdition) {
        Assignment edition = earlier;
        for (const auto &[place, task] : own)
            edition.tasks[place].content = task;
        add(edition);
    }
    return all;
}

std::vector<Task> Assignment::tasksForStudent(const QString &student) const
{
    constexpr std::uint64_t kSeeds = 1'000'000'000; // Keeps the seeds short enough to type.
    const std::uint64_t hash =
        hashOf(hashOfAssignment(*this), hashOfText(normalizedStudentName(student)));
    std::vector<Task> own = tasks;
    for (std::size_t index = 0; index < own.size(); ++index) {
        if (own[index].isSameForAllStudents())
            continue;
        // A `role` line in the assignment file creates several tasks. They get the same seed, so
        // that they ask about decisions in the same simulated run.
        if (auto *role = std::get_if<RolePlayTask>(&own[index].content))
            role->seed = combine(hash, index - role->index) % kSeeds;
        else
            std::get<QuestionTask>(own[index].content).seed = combine(hash, index) % kSeeds;
    }
    return own;
}

int Assignment::points() const
{
    int sum = 0;
    for (const Task &task : tasks)
        sum += task.points;
    return sum;
}

QString normalizedStudentName(const QString &name)
{
    QString key = name.normalized(QString::NormalizationForm_KC).toCaseFolded();
    key.removeIf([](QChar c) { return c.isSpace() || c.category() == QChar::Other_Format; });
    return key;
}

QString studentNameError(const QString &name)
{
    if (normalizedStudentName(name).isEmpty())
        return AssignmentText::tr("The name is empty. Enter a name or a student number.");
    if (name.size() > kMostStudentNameChars)
        return AssignmentText::tr("A name can have at most %1 characters.")
            .arg(kMostStudentNameChars);
    return {};
}

} // namespace flotilla::practice
