#pragma once

#include "picture/diagram/diagram.h"

namespace flotilla {

/// A note, and the place of its moment.
struct PlacedNote {
    DiagramNote note;
    qreal x = 0;
};

/// The rows of labels above and below the lines, in sizes of type.
inline constexpr qreal kDiagramLabelRowHeight = 1.35;

/// Adds the labels, and the signs of the notes, to a diagram that is complete otherwise. The more
/// important labels take their places first, and one without room is left out.
void addDiagramLabels(Diagram &diagram, const Theme &theme, const std::vector<PlacedNote> &notes);

} // namespace flotilla
