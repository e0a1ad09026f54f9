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

constexpr qsizetype kLongestComparedText = 1000; ///< In characters.
/// The number of entries that are searched for the command before a token's.
constexpr std::size_t kMostEntriesBeforeCommand = 16;

/// Returns the words of `sentence`, without the quotes around it.
QList<QStringView> wordsOfSentence(QStringView sentence)
{
    if (sentence.size() > 2 && sentence.startsWith(u'"') && sentence.endsWith(u'"'))
        sentence = sentence.mid(1, sentence.size() - 2);
    return sentence.left(kLongestComparedText).split(u' ', Qt::SkipEmptyParts);
}

/// Returns `word` without quotes and final punctuation.
QStringView bareWord(QStringView word)
{
    while (word.size() > 1 && QStringView(u",.:;!?\"").contains(word.back()))
        word.chop(1);
    while (word.size() > 1 && word.front() == u'"')
        word = word.mid(1);
    return word;
}

/// Returns the part of `word` that a token has room for.
QStringView fittingPartOf(QStringView word)
{
    word = word.left(kLongestLabel);
    if (roughWidthOf(word.toString()) <= kWidestFirstWord)
        return word;
    const TextCuts cuts(word);
    qsizetype end = cuts.extendedToGraphemes({0, 1}).to;
    for (qsizetype at = end + 1; roughWidthOf(word.left(at).toString()) <= kWidestCutWord; ++at)
        if (!cuts.splitsGrapheme(at))
            end = at;
    return word.left(end);
}

/// Returns the position from which a token shows `word`, so that it differs from `other`.
qsizetype startOfDifference(QStringView word, QStringView other)
{
    const qsizetype same = std::ranges::mismatch(word, other).in1 - word.begin();
    if (same < fittingPartOf(word).size() || same == word.size())
        return 0;
    const TextCuts cuts(word);
    const qsizetype number = cuts.extendedToNumbers({same, same + 1}).from;
    return same - number < fittingPartOf(word.mid(number)).size()
               ? number
               : cuts.extendedToGraphemes({same, same + 1}).from;
}

/// Returns the first word in which `sentence` differs from `before`, or else its first word. A long
/// word is cut. One ellipsis shows that this is only a part.
QString distinctWordOf(QStringView sentence, QStringView before)
{
    const QList<QStringView> words = wordsOfSentence(sentence);
    const QList<QStringView> others = wordsOfSentence(before);
    if (words.isEmpty())
        return {};
    const auto [own, other] = std::ranges::mismatch(words, others, {}, bareWord, bareWord);
    const bool differs = own != words.end();
    const QStringView word = bareWord(differs ? *own : words.front());
    const qsizetype start =
        differs && other != others.end() ? startOfDifference(word, bareWord(*other)) : 0;
    const QString part = fittingPartOf(word.mid(start)).toString();
    // A script without spaces can be cut at any character, so it needs no ellipsis.
    const QString mark = isInUnspacedScript(word.front()) ? QString() : QStringLiteral("…");
    if (start + part.size() < word.size())
        return part + mark;
    if (start > 0 || (differs && own != words.begin()))
        return mark + part;
    return words.size() > 1 ? part + mark : part;
}

/// Returns the command that precedes the newest entry of `request`, or nullptr. The sender may lose
/// its entries while the message is in flight, so any log with the preceding entry is used.
const Entry *commandBefore(const ClusterView &view, const AppendEntries &request)
{
    const std::vector<Entry> &sent = request.entries;
    std::size_t left = kMostEntriesBeforeCommand;
    for (auto entry = std::next(sent.rbegin()); entry != sent.rend() && left > 0; ++entry, --left)
        if (entry->command)
            return &*entry;
    const auto commandIn = [&](const Log &log) -> const Entry * {
        Index at = request.prevLogIndex;
        if (!log.has(at) || log.termAt(at) != request.prevLogTerm)
            return nullptr;
        for (std::size_t tries = left; tries > 0 && log.has(at); --tries, at = at.previous())
            if (log.at(at).command)
                return &log.at(at);
        return nullptr;
    };
    for (const ServerView &server : view.servers)
        if (const Entry *found = commandIn(server.log))
            return found;
    return commandIn(view.history.committed);
}

/// Returns the text for the newest entry of `request`: "x=1", "no-op", or a word of a sentence. It
/// is never empty. `log` is the sender's.
QString entryTagText(const ClusterView &view, const AppendEntries &request, const Log &log)
{
    const Entry &entry = request.entries.back();
    QString text = entryText(view, entry, request.prevLogIndex.plus(request.entries.size()), log);
    const bool isSentence = entry.command && !entry.configuration() && keyLengthOf(text) == 0
                            && (text.startsWith(u'"') || !callIn(entry.value()));
    if (isSentence) {
        const Entry *before = commandBefore(view, request);
        text =
            distinctWordOf(text, before != nullptr ? entryText(view, *before, {}, log) : QString());
    }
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
    tag.text = entryTagText(view, *request, sender->log);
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
