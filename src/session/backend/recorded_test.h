#pragma once

#include "core/result.h"
#include "model/diagnosis.h"

#include <QList>
#include <QString>
#include <QStringList>

#include <cstdint>

namespace flotilla {

/// What has become of a recorded test.
struct RecordedTest {
    QString file;
    QString name;    ///< of the test; of a recording without one, of the file
    QString problem; ///< why the file cannot be read; "": it could
    Diagnosis diagnosis;
    std::uint64_t lineCount = 0;
    std::int64_t durationMicros = 0; ///< how long it took
    bool isCutOff = false;
};

/// Returns the recordings (*.raft) in a folder and the folders in it, in the order of their names.
[[nodiscard]] QStringList recordingFilesIn(const QString &folder);

/// Reads and checks a file, or the files of the machines of one cluster. A file may have several tests.
[[nodiscard]] QList<RecordedTest> checkRecording(const QStringList &files);

/// Sorts tests by what has become of them: those that failed, then by their worst finding.
void sortByVerdict(QList<RecordedTest> &tests);

} // namespace flotilla
