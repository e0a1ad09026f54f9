#pragma once

namespace flotilla {

/// Keeps timers exact while the window is minimised or covered. Otherwise macOS delays them by
/// seconds (App Nap) and Windows 11 rounds them to 16 ms, which disturbs etcd and external clients.
/// This function does not keep the computer awake.
void keepTimersExact();

} // namespace flotilla
