#pragma once

#include "recording/rule_check.h"
#include "trace/trace_import.h"

#include <functional>
#include <vector>

namespace flotilla {

/// Turns a recording into what the window shows of a trace: its events, their words, and the broken rules as
/// violations. goOn: asked now and then with the share that is done, 0 to 1; false stops, as Refused.
[[nodiscard]] Result<ImportedTrace> importRecording(const RaftRecording &recording,
                                                    const std::vector<BrokenRule> &broken,
                                                    const std::function<bool(double)> &goOn = {});

} // namespace flotilla
