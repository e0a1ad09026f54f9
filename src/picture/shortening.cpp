#include "picture/shortening.h"

#include "picture/label_maker.h"

#include <algorithm>

namespace flotilla {

namespace {

bool isUnambiguous(const QString &label, const QString &text, const QStringList &set)
{
    return std::ranges::none_of(
        set, [&](const QString &other) { return other != text && mayStandFor(label, other); });
}

/// True if a label has four characters in a row, or a whole word of the text.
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

/// Words are cut into single characters only if another text would get the same label.
QString plainestLabelOf(const QString &text, const QStringList &set, const LabelRoom &fits,
                        const LabelRoom &fitsAlone, bool keepsEnd)
{
    if (text.isEmpty() || fits(text))
        return text;
    const LabelMaker maker(text, set, fits, fitsAlone);
    const QString label = maker.inWords(keepsEnd);
    const auto isAlike = [&](const QString &other) {
        return other != text && !other.isEmpty() && mayStandFor(label, other) && !fits(other)
               && LabelMaker(other, set, fits, fitsAlone).inWords(keepsEnd) == label;
    };
    return std::ranges::any_of(set, isAlike) ? maker.inCharacters() : label;
}

/// Shortens the key of a write among the other keys, and its value among the values of that key.
class WriteLabel {
public:
    WriteLabel(const QString &text, const QStringList &set, const LabelRoom &fits, bool keepsEnd)
        : m_fits(fits), m_keepsEnd(keepsEnd), m_key(text.left(keyLengthOf(text))),
          m_sign(text.mid(m_key.size(), text[m_key.size()] == u'+' ? 2 : 1)),
          m_value(text.mid(m_key.size() + m_sign.size()))
    {
        for (const QString &other : set)
            if (other.startsWith(m_key + m_sign))
                m_values << other.mid(m_key.size() + m_sign.size());
            else if (const qsizetype length = keyLengthOf(other); length > 0)
                m_keys << other.left(length);
    }

    /// Returns "" if the room cannot tell both key and value apart.
    [[nodiscard]] QString withBoth() const
    {
        const QString key = keyBefore(m_value);
        QString whole =
            isKey(key) && m_fits(key + m_sign + m_value) ? key + m_sign + m_value : QString();
        // Among other keys, a value after a scrap of its key would belong to nobody.
        const bool isScrap =
            !m_keys.isEmpty() && key.size() < kShortestKey && !isReadable(key, m_key);
        if (!whole.isEmpty() && key.size() >= kShortestKey)
            return whole;
        if (QString label = withValueAfter(m_key); !label.isEmpty())
            return label;
        if (!whole.isEmpty() && !isScrap)
            return whole;
        if (QString label = withBothCut(); !label.isEmpty())
            return label;
        const QString value = valueAfter(m_key);
        return isScrap && isUnambiguous(value, m_value, m_values) && m_fits(m_key + m_sign + value)
                   ? m_key + m_sign + value
                   : whole;
    }

    /// Returns the whole value after whatever fits of the key. The result may be too long.
    [[nodiscard]] QString withValue() const { return keyBefore(m_value) + m_sign + m_value; }

private:
    static constexpr qsizetype kShortestKey = 4; ///< with its ellipsis

    [[nodiscard]] QString withBothCut() const
    {
        constexpr qsizetype kLongestCutKey = 16;
        for (const qsizetype most :
             {kLongestCutKey, kLongestCutKey / 2, kShortestKey + 2, kShortestKey + 1}) {
            const LabelRoom isShort = [&](const QString &key) {
                return key.size() <= most && m_fits(key + m_sign + u'…');
            };
            const QString key = plainestLabelOf(m_key, m_keys, isShort, m_fits, false);
            if (QString label =
                    isKey(key) && isReadable(key, m_key) ? withValueAfter(key) : QString();
                !label.isEmpty())
                return label;
        }
        return {};
    }

    [[nodiscard]] bool isKey(const QString &label) const
    {
        return label != u"…" && isUnambiguous(label, m_key, m_keys);
    }

    [[nodiscard]] QString keyBefore(const QString &value) const
    {
        return plainestLabelOf(
            m_key, m_keys,
            [&](const QString &key) {
                return value.size() < kLongestLabel && m_fits(key + m_sign + value);
            },
            m_fits, false);
    }

    [[nodiscard]] QString valueAfter(const QString &key) const
    {
        const LabelRoom fits = [&](const QString &value) { return m_fits(key + m_sign + value); };
        const LabelRoom fitsAlone = [&](const QString &value) {
            return m_fits(u'…' + m_sign + value);
        };
        return plainestLabelOf(m_value, m_values, fits, fitsAlone, m_keepsEnd);
    }

    [[nodiscard]] QString withValueAfter(const QString &key) const
    {
        const QString value = valueAfter(key);
        return isReadable(value, m_value) && m_fits(key + m_sign + value)
                       && isUnambiguous(value, m_value, m_values)
                   ? key + m_sign + value
                   : QString();
    }

    const LabelRoom &m_fits;
    bool m_keepsEnd;
    QString m_key;
    QString m_sign;
    QString m_value;
    QStringList m_keys;
    QStringList m_values;
};

} // namespace

QString shortenedAmong(const QString &text, const QStringList &set, const LabelRoom &fits,
                       bool keepsEnd)
{
    if (keyLengthOf(text) > 0 && !fits(text)) {
        const WriteLabel write(text, set, fits, keepsEnd);
        if (QString label = write.withBoth(); !label.isEmpty())
            return label;
        if (QString label = write.withValue(); fits(label) && isUnambiguous(label, text, set))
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
