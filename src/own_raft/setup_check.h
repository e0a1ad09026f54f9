#pragma once

namespace flotilla {

class Evidence;

/// Reports mistakes in the way a program calls its recorder. Turns off the rules that such a
/// mistake would mislead, and the rules about variables that the recording lacks.
void checkSetup(Evidence &evidence);

} // namespace flotilla
