#pragma once

#include "picture/legend.h"
#include "picture/stage/log_table.h"

#include <vector>

namespace flotilla {

/// Returns the leader whose matchIndex values the log table marks with ticks, or nullptr if there
/// is none.
[[nodiscard]] const ServerView *leaderWithMatchIndexTicks(const Drawing &drawing,
                                                          const LogTable &table);
/// Marks the log positions on which Raft's decisions depend: the leader's matchIndex and nextIndex,
/// the entries compared during a log repair, and the last entries compared in a vote. Returns the
/// marks that the legend has to explain.
std::vector<LegendItem> drawLogDecisionMarks(const Drawing &drawing, const LogTable &table,
                                             const LogColumns &columns);

} // namespace flotilla
