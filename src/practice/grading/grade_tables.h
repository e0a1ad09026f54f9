#pragma once

#include "practice/grading/grading.h"

#include <QByteArray>
#include <QStringList>

#include <vector>

namespace flotilla::practice {

/// Returns `text` as a CSV cell that spreadsheets treat as plain text. Whitespace is simplified,
/// and the cell is quoted unless it is empty.
[[nodiscard]] QString csvTextCell(const QString &text);

/// Returns the grading results as CSV for spreadsheets, with one row per element of `files`. The
/// encoding is UTF-8 with a byte-order mark.
[[nodiscard]] QByteArray gradesCsv(const Assignment &assignment,
                                   const std::vector<GradedFile> &files, QChar separator,
                                   const Roster *roster = nullptr);

/// The column of a course platform's gradebook that receives the points.
struct GradebookColumn {
    QString title;
    /// The maximum grade, to which the points are scaled. It is 0 if none was read from the roster;
    /// the points are then left unscaled.
    double maximumGrade = 0;
};
/// Returns the gradebook column for `assignment`, which need not exist in `roster` yet. For a
/// Canvas roster, returns an error if several columns match the assignment's title. For a Moodle
/// worksheet, returns an error unless all students have the same positive maximum grade.
[[nodiscard]] Result<GradebookColumn> gradebookColumnOf(const Assignment &assignment,
                                                        const Roster &roster);

/// Returns the CSV file to import into the course platform that exported `roster`. It lists only
/// the students whose file has the state Graded.
[[nodiscard]] QByteArray gradebookCsv(const Assignment &assignment,
                                      const std::vector<GradedFile> &files, const Roster &roster,
                                      const GradebookColumn &column);

/// Returns one summary line per task, with the number of right answers and the most common mistake,
/// if the marks describe any.
[[nodiscard]] QStringList taskSummaryLines(const Assignment &assignment,
                                           const std::vector<GradedFile> &files);

} // namespace flotilla::practice
