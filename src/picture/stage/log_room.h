#pragma once

#include "picture/stage/log_table.h"

#include <span>
#include <vector>

namespace flotilla {

/// True if the run has a ledger, and a committed entry may have written to the key-value store. The
/// column Values is shown from then on.
[[nodiscard]] bool hasCommittedWrite(const ClusterView &view);

/// Divides the width of `table` among the log indexes. Returns at least one column, in order from
/// left to right, with `left` still unset. `anchor` is the index that the user has scrolled back
/// to; later entries are folded if the table is short of width. `named` lists the indexes that the
/// current lesson page is about. `focus` can give priority to the selected entry and to a command
/// that was just overwritten.
///
/// The entries in `named`, the newest entry and conflicting entries get their width before other
/// commands, which are served newest first. Old no-ops, empty columns and an unused Values column
/// come last. Older entries may be folded so that more text can be shown. The function examines a
/// bounded number of entries, however long the logs are.
[[nodiscard]] std::vector<LogColumn>
allocateLogColumns(const LogTable &table, const ClusterView &view, std::optional<Index> anchor,
                   std::span<const Index> named, LogWidthPriorities focus);

} // namespace flotilla
