#pragma once

#include "recording/recording.h"

#include <vector>

namespace flotilla {

/// Finds for every request where it was handled and what came back, and sets callStep, gotStep and
/// backStep. Messages have no numbers of their own, so equal requests are told apart by which of their
/// calls returns next with that reply.
void matchCalls(std::vector<RecordedStep> &steps);

} // namespace flotilla
