#pragma once

#include "picture/legend.h"
#include "picture/stage/log_table.h"

#include <vector>

namespace flotilla {

/// Returns the leader whose matchIndex values the log table shows as check marks if they are known.
/// Returns nullptr if there is no such leader.
[[nodiscard]] const ServerView *leaderWithMatchIndexTicks(const Drawing &drawing,
                                                          const LogTable &table);
/// Marks log positions on which Raft's decisions depend. It may mark the leader's matchIndex and
/// nextIndex, the entries compared during a log repair, and the last entries compared in a vote.
/// Returns the marks that the legend has to explain.
std::vector<LegendItem> drawLogDecisionMarks(const Drawing &drawing, const LogTable &table,
                                             const LogColumns &columns);

} // namespace flotilla
