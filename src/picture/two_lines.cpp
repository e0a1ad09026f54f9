#include "picture/two_lines.h"

#include "picture/text_cuts.h"

#include <algorithm>
#include <optional>
#include <utility>

namespace flotilla {

namespace {

/// The kinds of line break, from best to worst.
enum class LineBreak { AtAssignment, BetweenWords, AtPunctuation, InWord };

std::optional<LineBreak> lineBreakAt(QStringView text, const TextCuts &cuts, qsizetype at)
{
    if (cuts.splitsGrapheme(at) || cuts.splitsNumber(at) || text[at] == u' ')
        return std::nullopt;
    if (cuts.splitsWord(at))
        return LineBreak::InWord;
    const QChar before = text[at - 1];
    if (before == u' ' || before == u'…' || (isInUnspacedScript(text[at]) && before != u'"'))
        return LineBreak::BetweenWords;
    // Avoid a break that strands a punctuation mark, such as a comma right after a word.
    const bool isStranded = before == u'"' || before == u'(' || at + 1 == text.size()
                            || (text[at].isPunct() && !before.isPunct());
    return isStranded ? std::nullopt : std::optional(LineBreak::AtPunctuation);
}

} // namespace

QString brokenInTwo(const QString &text, qreal firstWidth, qreal secondWidth,
                    const std::function<qreal(QStringView)> &widthOf)
{
    const QStringView all(text);
    if (widthOf(all) > firstWidth + secondWidth + widthOf(u" "))
        return {};
    const TextCuts cuts(all);
    const qsizetype key = keyLengthOf(all);
    std::optional<std::pair<LineBreak, qreal>> least;
    qsizetype best = 0;
    for (qsizetype at = text.contains(u'…') ? std::max<qsizetype>(key, 1) : 1; at < all.size();
         ++at) {
        const auto kind = at == key ? LineBreak::AtAssignment : lineBreakAt(all, cuts, at);
        if (!kind || (least && *kind > least->first))
            continue;
        // Break inside a word only if the word plus an ellipsis is too wide for the second line.
        if (kind == LineBreak::InWord) {
            const TextRange word = cuts.extendedToWords({at, at});
            if (widthOf(all.sliced(word.from, word.to - word.from)) + widthOf(u"…") <= secondWidth
                || at - word.from < 3 || word.to - at < 3)
                continue;
        }
        const qreal upper = widthOf(all.first(at).trimmed());
        if (upper > firstWidth)
            break;
        const qreal lower = widthOf(all.sliced(at));
        if (const std::pair cost(*kind, std::max(upper, lower));
            lower <= secondWidth && (!least || cost < *least)) {
            least = cost;
            best = at;
        }
    }
    return least ? text.first(best).trimmed() + u'\n' + text.sliced(best) : QString();
}

} // namespace flotilla
