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

/// Finds articles by a few words or a whole question. Rare words count more than frequent ones, and
/// words of a title more than those of a body.
class ArticleIndex {
public:
    struct Match {
        qsizetype articleIndex = 0; ///< its place in articles()
        double score = 0;
    };

    ArticleIndex();

    void add(const QList<Article> &articles);
    [[nodiscard]] const QList<Article> &articles() const { return m_articles; }
    /// Returns the best matches, the best first. The last word of the query may be incomplete.
    [[nodiscard]] QList<Match> find(const QString &query) const;

private:
    struct Occurrence {
        qsizetype articleIndex = 0;
        double strength = 0;
    };

    void countWordOccurrences(const QStringList &words);
    /// Returns the known word that was probably meant; the word itself if it is known or none is near.
    [[nodiscard]] QString correctedWord(const QString &word, bool mayBeIncomplete) const;
    [[nodiscard]] double rarityOf(const QString &term) const;
    /// Returns from 0 to 1 how close some terms are to the title or to one sentence of the keywords.
    [[nodiscard]] double wordingSimilarity(const QStringList &terms, qsizetype articleIndex) const;

    Vocabulary m_vocabulary;
    QList<Article> m_articles;
    QList<QList<QStringList>>
        m_wordingsByArticle; ///< by article: the terms of its title and sentences
    QHash<QString, QList<Occurrence>>
        m_occurrencesByTerm; ///< by term, or by two neighbouring terms
    QMap<QString, int>
        m_wordOccurrenceCounts; ///< how often titles, keywords and synonyms have each word
    QSet<QString> m_synonymStems;
};

} // namespace flotilla
