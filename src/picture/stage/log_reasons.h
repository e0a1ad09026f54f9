#pragma once

#include "picture/legend.h"
#include "picture/stage/log_table.h"

#include <vector>

namespace flotilla {

/// Returns the leader whose matchIndex the logs show; nullptr if there is none.
[[nodiscard]] const ServerView *leaderWithMatchIndexTicks(const Drawing &drawing,
                                                          const LogTable &table);
/// Draws what decides in the logs: the leader's matchIndex, nextIndex and the compared entries of a
/// repair, and the last entries in a vote. Returns the signs that the legend has to explain.
std::vector<LegendItem> drawLogDecisionMarks(const Drawing &drawing, const LogTable &table,
                                             const LogColumns &columns);

} // namespace flotilla
