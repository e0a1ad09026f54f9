#include "picture/stage/disk_marks.h"

#include "picture/legend.h"
#include "picture/marks.h"
#include "picture/stage/log_cell.h"
#include "picture/stage/stage_words.h"
#include "picture/text.h"

#include <QPainterPath>

#include <algorithm>
#include <cmath>
#include <vector>

namespace flotilla {

namespace {

qreal progressOfSave(const Drawing &drawing, const DiskView &disk)
{
    if (!disk.save)
        return 0;
    return std::clamp(ratioOf(drawing.at - disk.save->begin, disk.save->end - disk.save->begin),
                      0.0, 1.0);
}

/// A short note in a row of the log table, such as "overwritten".
struct LogRowNote {
    QString text;
    Lettering::Type type;
    QRectF box; ///< Null if there is no room for the note.
    /// The width of the arrow that points back at the entries; 0 for no arrow.
    qreal arrowWidth = 0;
    QString struckOutText = {}; ///< Drawn after `text`, with a line through it.
};

/// Returns the box for a note after the entry `last`, moved right past any buttons there. Returns a
/// null rectangle if the note does not fit.
QRectF noteBoxAfter(const Drawing &drawing, const LogTable &table, const LogColumns &columns,
                    EntryHit last, QSizeF size)
{
    const qreal gap = table.type * 0.5;
    QRectF box({columns.xAfterIndex(last.index) + gap, table.row(last.server).top()}, size);
    for (const QRectF &button : drawing.options.buttons)
        if (button.intersects(box))
            box.moveLeft(button.right() + gap);
    return box.right() <= columns.right() ? box : QRectF();
}

/// True if `column` is a single index at which a leader has just overwritten an entry of `server`.
bool isReplaced(const LostEntries &lost, const ServerView &server, const LogColumn &column)
{
    const Index at = column.first;
    return server.up && at == column.last && at >= lost.firstLostIndex && lost.logBeforeLoss.has(at)
           && server.log.has(at);
}

/// Returns a note for the end of a log row that lists the overwritten commands, struck out. Tall
/// rows need no such note, because they show each old command in the upper half of its cell. Also
/// returns nothing in other cases, for example if more than three entries were overwritten or the
/// note does not fit.
std::optional<LogRowNote> overwrittenCommandsNote(const Drawing &drawing, const LogTable &table,
                                                  const LogColumns &columns,
                                                  const LostEntries &lost, const ServerView &server)
{
    constexpr std::uint32_t kMostNamed = 3;
    const Index last = lost.logBeforeLoss.lastIndex();
    if (!server.up || isTallCell(table.cellHeight, table.type) || table.termColumns > 0
        || last > server.log.lastIndex() || !lost.logBeforeLoss.has(lost.firstLostIndex)
        || last.value - lost.firstLostIndex.value >= kMostNamed
        || !columns.shows(lost.firstLostIndex))
        return std::nullopt;
    LogRowNote word{Text::tr("overwritten: "), {table.type * 0.92}, {}, table.type * 0.75};
    // The note stands at the end of the row, and its arrow points at the last entry. If that is not
    // the overwritten entry, drop the arrow and give the index in the text.
    if (last < server.log.lastIndex()) {
        if (last != lost.firstLostIndex)
            return std::nullopt;
        word.text = Text::tr("entry %1 was ").arg(last.value);
        word.arrowWidth = 0;
    }
    for (Index at = lost.firstLostIndex; at <= last; at = at.next())
        word.struckOutText +=
            QString(at == lost.firstLostIndex ? 0 : 1, u' ')
            + entryText(drawing.view, lost.logBeforeLoss.at(at), at, lost.logBeforeLoss);
    if (word.struckOutText.size() > kLongestLabel)
        return std::nullopt;
    const qreal width =
        word.arrowWidth + drawing.lettering.width(word.text + word.struckOutText, word.type);
    word.box = noteBoxAfter(drawing, table, columns, {server.id, server.log.lastIndex()},
                            {width, table.cellHeight});
    return word.box.isNull() ? std::nullopt : std::optional(word);
}

/// Returns the note "overwritten" for a running server, or "lost" for one that is down. The note
/// stands right of the last entry in `lost`. Its box is null if it cannot be shown.
LogRowNote lostEntriesNote(const Drawing &drawing, const LogTable &table, const LogColumns &columns,
                           const LostEntries &lost, const ServerView &server)
{
    const Index last = lost.logBeforeLoss.lastIndex();
    const bool isAboveEntries = last <= server.log.lastIndex();
    const qreal height = isAboveEntries ? std::floor(table.cellHeight / 2) - 1 : table.cellHeight;
    LogRowNote word{server.up ? Text::tr("overwritten") : Text::tr("lost"),
                    {std::min(table.type * 0.92, height)},
                    {}};
    word.arrowWidth = server.up ? word.type.pixels * 0.8 : 0;
    if (word.type.pixels >= 8 && (server.up ? columns.shows(last) : !isAboveEntries))
        word.box =
            noteBoxAfter(drawing, table, columns, {server.id, last},
                         {word.arrowWidth + drawing.lettering.width(word.text, word.type), height});
    return word;
}

void drawLogRowNote(const Drawing &drawing, const LogRowNote &word, const QColor &colour)
{
    if (word.box.isNull())
        return;
    const QPointF start(word.box.left(), word.box.center().y());
    if (word.arrowWidth > 0)
        drawArrowHead(drawing.painter, start, {-1, 0}, word.arrowWidth * 0.7, colour);
    drawing.lettering.draw(start + QPointF(word.arrowWidth, 0), word.text, word.type, colour,
                           Lettering::Anchor::Left);
    if (word.struckOutText.isEmpty())
        return;
    const QPointF end(word.box.right(), start.y());
    drawing.lettering.draw(end, word.struckOutText, word.type, drawing.theme.ink,
                           Lettering::Anchor::Right);
    drawing.painter.setPen(QPen(colour, drawing.line(1.2)));
    drawing.painter.drawLine(
        end - QPointF(drawing.lettering.width(word.struckOutText, word.type), 0), end);
}

QString persistenceText(EntryPlace place)
{
    switch (place) {
    case EntryPlace::Disk:
        return {};
    case EntryPlace::Cache:
        return Text::tr("in the cache");
    case EntryPlace::Saving:
        return Text::tr("being saved");
    case EntryPlace::Memory:
        return Text::tr("in memory");
    }
    return {};
}

/// Draws the cell of an entry that is gone or unreadable, with `text` struck out. If `text` is
/// empty, draws a cross instead.
void drawStruckOutCell(const Drawing &drawing, const QRectF &box, const QString &text, qreal size)
{
    const Theme &theme = drawing.theme;
    const qreal round = std::min(box.width(), box.height()) * 0.14;
    drawing.painter.setPen(QPen(theme.alarm, drawing.line(1.2)));
    drawing.painter.setBrush(mixed(theme.alarm, theme.paper, 0.07));
    drawing.painter.drawRoundedRect(box.adjusted(0.6, 0.6, -0.6, -0.6), round, round);
    Lettering::Type type{size};
    if (text.isEmpty())
        return drawCross(drawing.painter, box.center(), std::min(box.width(), size) * 0.3,
                         theme.alarm);
    while (type.pixels > 7 && !drawing.lettering.fits(text, type, box.width() - size * 0.4))
        type.pixels -= 1;
    drawing.lettering.draw(box.center(), text, type, theme.quiet);
    const QPointF half(drawing.lettering.width(text, type) / 2 + 2, -size * 0.3);
    drawing.painter.setPen(QPen(theme.alarm, drawing.line(1.2)));
    drawing.painter.drawLine(box.center() - half, box.center() + half);
}

Message heldMessageOf(const ServerView &server, const HeldMessages &held)
{
    const bool accepts = held.matchIndex != Index{} || server.log.lastIndex() == Index{};
    Message message{server.id, held.to, server.status.currentTerm, RequestVote{}};
    if (held.type == HeldMessages::Type::RequestVoteReply) {
        RequestVoteReply reply;
        reply.voteGranted = server.status.votedFor == held.to;
        message.body = reply;
    } else if (held.type == HeldMessages::Type::AppendEntriesReply) {
        message.body = AppendEntriesReply{accepts, {}, {}};
    } else if (held.type == HeldMessages::Type::InstallSnapshotReply) {
        InstallSnapshotReply reply;
        reply.success = server.leader == held.to;
        message.body = reply;
    }
    return message;
}

} // namespace

void drawPlaceMark(const Drawing &drawing, const QRectF &bar, EntryPlace place, qreal progress)
{
    QPainter &painter = drawing.painter;
    const Theme &theme = drawing.theme;
    if (place == EntryPlace::Disk)
        return painter.fillRect(bar, theme.quiet);
    if (place == EntryPlace::Memory) {
        const qreal dot = bar.height() * 0.5;
        for (int i = 0; (i * 2.5 + 1) * dot <= bar.width(); ++i)
            painter.fillRect(
                QRectF(bar.left() + i * 2.5 * dot, bar.center().y() - dot / 2, dot, dot),
                theme.quiet);
        return;
    }
    const QColor colour = place == EntryPlace::Cache ? theme.alarm : theme.ink;
    painter.setPen(QPen(colour, drawing.line(1)));
    painter.setBrush(theme.panel);
    painter.drawRect(bar.adjusted(0.5, 0.5, -0.5, -0.5));
    if (place == EntryPlace::Saving)
        painter.fillRect(QRectF(bar.topLeft(), QSizeF(bar.width() * progress, bar.height())),
                         colour);
}

void drawPersistenceBar(const Drawing &drawing, const LogTable &table, const LogColumns &columns,
                        const ServerView &server)
{
    if (std::ranges::none_of(drawing.view.servers, [](const auto &one) { return bool(one.disk); }))
        return;
    const Index last = server.log.lastIndex();
    DiskView plain; // A server without a DiskView counts as having saved everything.
    plain.flushed.lastIndex = plain.saved.lastIndex = last;
    const DiskView &disk = server.disk ? *server.disk : plain;
    const qreal gap = table.pitch - table.cellHeight;
    const qreal height = std::clamp(std::round(gap * 0.42), 3.0, table.type * 0.5);
    const qreal top = table.row(server.id).bottom() + std::min(2.0, std::round(gap - height) / 2);
    const Index saving = disk.save ? disk.save->content.lastIndex : Index{};
    Index from;
    for (const Index end : {disk.flushed.lastIndex, disk.saved.lastIndex, saving, last}) {
        const Index to = std::min(end, last);
        if (to <= from)
            continue;
        const qreal left = std::round(columns.xAfterIndex(from) + 1.5);
        const qreal width = std::max(2.0, std::round(columns.xAfterIndex(to) - 1.5) - left);
        drawPlaceMark(drawing, {left, top, width, height}, placeOf(server, to),
                      progressOfSave(drawing, disk));
        from = to;
    }
    if (columns.shows(disk.damage.unreadable))
        drawStruckOutCell(drawing, columns.cell(server.id, *columns.find(disk.damage.unreadable)),
                          {}, table.type * 1.4);
}

void drawPersistenceLabel(const Drawing &drawing, const LogTable &table, const LogColumns &columns,
                          const ServerView &server)
{
    const Index last = server.log.lastIndex();
    LogRowNote word{persistenceText(placeOf(server, last)), {table.type * 0.92}, {}};
    if (word.text.isEmpty() || !server.up)
        return;
    word.box = noteBoxAfter(drawing, table, columns, {server.id, last},
                            {drawing.lettering.width(word.text, word.type), table.cellHeight});
    drawLogRowNote(drawing, word, drawing.theme.quiet);
}

void makeRoomForLostEntries(const Drawing &drawing, const LogTable &table, LogColumns &columns,
                            const LostEntries &lost)
{
    const ServerView *server = drawing.view.server(lost.server);
    if (server == nullptr || overwrittenCommandsNote(drawing, table, columns, lost, *server))
        return;
    const QRectF word = lostEntriesNote(drawing, table, columns, lost, *server).box;
    for (const LogColumn &column : columns.all())
        if (isReplaced(lost, *server, column)
            || (server->log.has(column.first)
                && columns.cell(lost.server, column).adjusted(-3, 0, 3, 0).intersects(word)))
            columns.makeHalfHeight(lost.server, column);
}

void drawLostEntries(const Drawing &drawing, const LogTable &table, const LogColumns &columns,
                     const EntryLabels &labels, const LostEntries &lost)
{
    const ServerView *server = drawing.view.server(lost.server);
    const Index last = lost.logBeforeLoss.lastIndex();
    if (server == nullptr)
        return;
    if (const auto word = overwrittenCommandsNote(drawing, table, columns, lost, *server))
        return drawLogRowNote(drawing, *word, drawing.theme.alarm);
    for (const LogColumn &column : columns.all()) {
        const Index at = column.first;
        QRectF box = columns.cell(lost.server, column);
        if (isReplaced(lost, *server, column))
            box.setCoords(box.left(), table.row(lost.server).top(), box.right(), box.top() - 1);
        else if (at < lost.firstLostIndex || at > last || at <= server->log.lastIndex())
            continue;
        LogCell cell;
        // Use one line of text, because one stroke cannot cross out two lines.
        cell.isHalfHeight = true;
        if (column.kind == LogColumn::Kind::Wide && lost.logBeforeLoss.has(at)
            && box.height() >= 9) {
            if (table.termColumns > 0)
                cell.text = QString::number(lost.logBeforeLoss.termAt(at).value);
            else
                labels.setCellText(cell, at, lost.logBeforeLoss.at(at));
        }
        drawStruckOutCell(drawing, box, cell.text, std::min(table.type, box.height() * 0.85));
    }
    drawLogRowNote(drawing, lostEntriesNote(drawing, table, columns, lost, *server),
                   drawing.theme.alarm);
}

void drawSaveBadge(const Drawing &drawing, QPointF centre, qreal radius, qreal progress)
{
    QPainter &painter = drawing.painter;
    const Theme &theme = drawing.theme;
    const QRectF body(centre - QPointF(radius * 0.8, radius * 0.85),
                      QSizeF(radius * 1.6, radius * 1.7));
    const qreal lid = radius * 0.32;
    QPainterPath drum;
    drum.addRoundedRect(body, body.width() / 2, lid);
    painter.fillPath(drum, theme.panel);
    painter.save();
    painter.setClipRect(body.adjusted(0, (body.height() - lid) * (1 - progress) + lid, 0, 0),
                        Qt::IntersectClip);
    painter.fillPath(drum, theme.quiet);
    painter.restore();
    painter.setPen(QPen(theme.ink, drawing.line(1.1)));
    painter.setBrush(Qt::NoBrush);
    painter.drawPath(drum);
    painter.setBrush(theme.panel);
    painter.drawEllipse(QRectF(body.topLeft(), QSizeF(body.width(), 2 * lid)));
}

void drawSave(const Drawing &drawing, const ServerView &server)
{
    const ClusterLayout &layout = drawing.layout;
    if (!server.disk || !server.disk->save || !layout.has(server.id))
        return;
    const qreal progress = progressOfSave(drawing, *server.disk);
    const qreal radius = std::max(6.0, layout.discRadius * 0.27);
    drawSaveBadge(drawing,
                  layout.centreOf(server.id)
                      + QPointF(0.78, server.paused ? 0 : 0.78) * layout.discRadius,
                  radius, progress);
    for (const HeldMessages &held : server.disk->waiting) {
        if (!layout.has(held.to) || held.to == server.id)
            continue;
        const Lane lane = layout.laneOf(server.id, held.to);
        const QPointF heading = (lane.p2() - lane.p1()) / std::max(1.0, lane.length());
        const qreal half = layout.message.across;
        drawFigure(drawing, heldMessageOf(server, held), lane.p1(), heading, half, 0);
        drawSaveBadge(drawing, lane.p1() + heading * (half * 2.1), half * 0.72, progress);
    }
}

PassingMarks withDiskMarks(PassingMarks marks, const ClusterView &view)
{
    for (const ServerView &server : view.servers) {
        marks.onDisk = marks.onDisk || server.disk;
        marks.slowSaves = marks.slowSaves || (server.disk && server.disk->options.isSlow());
    }
    marks.inCache = marks.inCache || savesToCache(view);
    return marks;
}

void drawDiskLegend(const Drawing &drawing, const PassingMarks &marks, const QRectF &rect)
{
    std::vector<LegendItem> items{LegendItem::OnDisk};
    if (marks.inCache)
        items.push_back(LegendItem::InCache);
    if (marks.slowSaves)
        items.insert(items.end(),
                     {LegendItem::Saving, LegendItem::InMemory, LegendItem::WaitsForSave});
    drawLegend(drawing, items, rect);
}

} // namespace flotilla
