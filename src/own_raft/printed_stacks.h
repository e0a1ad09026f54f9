#pragma once

namespace flotilla {

class Evidence;

/// Reads the goroutine stacks in the output of a Go test, and reports the location of a crash if
/// they show it. If the test has failed by a timeout or SIGQUIT, reports its calls that are blocked
/// in the Raft code, unless a held lock has already been reported.
void checkPrintedStacks(Evidence &evidence);

} // namespace flotilla
