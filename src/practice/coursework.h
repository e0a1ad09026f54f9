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

/// One student's work on an assignment. The answers that count are stored in KeptWork at once.
class Coursework {
public:
    /// Starts or resumes the work of `student`, whose name must pass studentNameError(). The
    /// student may have begun with an earlier release, which parsed the assignment differently. So
    /// the constructor picks the variant of the assignment for which the student has the most
    /// stored work; see Assignment::parserEditionVariants().
    Coursework(const Assignment &assignment, const QString &student);

    [[nodiscard]] const Assignment &assignment() const { return m_assignment; }
    [[nodiscard]] const std::vector<Task> &tasks() const { return m_tasks; }
    /// Returns one mark per task. The points follow the same rules as in the teacher's
    /// `flotilla-cli grade`.
    [[nodiscard]] const std::vector<TaskMark> &marks() const { return m_marks; }
    [[nodiscard]] const HandIn &handIn() const { return m_handIn; }

    /// Reloads the answers and hint counts from KeptWork, to include those from other windows.
    /// Changes nothing if a stored answer does not fit its task.
    void reloadFromKeptWork();
    /// Records the answer to a question, unless the task was already answered.
    void answer(std::size_t task, const QString &text, bool isRight);
    /// Records the chosen `option` (from 0) for prediction `number` (from 1) of the lesson whose
    /// file name is `lesson`. An empty `option` means that the student skipped the prediction.
    /// Records nothing if the prediction is not a task or was already answered.
    void recordPrediction(const QString &lesson, int number, std::optional<std::size_t> option);
    /// Records the solution of a puzzle, unless an earlier solution is at least as short.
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

/// Imports work that an earlier release stored in the settings, as `text` under `key`. The answers
/// and hint counts of the first hand-in in `text` go into KeptWork; call KeptWork::store() to save
/// them. No existing answer is replaced, and no hint count is lowered. Returns false if that
/// hand-in is missing or damaged.
bool importLegacyHandIn(const QString &key, const QByteArray &text);

/// Returns a quiz that asks the single task with index `task`. The task must not be a puzzle or a
/// prediction.
[[nodiscard]] std::unique_ptr<Quiz> makeTaskQuiz(std::shared_ptr<Coursework> work,
                                                 std::size_t task);

} // namespace flotilla::practice
