#pragma once

#include <QList>
#include <QRegularExpression>
#include <QString>

#include <utility>

namespace flotilla::situation {

/// A piece of the input text, with its offset `at` in the whole text. Its characters may have been
/// normalized or blanked out.
struct Span {
    qsizetype at = 0;
    QString text = {};

    [[nodiscard]] qsizetype end() const { return at + text.size(); }
    [[nodiscard]] bool isNumber() const { return text.toUInt() > 0 || text == u"0"; }
    /// Returns the span of a capture group. `match` must come from matching this span's text.
    [[nodiscard]] Span capturedSpan(const QRegularExpressionMatch &match, int group = 0) const
    {
        return {at + match.capturedStart(group), match.captured(group)};
    }
    /// Overwrites `piece` with white space, so that the remaining text keeps its offsets.
    void blankOut(const Span &piece);
    void blankOut(const QRegularExpression &pattern);
};

/// The kinds of server state that a row can give besides the log, such as term=3 or "leader".
enum class RowValueKind { None, Term, VotedFor, CommitIndex, State };

/// One token in the log part of a row. Which of its fields is the term, the index or the command is
/// usually decided later, for the table as a whole.
struct LogToken {
    enum class Kind {
        Term,    ///< A single number such as 3, or "?" for an unknown term.
        Pair,    ///< Two numbers, such as 3/1.
        Command, ///< A number and a command, such as 3:x.
        Record,  ///< Named fields, such as {Index: 1, Term: 3}. The term is stored first.
        Tuple,   ///< All items within one pair of brackets.
        Gap,     ///< An empty cell, or a placeholder such as "-" or "nil".
        Word,
    };

    Kind kind = Kind::Word;
    QList<Span> fields;
    /// The offset of the opening bracket that groups this item with its neighbours. In {1 [2 3]},
    /// all three numbers have the offset of the brace. It is -1 outside brackets, and for a Record.
    qsizetype openingBracketOffset = -1;
    QChar bracket = {};

    [[nodiscard]] bool isEntry() const { return kind < Kind::Gap; }
    /// True for a word such as "2p", which may be a term and its command.
    [[nodiscard]] bool mayBeTermJoinedToCommand() const;
    [[nodiscard]] qsizetype at() const { return fields.front().at; }
};

/// A line of a table, split into its words.
struct TableLine {
    Span source;
    Span head = {};    ///< The words before the log, usually the server's name.
    QString name = {}; ///< The server's name; empty if the line has no name.
    bool hasColon = false;
    /// `head` has several words, not counting fillers such as "server" and "log".
    bool hasMultiWordHead = false;
    QList<LogToken> items = {};
    QList<std::pair<RowValueKind, Span>> values = {};
    /// The spans of the recognized values that are written with a name, such as "term=3".
    QList<Span> labelledValueSpans = {};
    QList<Span> remarks = {};
    uint firstIndex = 1; ///< The log index of the first item, as given by a heading of indexes.
    bool isNamedByRule = false; ///< True if findTablesByRule() has taken all of `head` as the name.

    [[nodiscard]] qsizetype entryCount() const;
    /// True if `item` is of Kind::Word and does not share a pair of brackets with an entry. Such a
    /// word cannot be part of an entry.
    [[nodiscard]] bool isStrayWord(const LogToken &item) const;
    /// Returns the first item for which isStrayWord() is true, or nullptr.
    [[nodiscard]] const LogToken *firstStrayWord() const;
    /// True if the line has a `name`, or begins with a state such as "leader".
    [[nodiscard]] bool hasNameOrRole() const;
};

/// Compiles `pattern` as a case-insensitive regular expression with Unicode character classes.
[[nodiscard]] QRegularExpression caselessPattern(const QString &pattern);
/// Returns the kind of value that a word such as "currentTerm" names, or RowValueKind::None.
[[nodiscard]] RowValueKind valueKindNamed(const QString &word);
/// True for "leader", "crashed", "follower", "candidate" and their synonyms.
[[nodiscard]] bool isServerStateWord(const QString &word);
[[nodiscard]] bool meansLeader(const QString &word);
[[nodiscard]] bool meansCrashed(const QString &word);
/// Normalizes `words` to a server name: "Server 2" and "2" become "S2". The result is not checked,
/// and may be empty or contain spaces.
[[nodiscard]] QString serverNameOf(const QString &words);
/// Returns `words` as a server name, with a hyphen for each run of characters that a name cannot
/// have: "New York" becomes "New-York". A name without a letter gets an S in front.
[[nodiscard]] QString hyphenatedNameOf(const QString &words);
/// True for names such as "S1", "node-2" and "a".
[[nodiscard]] bool isTypicalServerName(const QString &name);
/// Returns `text` without Markdown's backslash escapes.
[[nodiscard]] QString unescaped(QString text);

/// Returns the remark at the end of `line`, including its marker: "<- stale", "// slow". The span
/// is empty if no such marker is found. A remark in parentheses does not count.
[[nodiscard]] Span trailingRemarkOf(const Span &line);
/// Returns the remark at the end of `line` if it says that the line's numbers are indexes, such as
/// "<- index" or "(indexes)". Otherwise returns an empty span.
[[nodiscard]] Span indexRemarkOf(const Span &line);
[[nodiscard]] TableLine splitTableLine(const Span &line);

} // namespace flotilla::situation
