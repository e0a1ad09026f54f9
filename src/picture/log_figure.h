#pragma once

#include "model/situation.h"
#include "picture/picture_export.h"

#include <QRectF>

#include <optional>
#include <vector>

namespace flotilla::situation {

/// The geometry of a table of logs, in pixels: a row of indexes, and one row per server. The legend
/// is drawn below the table.
struct LogGrid {
    QPointF origin;
    qreal pitch = 0; ///< The distance from one cell to the next, in both directions.
    qreal em = 0;    ///< The font size of labels.
    qreal namesWidth = 0;
    /// The width of the notes right of the cells, such as a server's term and vote. If it is 0, no
    /// notes are drawn.
    qreal notesWidth = 0;
    std::size_t rows = 0;
    std::uint32_t firstIndex = 1;
    std::uint32_t columns = 0;

    /// Returns the box of a cell; index 0 is the server's name.
    [[nodiscard]] QRectF cell(CellPosition spot) const;
    [[nodiscard]] std::optional<CellPosition> cellPositionAt(QPointF point) const;
    /// Returns the bounding box of the table, without the legend.
    [[nodiscard]] QRectF rect() const;
};

/// Returns a grid at (0, 0) with a column for every index. If `withElectionNotes` is set, the notes
/// right of the cells also have room for each server's role and term, and for whether it can win an
/// election.
[[nodiscard]] LogGrid logGridOf(const Situation &situation, const Annotation &answers,
                                const Theme &theme, qreal em, bool withElectionNotes);

/// The marks that the log editor draws on the table.
struct GridEditorMarks {
    std::optional<CellPosition> cursor = {};
    std::vector<CellPosition> highlighted = {}; ///< The cells that an explanation refers to.
    bool showsEmptyCells = false;
    bool hasElectionNotes = true;
};

/// Draws the table, and below it the legend, which wraps at `legendWidth`.
void paintLogGrid(QPainter &painter, const Theme &theme, const LogGrid &grid,
                  const Situation &situation, const Annotation &answers,
                  const GridEditorMarks &marks, qreal legendWidth);

/// Returns a picture of the table of logs on white paper, for exams and papers. If the longest log
/// has too many entries, the lowest indexes are left out.
[[nodiscard]] Picture logFigureOf(const Situation &situation, const Annotation &answers,
                                  const QFont &font);

/// Draws the servers in a circle. A label below a server says that it has crashed, or else what
/// `answers` says about its election: "can win", or how many votes it can get.
void paintElectionCircle(QPainter &painter, const Theme &theme, const QRectF &rect,
                         const Situation &situation, const Annotation &answers, NodeSet highlighted,
                         NodeSet flawed);
/// Returns the bounding box of a server's disc in the circle that paintElectionCircle() draws.
[[nodiscard]] QRectF serverRectInElectionCircle(const QRectF &rect, std::size_t servers,
                                                NodeId server);

} // namespace flotilla::situation
