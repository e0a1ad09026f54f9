#pragma once

#include "picture/painters.h"

#include <vector>

namespace flotilla {

/// What one cell of the logs shows.
struct LogCell {
    enum class Shape { Free, Entry, Stack };

    Shape shape = Shape::Free; ///< a stack is a snapshot, or entries that are folded
    Term term;
    bool isCommitted = false;
    QString text;                        ///< "" in a narrow cell
    std::vector<Term> earlierTerms = {}; ///< of folded entries, the oldest first
    bool isTermLarge = false;
    bool keepsEnd = false; ///< of a text that is too long, since another one begins alike
};

/// True if a cell has its term above its text, and not beside it.
[[nodiscard]] constexpr bool isTallCell(qreal height, qreal type)
{
    return height >= type * 2.2;
}

/// type: the size of its text, in pixels.
void drawLogCell(const Drawing &drawing, const QRectF &box, const LogCell &cell, qreal type);

} // namespace flotilla
