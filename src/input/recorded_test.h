#pragma once

#include "core/result.h"
#include "recording/rule_check.h"

#include <QList>
#include <QString>
#include <QStringList>

#include <cstddef>
#include <cstdint>
#include <vector>

namespace flotilla {

/// What has become of a recorded test.
struct RecordedTest {
    QString file;
    QString name;                   ///< of the test; of a recording without one, of the file
    std::vector<BrokenRule> broken; ///< the first one is the cause
    QString problem;                ///< why the file cannot be read; "": it could
    std::size_t servers = 0;
    std::uint64_t lines = 0;
    std::int64_t micros = 0; ///< how long it took
    bool isCutOff = false;

    /// When the first rule was broken, in microseconds; micros if none was.
    std::int64_t brokenAt = 0;
};

/// Returns the recordings (*.raft) in a folder and the folders in it, in the order of their names.
[[nodiscard]] QStringList recordingsIn(const QString &folder);

/// Reads and checks one recording.
[[nodiscard]] RecordedTest checkRecording(const QString &file);

/// Sorts tests by what has become of them: first broken rules, then files that cannot be read.
void sortByVerdict(QList<RecordedTest> &tests);

} // namespace flotilla
