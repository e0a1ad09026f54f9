#pragma once

#include "explain/disk_facts.h"
#include "model/view.h"
#include "picture/hit.h"

#include <QRectF>

#include <optional>
#include <span>
#include <vector>

namespace flotilla {

/// The geometry of the log table on the stage, in pixels. The table has one row per server, and
/// usually a row for leader_logs.db below them. The geometry does not depend on the entries.
struct LogTable {
    QRectF rect;
    QRectF legend;           ///< The area of the legend; empty if the legend is not shown.
    qreal type = 0;          ///< The base font size of the rows.
    qreal titleY = 0;        ///< The vertical centre of the headings "Logs" and "Values".
    qreal indexNumbersY = 0; ///< The vertical centre of the index numbers; may equal `titleY`.
    qreal cellsLeft = 0;
    /// The usual right end of the log cells, where the Values column begins if there is one. The
    /// cells may take over that column; see LogColumns::right().
    qreal cellsRight = 0;
    qreal rowsTop = 0;
    qreal pitch = 0; ///< The distance from one row to the next.
    qreal cellHeight = 0;
    qreal ledgerTitleY = 0;
    qreal ledgerTop = 0;
    std::size_t servers = 0;
    /// If true, an empty column is usually kept free for the next entry. False in exercises.
    bool expectsNewEntries = true;
    bool hasLedger = true; ///< True if the leader_logs.db row and Values column may be shown.
    /// If true, the Values column is shown before any command has written a value.
    bool alwaysShowsValues = false;
    /// 0 for a normal table. Otherwise the cells mainly show their terms, as in exercises and some
    /// lessons, and the table has at least this many columns if they fit.
    std::uint32_t termColumns = 0;

    /// Returns the rectangle of a server's whole row, which is as high as its cells. NodeId{}
    /// selects the row of leader_logs.db.
    [[nodiscard]] QRectF row(NodeId server) const;
    bool operator==(const LogTable &) const = default;
};

/// Returns the height of a table whose rows are `pitch` apart. It includes the row of
/// leader_logs.db, but neither the legend nor a separate line for the headings.
[[nodiscard]] qreal logTableHeight(std::size_t servers, qreal pitch, qreal em);
/// Selects the optional parts of a log table. The legend is left out if there is too little height.
struct LogTableParts {
    bool ledger = true;
    /// Reserves the Values column right of the logs. An exercise may show the servers' election
    /// timeouts there instead.
    bool values = true;
    bool legend = true;
};
/// Lays out a log table in `rect`. `em` is the font size of labels, and `nameWidth` is the width to
/// reserve for the server names at that size.
[[nodiscard]] LogTable logTableOf(std::size_t servers, const QRectF &rect, qreal em,
                                  qreal nameWidth, LogTableParts parts = {});

/// A column of the log table: one index, or a range of indexes that is folded into one column.
struct LogColumn {
    enum class Kind { Wide, Narrow, Folded };

    Kind kind = Kind::Wide; ///< Only the cells of a wide column show their command.
    Index first;
    Index last;
    qreal left = 0;
    qreal width = 0;
};

/// The selected entry and the entries that were just lost or overwritten. allocateLogColumns() uses
/// them to decide which columns get priority when the table is short of width.
struct LogWidthPriorities {
    Index selected = {};
    std::span<const LostEntries> losses = {};
};

/// The columns of a log table, from left to right, with the widths from allocateLogColumns().
class LogColumns {
public:
    /// Lays out the columns for `view`. `anchor` is the index that the user has scrolled back to;
    /// later entries are folded if the table is short of width. `named` lists the indexes that the
    /// current lesson page is about.
    LogColumns(const LogTable &table, const ClusterView &view, std::optional<Index> anchor = {},
               std::span<const Index> named = {}, LogWidthPriorities focus = {});

    /// Returns the standard width of a column that shows its commands.
    [[nodiscard]] static qreal wideWidth(const LogTable &table);

    [[nodiscard]] const std::vector<LogColumn> &all() const { return m_columns; }
    /// Returns the column that contains an index, or nullptr.
    [[nodiscard]] const LogColumn *find(Index at) const;
    /// True if the index `at` is in a column that is not folded.
    [[nodiscard]] bool shows(Index at) const;
    [[nodiscard]] bool isFolded() const;
    /// False if the log columns have taken over the space of the Values column.
    [[nodiscard]] bool leavesRoomForValues() const;
    /// Returns the x coordinate at which the space for the log columns ends.
    [[nodiscard]] qreal right() const;
    [[nodiscard]] QRectF cell(NodeId server, const LogColumn &column) const;
    /// Shrinks a cell to its lower half.
    void makeHalfHeight(NodeId server, const LogColumn &column);
    /// Returns the x coordinate of the boundary between index `at` and the next index. Inside a
    /// folded column or past the last column, the result is an estimate.
    [[nodiscard]] qreal xAfterIndex(Index at) const;

    /// Returns the entry at `point`. If that cell folds several entries, returns the last of them.
    /// Elsewhere in a row, returns that row with index 0. Outside the rows, returns an empty Hit.
    [[nodiscard]] Hit hitAt(const ClusterView &view, QPointF point) const;
    /// Returns the cell of `entry`. Returns its whole row if no column contains its index, as for
    /// index 0. Returns a null rectangle if the server has no row, or if the index is past the end
    /// of the row.
    [[nodiscard]] QRectF rectOf(const ClusterView &view, EntryHit entry) const;

private:
    LogTable m_table;
    qreal m_gap = 0;
    std::vector<LogColumn> m_columns;
    std::vector<EntryHit> m_halfHeightCells;
};

/// Returns the last index of a server's log. NodeId{} stands for leader_logs.db or, in a run
/// without that file, for the committed log.
[[nodiscard]] Index lastIndexOfRow(const ClusterView &view, NodeId server);
/// Returns the entry at index `at` in leader_logs.db or, in a run without that file, in the
/// committed log. Returns nothing if there is no such entry.
[[nodiscard]] std::optional<Entry> committedEntry(const ClusterView &view, Index at);
/// Returns the highest index in any row.
[[nodiscard]] Index lastIndexOfTable(const ClusterView &view);

} // namespace flotilla
