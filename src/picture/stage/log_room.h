#pragma once

#include "picture/stage/log_table.h"

#include <span>
#include <vector>

namespace flotilla {

/// Divides the width of `table` among the log indexes. Returns at least one column, in order from
/// left to right, with `left` still unset. `anchor` is the index that the user has scrolled back
/// to; later entries are folded unless all entries fit. `named` lists the indexes that the current
/// lesson page is about.
///
/// Width goes first to the entries in `named`, those that `focus` favours, the newest entry and
/// conflicting entries. Next come commands, newest first. Old no-ops, empty columns and an unused
/// Values column come last. Older entries may be folded so that more text can be shown. The
/// function examines a bounded number of entries, however long the logs are.
[[nodiscard]] std::vector<LogColumn>
allocateLogColumns(const LogTable &table, const ClusterView &view, std::optional<Index> anchor,
                   std::span<const Index> named, LogWidthPriorities focus);

} // namespace flotilla
