#pragma once

#include "sim/situation/director.h"
#include "sim/situation/past.h"

namespace flotilla::situation {

/// Plays `history` on the director's servers, which must have empty logs, until they match
/// `situation`. Each term with an election gets a page of the lesson.
void playHistory(Director &director, const Situation &situation, const History &history);

} // namespace flotilla::situation
