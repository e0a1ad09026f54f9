#include "formats/situation/situation_reader.h"

#include "formats/situation/plain_table.h"
#include "formats/situation/situation_text.h"
#include "formats/situation/table_choice.h"
#include "formats/situation/table_finder.h"
#include "formats/situation/table_notations.h"
#include "formats/situation/table_suspects.h"
#include "sim/situation/verdicts.h"

#include <QCoreApplication>

#include <algorithm>
#include <functional>
#include <utility>

namespace flotilla::situation {

namespace {

// These limits keep parsing fast, because the editor parses its text after every keystroke.
constexpr qsizetype kMostTableLines = 1'000;
constexpr qsizetype kLongestTableLine = 10'000;

bool isTooLong(const QString &text)
{
    const QList<QStringView> lines = QStringView(text).split(u'\n');
    // A text that seems to be a scenario with presets is exempt from the line count, since only the
    // `cluster` and `preset` lines of such a scenario are read.
    const bool isScenario = text.contains(u"preset ");
    return text.size() > kMostTableTextLength || (lines.size() > kMostTableLines && !isScenario)
           || std::ranges::any_of(lines,
                                  [](QStringView line) { return line.size() > kLongestTableLine; });
}

/// True if the numbers that were read as terms may really be indexes, as in the two logs "1 2 3"
/// and "1 2 4". The numbers must rise strictly in every log. In at least one of the longest logs,
/// they must rise in steps of 1.
bool termsLookLikeIndexes(const Situation &logs)
{
    const auto repeatsOrFalls = [](const Row &row) {
        return std::ranges::adjacent_find(row.log, std::greater_equal(), &Cell::term)
               != row.log.end();
    };
    const auto hasNoJump = [longest = logs.longestLogLength()](const Row &row) {
        return row.length() == longest && row.termAt(longest) - row.termAt(1) == longest - 1;
    };
    return std::ranges::none_of(logs.rows, repeatsOrFalls)
           && std::ranges::any_of(logs.rows, hasNoJump);
}

/// Reinterprets the terms in `logs` as indexes. The real terms are then unknown (0), unless the
/// server is in term 1.
Situation withTermsAsIndexes(Situation logs)
{
    for (Row &row : logs.rows) {
        const Cells given = std::exchange(row.log, {});
        for (const Cell &cell : given) {
            const std::uint32_t term = row.term == 1U ? 1 : 0;
            if (cell.term == 0)
                continue;
            row.log.resize(std::min(cell.term, kMostJudgedLogEntries + 1) - 1,
                           row.log.empty() ? Cell{term} : Cell::hole());
            row.log.push_back({term, cell.command});
        }
    }
    return logs;
}

/// True if a log has an entry of a later term than its server's, which Raft never allows.
bool hasEntryAboveOwnTerm(const Situation &logs)
{
    return std::ranges::any_of(
        logs.rows, [](const Row &row) { return row.term && row.termAt(row.length()) > *row.term; });
}

/// True if the terms decrease in more than half of the logs. This suggests a misreading, because an
/// exercise about impossible logs rarely has so many faults.
bool termsDecreaseInMostLogs(const Situation &logs)
{
    const NodeSet falling = logs.where([](Row row) {
        std::erase_if(row.log, [](const Cell &cell) { return cell.term == 0; });
        return !std::ranges::is_sorted(row.log, {}, &Cell::term);
    });
    return 2 * falling.size() > logs.rows.size();
}

/// Parses the table of logs in a text, and reports skipped text that may matter.
class SituationReader {
    Q_DECLARE_TR_FUNCTIONS(SituationReader)

public:
    SituationReader(QString text, TableRules rules, FoundTable table)
        : m_text(std::move(text)), m_rules(rules), m_table(std::move(table))
    {
    }

    Result<ParsedSituation> read(QList<ClassifiedWord> &words) const
    {
        if (m_table.rows.size() > qsizetype{kMaxServers})
            return badInputError(
                tr("The text has more than %1 servers. Keep one table, with at most %1.")
                    .arg(kMaxServers));
        if (m_table.rows.isEmpty() && !m_table.suspectedRow)
            return badInputError(
                tr("No log was found. Write a line for each server, such as “S1: 1 1 2”."));
        TableParseAttempt best = m_table.rows.isEmpty()
                                     ? TableParseAttempt{}
                                     : bestReadingOf(m_table.rows, !m_table.headingCells.isEmpty());
        if (const auto error = best.error ? best.error : incompleteTableError()) {
            words = {{error->where.at, error->where.text.size(), ClassifiedWord::Role::Problem}};
            const QString original = m_text.mid(error->where.at, error->where.text.size());
            const QString why =
                error->quotesOriginal ? error->why.arg(shortenedForMessage(original)) : error->why;
            return badInputError(tr("Line %1: %2").arg(lineNumberOf(error->where)).arg(why));
        }
        words = best.words;
        for (const Span &title : m_table.headingCells)
            words.append({title.at, title.text.size(), ClassifiedWord::Role::Heading});
        addDoubtsAboutNumbers(best.reading, words);
        if (m_rules == TableRules::All)
            addDoubtsAboutColumns(best.reading);
        if (m_rules == TableRules::All && !m_table.isScenario)
            addDoubtsAboutLabels(best.reading);
        reportUnreadLines(best.reading, words);
        reportRemarks(best.reading);
        reportChangedNames(best.reading);
        return best.reading;
    }

    static Error badInputError(const QString &why) { return {why.toStdString(), Fault::BadInput}; }

private:
    static constexpr qsizetype kMostLinesNamed = 8;

    /// True if the text shows that its numbers are terms. It does so if it also gives indexes, in
    /// the entries or in a heading, or if a number has a label such as "term" or "t".
    [[nodiscard]] bool identifiesTerms(const QList<ClassifiedWord> &words) const
    {
        static const auto label =
            caselessPattern(QStringLiteral(R"((?:\bt|\bterms?\W{0,3}|\blog=)$)"));
        constexpr qsizetype kLongestLabel = 10;
        return std::ranges::any_of(words, [this](const ClassifiedWord &word) {
            return word.role == ClassifiedWord::Role::Index
                   || (word.role == ClassifiedWord::Role::Heading && word.size > 0
                       && m_text[word.at + word.size - 1].isDigit())
                   || (word.role == ClassifiedWord::Role::Term
                       && QStringView(m_text).left(word.at).right(kLongestLabel).contains(label));
        });
    }

    /// True if the numbers read as terms look like the numbering of a list, as in
    /// "[1: PUT a=4] [2: PUT b=5]". Each number must be followed by a colon and a space, and each
    /// log's last number must equal its length. A real term has no space after the colon:
    /// "[1:put a]". Returns false if a row also gives its server's term, as in "term=2".
    [[nodiscard]] bool numbersEntriesLikeAList(const Situation &logs,
                                               const QList<ClassifiedWord> &words) const
    {
        static const auto colonAndSpace = caselessPattern(QStringLiteral(R"(^\h*[:：]\h)"));
        const auto isListed = [this](const ClassifiedWord &word) {
            return word.role != ClassifiedWord::Role::Term
                   || QStringView(m_text).mid(word.at + word.size).contains(colonAndSpace);
        };
        const auto countsFromOne = [](const Row &row) {
            return !row.term && (row.log.empty() || row.termAt(row.length()) == row.length());
        };
        return std::ranges::all_of(words, isListed)
               && std::ranges::all_of(logs.rows, countsFromOne);
    }

    static void readNumbersAsIndexes(ParsedSituation &reading, QList<ClassifiedWord> &words,
                                     const QString &why)
    {
        reading.doubts << why;
        reading.alternative = {reading.situation, {}, {}};
        reading.situation = withTermsAsIndexes(reading.situation);
        reading.isReadAsIndexes = true;
        for (ClassifiedWord &word : words)
            if (word.role == ClassifiedWord::Role::Term)
                word = {word.at, word.size, ClassifiedWord::Role::Index};
    }

    void addDoubtsAboutNumbers(ParsedSituation &reading, QList<ClassifiedWord> &words) const
    {
        const Situation &logs = reading.situation;
        const bool isPlain = readStrictLogTable(m_text).has_value();
        if (reading.alternative)
            reading.doubts << twoReadingsWords(*reading.alternative);
        if (logs.longestLogLength() > (isPlain ? 2U : 1U) && termsLookLikeIndexes(logs)
            && !identifiesTerms(words)) {
            if (!isPlain && !reading.alternative && hasEntryAboveOwnTerm(logs))
                return readNumbersAsIndexes(
                    reading, words,
                    tr("The numbers only count up, and exceed a server's term. They are read "
                       "as indexes."));
            if (!reading.alternative && numbersEntriesLikeAList(logs, words))
                return readNumbersAsIndexes(
                    reading, words,
                    tr("The numbers before the colons count the entries, so each is an index. "
                       "Write the term in its place, as in [1:put a] [1:put b]. If they "
                       "are terms, delete the space after each colon."));
            reading.doubts << tr(
                "The numbers only count up, so they may be indexes. They are read as terms.");
            if (!reading.alternative)
                reading.alternative = {withTermsAsIndexes(logs), {}, {}};
        }
        if (!isPlain && termsDecreaseInMostLogs(logs))
            reading.doubts << tr("The numbers fall in most logs, so they may not all be terms.");
    }

    void addDoubtsAboutColumns(ParsedSituation &reading) const
    {
        if (const auto &corner = m_table.doubtfulCorner)
            reading.doubts << tr("The column “%1” is read as the indexes, and not as a server.")
                                  .arg(shortenedForMessage(corner->text));
        if (const auto &title = m_table.titleOfNumberedRows)
            reading.doubts
                << tr("The numbers below “%1” are read as servers, and those beside it as indexes.")
                       .arg(shortenedForMessage(title->text));
        if (m_table.mayRowsBeIndexes)
            reading.doubts << tr("The lines begin with numbers that count up, so they may be "
                                 "indexes. Each line is read as a server.");
        if (!m_table.unreadColumns.isEmpty())
            reading.doubts
                << tr("Columns are not read: %1.").arg(quotedText(m_table.unreadColumns));
    }

    void addDoubtsAboutLabels(ParsedSituation &reading) const
    {
        const auto add = [&](const QString &doubt, const QList<Span> &spans) {
            if (!spans.isEmpty())
                reading.doubts << doubt.arg(quotedText(spans));
        };
        add(tr("Read as a server, but may be none: %1."),
            suspectNamesIn(m_table, reading.situation));
        add(tr("A term, vote or state is taken from the words of a label: %1."),
            labelsWithValuesIn(m_table));
        add(tr("Read as the command of the last entry: %1. For a state, write leader or crashed."),
            suspectCommandsIn(m_text, m_table));
    }

    /// Tells the user about the skipped lines that m_table lists, and about those that name a
    /// server. They give a doubt, or just a note if they are plain titles above the table.
    void reportUnreadLines(ParsedSituation &reading, const QList<ClassifiedWord> &words) const
    {
        QList<Span> skipped = m_table.skippedLinesWithDigits;
        const bool areTitles = m_table.adjacentNamedNonRows.isEmpty()
                               && std::ranges::all_of(skipped, [this](const Span &line) {
                                      return line.at < m_table.rows.front().source.at;
                                  });
        QList<Span> mentions = m_rules == TableRules::All && !m_table.isScenario
                                   ? unreadMentionsIn(m_text, words, reading.situation)
                                   : QList<Span>();
        const auto removeOverlapping = [](QList<Span> &spans, const QList<Span> &others) {
            spans.removeIf([&](const Span &span) {
                return std::ranges::any_of(others, [&](const Span &other) {
                    return span.at < other.end() && other.at < span.end();
                });
            });
        };
        // Each line is named once, and as a doubt if there is one about it.
        removeOverlapping(mentions, m_table.commentedOutRows);
        if (areTitles)
            removeOverlapping(skipped, mentions);
        else
            removeOverlapping(mentions, skipped + m_table.adjacentNamedNonRows);
        if (!mentions.isEmpty())
            reading.doubts << tr("Text that names a server is not read: %1 in line %2.")
                                  .arg(quotedText(mentions), lineNumbersText(mentions));
        const QString unread = tr("Not read as a server: line %1.")
                                   .arg(lineNumbersText(skipped + m_table.adjacentNamedNonRows));
        if (!skipped.isEmpty())
            reading.addAlterationMessage(unread, !areTitles);
        else if (!areTitles)
            reading.doubts << unread;
    }

    /// Tells the user about remarks and comment lines that were not read. A remark on a row is a
    /// doubt, except in an assignment. The others are doubts if they have a digit or a state such
    /// as "leader", and otherwise notes.
    void reportRemarks(ParsedSituation &reading) const
    {
        static const auto word = caselessPattern(QStringLiteral(R"(\p{L}+|\d)"));
        const auto mayBeValue = [](const Span &remark) {
            for (const QRegularExpressionMatch &match : word.globalMatch(remark.text))
                if (match.captured().front().isDigit() || isServerStateWord(match.captured()))
                    return true;
            return false;
        };
        QList<Span> remarks;
        for (const TableLine &row : m_table.rows)
            remarks += row.remarks;
        const bool isDoubt = m_rules == TableRules::All && !remarks.isEmpty();
        remarks += m_table.commentedOutRows;
        if (!remarks.isEmpty())
            (isDoubt || std::ranges::any_of(remarks, mayBeValue) ? reading.doubts : reading.notes)
                << tr("Remarks are not read: %1 in line %2.")
                       .arg(quotedText(remarks), lineNumbersText(remarks));
    }

    /// Tells the user about the names whose spaces or signs have become hyphens.
    void reportChangedNames(ParsedSituation &reading) const
    {
        QStringList changed;
        bool hasSigns = false;
        for (const TableLine &row : m_table.rows)
            if (QString typed = m_text.mid(row.head.at, row.head.text.size());
                typed != row.name && row.name.contains(u'-')
                && hyphenatedNameOf(typed) == row.name) {
                changed << row.name;
                hasSigns = hasSigns || typed.replace(u' ', u'-') != row.name;
            }
        if (!changed.isEmpty())
            reading.notes << (hasSigns ? tr("A name gets hyphens for its spaces and signs: %1.")
                                       : tr("A name gets hyphens for its spaces: %1."))
                                 .arg(changed.join(u", "));
    }

    /// Returns an error if the text may have an unrecognized row or a second table. Without this
    /// error, the user would get a verdict on only a part of the table.
    [[nodiscard]] std::optional<TableError> incompleteTableError() const
    {
        if (m_table.suspectedRow)
            return TableError{*m_table.suspectedRow,
                              tr("“%1” may be a log, but is not written like one. Write it like "
                                 "“S1: 1 1 2”, or delete the line."),
                              true};
        if (m_table.unreadColumnNames)
            return TableError{
                *m_table.unreadColumnNames,
                tr("these words may name a server for each column. If so, begin "
                   "each line below with its index, from 1 on. If not, delete them.")};
        if (m_table.doubtfulIndexes)
            return TableError{*m_table.doubtfulIndexes,
                              tr("these numbers may be servers or indexes. Give the servers names, "
                                 "such as S1.")};
        if (m_table.secondTableStart)
            return TableError{*m_table.secondTableStart,
                              tr("a second table may begin here. Keep one, or name the servers.")};
        return std::nullopt;
    }

    [[nodiscard]] qsizetype lineNumberOf(const Span &span) const
    {
        const QStringView before = QStringView(m_text).left(span.at);
        return 1 + before.count(u'\n') + before.count(u'\r') - before.count(u"\r\n");
    }

    /// Returns the line numbers of `spans` as a list such as "2, 5, 6", cut after kMostLinesNamed.
    [[nodiscard]] QString lineNumbersText(QList<Span> spans) const
    {
        std::ranges::sort(spans, {}, &Span::at);
        QStringList lines;
        for (const Span &span : std::as_const(spans)) {
            if (lines.size() == kMostLinesNamed)
                return lines.join(u", ") + QStringLiteral(" …");
            lines << QString::number(lineNumberOf(span));
            lines.removeDuplicates();
        }
        return lines.join(u", ");
    }

    /// Returns the first few different texts of `spans` as the user wrote them, each in quotes.
    [[nodiscard]] QString quotedText(QList<Span> spans) const
    {
        constexpr qsizetype kMostQuoted = 3;
        std::ranges::sort(spans, {}, &Span::at);
        QStringList texts;
        for (const Span &span : std::as_const(spans))
            texts << u'“' + shortenedForMessage(m_text.mid(span.at, span.text.size())) + u'”';
        texts.removeDuplicates();
        return texts.mid(0, kMostQuoted).join(u", ")
               + (texts.size() > kMostQuoted ? QStringLiteral(" …") : QString());
    }

    QString m_text;
    TableRules m_rules;
    FoundTable m_table;
};

} // namespace

Result<ParsedSituation> readFoundTable(const QString &text, TableRules rules,
                                       const FoundTable &table, QList<ClassifiedWord> &words)
{
    return SituationReader(text, rules, table).read(words);
}

QString twoReadingsWords(const ParsedSituation::Alternative &other)
{
    return SituationReader::tr("Two readings fit. Taken: %1. The other: %2.")
        .arg(other.chosenNotation, other.alternativeNotation);
}

void ParsedSituation::addAlterationMessage(const QString &text, bool isDoubt)
{
    if (QStringList &list = isDoubt ? doubts : notes; !list.contains(text))
        list << text;
    if (firstAlterationMessage.isEmpty())
        firstAlterationMessage = text;
}

Error tableTooLongError()
{
    return SituationReader::badInputError(
        SituationReader::tr("The text has more than %1 characters, %2 lines, or %3 characters in a "
                            "line. Keep only the table of logs.")
            .arg(kMostTableTextLength)
            .arg(kMostTableLines)
            .arg(kLongestTableLine));
}

Result<ParsedSituation> readSituation(const QString &text, QList<ClassifiedWord> *words,
                                      TableRules rules)
{
    if (isTooLong(text))
        return tableTooLongError();
    QList<ClassifiedWord> unwanted;
    QList<ClassifiedWord> &read = words != nullptr ? *words : unwanted;
    return rules == TableRules::All ? readByLookOrRule(text, read)
                                    : readFoundTable(text, rules, findTable(text, rules), read);
}

bool needsChoiceOfReading(const ParsedSituation &reading, const Verdicts &verdicts,
                          std::uint64_t searchSteps)
{
    if (!reading.alternative || !verdicts.isImpossible())
        return false;
    const auto other = judge(reading.alternative->situation, SearchBudget(searchSteps));
    return other && !other->isImpossible();
}

bool isTable(const QString &text)
{
    const FoundTable table = isTooLong(text) ? FoundTable{} : findTable(text);
    const auto isSure = [](const TableLine &row) {
        return row.hasColon && isTypicalServerName(row.name);
    };
    return (table.rows.size() + (table.suspectedRow ? 1 : 0) > 1
            || std::ranges::any_of(table.rows, isSure))
           && std::ranges::any_of(table.rows, &TableLine::entryCount);
}

bool isSurelyLogTable(const QString &text)
{
    if (!isTable(text))
        return false;
    const FoundTable table = findTable(text);
    const auto isLog = [&](const TableLine &row) {
        // A first word that repeats and has no colon is taken for a command's verb, since each
        // server has just one row.
        const bool isVerb = !row.name.isEmpty() && !row.hasColon
                            && std::ranges::count(table.rows, row.name, &TableLine::name) > 1;
        return row.firstStrayWord() == nullptr && !isVerb
               && (row.hasColon || !row.hasMultiWordHead);
    };
    const auto isLong = [&](const TableLine &row) {
        return isLog(row) && row.entryCount() + row.values.size() > 1;
    };
    const auto isServers = [&](const TableLine &row) {
        return isLog(row) && row.entryCount() > 0 && row.hasColon && isTypicalServerName(row.name)
               && !row.source.text.contains(u'=') && !row.source.text.contains(u"{\"");
    };
    return std::ranges::count_if(table.rows, isLong) * 3 >= table.rows.size()
           || std::ranges::count_if(table.rows, isServers) > 1;
}

} // namespace flotilla::situation
