#pragma once

namespace flotilla {

class Evidence;

/// Reads the goroutine stacks in the output of a Go test. Reports where the program has crashed.
/// After a timeout, reports the test's blocked calls, unless a held lock has already been reported.
void checkPrintedStacks(Evidence &evidence);

} // namespace flotilla
