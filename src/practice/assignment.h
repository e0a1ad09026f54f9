#pragma once

#include "core/result.h"
#include "practice/assigned_lesson.h"
#include "practice/puzzle.h"
#include "practice/question.h"

#include <QByteArray>
#include <QString>
#include <QStringList>

#include <cstdint>
#include <map>
#include <memory>
#include <variant>
#include <vector>

namespace flotilla::practice {

/// The arguments of makeQuestion().
struct QuestionTask {
    QString kind;
    Grade grade = Grade::Medium;
    std::uint64_t seed = 0;
    bool hasSameSeedForAll = false; ///< all students get this seed
};
/// A question about the teacher's own logs.
struct SituationTask {
    std::shared_ptr<const Question> question;
    std::uint64_t hash = 0; ///< of the logs and of what is asked
};
/// One decision of makeRolePlayQuiz().
struct RolePlayTask {
    std::size_t index = 0; ///< in the run, from 0
    std::uint64_t seed = 0;
    bool hasSameSeedForAll = false;
};
/// One question of a lesson.
struct PredictionTask {
    std::shared_ptr<const AssignedLesson> lesson;
    std::size_t index = 0; ///< in its predictions

    [[nodiscard]] const Prediction &prediction() const { return lesson->predictions[index]; }
};
/// A built-in level, or the teacher's own, which has no id.
struct PuzzleTask {
    std::shared_ptr<const Puzzle> puzzle;
};

/// One thing to answer or to solve.
struct Task {
    std::variant<QuestionTask, SituationTask, RolePlayTask, PredictionTask, PuzzleTask> content;
    int points = 1;

    /// Returns a word for tables, the same in every language: "electable", "split-vote", "role".
    [[nodiscard]] QString id() const;
    /// Returns what a student sees in the list of tasks.
    [[nodiscard]] QString title() const;
    /// True if all students get the same case.
    [[nodiscard]] bool isSameForAllStudents() const;
    [[nodiscard]] bool isPuzzle() const { return std::holds_alternative<PuzzleTask>(content); }
};

/// The hints of puzzles. They are counted in any case.
enum class HintPolicy {
    CostPoints, ///< each takes a point from its puzzle
    Free,
    Off,
};

inline constexpr std::size_t kMostTasks = 100;
inline constexpr qsizetype kMostStudentNameChars = 100;
inline constexpr qint64 kMostAssignmentBytes = qint64{256} * 1024;

/// What a teacher asks of a class; resources/docs/class.md describes its file.
struct Assignment {
    QString title; ///< plain text
    std::uint64_t seed = 1;
    HintPolicy hints = HintPolicy::CostPoints;
    std::vector<Task> tasks; ///< in the order of the file; only fixed seeds are set
    /// For each of kLogParserEditions: the tasks about own logs as it reads them, by their places.
    std::vector<std::map<std::size_t, SituationTask>> situationTasksByEdition = {};
    QStringList warnings = {}; ///< about how logs were read, each with file and line

    /// Reads a file in any encoding of Unicode. An error names the file and the line.
    [[nodiscard]] static Result<Assignment> read(const QString &fileName, const QByteArray &bytes);
    [[nodiscard]] static Result<Assignment> load(const QString &fileName);

    /// Returns twelve hexadecimal digits that depend on title, seed and tasks, but not on points and
    /// hints.
    [[nodiscard]] QString id() const;
    /// Returns this assignment, and then the others that released versions have made of its file.
    [[nodiscard]] std::vector<Assignment> parserEditionVariants() const;
    /// Returns the tasks with the seeds of one student.
    [[nodiscard]] std::vector<Task> tasksForStudent(const QString &student) const;
    /// Returns the points of all tasks.
    [[nodiscard]] int points() const;
};

/// Returns what identifies a student: the name without case, spaces and differences of Unicode forms.
[[nodiscard]] QString normalizedStudentName(const QString &name);
/// Returns why a name cannot be used, in the user's language; "" if it can.
[[nodiscard]] QString studentNameError(const QString &name);

} // namespace flotilla::practice
