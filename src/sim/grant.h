#pragma once

namespace flotilla {

/// How the engine schedules events. Step handles one event at a time. Window lets the endpoints
/// work in parallel on all events of a short time range, in which they cannot affect each other.
/// Both give the same trace. The engine uses Step anyway while a server has a blocking disk.
enum class Grant { Step, Window };

} // namespace flotilla
