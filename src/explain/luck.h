#pragma once

#include "model/distribution.h"
#include "model/durations.h"
#include "model/run_place.h"

#include <span>
#include <string>

namespace flotilla {

/// Returns a sentence that judges whether the length of `wait` was luck, compared with `otherRuns`.
/// Each of those runs has repeated the wait with other random numbers, for at most `timeLimit`.
/// Returns "" if there are too few other runs, or if the time limit prevents a comparison.
[[nodiscard]] std::string luckVerdictWords(const Wait &wait, const Distribution &otherRuns,
                                           Duration timeLimit);
/// Returns a sentence about what determined the length of `wait`, such as a split vote. Returns ""
/// if it recognises no reason in the run's story.
[[nodiscard]] std::string waitLengthExplanationWords(const Timeline &timeline, const Wait &wait);
/// Returns a text that names the last action in `repeated` after the start of `wait`, ignoring
/// client commands. Returns "" if there is no such action. The runs that `wait` is compared with
/// repeat this action, so it can determine their waiting times too.
[[nodiscard]] std::string
repeatedActionWords(const Wait &wait, std::span<const RecordedAction> repeated, const Names &names);

} // namespace flotilla
