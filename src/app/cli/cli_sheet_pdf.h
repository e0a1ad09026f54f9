#pragma once

#include "practice/grading/grading.h"

#include <QByteArray>
#include <QPageSize>
#include <QStringList>

namespace flotilla {

struct SheetPdfs {
    QByteArray questions;
    /// The answer key.
    QByteArray key;
    /// The first letter in the question sheets that is missing from the installed fonts; empty if
    /// no letter is missing.
    QString unprintableCharacter;
};

/// Renders an assignment and its answer key as PDFs for printing. Each student's sheet starts on a
/// new page. An empty student name leaves a blank line to write the name on.
[[nodiscard]] SheetPdfs sheetPdfsOf(const practice::Assignment &assignment,
                                    const QStringList &students, const QPageSize &paper,
                                    const practice::ProgressCallback &progress);

} // namespace flotilla
