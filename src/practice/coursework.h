#pragma once

#include "practice/assignment.h"
#include "practice/hand_in.h"
#include "practice/marks.h"
#include "practice/quiz.h"

#include <cstddef>
#include <memory>
#include <optional>
#include <vector>

namespace flotilla::practice {

/// One student's work on an assignment. Every answer is stored in KeptWork at once.
class Coursework {
public:
    /// Continues the work that is kept under this name, in the edition in which it was begun.
    /// student: passes studentNameError().
    Coursework(const Assignment &assignment, const QString &student);

    [[nodiscard]] const Assignment &assignment() const { return m_assignment; }
    [[nodiscard]] const std::vector<Task> &tasks() const { return m_tasks; }
    /// Returns the marks that the teacher's `grade` will give, by task.
    [[nodiscard]] const std::vector<TaskMark> &marks() const { return m_marks; }
    [[nodiscard]] const HandIn &handIn() const { return m_handIn; }

    /// Adds the work of other windows.
    void reloadFromKeptWork();
    /// Keeps the answer to a question, unless there is an earlier one.
    void answer(std::size_t task, const QString &text, bool isRight);
    /// Keeps a prediction in the lesson of a file name, unless there is an earlier one or the lesson
    /// is no task. number: of its question, from 1. option: nothing if it was skipped.
    void recordPrediction(const QString &lesson, int number, std::optional<std::size_t> option);
    /// Keeps the solution of a puzzle, unless there is one that is no longer.
    void recordPuzzleSolution(std::size_t task, const std::vector<search::Move> &moves);
    void recordHintTaken(std::size_t task);

private:
    [[nodiscard]] QString storageKeyPrefix() const;
    void storeAnswer(std::size_t task, const QString &text, bool isRight, qint64 rank);
    void updatePointsAndSave(std::size_t task);

    Assignment m_assignment;
    std::vector<Task> m_tasks;
    HandIn m_handIn;
    std::vector<TaskMark> m_marks;
};

/// Offers the answers of a hand-in that the settings have under `key`. Returns false if it is damaged.
bool importLegacyHandIn(const QString &key, const QByteArray &text);

/// Returns the quiz of one task, which is neither a puzzle nor a prediction.
[[nodiscard]] std::unique_ptr<Quiz> makeTaskQuiz(std::shared_ptr<Coursework> work,
                                                 std::size_t task);

} // namespace flotilla::practice
