#pragma once

#include <QHash>
#include <QList>
#include <QString>
#include <QStringList>

namespace flotilla {

/// Turns texts into the terms that a search compares. Words that mean the same give the same term.
class Vocabulary {
public:
    /// synonyms: the content of resources/answers/synonyms.txt.
    explicit Vocabulary(const QString &synonyms);

    /// Returns the words of a text in lower case. Each Chinese character is a word.
    [[nodiscard]] static QStringList wordsOf(const QString &text);
    /// Returns a word without its English ending.
    [[nodiscard]] static QString stemOf(QString word);
    [[nodiscard]] QStringList searchTermsOf(const QStringList &words) const;

private:
    struct Phrase {
        QStringList stems;
        QString term; ///< "" if the phrase is ignored
    };

    /// Returns the longest phrases that begin at a word.
    [[nodiscard]] QList<const Phrase *> longestPhrasesAt(const QStringList &stems, qsizetype at,
                                                         qsizetype mostWords) const;

    QHash<QString, QList<Phrase>> m_phrasesByFirstStem; ///< by their first stem
};

} // namespace flotilla
