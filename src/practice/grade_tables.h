#pragma once

#include "practice/grading.h"

#include <QByteArray>
#include <QStringList>

#include <vector>

namespace flotilla::practice {

/// Returns a cell of a CSV table that spreadsheets read as this text.
[[nodiscard]] QString csvTextCell(const QString &text);

/// Returns the table for spreadsheets: UTF-8 with a byte-order mark, one row for each of the files.
[[nodiscard]] QByteArray gradesCsv(const Assignment &assignment,
                                   const std::vector<GradedFile> &files, QChar separator,
                                   const Roster *roster = nullptr);

/// The column of a gradebook that gets the points.
struct GradebookColumn {
    QString title;
    double maximumGrade = 0; ///< the points are scaled to it; 0 if the roster has none
};
/// Refused if several columns fit, or if the platform needs a maximum that the roster lacks.
[[nodiscard]] Result<GradebookColumn> gradebookColumnOf(const Assignment &assignment,
                                                        const Roster &roster);

/// Returns the table that the platform of a roster imports. It has the students whose file is "ok".
[[nodiscard]] QByteArray gradebookCsv(const Assignment &assignment,
                                      const std::vector<GradedFile> &files, const Roster &roster,
                                      const GradebookColumn &column);

/// Returns a line for each task: how many are right, and the commonest wrong answer.
[[nodiscard]] QStringList taskSummaryLines(const Assignment &assignment,
                                           const std::vector<GradedFile> &files);

} // namespace flotilla::practice
