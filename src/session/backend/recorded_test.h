#pragma once

#include "core/result.h"
#include "model/diagnosis.h"

#include <QList>
#include <QString>
#include <QStringList>

#include <cstdint>

namespace flotilla {

/// The result of checking one test in a recording of another Raft implementation.
struct RecordedTest {
    QString file;
    /// The test's name, or the file's base name if the recording names no test. A repeated name may
    /// get a suffix, such as "#2".
    QString name;
    QString problem; ///< Why the file cannot be read; "" if it was read.
    Diagnosis diagnosis;
    std::uint64_t lineCount = 0;
    std::int64_t durationMicros = 0; ///< How long the recorded test ran.
    /// If true, the test's recording ends with a damaged or incomplete line, which was skipped.
    bool isCutOff = false;
};

/// Returns the recordings (*.raft) in `folder` and its subfolders, in natural order of their paths.
/// Skips hidden files and folders, and files that the operating system has added.
[[nodiscard]] QStringList recordingFilesIn(const QString &folder);

/// Reads and checks one recording, which may consist of one file per machine of a cluster. Returns
/// a result for each test in it, or a single result with a `problem` if it cannot be read.
[[nodiscard]] QList<RecordedTest> checkRecording(const QStringList &files);

/// Sorts `tests`: failed tests come first, and the severity of the worst finding decides within
/// each group. Among equals, unreadable files come first.
void sortByVerdict(QList<RecordedTest> &tests);

} // namespace flotilla
