#include "picture/legend.h"

#include "picture/stage/disk_marks.h"
#include "picture/stage/stage_parts.h"
#include "picture/text.h"

#include <algorithm>
#include <span>

namespace flotilla {

namespace {

// In sizes of the labels' type.
constexpr qreal kLegendType = 0.88;
constexpr qreal kLegendLine = 1.6;
constexpr qreal kLegendGap = 1.2;

/// How far the words are shortened. Each step includes those before it.
enum class LegendBrevity { None, Term, Variables, Dashed };

QString legendWords(LegendItem item, LegendBrevity brevity, const QString &leader)
{
    const bool isShort = brevity >= LegendBrevity::Variables;
    switch (item) {
    case LegendItem::Committed:
        return Text::tr("solid: committed");
    case LegendItem::Uncommitted:
        return brevity == LegendBrevity::Dashed ? Text::tr("dashed: not", "follows \"solid: committed\"")
                                                : Text::tr("dashed: not committed");
    case LegendItem::EntryTerm:
        return brevity >= LegendBrevity::Term ? Text::tr("term") : Text::tr("digit and colour: term");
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

void drawLegendSign(const Drawing &drawing, LegendItem item, QPointF at)
{
    const qreal em = drawing.layout.readingSize;
    const qreal half = em * 0.52;
    const QRectF cell(at - QPointF(em * 0.75, em * 0.5), QSizeF(em * 1.5, em));
    const QRectF bar = cell.adjusted(0, em * 0.3, 0, -em * 0.3);
    const Term term = std::max(Term{1}, drawing.view.history.committed.lastTerm());
    switch (item) {
    case LegendItem::Committed:
    case LegendItem::Uncommitted:
        return drawEntryShape(drawing, cell, term, item == LegendItem::Committed);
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
        return drawComparedFrame(drawing, cell.adjusted(2, 2, -2, -2));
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

void drawLegend(const Drawing &drawing, std::vector<LegendItem> items, const QRectF &rect, const QString &leader)
{
    const qreal em = drawing.layout.readingSize;
    QStringList words;
    std::vector<QPointF> places;
    for (const LegendBrevity brevity :
         {LegendBrevity::None, LegendBrevity::Term, LegendBrevity::Variables, LegendBrevity::Dashed}) {
        if (brevity == LegendBrevity::Dashed) // the term is the first to be left out
            std::ranges::stable_partition(
                items, [](LegendItem item) { return item != LegendItem::EntryTerm; });
        words.clear();
        for (const LegendItem item : items)
            words << legendWords(item, brevity, leader);
        places = legendPlaces(drawing, items, words, rect);
        if (places.size() == items.size())
            break;
    }
    for (std::size_t i = 0; i < places.size(); ++i) {
        const qreal sign = signWidth(items[i], em);
        drawLegendSign(drawing, items[i], places[i] + QPointF(sign / 2 - em * 0.25, 0));
        drawing.lettering.draw(places[i] + QPointF(sign, 0), words[static_cast<qsizetype>(i)],
                               {em * kLegendType}, drawing.theme.quiet, Lettering::Anchor::Left);
    }
}

} // namespace flotilla
