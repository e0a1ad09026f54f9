#pragma once

#include <QList>
#include <QRegularExpression>
#include <QString>

#include <utility>

namespace flotilla::situation {

/// A piece of a text, and its place there.
struct Span {
    qsizetype at = 0;
    QString text = {};

    [[nodiscard]] qsizetype end() const { return at + text.size(); }
    /// Returns what an expression has captured in this piece.
    [[nodiscard]] Span capturedSpan(const QRegularExpressionMatch &match, int group = 0) const
    {
        return {at + match.capturedStart(group), match.captured(group)};
    }
    /// Overwrites a part with white space, so that the rest keeps its place.
    void blankOut(const Span &piece);
    void blankOut(const QRegularExpression &pattern);
};

/// The values that can follow a log.
enum class RowValueKind { None, Term, VotedFor, CommitIndex, State };

/// A word in the place of a log. Its meaning depends on the whole table.
struct LogToken {
    enum class Kind {
        Term,    ///< 3
        Pair,    ///< 3/1
        Command, ///< 3:x
        Record,  ///< {Index: 1, Term: 3}; the term is the first field
        Tuple,   ///< all items within one pair of brackets
        Gap,     ///< an empty cell, or a sign for nothing
        Word,
    };

    Kind kind = Kind::Word;
    QList<Span> fields;
    qsizetype openingBracketOffset = -1; ///< the place of the opening bracket around it
    QChar bracket = {};

    [[nodiscard]] bool isEntry() const { return kind < Kind::Gap; }
    /// True for a word such as "2p", which may be a term and its command.
    [[nodiscard]] bool mayBeTermJoinedToCommand() const;
    [[nodiscard]] qsizetype at() const { return fields.front().at; }
};

/// A line of a table, split into its words.
struct TableLine {
    Span source;
    Span head = {};    ///< the words before the log
    QString name = {}; ///< empty: it has none
    bool hasColon = false;
    bool hasMultiWordHead = false; ///< the head has more words than a name
    QList<LogToken> items = {};
    QList<std::pair<RowValueKind, Span>> values = {};
    QList<Span> labelledValueSpans = {}; ///< its values with their names, such as "term=3"
    QList<Span> remarks = {};
    uint firstIndex = 1; ///< of the first item, according to a row of indexes

    [[nodiscard]] qsizetype entryCount() const;
    /// Returns the first word that can be no part of an entry, or nullptr.
    [[nodiscard]] const LogToken *firstStrayWord() const;
    /// True if it begins with a name or a role.
    [[nodiscard]] bool hasNameOrRole() const;
};

/// Returns an expression that ignores case, and knows the letters of all scripts.
[[nodiscard]] QRegularExpression caselessPattern(const QString &pattern);
/// Returns the value that a word such as "currentTerm" names.
[[nodiscard]] RowValueKind valueKindNamed(const QString &word);
/// True for "leader", "crashed", "follower" and their synonyms.
[[nodiscard]] bool isServerStateWord(const QString &word);
[[nodiscard]] bool meansLeader(const QString &word);
[[nodiscard]] bool meansCrashed(const QString &word);
/// Returns a server's name as the scenario language allows it: "Server 2" and "2" are "S2".
[[nodiscard]] QString serverNameOf(const QString &words);
/// True for names such as "S1", "node-2" and "a".
[[nodiscard]] bool isTypicalServerName(const QString &name);
/// Returns a text without Markdown's escapes.
[[nodiscard]] QString unescaped(QString text);

/// Returns the remark at the end of a line, from its sign on: "<- stale", "// slow".
[[nodiscard]] Span trailingRemarkOf(const Span &line);
/// Returns a remark at the end of a line that calls its numbers indexes: "<- index", "(indexes)".
/// Its text is empty if the line has no such remark.
[[nodiscard]] Span indexRemarkOf(const Span &line);
[[nodiscard]] TableLine splitTableLine(const Span &line);

} // namespace flotilla::situation
