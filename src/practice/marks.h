#pragma once

#include "practice/assignment.h"
#include "practice/hand_in.h"

#include <QString>

#include <vector>

namespace flotilla::practice {

/// The grading result of one task for one student.
struct TaskMark {
    bool isAnswered = false;
    bool isRight = false;
    int points = 0;
    int moves = 0; ///< The number of moves in the solution of a puzzle; otherwise 0.
    int hints = 0;
    /// Describes a wrong answer; empty if there is nothing to describe. If students get different
    /// questions, the text is usually generic, such as "a server too many". Equal mistakes can thus
    /// be counted across a class.
    QString mistake = {};
};

/// Checks the answers of `handIn`, and returns one mark per task. Returns an error if an answer
/// does not fit the student's task.
[[nodiscard]] Result<std::vector<TaskMark>> markHandIn(const Assignment &assignment,
                                                       const HandIn &handIn);
/// Returns the points for solving `task` after taking `hints` hints. Never negative.
[[nodiscard]] int pointsAfterHints(const Assignment &assignment, const Task &task, int hints);
[[nodiscard]] int totalPoints(const std::vector<TaskMark> &marks);

} // namespace flotilla::practice
