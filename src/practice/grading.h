#pragma once

#include "practice/marks.h"

#include <QString>
#include <QStringList>

#include <cstddef>
#include <functional>
#include <optional>
#include <vector>

namespace flotilla::practice {

class Roster;

/// One hand-in, a file that has none, or a student who has none.
struct GradedFile {
    enum class State {
        Graded,
        Conflict,  ///< graded, but the student has other answers too, or it may be another's
        Duplicate, ///< the same as an earlier file
        Damaged,
        NotForThisAssignment, ///< no hand-in, or one for another assignment
        NotInRoster,          ///< graded, but not known to be of one student of the roster
        Missing,              ///< a student of the roster without a graded file
    };

    QString file; ///< relative to the folder or the zip
    State state = State::Graded;
    QString note = {};                           ///< why it is not simply graded
    HandIn handIn = {};                          ///< as far as it is known
    std::vector<TaskMark> marks = {};            ///< by task; empty unless it is graded
    std::optional<std::size_t> rosterIndex = {}; ///< the student's place in the roster
};
/// Returns "ok", "conflict", "duplicate", "damaged", "foreign", "unlisted" or "missing".
[[nodiscard]] QString gradingStateId(GradedFile::State state);

/// Called before each step of a long task, such as with "files read", 12 and 200.
using ProgressCallback = std::function<void(const char *what, qsizetype done, qsizetype all)>;

/// Grades a file, a zip, or a folder with its subfolders, in the order of the files' names. It leaves
/// out those of file managers, and the files in `ignored`. With a roster, the missing students follow.
[[nodiscard]] Result<std::vector<GradedFile>>
gradeHandIns(const Assignment &assignment, const QString &path, const QStringList &ignored = {},
             const Roster *roster = nullptr, const ProgressCallback &progress = {});

} // namespace flotilla::practice
