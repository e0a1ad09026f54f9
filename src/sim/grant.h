#pragma once

namespace flotilla {

/// How the engine schedules turns: one event at a time (Step), or in scheduling windows whose
/// events all endpoints handle in parallel (Window). Both give the same trace.
enum class Grant { Step, Window };

} // namespace flotilla
