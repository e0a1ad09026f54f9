#pragma once

#include "picture/stage/log_table.h"

#include <span>
#include <vector>

namespace flotilla {

/// Divides the width of a table among its indexes. Returns the columns from left to right, without
/// their `left`; there is at least one. anchor, named: as of LogColumns.
///
/// Room goes first to the named entries and those of the focus, to the newest one and to those that
/// conflict; then to commands, newest first; last to old no-ops, free columns, and values that nobody
/// has set. The oldest entries are folded if that gains text. The cost does not grow with the logs.
[[nodiscard]] std::vector<LogColumn>
allocateLogColumns(const LogTable &table, const ClusterView &view, std::optional<Index> anchor,
                   std::span<const Index> named, LogWidthPriorities focus);

} // namespace flotilla
