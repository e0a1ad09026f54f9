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
#include <optional>
#include <variant>
#include <vector>

namespace flotilla::practice {

/// A task that asks a generated question. Holds the arguments for makeQuestion().
struct QuestionTask {
    QString kind;
    Grade grade = Grade::Medium;
    std::uint64_t seed = 0;
    bool hasSameSeedForAll =
        false; ///< True if all students get `seed` instead of a seed of their own.
};
/// A task that asks a question about logs that the teacher has written.
struct SituationTask {
    std::shared_ptr<const Question> question;
    std::uint64_t hash = 0; ///< A hash of the logs and of the entry that the question is about.
};
/// A task that asks for one decision of the role-play quiz "You are S2".
struct RolePlayTask {
    /// The index of the decision in the quiz, from 0. It wraps around if the quiz is shorter.
    std::size_t index = 0;
    std::uint64_t seed = 0;
    bool hasSameSeedForAll = false;
};
/// A task that asks for one prediction in a lesson.
struct PredictionTask {
    std::shared_ptr<const AssignedLesson> lesson;
    std::size_t index = 0; ///< An index into the lesson's `predictions`.

    [[nodiscard]] const Prediction &prediction() const { return lesson->predictions[index]; }
};
/// A task to solve a puzzle: a built-in level, or the teacher's own level, whose id is empty.
struct PuzzleTask {
    std::shared_ptr<const Puzzle> puzzle;
};

/// One task of an assignment, and the points that it is worth.
struct Task {
    std::variant<QuestionTask, SituationTask, RolePlayTask, PredictionTask, PuzzleTask> content;
    int points = 1;

    /// Returns the task's untranslated name for grade tables, such as "electable", "split-vote" or
    /// "role".
    [[nodiscard]] QString id() const;
    /// Returns the title that a student sees in the list of tasks.
    [[nodiscard]] QString title() const;
    /// True if the task is identical for all students, and not generated from a per-student seed.
    [[nodiscard]] bool isSameForAllStudents() const;
    [[nodiscard]] bool isPuzzle() const { return std::holds_alternative<PuzzleTask>(content); }
};

/// Determines whether puzzles offer hints, and what a hint costs. The hints that a student takes
/// are counted even if they are free.
enum class HintPolicy {
    CostPoints, ///< Each hint deducts one point from the puzzle's score, down to 0.
    Free,
    Off,
};

inline constexpr std::size_t kMostTasks = 100;
inline constexpr qsizetype kMostStudentNameChars = 100;
inline constexpr qint64 kMostAssignmentBytes = qint64{256} * 1024;

/// A set of tasks that a teacher gives to a class. resources/docs/class.md has the file format.
struct Assignment {
    QString title; ///< Must be shown as plain text, not as markup.
    std::uint64_t seed = 1;
    HintPolicy hints = HintPolicy::CostPoints;
    /// The tasks in file order. Per-student seeds are not set here; see tasksForStudent().
    std::vector<Task> tasks;
    /// The situation tasks as each version of the log parser reads them, with one map per element
    /// of kLogParserEditions. A map is keyed by index in `tasks`, and omits the tasks for which its
    /// parser yields no question. The vector is empty if there is no situation task.
    std::vector<std::map<std::size_t, SituationTask>> situationTasksByEdition = {};
    /// Warnings that the teacher's logs may have been misread, each with file name and line.
    QStringList warnings = {};
    /// The tasks of the teacher's own lessons as releases up to 0.14.0 have read them, with
    /// kUncorrectedDefaults. The map is keyed by index in `tasks`.
    std::map<std::size_t, PredictionTask> earlierLessonTasks = {};
    /// If an own lesson or puzzle fails when it is played alone, the first such error. `tasks` then
    /// has its earlier reading, so that students can continue and be graded.
    std::optional<Error> errorWhenPlayedAlone = {};

    /// Parses the contents of an assignment file, which must be Unicode text. An error names the
    /// file and, where there is one, the faulty line or the line that opens the faulty block.
    [[nodiscard]] static Result<Assignment> read(const QString &fileName, const QByteArray &bytes);
    [[nodiscard]] static Result<Assignment> load(const QString &fileName);

    /// Returns a hash of the title, the seed and the tasks, as twelve hexadecimal digits. A teacher
    /// can change the points, the hint policy or the wording of a situation task without changing
    /// the id. Letter case and spaces in the title are ignored.
    [[nodiscard]] QString id() const;
    /// Returns this assignment, followed by the variants that students with another release may
    /// have seen. A variant has the earlierLessonTasks, and one LogParserEdition has read the
    /// teacher's logs. A task stays unchanged if that parser yields no question for it. No two
    /// results have the same id().
    [[nodiscard]] std::vector<Assignment> parserEditionVariants() const;
    /// Returns the tasks for `student`, with the per-student seeds derived from the name.
    [[nodiscard]] std::vector<Task> tasksForStudent(const QString &student) const;
    /// Returns the sum of the points of all tasks.
    [[nodiscard]] int points() const;
};

/// Returns the key that identifies a student: `name` Unicode-normalized, case-folded, and without
/// whitespace or format characters such as the zero-width space.
[[nodiscard]] QString normalizedStudentName(const QString &name);
/// Returns a translated error message if `name` is not a valid student name, and otherwise "".
[[nodiscard]] QString studentNameError(const QString &name);

} // namespace flotilla::practice
