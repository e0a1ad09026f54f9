#pragma once

#include "formats/trace/trace_import.h"
#include "model/diagnosis.h"
#include "own_raft/recording/recording.h"

#include <functional>

namespace flotilla {

/// Converts a recording to a trace that the window can show, with events and their descriptions.
///
/// Each finding that proves a bug becomes a Violation of the trace, in the order of
/// `diagnosis.findings`. The violation has two arguments: the finding's text with any known source
/// lines, and the finding's kind. Each finding, except for set-up mistakes, also gets a few
/// preceding lines of the event list as context.
///
/// `shouldContinue` is called periodically with the progress, from 0 to 1. If it returns false, the
/// import ends with Fault::Refused.
[[nodiscard]] Result<ImportedTrace>
importRecording(const RaftRecording &recording, Diagnosis diagnosis,
                const std::function<bool(double)> &shouldContinue = {});

} // namespace flotilla
