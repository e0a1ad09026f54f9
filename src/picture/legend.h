#pragma once

#include "picture/painters.h"

#include <vector>

namespace flotilla {

/// A sign of the logs that the legend below them explains.
enum class LegendItem {
    Committed,
    Uncommitted,
    EntryTerm,
    OnDisk,
    InCache,
    Saving,
    InMemory,
    Compared,
    WaitsForSave,
    CommitIndex,
    MatchIndex,
    NextIndex,
};

/// Draws the items that fit into the rectangle, line by line. Where room is short, variables
/// have only their names. EntryTerm is shortened first, and left out first.
/// `leader` names the leader whose matchIndex is shown, and may be empty.
void drawLegend(const Drawing &drawing, std::vector<LegendItem> items, const QRectF &rect, const QString &leader = {});

} // namespace flotilla
