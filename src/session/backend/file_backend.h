#pragma once

#include "session/backend/backend.h"

namespace flotilla {

/// Creates the back end that shows a trace or a recording. `source` is a TraceRun, or a scenario
/// with `engine file "NAME"`.
[[nodiscard]] Result<std::unique_ptr<Backend>> makeFileBackend(const RunSource &source);

} // namespace flotilla
