#pragma once

#include "practice/assignment.h"
#include "practice/hand_in.h"

#include <QString>

#include <vector>

namespace flotilla::practice {

/// The result of one task.
struct TaskMark {
    bool isAnswered = false;
    bool isRight = false;
    int points = 0;
    int moves = 0; ///< of a solved puzzle
    int hints = 0;
    /// A wrong answer, in words that are equal for the same mistake in any student's case.
    QString mistake = {};
};

/// Replays the answers of one hand-in. An error says why they cannot be answers to these tasks.
[[nodiscard]] Result<std::vector<TaskMark>> markHandIn(const Assignment &assignment,
                                                       const HandIn &handIn);
/// Returns the points of a task that is right.
[[nodiscard]] int pointsAfterHints(const Assignment &assignment, const Task &task, int hints);
[[nodiscard]] int totalPoints(const std::vector<TaskMark> &marks);

} // namespace flotilla::practice
