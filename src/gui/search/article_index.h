#pragma once

#include "gui/search/article.h"
#include "gui/search/vocabulary.h"

#include <QHash>
#include <QList>
#include <QMap>
#include <QSet>
#include <QString>
#include <QStringList>

namespace flotilla {

/// A full-text index that finds articles by a few words or a whole question. Rare words weigh more
/// than frequent words, and words in a title weigh more than words in a body.
class ArticleIndex {
public:
    struct Match {
        qsizetype articleIndex = 0; ///< An index into articles().
        double score = 0;
    };

    ArticleIndex();

    void add(const QList<Article> &articles);
    [[nodiscard]] const QList<Article> &articles() const { return m_articles; }
    [[nodiscard]] const Vocabulary &vocabulary() const { return m_vocabulary; }
    /// Returns the best matches, best first. The last word of `query` may be incomplete.
    [[nodiscard]] QList<Match> find(const QString &query) const;

private:
    struct Occurrence {
        qsizetype articleIndex = 0;
        /// How strongly the term is present in the article, from 0 to 1.
        double strength = 0;
    };

    void countWordOccurrences(const QStringList &words);
    /// Returns the word that the user probably meant by `word`. The candidates come from the
    /// titles, the keywords and the synonym list. Corrects typos after the first letter, and
    /// completes a prefix if `mayBeIncomplete` is set. Returns `word` itself if its stem is known,
    /// if it has fewer than three characters, or if no correction is found.
    [[nodiscard]] QString correctedWord(const QString &word, bool mayBeIncomplete) const;
    [[nodiscard]] double rarityOf(const QString &term) const;
    /// Compares `terms` with the article's title and with each sentence of its keywords. Returns
    /// the highest similarity, from 0 (no common term) to 1 (the same terms).
    [[nodiscard]] double wordingSimilarity(const QStringList &terms, qsizetype articleIndex) const;

    Vocabulary m_vocabulary;
    QList<Article> m_articles;
    /// For each article, one list of terms for the title and one for each sentence of the keywords.
    QList<QList<QStringList>> m_wordingsByArticle;
    /// The articles that contain each term. In titles and keywords, a pair of adjacent terms also
    /// counts as a term.
    QHash<QString, QList<Occurrence>> m_occurrencesByTerm;
    /// How often each word occurs in titles, keywords and synonyms.
    QMap<QString, int> m_wordOccurrenceCounts;
    QSet<QString> m_synonymStems;
};

} // namespace flotilla
