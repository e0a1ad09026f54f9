#include "gui/search/vocabulary.h"

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

bool isHan(QChar letter)
{
    return letter.script() == QChar::Script_Han;
}

QStringList stemsOf(QStringList words)
{
    for (QString &word : words)
        word = Vocabulary::stemOf(word);
    return words;
}

} // namespace

Vocabulary::Vocabulary(const QString &synonyms)
{
    for (const QString &line : synonyms.split(u'\n')) {
        if (line.startsWith(u'#'))
            continue;
        const QString term = stemOf(line.section(u':', 0, 0).trimmed());
        for (const QString &phrase : line.section(u':', 1).split(u',')) {
            const QStringList stems = stemsOf(wordsOf(phrase));
            if (!stems.isEmpty())
                m_phrasesByFirstStem[stems.front()].append({stems, term});
        }
    }
}

QStringList Vocabulary::wordsOf(const QString &text)
{
    QStringList words;
    QString word;
    for (const QChar letter : text.normalized(QString::NormalizationForm_KC).toLower() + u' ') {
        if (letter == u'\'' || letter == u'’')
            continue;
        if (letter.isLetterOrNumber() && !isHan(letter)) {
            word += letter;
            continue;
        }
        if (!word.isEmpty())
            words.append(std::exchange(word, {}));
        if (isHan(letter))
            words.append(letter);
    }
    return words;
}

QString Vocabulary::stemOf(QString word)
{
    const auto chop = [&word](QStringView ending) {
        const bool has = word.size() >= ending.size() + 3 && word.endsWith(ending);
        if (has)
            word.chop(ending.size());
        return has;
    };
    if (!word.endsWith(u"ss") && !word.endsWith(u"us"))
        chop(u"s");
    if (!chop(u"ing") && !word.endsWith(u"eed"))
        chop(u"ed");
    chop(u"e");
    if (chop(u"y"))
        word += u'i';
    if (word.size() > 3 && word.back().isLetter() && word.back() == word[word.size() - 2])
        word.chop(1);
    return word;
}

QList<const Vocabulary::Phrase *>
Vocabulary::longestPhrasesAt(const QStringList &stems, qsizetype at, qsizetype mostWords) const
{
    QList<const Phrase *> longest;
    const auto candidates = m_phrasesByFirstStem.constFind(stems[at]);
    if (candidates == m_phrasesByFirstStem.cend())
        return longest;
    qsizetype length = 1;
    for (const Phrase &phrase : *candidates) {
        const qsizetype size = phrase.stems.size();
        if (size < length || size > mostWords
            || !std::equal(phrase.stems.begin(), phrase.stems.end(), stems.begin() + at))
            continue;
        if (std::exchange(length, size) < size)
            longest.clear();
        longest.append(&phrase);
    }
    return longest;
}

/// Returns the search terms for `words`. An English phrase from the synonym list yields the term
/// that the list gives it, and also the terms of its single words. If several phrases start at one
/// word, the longest counts. Words that the list marks as ignored have no term of their own.
///
/// Chinese has no spaces between words, so characters outside the listed phrases are combined into
/// overlapping pairs.
QStringList Vocabulary::searchTermsOf(const QStringList &words) const
{
    const QStringList stems = stemsOf(words);
    QStringList terms;
    const auto take = [&terms](const QList<const Phrase *> &phrases) {
        for (const Phrase *phrase : phrases)
            if (!phrase->term.isEmpty())
                terms.append(phrase->term);
    };
    for (qsizetype at = 0; at < stems.size(); ++at) {
        const auto phrases = longestPhrasesAt(stems, at, stems.size() - at);
        const qsizetype length = phrases.isEmpty() ? 0 : phrases.front()->stems.size();
        take(phrases);
        if (isHan(stems[at].front())) {
            if (length > 0)
                at += length - 1;
            else if (at + 1 < stems.size() && isHan(stems[at + 1].front()))
                terms.append(stems[at] + stems[at + 1]);
        } else if (length != 1) {
            const auto single = longestPhrasesAt(stems, at, 1);
            if (single.isEmpty())
                terms.append(stems[at]);
            take(single);
        }
    }
    return terms;
}

} // namespace flotilla
