#pragma once

#include "sim/situation/director.h"
#include "sim/situation/past.h"

namespace flotilla::situation {

/// Plays `history` on the director's servers, which must start with empty logs. They end with the
/// logs of `situation`. Each term in which a leader is elected gets its own page of the lesson.
void playHistory(Director &director, const Situation &situation, const History &history);

} // namespace flotilla::situation
