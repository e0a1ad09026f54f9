#include "picture/entry_tag.h"

#include "core/key_value.h"
#include "picture/geometry.h"
#include "picture/layout.h"
#include "picture/lettering.h"
#include "picture/stage/stage_words.h"
#include "picture/text_cuts.h"

#include <QPolygonF>

#include <algorithm>
#include <cmath>

namespace flotilla {

namespace {

// Widths, in multiples of a tag's font size.
constexpr qreal kTagPadding = 0.6;
constexpr qreal kWidestTag = 6.4; ///< Not counting EntryTag::more.
constexpr qreal kWidestFirstWord = 3.9;
constexpr qreal kWidestCutWord = 3.1; ///< About five letters, without the ellipsis.
constexpr qreal kShortestLinkForTags = 3.2;

/// Returns the first word of `sentence`, without quotes and final punctuation. A long word is cut.
/// An ellipsis shows that more follows.
QString firstWordOf(QStringView sentence)
{
    if (sentence.size() > 2 && sentence.startsWith(u'"') && sentence.endsWith(u'"'))
        sentence = sentence.mid(1, sentence.size() - 2).trimmed();
    QStringView word = sentence.left(kLongestLabel);
    const bool hasMoreWords = word.contains(u' ');
    word = word.left(word.indexOf(u' '));
    while (word.size() > 1 && QStringView(u",.:;!?\"").contains(word.back()))
        word.chop(1);
    while (word.size() > 1 && word.front() == u'"')
        word = word.mid(1);
    if (word.isEmpty())
        return {};
    // A script without spaces can end after any character, so it needs no ellipsis.
    const QString mark = isInUnspacedScript(word.front()) ? QString() : QStringLiteral("…");
    if (roughWidthOf(word.toString()) <= kWidestFirstWord)
        return word.toString() + (hasMoreWords ? mark : QString());
    const TextCuts cuts(word);
    qsizetype end = cuts.extendedToGraphemes({0, 1}).to;
    for (qsizetype at = end + 1; roughWidthOf(word.left(at).toString()) <= kWidestCutWord; ++at)
        if (!cuts.splitsGrapheme(at))
            end = at;
    return word.left(end).toString() + mark;
}

/// Returns a text such as "x=1", "no-op", or the first word of a sentence. It is never empty.
QString entryTagText(const ClusterView &view, const Entry &entry, Index at, const Log &log)
{
    QString text = entryText(view, entry, at, log);
    const bool isSentence = entry.command && !entry.configuration() && keyLengthOf(text) == 0
                            && (text.startsWith(u'"') || !callIn(entry.value()));
    if (isSentence)
        text = firstWordOf(text);
    return text.isEmpty() ? QStringLiteral("…") : text;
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

bool EntryTag::fitsOn(const ClusterLayout &layout, qreal linkLength)
{
    return linkLength >= kShortestLinkForTags * tagFontSizeIn(layout);
}

EntryTag EntryTag::of(const ClusterLayout &layout, const ClusterView &view,
                      const MessageView &flight)
{
    const auto *request = std::get_if<AppendEntries>(&flight.message->body);
    const ServerView *sender = view.server(flight.message->from);
    if (!layout.namesEntries || request == nullptr || request->entries.empty() || flight.isRepeat()
        || sender == nullptr || !sender->traits.showsFields)
        return {};
    const std::size_t count = request->entries.size();
    EntryTag tag;
    tag.text =
        entryTagText(view, request->entries.back(), request->prevLogIndex.plus(count), sender->log);
    tag.type = tagFontSizeIn(layout);
    if (const std::size_t others = count - flight.repeated - 1; others > 0) {
        tag.more = QStringLiteral("+%1").arg(others);
        tag.moreWidth = (roughWidthOf(tag.more) + kTagPadding / 2) * tag.type;
    }
    const qreal width = std::min(std::max(roughWidthOf(tag.text), 1.0) + kTagPadding, kWidestTag);
    tag.size = QSizeF(width * tag.type + tag.moreWidth, 1.5 * tag.type);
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
