#pragma once

#include "practice/grading.h"

#include <QByteArray>
#include <QPageSize>
#include <QStringList>

namespace flotilla {

struct SheetPdfs {
    QByteArray questions;
    QByteArray key;
    QString
        unprintableCharacter; ///< a character of the questions that no installed font has, or ""
};

/// Returns an assignment on paper, in black and white. Each student begins a page; the name "" leaves
/// a line to write it on.
[[nodiscard]] SheetPdfs sheetPdfsOf(const practice::Assignment &assignment,
                                    const QStringList &students, const QPageSize &paper,
                                    const practice::ProgressCallback &progress);

} // namespace flotilla
