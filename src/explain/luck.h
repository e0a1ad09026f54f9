#pragma once

#include "model/distribution.h"
#include "model/durations.h"

#include <string>

namespace flotilla {

/// Says whether a wait was usual, lucky or unlucky among other runs from its cause. Returns "" if
/// they are too few to tell. patience: the time after which they were given up.
[[nodiscard]] std::string luckVerdictWords(const Wait &wait, const Distribution &otherRuns,
                                           Duration timeLimit);
/// Says what decided the length of a wait. Returns "" if the story has no reason.
[[nodiscard]] std::string waitLengthExplanationWords(const Timeline &timeline, const Wait &wait);

} // namespace flotilla
