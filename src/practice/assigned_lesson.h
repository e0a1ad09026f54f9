#pragma once

#include "core/result.h"
#include "formats/scenario/script.h"

#include <QString>
#include <QStringList>

#include <cstddef>
#include <vector>

namespace flotilla::practice {

/// A question in a lesson that asks the reader to predict an outcome, with its right answers. The
/// texts are translated if a translation exists.
struct Prediction {
    std::size_t page = 0; ///< The lesson page that asks the question, from 1.
    QString text;
    QString reason;
    QStringList options;
    std::vector<std::size_t> rightOptionIndexes; ///< Indexes into `options`.

    /// Returns the labels of the right options, separated by slashes.
    [[nodiscard]] QString rightOptionsWords() const;
};

/// A lesson that is part of an assignment. Each of its predictions is one task.
struct AssignedLesson {
    /// Identifies the lesson in Assignment::id(): the number of a built-in lesson, or the
    /// statements of the teacher's own lesson, without comments. See also distinguishFrom().
    QString identity;
    QString title;
    Script script;
    std::vector<Prediction> predictions;
    std::uint64_t runHash = 0; ///< The hash of all events of the lesson.

    /// Changes `identity` if this lesson takes another course than `earlier`, which is the same
    /// text as releases up to 0.14.0 have read it. Hand-ins then show which of the two was played.
    void distinguishFrom(const Result<AssignedLesson> &earlier);
};

/// The answer stored in a hand-in if the student saw the outcome without making a prediction.
/// Otherwise the stored answer is the number of the chosen option, from 1.
inline constexpr QLatin1StringView kSkippedAnswer("skipped");

/// Plays the lesson `script` in the reference simulation to find the right answer to each
/// prediction. Returns an error if the lesson cannot be graded.
[[nodiscard]] Result<AssignedLesson> assignedLessonOf(Script script);
/// Loads the built-in lesson with this number, and passes it to assignedLessonOf().
[[nodiscard]] Result<AssignedLesson> builtInAssignedLesson(int number);

} // namespace flotilla::practice
