#pragma once

#include "picture/diagram/diagram.h"

namespace flotilla {

/// A note together with its x coordinate. If the note describes a period, `x` is the right end of
/// that period in the diagram.
struct PlacedNote {
    DiagramNote note;
    qreal x = 0;
};

/// The height of a row of labels above or below the lanes, in multiples of Diagram::em.
inline constexpr qreal kDiagramLabelRowHeight = 1.35;

/// Adds the labels to an otherwise complete diagram, along with the marks for commits, deletions
/// and times without a leader. Important labels are placed first, and a label that finds no room is
/// left out.
void addDiagramLabels(Diagram &diagram, const Theme &theme, const std::vector<PlacedNote> &notes);

} // namespace flotilla
