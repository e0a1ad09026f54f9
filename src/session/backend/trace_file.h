#pragma once

#include "core/result.h"
#include "formats/trace/trace_check.h"
#include "formats/trace/trace_import.h"
#include "own_raft/recording/recording.h"

#include <QString>
#include <QStringList>

#include <functional>
#include <vector>

namespace flotilla {

/// True if a file is meant as a trace and not as a scenario: by what it begins with, whatever its name
/// is. Of one that is empty or can't be read the name decides.
[[nodiscard]] bool isTraceFile(const QString &fileName);

/// True if it is a recording of somebody's own Raft (flotilla-raft/1), and no trace.
[[nodiscard]] bool isRecordingFile(const QString &fileName);

/// Reads the recordings in some files; those of different servers become one. An error names FILE:LINE.
[[nodiscard]] Result<std::vector<RaftRecording>> loadRecordings(const QStringList &fileNames);

/// Reads a trace (importTrace) in any encoding; an error names FILE:LINE, or what the file is instead.
/// Of several recorded tests in one file it returns the worst.
[[nodiscard]] Result<ImportedTrace> loadTrace(const QString &fileName,
                                              const std::function<bool(double)> &goOn = {});

/// Checks one (checkTrace).
[[nodiscard]] Result<TraceVerdict> checkTraceFile(const QString &fileName);

} // namespace flotilla
