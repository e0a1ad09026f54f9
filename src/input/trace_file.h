#pragma once

#include "core/result.h"
#include "recording/recording.h"
#include "trace/trace_check.h"
#include "trace/trace_import.h"

#include <QString>

#include <functional>

namespace flotilla {

/// True if a file is meant as a trace and not as a scenario: by what it begins with, whatever its name
/// is. Of one that is empty or can't be read the name decides.
[[nodiscard]] bool isTraceFile(const QString &fileName);

/// True if it is a recording of somebody's own Raft (flotilla-raft/1), and no trace.
[[nodiscard]] bool isRecordingFile(const QString &fileName);

/// Reads a recording; an error names FILE:LINE.
[[nodiscard]] Result<RaftRecording> loadRecording(const QString &fileName);

/// Reads a trace (importTrace) in any encoding; an error names FILE:LINE, or what the file is instead.
[[nodiscard]] Result<ImportedTrace> loadTrace(const QString &fileName,
                                              const std::function<bool(double)> &goOn = {});

/// Checks one (checkTrace).
[[nodiscard]] Result<TraceVerdict> checkTraceFile(const QString &fileName);

} // namespace flotilla
