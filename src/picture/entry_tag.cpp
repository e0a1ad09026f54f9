#include "picture/entry_tag.h"

#include "picture/geometry.h"
#include "picture/layout.h"
#include "picture/lettering.h"
#include "picture/stage/stage_words.h"

#include <QPolygonF>

#include <algorithm>
#include <cmath>

namespace flotilla {

namespace {

// Widths, in multiples of a tag's font size.
constexpr qreal kTagPadding = 0.6;
/// A tag's box may be this wide even on a short link. See MessageSizes::widest for long links.
constexpr qreal kWidestTagOnShortLink = 6.4;
/// A tag lists two entries only if the estimated width of their text is at most this many times the
/// font size. A wider tag could cover the whole link between two neighbouring servers.
constexpr qreal kWidestEntryPair = 4.9;

/// Returns a text such as "x=1" or "x=1, x=2". For more entries, or two that are too wide, the text
/// names only the last command: "… x=3". If no entry has a command, it names the first entry.
QString entryTagText(const ClusterView &view, const AppendEntries &request, const Log &log)
{
    const std::size_t count = request.entries.size();
    const auto textOf = [&](std::size_t place) {
        return entryText(view, request.entries[place], request.prevLogIndex.plus(place + 1), log);
    };
    if (count == 1)
        return textOf(0);
    QString both = textOf(0) + QStringLiteral(", ") + textOf(1);
    if (count == 2 && roughWidthOf(both) <= kWidestEntryPair)
        return both;
    std::size_t named = count - 1;
    while (named > 0 && !request.entries[named].command)
        --named;
    return kEarlierEntries.toString() + textOf(named);
}

/// Returns the triangular pointer of a box centred at (0, 0). The first vertex is the tip.
QPolygonF tagPointerOf(QSizeF size, QPointF heading)
{
    const qreal half = size.height() / 2;
    const qreal straight = size.width() / 2 - half;
    const QPointF root(std::clamp(heading.x() * 1.3, -1.0, 1.0) * straight, 0);
    const qreal edge = half / std::max(std::abs(heading.x()), std::abs(heading.y()));
    const QPointF side = rightOf(heading) * half * 0.9;
    return QPolygonF({root + heading * (edge + half * 0.75), root + side + heading * half * 0.3,
                      root - side + heading * half * 0.3});
}

qreal tagFontSizeIn(const ClusterLayout &layout)
{
    return std::round(
        std::max(8.0, std::min(layout.readingSize * 0.92, layout.message.across * 1.4)));
}

} // namespace

qreal EntryTag::usualWidthIn(const ClusterLayout &layout)
{
    return kWidestTagOnShortLink * tagFontSizeIn(layout);
}

EntryTag EntryTag::of(const ClusterLayout &layout, const ClusterView &view, const Message &message)
{
    const auto *request = std::get_if<AppendEntries>(&message.body);
    const ServerView *sender = view.server(message.from);
    if (!layout.namesEntries || request == nullptr || request->entries.empty() || sender == nullptr
        || !sender->traits.showsFields)
        return {};
    EntryTag tag;
    tag.text = entryTagText(view, *request, sender->log);
    tag.type = tagFontSizeIn(layout);
    const qreal widest = std::max(usualWidthIn(layout), layout.message.widest);
    tag.size =
        QSizeF(std::min((std::max(roughWidthOf(tag.text), 1.0) + kTagPadding) * tag.type, widest),
               1.5 * tag.type);
    return tag;
}

QPainterPath EntryTag::outline(QPointF centre, QPointF heading) const
{
    QPainterPath box;
    box.addRoundedRect(boxAround({}, size), type * 0.25, type * 0.25);
    QPainterPath nose;
    nose.addPolygon(tagPointerOf(size, heading));
    nose.closeSubpath();
    return box.united(nose).translated(centre);
}

QRectF EntryTag::bounds(QPointF centre, QPointF heading) const
{
    return (boxAround({}, size) | tagPointerOf(size, heading).boundingRect()).translated(centre);
}

} // namespace flotilla
