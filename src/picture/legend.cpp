#include "picture/legend.h"

#include "picture/stage/disk_marks.h"
#include "picture/stage/stage_parts.h"
#include "picture/text.h"

#include <algorithm>

namespace flotilla {

namespace {

// In sizes of the labels' type.
constexpr qreal kLegendType = 0.88;
constexpr qreal kLegendLine = 1.6;
constexpr qreal kLegendGap = 1.2;

QString legendWords(LegendItem item, bool isShort, const QString &leader)
{
    switch (item) {
    case LegendItem::Committed:
        return Text::tr("committed");
    case LegendItem::Uncommitted:
        return Text::tr("not committed");
    case LegendItem::EntryTerm:
        return isShort ? Text::tr("term") : Text::tr("digit and colour: term");
    case LegendItem::OnDisk:
        return Text::tr("on disk");
    case LegendItem::InCache:
        return Text::tr("in the cache");
    case LegendItem::Saving:
        return Text::tr("being saved");
    case LegendItem::InMemory:
        return Text::tr("in memory");
    case LegendItem::WaitsForSave:
        return Text::tr("waits for the save");
    case LegendItem::CommitIndex:
        return isShort ? Text::tr("commitIndex") : Text::tr("last known commit (commitIndex)");
    case LegendItem::Compared:
        return Text::tr("compared");
    case LegendItem::MatchIndex:
        if (!leader.isEmpty())
            return (isShort ? Text::tr("matchIndex of %1") : Text::tr("confirmed to %1 (matchIndex)")).arg(leader);
        return isShort ? Text::tr("matchIndex") : Text::tr("confirmed to the leader (matchIndex)");
    case LegendItem::NextIndex:
        return Text::tr("nextIndex");
    }
    return {};
}

qreal signWidth(LegendItem item, qreal em)
{
    if (item == LegendItem::WaitsForSave || item == LegendItem::MatchIndex)
        return em * 1.5;
    if (item >= LegendItem::CommitIndex)
        return em * 1.1;
    return em * 2.1;
}

/// Draws an entry in the colour of the last committed term. If entries of an earlier term are
/// committed too, draws one of each, so that no single colour seems to mean "committed".
void drawCommitmentSign(const Drawing &drawing, const QRectF &cell, bool isCommitted)
{
    const Log &log = drawing.view.history.committed;
    const Term last = std::max(Term{1}, log.lastTerm());
    const Term earlier = log.has(log.lastIndex())
                             ? log.termAt(log.firstIndexOfTermAt(log.lastIndex()).previous())
                             : Term{};
    if (earlier == Term{} || earlier == last)
        return drawEntryShape(drawing, cell, last, isCommitted);
    const qreal shift = cell.width() * 0.55;
    drawEntryShape(drawing, cell.adjusted(0, 0, -shift, 0), earlier, isCommitted);
    drawEntryShape(drawing, cell.adjusted(shift, 0, 0, 0), last, isCommitted);
}

void drawLegendSign(const Drawing &drawing, LegendItem item, QPointF at)
{
    const qreal em = drawing.layout.readingSize;
    const qreal half = em * 0.52;
    const QRectF cell(at - QPointF(em * 0.75, em * 0.5), QSizeF(em * 1.5, em));
    const QRectF bar = cell.adjusted(0, em * 0.3, 0, -em * 0.3);
    switch (item) {
    case LegendItem::Committed:
    case LegendItem::Uncommitted:
        return drawCommitmentSign(drawing, cell, item == LegendItem::Committed);
    case LegendItem::EntryTerm:
        drawEntryShape(drawing, cell, Term{1}, true);
        return drawing.lettering.draw(at, QStringLiteral("1"), {em * 0.8, true},
                                      drawing.theme.termInk(Term{1}));
    case LegendItem::OnDisk:
        return drawPlaceMark(drawing, bar, EntryPlace::Disk, 0);
    case LegendItem::InCache:
        return drawPlaceMark(drawing, bar, EntryPlace::Cache, 0);
    case LegendItem::Saving:
        return drawPlaceMark(drawing, bar, EntryPlace::Saving, 0.5);
    case LegendItem::InMemory:
        return drawPlaceMark(drawing, bar, EntryPlace::Memory, 0);
    case LegendItem::WaitsForSave:
        return drawSaveBadge(drawing, at, half, 0.5);
    case LegendItem::CommitIndex:
        return drawCommitMark(drawing, at.x(), cell);
    case LegendItem::MatchIndex:
        return drawMatchIndexMark(drawing, at, half);
    case LegendItem::Compared:
        return drawComparedFrame(drawing, cell);
    case LegendItem::NextIndex:
        return drawNextIndexMark(drawing, at, em * 0.34);
    }
}

/// Returns the left ends of the items, as far as they fit. `words` has the text of each item.
std::vector<QPointF> legendPlaces(const Drawing &drawing, std::span<const LegendItem> items,
                                  const QStringList &words, const QRectF &rect)
{
    const qreal em = drawing.layout.readingSize;
    std::vector<QPointF> places;
    QPointF at;
    for (const LegendItem item : items) {
        const qreal width = signWidth(item, em)
                            + drawing.lettering.width(words[std::ssize(places)], {em * kLegendType});
        if (at.x() > 0 && at.x() + width > rect.width()) // it goes into the next line
            at = {0, at.y() + em * kLegendLine};
        if (at.y() + em * kLegendLine > rect.height() + 1 || width > rect.width())
            break;
        places.push_back(rect.topLeft() + at + QPointF(0, em * kLegendLine / 2));
        at.rx() += width + em * kLegendGap;
    }
    return places;
}

} // namespace

void drawLegend(const Drawing &drawing, std::span<const LegendItem> items, const QRectF &rect, const QString &leader)
{
    const qreal em = drawing.layout.readingSize;
    QStringList words;
    for (const LegendItem item : items)
        words << legendWords(item, false, leader);
    std::vector<QPointF> places = legendPlaces(drawing, items, words, rect);
    // Shorten only the term if the others fit, so that they neither change nor move for its sake.
    if (places.size() < items.size()) {
        const std::size_t first = items[places.size()] == LegendItem::EntryTerm ? places.size() : 0;
        for (std::size_t i = first; i < items.size(); ++i)
            words[static_cast<qsizetype>(i)] = legendWords(items[i], true, leader);
        places = legendPlaces(drawing, items, words, rect);
    }
    for (std::size_t i = 0; i < places.size(); ++i) {
        const qreal sign = signWidth(items[i], em);
        drawLegendSign(drawing, items[i], places[i] + QPointF(sign / 2 - em * 0.25, 0));
        drawing.lettering.draw(places[i] + QPointF(sign, 0), words[static_cast<qsizetype>(i)],
                               {em * kLegendType}, drawing.theme.quiet, Lettering::Anchor::Left);
    }
}

} // namespace flotilla
