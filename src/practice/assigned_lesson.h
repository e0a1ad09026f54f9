#pragma once

#include "core/result.h"
#include "formats/scenario/script.h"

#include <QString>
#include <QStringList>

#include <cstddef>
#include <vector>

namespace flotilla::practice {

/// A question of a lesson, with its key. Its texts are translated.
struct Prediction {
    std::size_t page = 0; ///< from 1
    QString text;
    QString reason;
    QStringList options;
    std::vector<std::size_t> rightOptionIndexes; ///< places in options

    /// Returns the right options, with slashes between them.
    [[nodiscard]] QString rightOptionsWords() const;
};

/// A lesson whose predictions are tasks.
struct AssignedLesson {
    QString identity; ///< the number of a built-in lesson, or the lines of another one
    QString title;
    Script script;
    std::vector<Prediction> predictions;
};

/// The answer in a hand-in of a reader who has seen the outcome without a prediction. Any other is
/// the number of an option, from 1.
inline constexpr QLatin1StringView kSkippedAnswer("skipped");

/// Plays a lesson in the reference simulation, to find its right answers.
[[nodiscard]] Result<AssignedLesson> assignedLessonOf(Script script);
/// The same for a built-in lesson, by its number in the list.
[[nodiscard]] Result<AssignedLesson> builtInAssignedLesson(int number);

} // namespace flotilla::practice
