#pragma once

#include "picture/painters.h"

#include <vector>

namespace flotilla {

/// What one cell of the logs shows.
struct LogCell {
    enum class Shape { Empty, Entry, Stack };

    /// Shape::Stack represents a snapshot, or several entries folded into one column.
    Shape shape = Shape::Empty;
    Term term;
    bool isCommitted = false;
    QString text; ///< Empty for an entry in a narrow column. May contain one line feed.
    /// For a cell of folded entries, the most recent of their terms before `term`, oldest first.
    std::vector<Term> earlierFoldedTerms = {};
    /// If true, the term is the cell's main content, as in exercises.
    bool isTermLarge = false;
    /// If true, the text is laid out for a cell of half the normal height: in one line, and in a
    /// smaller font if necessary.
    bool isHalfHeight = false;
    /// If true, `text` has already been shortened or wrapped to fit the cell.
    bool isShortened = false;
    /// If true, the entry has a command, but the cell has no room for its text. The cell then shows
    /// three dots, so that the entry does not look like a no-op.
    bool hidesCommand = false;
};

inline constexpr qreal kTallCell = 2.2; ///< In multiples of the font size.

/// True if a cell is tall enough to show its term above its text instead of beside it.
[[nodiscard]] constexpr bool isTallCell(qreal height, qreal fontSize)
{
    return height >= fontSize * kTallCell;
}

/// The usual geometry of the check mark that shows the leader's matchIndex on a tall, wide cell.
/// The radius is in multiples of the font size. The offset leads from the cell's top right corner
/// to the mark's centre, and is in multiples of that radius.
inline constexpr qreal kMatchIndexTickRadius = 0.54;
inline constexpr QPointF kMatchIndexTickOffset(-1.35, 0.3);

/// Returns the cell's text in one line. If the text does not fit in the smallest font, it is
/// shortened, if possible so that it stays distinct from the other texts in `set`.
[[nodiscard]] QString oneLineCellLabel(Lettering &lettering, const QRectF &box, const LogCell &cell,
                                       qreal fontSize, const QStringList &set);

/// Works like oneLineCellLabel(), but may wrap the text into two lines before shortening it. It
/// wraps only in a tall cell that does not have `isTermLarge` set.
[[nodiscard]] QString wrappedCellLabel(Lettering &lettering, const QRectF &box, const LogCell &cell,
                                       qreal fontSize, const QStringList &set);

/// Draws one cell of the log table. `fontSize` is in pixels.
void drawLogCell(const Drawing &drawing, const QRectF &box, const LogCell &cell, qreal fontSize);

} // namespace flotilla
