#pragma once

#include <QHash>
#include <QList>
#include <QString>
#include <QStringList>

namespace flotilla {

/// Turns text into the search terms that ArticleIndex compares. Synonyms map to the same term.
class Vocabulary {
public:
    /// Creates a vocabulary from `synonyms`, the content of resources/answers/synonyms.txt.
    explicit Vocabulary(const QString &synonyms);

    /// Returns the words of a text in lower case. Each Chinese character is a word.
    [[nodiscard]] static QStringList wordsOf(const QString &text);
    /// Returns the stem of `word`, by removing English endings such as "s", "ing" and "ed".
    [[nodiscard]] static QString stemOf(QString word);
    [[nodiscard]] QStringList searchTermsOf(const QStringList &words) const;

private:
    struct Phrase {
        QStringList stems;
        /// The search term for the phrase; "" if the search ignores the phrase.
        QString term;
    };

    /// Returns the longest phrases of the synonym list that match `stems` from index `at` on.
    /// Phrases with more than `mostWords` words are ignored.
    [[nodiscard]] QList<const Phrase *> longestPhrasesAt(const QStringList &stems, qsizetype at,
                                                         qsizetype mostWords) const;

    QHash<QString, QList<Phrase>> m_phrasesByFirstStem;
};

} // namespace flotilla
