#pragma once

#include "model/situation.h"
#include "picture/picture_export.h"

#include <QRectF>

#include <optional>
#include <vector>

namespace flotilla::situation {

/// The geometry of a table of logs, in pixels: indexes, a row for each server, and the key.
struct LogGrid {
    QPointF origin;
    qreal pitch = 0; ///< from one cell to the next
    qreal em = 0;    ///< the size of labels
    qreal namesWidth = 0;
    qreal notesWidth = 0; ///< right of the cells: terms, votes and roles
    std::size_t rows = 0;
    std::uint32_t firstIndex = 1;
    std::uint32_t columns = 0;

    /// Returns the box of a cell; index 0 is the server's name.
    [[nodiscard]] QRectF cell(CellPosition spot) const;
    [[nodiscard]] std::optional<CellPosition> cellPositionAt(QPointF point) const;
    /// Returns the box of everything but the key.
    [[nodiscard]] QRectF rect() const;
};

/// Returns a grid at the origin with all columns. withElectionNotes: the notes say who can win.
[[nodiscard]] LogGrid logGridOf(const Situation &situation, const Annotation &answers,
                                const Theme &theme, qreal em, bool withElectionNotes);

/// What an editor adds to the table.
struct GridEditorMarks {
    std::optional<CellPosition> cursor = {};
    std::vector<CellPosition> highlighted = {}; ///< the cells that a reason is about
    bool showsEmptyCells = false;
    bool hasElectionNotes = true;
};

/// Draws the table, and below it the key in a room of this width.
void paintLogGrid(QPainter &painter, const Theme &theme, const LogGrid &grid,
                  const Situation &situation, const Annotation &answers,
                  const GridEditorMarks &marks, qreal legendWidth);

/// Returns the logs alone on white paper, for exams and papers. Of long logs it has the last entries.
[[nodiscard]] Picture logFigureOf(const Situation &situation, const Annotation &answers,
                                  const QFont &font);

/// Draws the servers in a circle, each with its chances in the next election.
void paintElectionCircle(QPainter &painter, const Theme &theme, const QRectF &rect,
                         const Situation &situation, const Annotation &answers, NodeSet highlighted,
                         NodeSet flawed);
/// Returns the disc of a server in that circle.
[[nodiscard]] QRectF serverRectInElectionCircle(const QRectF &rect, std::size_t servers,
                                                NodeId server);

} // namespace flotilla::situation
