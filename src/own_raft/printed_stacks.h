#pragma once

namespace flotilla {

class Evidence;

/// Reads the goroutine stacks in the output of a Go test, to report where the program has crashed
/// or hangs. Looks for blocked calls from the test only after a timeout or SIGQUIT, and only if no
/// held lock has been reported.
void checkPrintedStacks(Evidence &evidence);

} // namespace flotilla
