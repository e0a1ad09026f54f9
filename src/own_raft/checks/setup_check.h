#pragma once

namespace flotilla {

class Evidence;

/// Reports mistakes in the way a program calls its recorder. Turns off the rules that would give
/// false findings because of these mistakes. Rules that need data that the recording lacks are
/// turned off, or marked as only partly checked.
void checkSetup(Evidence &evidence);

} // namespace flotilla
