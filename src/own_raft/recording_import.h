#pragma once

#include "formats/trace/trace_import.h"
#include "model/diagnosis.h"
#include "own_raft/recording.h"

#include <functional>

namespace flotilla {

/// Turns a recording into what the window shows of a trace: its events and their words. Faults become
/// violations with their text and their kind as arguments, the worst first. Each finding gets the events before it.
/// goOn: asked now and then with the share that is done, 0 to 1; false stops, as Refused.
[[nodiscard]] Result<ImportedTrace>
importRecording(const RaftRecording &recording, Diagnosis diagnosis,
                const std::function<bool(double)> &shouldContinue = {});

} // namespace flotilla
