#include "practice/marks.h"

#include "practice/answer.h"
#include "practice/quiz.h"
#include "sim/exhaustive/move_stepper.h"

#include <algorithm>
#include <map>
#include <memory>
#include <optional>

namespace flotilla::practice {

namespace {

QString insteadOfText(const QString &given, const QString &right)
{
    return QStringLiteral("\"%1\" instead of \"%2\"").arg(given, right);
}

/// Describes how the `given` picks differ from the `right` ones. The text avoids specific servers
/// and indexes, because those differ between students. An option's id may still name a server.
QString mistakeInPart(const QuestionPart &part, const Picks &given, const Picks &right)
{
    if (part.allowsMultiplePicks()) {
        const QString thing = QLatin1StringView(
            part.inputType == QuestionPart::InputType::Servers ? "a server" : "an entry");
        if (std::ranges::includes(given, right))
            return thing + QStringLiteral(" too many");
        return thing
               + QLatin1StringView(std::ranges::includes(right, given)
                                       ? " missing"
                                       : " too many, and another one missing");
    }
    if (part.inputType == QuestionPart::InputType::Server)
        return QStringLiteral("another server");
    const unsigned one = *given.begin();
    const unsigned other = *right.begin();
    if (part.inputType == QuestionPart::InputType::Option
        && !part.options[one].id.front().isDigit())
        return insteadOfText(part.options[one].id, part.options[other].id);
    return QLatin1StringView(one > other ? "too high" : "too low");
}

/// Grades the answers of one student. The functions return std::nullopt if the text is not a
/// possible answer to the task.
class TaskGrader {
public:
    [[nodiscard]] std::optional<TaskMark> mark(const Task &task, const QString &text)
    {
        m_isSameForAllStudents = task.isSameForAllStudents();
        return std::visit([&](const auto &content) { return this->markOf(content, text); },
                          task.content);
    }

private:
    [[nodiscard]] std::optional<TaskMark> markOf(const Question &question, const QString &text,
                                                 const Quiz *judgingQuiz = nullptr) const
    {
        const std::optional<Answer> answer = parseAnswerText(question, text);
        if (!answer)
            return std::nullopt;
        TaskMark mark{true, judgingQuiz ? judgingQuiz->judge(question, *answer).isRight
                                        : *answer == question.right};
        for (std::size_t part = 0; part < question.parts.size() && !mark.isRight; ++part) {
            const Picks &given = answer->parts[part];
            const Picks &right = question.right.parts[part];
            if (given == right)
                continue;
            mark.mistake = m_isSameForAllStudents
                               ? insteadOfText(pickWords(question, part, given),
                                               pickWords(question, part, right))
                               : mistakeInPart(question.parts[part], given, right);
            if (question.parts.size() > 1)
                mark.mistake.prepend(question.parts[part].id + QStringLiteral(": "));
            break;
        }
        return mark;
    }

    [[nodiscard]] std::optional<TaskMark> markOf(const QuestionTask &task,
                                                 const QString &text) const
    {
        return markOf(makeQuestion(task.kind, task.grade, task.seed), text);
    }

    [[nodiscard]] std::optional<TaskMark> markOf(const SituationTask &task,
                                                 const QString &text) const
    {
        return markOf(*task.question, text);
    }

    [[nodiscard]] std::optional<TaskMark> markOf(const RolePlayTask &task, const QString &text)
    {
        std::unique_ptr<Quiz> &run = m_rolePlayQuizzesBySeed[task.seed];
        if (!run)
            run = makeRolePlayQuiz(task.seed);
        return markOf(run->selectQuestion(task.index % run->size()), text, run.get());
    }

    [[nodiscard]] static std::optional<TaskMark> markOf(const PredictionTask &task,
                                                        const QString &text)
    {
        const Prediction &asked = task.prediction();
        if (text == kSkippedAnswer)
            return TaskMark{.isAnswered = true, .mistake = text};
        const int option = text.toInt() - 1;
        if (option < 0 || option >= asked.options.size())
            return std::nullopt;
        TaskMark mark{true, std::ranges::contains(asked.rightOptionIndexes,
                                                  static_cast<std::size_t>(option))};
        if (!mark.isRight)
            mark.mistake = insteadOfText(asked.options[option], asked.rightOptionsWords());
        return mark;
    }

    [[nodiscard]] static std::optional<TaskMark> markOf(const PuzzleTask &task, const QString &text)
    {
        search::MoveStepper walk(task.puzzle->problem);
        for (const QString &wanted : text.split(u',', Qt::SkipEmptyParts)) {
            const std::vector<search::Move> moves = walk.possibleMoves();
            const auto move = std::ranges::find_if(moves, [&](const search::Move &one) {
                return serializePuzzleMoves({one}) == wanted;
            });
            if (move == moves.end() || !walk.play(*move))
                return std::nullopt;
        }
        const bool isSolved = walk.isAtGoal();
        return TaskMark{true, isSolved, 0,
                        isSolved ? static_cast<int>(walk.playedMoves().size()) : 0};
    }

    bool m_isSameForAllStudents = false;
    /// Caches the "You are S2" quizzes, because several tasks share one run.
    std::map<std::uint64_t, std::unique_ptr<Quiz>> m_rolePlayQuizzesBySeed;
};

} // namespace

Result<std::vector<TaskMark>> markHandIn(const Assignment &assignment, const HandIn &handIn)
{
    const std::vector<Task> tasks = assignment.tasksForStudent(handIn.student);
    std::vector<TaskMark> marks(tasks.size());
    TaskGrader marker;
    for (const auto &[task, text] : handIn.answers) {
        const std::optional<TaskMark> mark =
            task < tasks.size() ? marker.mark(tasks[task], text) : std::nullopt;
        if (!mark)
            return Error{"its answer " + std::to_string(task + 1)
                             + " does not fit this student's task; ask for the file again",
                         Fault::BadInput};
        marks[task] = *mark;
    }
    for (std::size_t task = 0; task < tasks.size(); ++task) {
        TaskMark &mark = marks[task];
        mark.hints = handIn.hints.contains(task) ? handIn.hints.at(task) : 0;
        mark.points = mark.isRight ? pointsAfterHints(assignment, tasks[task], mark.hints) : 0;
    }
    return marks;
}

int pointsAfterHints(const Assignment &assignment, const Task &task, int hints)
{
    return std::max(0, task.points - (assignment.hints == HintPolicy::Free ? 0 : hints));
}

int totalPoints(const std::vector<TaskMark> &marks)
{
    int sum = 0;
    for (const TaskMark &mark : marks)
        sum += mark.points;
    return sum;
}

} // namespace flotilla::practice
