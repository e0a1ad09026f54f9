#include "picture/stage/log_table.h"

#include "picture/stage/log_cell.h"
#include "picture/stage/stage_words.h"

#include <QtMath>

#include <algorithm>
#include <cmath>
#include <utility>

namespace flotilla {

namespace {

// Lengths in sizes of type.
constexpr qreal kTableLine = 1.45;
constexpr qreal kLedgerGap = 0.5;
constexpr qreal kRoomyPitch = 2.3; ///< from here on, titles and the key get lines of their own
constexpr qreal kLargestPitch = 4.1;
constexpr qreal kKeyHeight = 3.9;
constexpr qreal kWideColumn = 4.2;
constexpr qreal kNarrowColumn = 1.5;
constexpr qreal kFoldedColumn = 3.3;
constexpr qreal kWideShare = 0.6; ///< of the room, if old entries are folded
constexpr qreal kTightColumn = 2.9;
constexpr qreal kWidestColumn = 9;
constexpr qreal kLetterWidth = 0.58;

qreal termWidthOf(Term term)
{
    return kLetterWidth * static_cast<qreal>(QString::number(term.value).size());
}

/// The widths of a column, in pixels, at which its commands can be read.
struct ColumnWish {
    qreal least = 0; ///< in small type
    qreal roomy = 0;
};

ColumnWish wishOf(const LogTable &table, const ClusterView &view, Index at)
{
    qreal text = 0;
    qreal term = 0;
    Term seen;
    for (const ServerView &server : view.servers) {
        if (!server.log.has(at) || server.log.termAt(at) == seen)
            continue;
        seen = server.log.termAt(at);
        text = std::max(text, roughWidthOf(entryText(view, server.log.at(at), at, server.log)));
        if (!isTallCell(table.cellHeight, table.type))
            term = std::max(term, termWidthOf(seen) + 0.55);
    }
    const qreal least = std::clamp(text * 0.86 + term + 0.8, kTightColumn, kWidestColumn * 0.7);
    const qreal roomy = std::clamp(text * 0.92 + term + 0.9, kWideColumn, kWidestColumn);
    return {std::ceil(least * table.type), std::floor(roomy * table.type)};
}

} // namespace

QRectF LogTable::row(NodeId server) const
{
    const qreal top = server.isServer() ? rowsTop + pitch * server.value : ledgerTop;
    return {rect.left(), top, rect.width(), cellHeight};
}

qreal logTableHeight(std::size_t servers, qreal pitch, qreal em)
{
    return pitch * static_cast<qreal>(servers + 1) + em * (2 * kTableLine + kLedgerGap);
}

LogTable logTableOf(std::size_t servers, const QRectF &rect, qreal em, qreal nameWidth,
                    LogTableParts parts)
{
    const bool isBare = !parts.ledger;
    const auto rows = static_cast<qreal>(isBare ? servers : servers + 1);
    const qreal line = em * kTableLine;
    const qreal labels = isBare ? line : logTableHeight(servers, 0, em);
    const qreal free = rect.height() - labels;
    const bool hasKey = parts.key && free - em * kKeyHeight >= rows * em * 1.6;
    const bool hasTitle = free - em * kKeyHeight - line >= rows * em * kRoomyPitch;
    const qreal extra = (hasKey ? em * kKeyHeight : 0) + (hasTitle ? line : 0);

    LogTable table;
    table.servers = servers;
    table.hasLedger = parts.ledger;
    table.pitch = std::clamp<qreal>(qFloor((free - extra) / rows), 1, qRound(em * kLargestPitch));
    table.cellHeight = qRound(table.pitch * (table.pitch >= em * kRoomyPitch ? 0.75 : 0.86));
    table.type = std::min(em, table.pitch * 0.82);
    const qreal height = labels + table.pitch * rows + extra;
    table.rect = QRectF(rect.left(), qRound(rect.center().y() - height / 2), rect.width(), height);
    table.titleY = table.rect.top() + line / 2;
    table.indexY = table.titleY + (hasTitle ? line : 0);
    table.rowsTop = qRound(table.indexY + line / 2);
    table.ledgerTitleY =
        table.rowsTop + table.pitch * static_cast<qreal>(servers) + em * kLedgerGap + line * 0.4;
    table.ledgerTop = qRound(table.ledgerTitleY + line * 0.6);
    table.cellsLeft = qRound(rect.left() + (nameWidth / em + 2.1) * table.type);
    table.cellsRight =
        rect.right() - (parts.values ? std::clamp(rect.width() * 0.18, em * 4.2, em * 9) : 0);
    const qreal rowsEnd =
        isBare ? table.rowsTop + table.pitch * rows : table.ledgerTop + table.pitch;
    if (hasKey)
        table.key = QRectF(rect.left(), rowsEnd + em * 0.4, rect.width(), em * (kKeyHeight - 0.5));
    return table;
}

qreal LogColumns::wideWidth(const LogTable &table)
{
    return qRound(table.type * kWideColumn);
}

LogColumns::LogColumns(const LogTable &table, const ClusterView &view, std::optional<Index> anchor)
    : m_table(table), m_gap(qRound(std::max(1.0, table.type * 0.24)))
{
    using enum LogColumn::Kind;
    const qreal narrow = qRound(
        table.type * std::max(kNarrowColumn, termWidthOf(highestTermOf(view.servers)) + 0.5));
    const qreal folded = qRound(table.type * kFoldedColumn);
    const Index end = lastIndexOfTable(view);
    const qreal whole = table.cellsRight - table.cellsLeft;

    const qreal wide = wideWidth(table);
    if (const std::uint32_t all = std::max(table.termColumns, end.value);
        table.termColumns > 0 && all * narrow <= whole) {
        for (Index at{1}; at.value <= all; at = at.next())
            add(Wide, at, at, std::min(whole / all, wide * 1.15));
        return;
    }

    if (addRoomy(view, end, narrow))
        return;
    if (anchor && *anchor < end) {
        addCrowded(view, *anchor, whole - folded, narrow);
        add(Folded, anchor->next(), end, folded);
        return;
    }
    addCrowded(view, end, whole - (table.grows ? narrow : 0), narrow);
    if (table.grows || m_columns.empty())
        add(Narrow, end.next(), end.next(), narrow);
}

bool LogColumns::addRoomy(const ClusterView &view, Index end, qreal narrow)
{
    using enum LogColumn::Kind;
    qreal rest = m_table.cellsRight - m_table.cellsLeft;
    const qreal wide = std::max(1.0, wideWidth(m_table));
    const qreal usual =
        std::clamp(std::floor(rest / std::max(1, qFloor(rest / wide))), 1.0, wide * 1.3);
    Index at{1};
    for (; at <= end && rest >= 0; at = at.next()) {
        add(Wide, at, at, std::max(usual, wishOf(m_table, view, at).roomy));
        rest -= m_columns.back().width;
    }
    if (rest < (m_table.grows ? narrow : 0)) {
        m_columns.clear();
        return false;
    }
    if (rest < usual && rest >= narrow)
        add(Narrow, at, at, rest);
    for (int free = qFloor(rest / usual); free > 0; --free, at = at.next())
        add(Wide, at, at, usual);
    return !m_columns.empty();
}

void LogColumns::addCrowded(const ClusterView &view, Index newest, qreal room, qreal narrow)
{
    using enum LogColumn::Kind;
    std::vector<ColumnWish> wides; // from the newest entry back
    const auto takeWides = [&](qreal spare, qreal paid) {
        wides.clear();
        for (Index at = newest; at != Index{}; at = at.previous()) {
            const ColumnWish wish = wishOf(m_table, view, at);
            spare -= std::max(wish.least - paid, 1.0);
            if (spare < 0)
                break;
            wides.push_back(wish);
        }
    };
    takeWides(room - newest.value * narrow, narrow);
    bool folds = wides.size() < std::min(m_table.grows ? 3U : 1U, newest.value);
    const qreal foldWidth = qRound(m_table.type * kFoldedColumn);
    if (folds) {
        std::vector<ColumnWish> unfolded = wides;
        takeWides(std::min(room * kWideShare, room - foldWidth), 0);
        folds = unfolded.empty() || wides.size() > unfolded.size(); // else it would gain no text
        if (!folds)
            wides = std::move(unfolded);
    }
    const qreal folded = folds ? foldWidth : 0;
    if (folds && wides.empty())
        wides.push_back({std::min(room - folded, wishOf(m_table, view, newest).least), 0});

    qreal spare = room - folded;
    for (const ColumnWish &wish : wides)
        spare -= wish.least;
    const std::uint32_t older = newest.value - static_cast<std::uint32_t>(wides.size());
    const auto narrows =
        std::min(older, static_cast<std::uint32_t>(std::max(0.0, spare / std::max(narrow, 1.0))));
    spare -= narrows * narrow;
    Index at{older - narrows};
    if (at != Index{})
        add(Folded, Index{1}, at, folded + std::exchange(spare, 0));
    for (at = at.next(); at.value <= older; at = at.next())
        add(Narrow, at, at, narrow);
    for (auto wish = wides.rbegin(); wish != wides.rend(); ++wish, at = at.next())
        add(Wide, at, at, wish->least + spare / static_cast<qreal>(wides.size()));
}

void LogColumns::add(LogColumn::Kind kind, Index first, Index last, qreal width)
{
    const qreal left =
        m_columns.empty() ? m_table.cellsLeft : m_columns.back().left + m_columns.back().width;
    m_columns.push_back({kind, first, last, left, std::max<qreal>(qFloor(width), m_gap + 1)});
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
    return m_columns.front().kind == LogColumn::Kind::Folded
           || m_columns.back().kind == LogColumn::Kind::Folded;
}

QRectF LogColumns::cell(NodeId server, const LogColumn &column) const
{
    QRectF box(column.left, m_table.row(server).top(), column.width - m_gap, m_table.cellHeight);
    if (std::ranges::count(m_lowered, EntryHit{server, column.first}) > 0)
        box.setTop(box.top() + qFloor(box.height() / 2));
    return box;
}

void LogColumns::lower(NodeId server, const LogColumn &column)
{
    m_lowered.push_back({server, column.first});
}

qreal LogColumns::edgeAfter(Index at) const
{
    if (at == Index{})
        return m_table.cellsLeft - m_gap / 2;
    const LogColumn *column = find(at);
    if (column == nullptr) // as of a narrow column that follows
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
