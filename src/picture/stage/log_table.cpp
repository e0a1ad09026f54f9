#include "picture/stage/log_table.h"

#include "picture/stage/log_cell.h"
#include "picture/stage/log_room.h"

#include <QtMath>

#include <algorithm>
#include <cmath>
#include <utility>

namespace flotilla {

namespace {

// Lengths, in multiples of the font size.
constexpr qreal kTableLineHeight = 1.45;
constexpr qreal kLedgerGap = 0.5;
/// If rows are at least this far apart, they get wider gaps, and the headings may get a line of
/// their own above the index numbers.
constexpr qreal kRoomyPitch = 2.3;
constexpr qreal kLargestPitch = 4.1;
constexpr qreal kTableLegendHeight = 3.9;
constexpr qreal kWideColumn = 4.2;

} // namespace

QRectF LogTable::row(NodeId server) const
{
    const qreal top = server.isServer() ? rowsTop + pitch * server.value : ledgerTop;
    return {rect.left(), top, rect.width(), cellHeight};
}

qreal logTableHeight(std::size_t servers, qreal pitch, qreal em)
{
    return pitch * static_cast<qreal>(servers + 1) + em * (2 * kTableLineHeight + kLedgerGap);
}

LogTable logTableOf(std::size_t servers, const QRectF &rect, qreal em, qreal nameWidth,
                    LogTableParts parts)
{
    const bool isBare = !parts.ledger;
    const auto rows = static_cast<qreal>(isBare ? servers : servers + 1);
    const qreal line = em * kTableLineHeight;
    const qreal labels = isBare ? line : logTableHeight(servers, 0, em);
    const qreal free = rect.height() - labels;
    const bool hasKey = parts.legend && free - em * kTableLegendHeight >= rows * em * 1.6;
    const bool hasTitle = free - em * kTableLegendHeight - line >= rows * em * kRoomyPitch;
    const qreal extra = (hasKey ? em * kTableLegendHeight : 0) + (hasTitle ? line : 0);

    LogTable table;
    table.servers = servers;
    table.hasLedger = parts.ledger;
    table.pitch = std::clamp<qreal>(qFloor((free - extra) / rows), 1, qRound(em * kLargestPitch));
    table.cellHeight = qRound(table.pitch * (table.pitch >= em * kRoomyPitch ? 0.75 : 0.86));
    table.type = std::min(em, table.pitch * 0.82);
    // Narrow the gaps between the rows if the cells then have room for a second line.
    if (const qreal tall = qCeil(table.type * kTallCell); tall <= table.pitch * 0.82)
        table.cellHeight = std::max(table.cellHeight, tall);
    const qreal height = labels + table.pitch * rows + extra;
    table.rect = QRectF(rect.left(), qRound(rect.center().y() - height / 2), rect.width(), height);
    table.titleY = table.rect.top() + line / 2;
    table.indexNumbersY = table.titleY + (hasTitle ? line : 0);
    table.rowsTop = qRound(table.indexNumbersY + line / 2);
    table.ledgerTitleY =
        table.rowsTop + table.pitch * static_cast<qreal>(servers) + em * kLedgerGap + line * 0.4;
    table.ledgerTop = qRound(table.ledgerTitleY + line * 0.6);
    table.cellsLeft = qRound(rect.left() + (nameWidth / em + 2.1) * table.type);
    table.cellsRight =
        rect.right() - (parts.values ? std::clamp(rect.width() * 0.18, em * 4.2, em * 9) : 0);
    const qreal rowsEnd =
        isBare ? table.rowsTop + table.pitch * rows : table.ledgerTop + table.pitch;
    if (hasKey)
        table.legend =
            QRectF(rect.left(), rowsEnd + em * 0.4, rect.width(), em * (kTableLegendHeight - 0.5));
    return table;
}

qreal LogColumns::wideWidth(const LogTable &table)
{
    return qRound(table.type * kWideColumn);
}

LogColumns::LogColumns(const LogTable &table, const ClusterView &view, std::optional<Index> anchor,
                       std::span<const Index> named, LogWidthPriorities focus)
    : m_table(table), m_gap(qRound(std::max(1.0, table.type * 0.24))),
      m_columns(allocateLogColumns(table, view, anchor, named, focus))
{
    qreal left = table.cellsLeft;
    for (LogColumn &column : m_columns) {
        column.width = std::max(column.width, m_gap + 1);
        column.left = std::exchange(left, left + column.width);
    }
}

const LogColumn *LogColumns::find(Index at) const
{
    for (const LogColumn &column : m_columns)
        if (column.first <= at && at <= column.last)
            return &column;
    return nullptr;
}

bool LogColumns::shows(Index at) const
{
    const LogColumn *column = find(at);
    return column != nullptr && column->kind != LogColumn::Kind::Folded;
}

bool LogColumns::isFolded() const
{
    return std::ranges::contains(m_columns, LogColumn::Kind::Folded, &LogColumn::kind);
}

bool LogColumns::leavesRoomForValues() const
{
    return m_columns.back().left + m_columns.back().width <= m_table.cellsRight + 1;
}

qreal LogColumns::right() const
{
    return leavesRoomForValues() ? m_table.cellsRight : m_table.rect.right();
}

QRectF LogColumns::cell(NodeId server, const LogColumn &column) const
{
    QRectF box(column.left, m_table.row(server).top(), column.width - m_gap, m_table.cellHeight);
    if (std::ranges::contains(m_halfHeightCells, EntryHit{server, column.first}))
        box.setTop(box.top() + qFloor(box.height() / 2));
    return box;
}

void LogColumns::makeHalfHeight(NodeId server, const LogColumn &column)
{
    m_halfHeightCells.push_back({server, column.first});
}

qreal LogColumns::xAfterIndex(Index at) const
{
    if (at == Index{})
        return m_table.cellsLeft - m_gap / 2;
    const LogColumn *column = find(at);
    // For an index past the last column, assume that a narrow column follows.
    if (column == nullptr)
        return m_columns.back().left + m_columns.back().width + m_table.type;
    const qreal share = static_cast<qreal>(at.value - column->first.value + 1)
                        / (column->last.value - column->first.value + 1);
    return column->left + column->width * share - m_gap / 2;
}

Hit LogColumns::hitAt(const ClusterView &view, QPointF point) const
{
    const qreal slack = (m_table.pitch - m_table.cellHeight) / 2;
    for (std::size_t i = 0; i < m_table.servers + (m_table.hasLedger ? 1 : 0); ++i) {
        const NodeId server = i < m_table.servers ? Names::serverId(i) : NodeId{};
        if (!m_table.row(server).adjusted(0, -slack, 0, slack).contains(point))
            continue;
        const Index last = lastIndexOfRow(view, server);
        for (const LogColumn &column : m_columns)
            if (column.first <= last && point.x() >= column.left
                && point.x() < column.left + column.width)
                return EntryHit{server, std::min(column.last, last)};
        return EntryHit{server, {}};
    }
    return {};
}

QRectF LogColumns::rectOf(const ClusterView &view, EntryHit entry) const
{
    if ((entry.server.isServer() && entry.server.value >= m_table.servers)
        || entry.index > lastIndexOfRow(view, entry.server))
        return {};
    const LogColumn *column = find(entry.index);
    return column != nullptr ? cell(entry.server, *column) : m_table.row(entry.server);
}

Index lastIndexOfRow(const ClusterView &view, NodeId server)
{
    if (const ServerView *owner = view.server(server))
        return owner->log.lastIndex();
    const ViewHistory &history = view.history;
    return history.ledger.exists() ? history.ledger.lastIndex() : history.committed.lastIndex();
}

std::optional<Entry> committedEntry(const ClusterView &view, Index at)
{
    const ViewHistory &history = view.history;
    if (history.ledger.exists()) {
        const auto row = history.ledger.row(at);
        return row ? std::optional(row->entry) : std::nullopt;
    }
    return history.committed.has(at) ? std::optional(history.committed.at(at)) : std::nullopt;
}

Index lastIndexOfTable(const ClusterView &view)
{
    Index last = lastIndexOfRow(view, NodeId{});
    for (const ServerView &server : view.servers)
        last = std::max(last, server.log.lastIndex());
    return last;
}

} // namespace flotilla
