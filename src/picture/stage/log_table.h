#pragma once

#include "explain/disk_facts.h"
#include "model/view.h"
#include "picture/hit.h"

#include <QRectF>

#include <optional>
#include <span>
#include <vector>

namespace flotilla {

/// The geometry of the logs on the stage, in pixels: one row per server, and below them one for
/// leader_logs.db. It does not depend on the entries.
struct LogTable {
    QRectF rect;
    QRectF legend;           ///< explains the signs; empty if there is no room
    qreal type = 0;          ///< size of the labels
    qreal titleY = 0;        ///< middle of the line with "Logs" and "Values"
    qreal indexNumbersY = 0; ///< middle of the line of indexes; it may equal titleY
    qreal cellsLeft = 0;
    qreal cellsRight = 0; ///< the values follow
    qreal rowsTop = 0;
    qreal pitch = 0; ///< from one row to the next
    qreal cellHeight = 0;
    qreal ledgerTitleY = 0;
    qreal ledgerTop = 0;
    std::size_t servers = 0;
    bool expectsNewEntries =
        true; ///< entries are added while one looks, so it keeps a column free for them
    bool hasLedger = true; ///< the row of leader_logs.db, and the values
    /// In practice, entries show their terms, large, in at least so many columns. Otherwise 0.
    std::uint32_t termColumns = 0;

    /// Returns a server's whole row, as high as its cells. NodeId{} is the row of leader_logs.db.
    [[nodiscard]] QRectF row(NodeId server) const;
    bool operator==(const LogTable &) const = default;
};

/// Returns the height that a table needs for rows of this pitch, without its key.
[[nodiscard]] qreal logTableHeight(std::size_t servers, qreal pitch, qreal em);
/// The parts of a table besides the logs.
struct LogTableParts {
    bool ledger = true;
    bool values = true; ///< or what takes their place
    bool legend = true;
};
/// em: the size of labels. nameWidth: of the longest name of a server, at that size.
[[nodiscard]] LogTable logTableOf(std::size_t servers, const QRectF &rect, qreal em,
                                  qreal nameWidth, LogTableParts parts = {});

/// One index of all logs, or a range that is folded.
struct LogColumn {
    enum class Kind { Wide, Narrow, Folded };

    Kind kind = Kind::Wide; ///< only wide cells show their command
    Index first;
    Index last;
    qreal left = 0;
    qreal width = 0;
};

/// The entries that matter now. They get room if they would be short of it.
struct LogWidthPriorities {
    Index selected = {};
    std::span<const LostEntries> losses = {};
};

/// The columns of a table, from left to right, with the widths of allocateLogColumns().
class LogColumns {
public:
    /// anchor: the newest index to show, if the user has scrolled back. named: the entries that the
    /// page of a lesson is about.
    LogColumns(const LogTable &table, const ClusterView &view, std::optional<Index> anchor = {},
               std::span<const Index> named = {}, LogWidthPriorities focus = {});

    /// Returns the width of a column that shows its commands.
    [[nodiscard]] static qreal wideWidth(const LogTable &table);

    [[nodiscard]] const std::vector<LogColumn> &all() const { return m_columns; }
    /// Returns the column that contains an index, or nullptr.
    [[nodiscard]] const LogColumn *find(Index at) const;
    /// True if this index has a column of its own.
    [[nodiscard]] bool shows(Index at) const;
    [[nodiscard]] bool isFolded() const;
    /// False if the columns have taken the room of the values.
    [[nodiscard]] bool leavesRoomForValues() const;
    /// Returns the x at which the room of the columns ends.
    [[nodiscard]] qreal right() const;
    [[nodiscard]] QRectF cell(NodeId server, const LogColumn &column) const;
    /// Leaves a cell only its lower half.
    void makeHalfHeight(NodeId server, const LogColumn &column);
    /// Returns the x between this index and the next one.
    [[nodiscard]] qreal xAfterIndex(Index at) const;

    /// Returns the entry or the label of a row at this point.
    [[nodiscard]] Hit hitAt(const ClusterView &view, QPointF point) const;
    /// Returns the cell of an entry or the row of a label; a null rectangle if it does not exist.
    [[nodiscard]] QRectF rectOf(const ClusterView &view, EntryHit entry) const;

private:
    LogTable m_table;
    qreal m_gap = 0;
    std::vector<LogColumn> m_columns;
    std::vector<EntryHit> m_halfHeightCells;
};

/// Returns the last index of a server's log. NodeId{} stands for the committed entries.
[[nodiscard]] Index lastIndexOfRow(const ClusterView &view, NodeId server);
/// Returns a row of leader_logs.db. In a run without that file, it returns the committed entry.
[[nodiscard]] std::optional<Entry> committedEntry(const ClusterView &view, Index at);
/// Returns the highest index in any row.
[[nodiscard]] Index lastIndexOfTable(const ClusterView &view);

} // namespace flotilla
