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

/// One row of the grading results: a hand-in, a problem with a file, or a student without a graded
/// hand-in.
struct GradedFile {
    enum class State {
        Graded,
        /// Graded, but the student also sent a different hand-in, or this one may be someone
        /// else's.
        Conflict,
        Duplicate, ///< Repeats an earlier hand-in of the same student.
        Damaged,
        NotForThisAssignment, ///< Contains no hand-in, or a hand-in for another assignment.
        NotInRoster,          ///< Graded, but matches no single student of the roster.
        Missing,              ///< A student of the roster who has no graded hand-in.
    };

    /// The path, relative to the graded folder or zip. If a single file is graded, the path begins
    /// with that file's name. Empty for State::Missing.
    QString file;
    State state = State::Graded;
    /// Explains `state`; empty for Missing. For Graded, it is empty unless the name was matched
    /// without its accents.
    QString note = {};
    HandIn handIn = {};               ///< Empty or incomplete if no hand-in could be read.
    std::vector<TaskMark> marks = {}; ///< One mark per task; empty if ungraded or a Duplicate.
    /// The student's index in the roster; empty without a roster or a match.
    std::optional<std::size_t> rosterIndex = {};
};
/// Returns "ok", "conflict", "duplicate", "damaged", "foreign", "unlisted" or "missing".
[[nodiscard]] QString gradingStateId(GradedFile::State state);

/// Receives the progress of a long operation before each step, such as ("files read", 12, 200).
using ProgressCallback = std::function<void(const char *what, qsizetype done, qsizetype all)>;

/// Grades the hand-ins at `path`, which is a file, a zip, or a folder with its subfolders. The
/// results are ordered by file name. In a folder or zip, hidden files are not graded, and metadata
/// files such as .DS_Store are skipped. If `path` is a folder, the files in `ignored` are skipped
/// too. With a `roster`, a row is appended for each student without a graded hand-in.
[[nodiscard]] Result<std::vector<GradedFile>>
gradeHandIns(const Assignment &assignment, const QString &path, const QStringList &ignored = {},
             const Roster *roster = nullptr, const ProgressCallback &progress = {});

} // namespace flotilla::practice
