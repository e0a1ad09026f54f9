#include "picture/shortening.h"

#include "picture/label_maker.h"

#include <QHash>

#include <algorithm>

namespace flotilla {

namespace {

bool isUnambiguous(const QString &label, const QString &text, const QStringList &set)
{
    return std::ranges::none_of(
        set, [&](const QString &other) { return other != text && couldAbbreviate(label, other); });
}

/// Estimates whether a reader can recognise `text` in `label`. Looks for the whole text, for four
/// consecutive characters, or for a shorter part that is a whole word.
bool isReadable(const QString &label, const QString &text)
{
    const TextCuts cuts(text);
    return label == text
           || std::ranges::any_of(label.split(u'…', Qt::SkipEmptyParts), [&](const QString &part) {
                  const qsizetype at = text.indexOf(part);
                  return part.size() >= 4
                         || (part.back().isLetterOrNumber() && !cuts.splitsWord(at)
                             && !cuts.splitsWord(at + part.size()));
              });
}

/// Returns `text` if it fits, and otherwise a shortened label, preferably made of whole words. If
/// another text in `set` would get the same label, tries to build a label around the characters
/// that differ instead.
QString plainestLabelOf(const QString &text, const QStringList &set, const LabelFitTest &fits,
                        const LabelFitTest &fitsAlone, bool keepsEnd)
{
    if (text.isEmpty() || fits(text))
        return text;
    // Every shortened label has an ellipsis. If that alone is too wide, the search is in vain.
    if (QString ellipsis = QStringLiteral("…"); !fits(ellipsis))
        return ellipsis;
    const LabelMaker maker(text, set, fits, fitsAlone);
    const QString label = maker.labelFromWords(keepsEnd);
    const auto isAlike = [&](const QString &other) {
        return other != text && !other.isEmpty() && couldAbbreviate(label, other) && !fits(other)
               && LabelMaker(other, set, fits, fitsAlone).labelFromWords(keepsEnd) == label;
    };
    return std::ranges::any_of(set, isAlike) ? maker.labelFromDifferingChars() : label;
}

/// Shortens a `key=value` or `key+=value` command. Tries to keep the key distinct from the other
/// keys, and the value distinct from the other values of that key.
class KeyValueLabelMaker {
public:
    KeyValueLabelMaker(const QString &text, const QStringList &set, const LabelFitTest &fits,
                       bool keepsEnd)
        : m_fits(fits), m_keepsEnd(keepsEnd), m_key(text.left(keyLengthOf(text))),
          m_operator(text.mid(m_key.size(), text[m_key.size()] == u'+' ? 2 : 1)),
          m_value(text.mid(m_key.size() + m_operator.size()))
    {
        for (const QString &other : set)
            if (other.startsWith(m_key + m_operator))
                m_valuesOfKey << other.mid(m_key.size() + m_operator.size());
            else if (const qsizetype length = keyLengthOf(other); length > 0)
                m_otherKeys << other.left(length);
    }

    /// Returns a label that identifies both the key and the value, or "" if it finds none.
    [[nodiscard]] QString withKeyAndValue() const
    {
        const QString key = shortenedKeyFor(m_value);
        QString whole = identifiesKey(key) && m_fits(key + m_operator + m_value)
                            ? key + m_operator + m_value
                            : QString();
        // `isScrap` is true if the key has been cut to a fragment that is too short to recognise.
        // That matters only if there are other keys with which it could be confused.
        const bool isScrap =
            !m_otherKeys.isEmpty() && key.size() < kShortestKey && !isReadable(key, m_key);
        if (!whole.isEmpty() && key.size() >= kShortestKey)
            return whole;
        if (QString label = withValueAfter(m_key); !label.isEmpty())
            return label;
        if (!whole.isEmpty() && !isScrap)
            return whole;
        if (QString label = withBothShortened(); !label.isEmpty())
            return label;
        const QString value = shortenedValueFor(m_key);
        return isScrap && isUnambiguous(value, m_value, m_valuesOfKey)
                       && m_fits(m_key + m_operator + value)
                   ? m_key + m_operator + value
                   : whole;
    }

    /// Returns a label that keeps the whole value and shortens only the key, if necessary to a lone
    /// ellipsis, as in `…=42`. The caller must check that the label fits.
    [[nodiscard]] QString withWholeValue() const
    {
        return shortenedKeyFor(m_value) + m_operator + m_value;
    }

private:
    static constexpr qsizetype kShortestKey = 4; ///< In characters, including the ellipsis.

    [[nodiscard]] QString withBothShortened() const
    {
        constexpr qsizetype kLongestCutKey = 16;
        for (const qsizetype most :
             {kLongestCutKey, kLongestCutKey / 2, kShortestKey + 2, kShortestKey + 1}) {
            const LabelFitTest isShort = [&](const QString &key) {
                return key.size() <= most && m_fits(key + m_operator + u'…');
            };
            const QString key = plainestLabelOf(m_key, m_otherKeys, isShort, m_fits, false);
            if (QString label =
                    identifiesKey(key) && isReadable(key, m_key) ? withValueAfter(key) : QString();
                !label.isEmpty())
                return label;
        }
        return {};
    }

    [[nodiscard]] bool identifiesKey(const QString &label) const
    {
        return label != u"…" && isUnambiguous(label, m_key, m_otherKeys);
    }

    [[nodiscard]] QString shortenedKeyFor(const QString &value) const
    {
        return plainestLabelOf(
            m_key, m_otherKeys,
            [&](const QString &key) {
                return value.size() < kLongestLabel && m_fits(key + m_operator + value);
            },
            m_fits, false);
    }

    [[nodiscard]] QString shortenedValueFor(const QString &key) const
    {
        const LabelFitTest fits = [&](const QString &value) {
            return m_fits(key + m_operator + value);
        };
        const LabelFitTest fitsAlone = [&](const QString &value) {
            return m_fits(u'…' + m_operator + value);
        };
        return plainestLabelOf(m_value, m_valuesOfKey, fits, fitsAlone, m_keepsEnd);
    }

    [[nodiscard]] QString withValueAfter(const QString &key) const
    {
        const QString value = shortenedValueFor(key);
        return isReadable(value, m_value) && m_fits(key + m_operator + value)
                       && isUnambiguous(value, m_value, m_valuesOfKey)
                   ? key + m_operator + value
                   : QString();
    }

    const LabelFitTest &m_fits;
    bool m_keepsEnd;
    QString m_key;
    QString m_operator;
    QString m_value;
    QStringList m_otherKeys;
    QStringList m_valuesOfKey;
};

} // namespace

QString shortenedAmong(const QString &text, const QStringList &set, const LabelFitTest &fitTest,
                       bool keepsEnd)
{
    // The search tries the same labels many times, most of all if little room is left for a key.
    QHash<QString, bool> verdicts;
    const LabelFitTest fits = [&](const QString &label) {
        const auto known = verdicts.constFind(label);
        return known != verdicts.constEnd() ? *known : *verdicts.insert(label, fitTest(label));
    };
    if (keyLengthOf(text) > 0 && !fits(text)) {
        const KeyValueLabelMaker write(text, set, fits, keepsEnd);
        if (QString label = write.withKeyAndValue(); !label.isEmpty())
            return label;
        if (QString label = write.withWholeValue(); fits(label) && isUnambiguous(label, text, set))
            return label;
    }
    return plainestLabelOf(text, set, fits, fits, keepsEnd);
}

QStringList withEachOf(const QString &sentence, const QString &quoted, QStringList texts)
{
    const qsizetype at = sentence.indexOf(quoted);
    if (at < 0 || quoted.isEmpty())
        return {};
    for (QString &text : texts)
        text = QString(sentence).replace(at, quoted.size(), text);
    return texts;
}

} // namespace flotilla
