#pragma once

namespace flotilla {

/// Asks macOS and Windows not to throttle timers while the window is minimised or covered.
/// Otherwise macOS delays them by seconds (App Nap) and Windows 11 rounds them to 16 ms, which
/// disturbs etcd and external clients. This function does not keep the computer awake.
void keepTimersExact();

} // namespace flotilla
