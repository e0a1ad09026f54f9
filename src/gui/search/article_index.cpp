#include "gui/search/article_index.h"

#include "formats/scenario/nearest.h"

#include <QFile>
#include <QRegularExpression>

#include <algorithm>
#include <cmath>
#include <cstdlib>

namespace flotilla {

namespace {

constexpr qsizetype kMostQueryWords = 60;
constexpr qsizetype kMostMatches = 20;
/// A match is dropped if its score is less than this fraction of the best match's score.
constexpr double kLeastShareOfBest = 0.3;
// The weights of one occurrence of a term in an article's title and in its keywords. An occurrence
// in the body has the weight 1 if the body has kUsualBodyTerms terms, and weighs less in a longer
// body.
constexpr double kTitleTermWeight = 6;
constexpr double kKeywordTermWeight = 3;
constexpr double kUsualBodyTerms = 60;
/// The weights of a term's occurrences in an article are added up. When the sum equals this value,
/// the term scores half of its maximum.
constexpr double kHalfScoreTermWeight = 3;
constexpr double kPairWeight = 0.35;
constexpr double kHanPairWeight = 0.3;
/// An article's score is multiplied by 1 plus this bonus if the query equals its title or a
/// sentence of its keywords. A partial match gets a part of the bonus.
constexpr double kSameWordingBonus = 2;

QString synonymText()
{
    QFile file(QStringLiteral(":/flotilla/answers/synonyms.txt"));
    return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
}

double weightOfKind(Article::Kind kind)
{
    switch (kind) {
    case Article::Kind::Answer:
        return 1;
    case Article::Kind::Lesson:
        return 0.7;
    case Article::Kind::Command:
    case Article::Kind::Section:
        break;
    }
    return 0.6;
}

/// True if `word` may be a misspelling of `known`. The test is strict, because most unknown words
/// in a question are names and not typos.
bool looksMistyped(const QString &word, const QString &known)
{
    const auto isForeign = [&known](QChar letter) { return !known.contains(letter); };
    return word.size() > 3 && std::abs(known.size() - word.size()) <= 1
           && std::count_if(word.begin(), word.end(), isForeign) <= 1;
}

/// Returns `terms`, plus one combined term for each pair of adjacent terms. The order within a pair
/// is ignored.
QStringList withAdjacentPairs(const QStringList &terms)
{
    QStringList all = terms;
    for (qsizetype at = 1; at < terms.size(); ++at)
        all.append(std::min(terms[at - 1], terms[at]) + u' ' + std::max(terms[at - 1], terms[at]));
    return all;
}

} // namespace

ArticleIndex::ArticleIndex() : m_vocabulary(synonymText())
{
    const QStringList words = Vocabulary::wordsOf(synonymText());
    countWordOccurrences(words);
    for (const QString &word : words)
        m_synonymStems.insert(Vocabulary::stemOf(word));
}

void ArticleIndex::countWordOccurrences(const QStringList &words)
{
    for (const QString &word : words)
        ++m_wordOccurrenceCounts[word];
}

void ArticleIndex::add(const QList<Article> &articles)
{
    static const QRegularExpression sentenceEnd(QStringLiteral(R"([.?]\s)"));
    for (const Article &article : articles) {
        const QStringList titleWords = Vocabulary::wordsOf(article.title);
        const QStringList keywords = Vocabulary::wordsOf(article.keywords);
        countWordOccurrences(titleWords + keywords);
        const QStringList title = m_vocabulary.searchTermsOf(titleWords);
        const QStringList body = m_vocabulary.searchTermsOf(Vocabulary::wordsOf(article.body));
        QHash<QString, double> counts;
        for (const QString &term : withAdjacentPairs(title))
            counts[term] += kTitleTermWeight;
        for (const QString &term : withAdjacentPairs(m_vocabulary.searchTermsOf(keywords)))
            counts[term] += kKeywordTermWeight;
        for (const QString &term : body)
            counts[term] += 2 / (1 + static_cast<double>(body.size()) / kUsualBodyTerms);
        for (auto count = counts.cbegin(); count != counts.cend(); ++count)
            m_occurrencesByTerm[count.key()].append(
                {m_articles.size(), *count / (*count + kHalfScoreTermWeight)});
        QList<QStringList> &wordings = m_wordingsByArticle.emplace_back(1, title);
        for (const QString &sentence : article.keywords.split(sentenceEnd, Qt::SkipEmptyParts))
            wordings.append(m_vocabulary.searchTermsOf(Vocabulary::wordsOf(sentence)));
        for (QStringList &wording : wordings)
            wording.removeDuplicates();
        m_articles.append(article);
    }
}

QString ArticleIndex::correctedWord(const QString &word, bool mayBeIncomplete) const
{
    const QString stem = Vocabulary::stemOf(word);
    if (word.size() < 3 || m_occurrencesByTerm.contains(stem) || m_synonymStems.contains(stem))
        return word;
    QString completed;
    int mostUses = 0;
    QStringList similar;
    for (auto known = m_wordOccurrenceCounts.lowerBound(word.left(1));
         known != m_wordOccurrenceCounts.cend() && known.key().front() == word.front(); ++known) {
        if (mayBeIncomplete && known.key().startsWith(word) && *known > mostUses) {
            completed = known.key();
            mostUses = *known;
        }
        if (looksMistyped(word, known.key()))
            similar.append(known.key());
    }
    const QString near = completed.isEmpty() ? nearestWord(word, similar) : completed;
    return near.isEmpty() ? word : near;
}

double ArticleIndex::rarityOf(const QString &term) const
{
    // Give Chinese terms less weight. Most of them are just two adjacent characters, which often
    // belong to different words.
    const double share = term.front().script() == QChar::Script_Han ? kHanPairWeight : 1;
    return share
           * std::log(1
                      + static_cast<double>(m_articles.size())
                            / static_cast<double>(m_occurrencesByTerm.value(term).size() + 1));
}

double ArticleIndex::wordingSimilarity(const QStringList &terms, qsizetype articleIndex) const
{
    double best = 0;
    for (const QStringList &wording : m_wordingsByArticle[articleIndex]) {
        double shared = 0;
        double all = 0;
        for (const QString &term : terms + wording) {
            all += rarityOf(term);
            shared += terms.contains(term) && wording.contains(term) ? rarityOf(term) : 0;
        }
        best = std::max(best, shared / all);
    }
    return best;
}

QList<ArticleIndex::Match> ArticleIndex::find(const QString &query) const
{
    QStringList words = Vocabulary::wordsOf(query).mid(0, kMostQueryWords);
    for (qsizetype at = 0; at < words.size(); ++at)
        words[at] = correctedWord(words[at], at + 1 == words.size());
    QStringList terms = m_vocabulary.searchTermsOf(words);
    QStringList searched = withAdjacentPairs(terms);
    terms.removeDuplicates();
    searched.removeDuplicates();

    QList<double> scores(m_articles.size());
    for (const QString &term : searched) {
        const bool isPair = term.contains(u' ');
        const double rarity = rarityOf(term);
        for (const Occurrence &each : m_occurrencesByTerm.value(term))
            scores[each.articleIndex] += rarity * each.strength * (isPair ? kPairWeight : 1);
    }
    QList<Match> found;
    for (qsizetype at = 0; at < scores.size(); ++at) {
        if (scores[at] == 0)
            continue;
        const double close = wordingSimilarity(terms, at);
        found.append(
            {at, scores[at] * weightOfKind(m_articles[at].kind) * (1 + kSameWordingBonus * close)});
    }
    std::ranges::stable_sort(found, std::greater(), &Match::score);
    const double least = found.isEmpty() ? 0 : found.front().score * kLeastShareOfBest;
    found.removeIf([least](const Match &match) { return match.score < least; });
    return found.mid(0, kMostMatches);
}

} // namespace flotilla
