#pragma once

namespace flotilla {

class Evidence;

/// Reads the goroutine stacks in the output of a Go test. Reports where the program has crashed, or
/// which of the test's calls had not returned when it timed out.
void checkPrintedStacks(Evidence &evidence);

} // namespace flotilla
