#pragma once

#include "picture/painters.h"

#include <vector>

namespace flotilla {

/// What one cell of the logs shows.
struct LogCell {
    enum class Shape { Empty, Entry, Stack };

    Shape shape = Shape::Empty; ///< a stack is a snapshot, or entries that are folded
    Term term;
    bool isCommitted = false;
    QString text;                              ///< "" in a narrow cell; it may have two lines
    std::vector<Term> earlierFoldedTerms = {}; ///< of folded entries, the oldest first
    bool isTermLarge = false;
    bool isHalfHeight = false; ///< it has half of its height, so its type may be smaller
    bool isShortened = false;  ///< its text is a label that has been fitted to it
};

/// True if a cell has its term above its text, and not beside it.
[[nodiscard]] constexpr bool isTallCell(qreal height, qreal fontSize)
{
    return height >= fontSize * 2.2;
}

/// The leader's tick on a tall cell: its radius in sizes of type, and its centre in radii from the top right corner.
inline constexpr qreal kMatchIndexTickRadius = 0.54;
inline constexpr QPointF kMatchIndexTickOffset(-1.35, 0.3);

/// Returns the cell's text, shortened among a set if it is too long for the smallest type.
[[nodiscard]] QString oneLineCellLabel(Lettering &lettering, const QRectF &box, const LogCell &cell,
                                       qreal fontSize, const QStringList &set);

/// As oneLineCellLabel(), but a tall cell takes two lines before it shortens its text.
[[nodiscard]] QString wrappedCellLabel(Lettering &lettering, const QRectF &box, const LogCell &cell,
                                       qreal fontSize, const QStringList &set);

/// type: the size of its text, in pixels.
void drawLogCell(const Drawing &drawing, const QRectF &box, const LogCell &cell, qreal fontSize);

} // namespace flotilla
