#include "formats/situation/table_reading.h"

#include "model/text/plain_text.h"

#include <QCoreApplication>

#include <algorithm>

namespace flotilla::situation {

namespace {

using namespace Qt::StringLiterals;

constexpr qsizetype kLongestName = 32;

/// Builds a Situation from the rows of a table, using one EntryFieldOrder.
class RowReader {
    Q_DECLARE_TR_FUNCTIONS(RowReader)

public:
    RowReader(const QList<TableLine> &rows, const EntryFieldOrder &order)
        : m_rows(rows), m_order(order)
    {
    }

    TableParseAttempt read()
    {
        for (const auto step : {&RowReader::readName, &RowReader::readLog, &RowReader::readValues})
            for (const NodeId id : idsOf(NodeSet::first(static_cast<std::size_t>(m_rows.size()))))
                if (m_result.error = (this->*step)(id); m_result.error)
                    return std::move(m_result);
        m_result.error = addEarlierEntries();
        return std::move(m_result);
    }

private:
    using Kind = LogToken::Kind;
    using Role = ClassifiedWord::Role;
    static constexpr uint kHighestIndex = 10'000;

    [[nodiscard]] Situation &logs() { return m_result.reading.situation; }

    void addNote(const QString &text) { m_result.reading.addAlterationMessage(text, false); }

    void classifyWord(const Span &word, Role role)
    {
        m_result.words.append({word.at, word.text.size(), role});
    }

    static TableError errorAtWord(const Span &word, const QString &why)
    {
        return {word, why.arg(shortenedForMessage(word.text))};
    }

    static TableError missingIndexError(const LogToken &item, const Span &term)
    {
        const QString why = tr("in “%1” and the other pairs, neither number counts up like an "
                               "index. Write only the terms.");
        const QString ending = u'/' + item.fields.back().text;
        if (item.kind != Kind::Pair)
            return errorAtWord({term.at, term.text + ending}, why);
        // A pair does not keep its separator, which is one character such as the dot of "2.0".
        return {{item.at(), item.fields.front().text + ending}, why, true};
    }

    std::optional<TableError> readName(NodeId id)
    {
        static const auto reserved = caselessPattern(u"^(?:all|none|not)$"_s);
        const auto isTaken = [this](const QString &name) {
            return logs().names().find(name.toStdString())
                   || std::ranges::contains(m_rows, name, &TableLine::name);
        };
        const TableLine &row = m_rows[id.value];
        QString name = row.name;
        if (name.isEmpty() && !isTaken(u"L"_s)
            && std::ranges::any_of(
                row.values, [](const auto &value) { return meansLeader(value.second.text); }))
            name = u"L"_s;
        for (int number = id.value + 1; name.isEmpty(); ++number)
            if (!isTaken(u'S' + QString::number(number)))
                name = u'S' + QString::number(number);
        if (name.size() > kLongestName)
            return TableError{row.head,
                              tr("the name “%1” has more than %2 characters. Shorten it.")
                                  .arg(shortenedForMessage(name), QString::number(kLongestName))};
        if (name.contains(reserved) || name.contains(u' '))
            return TableError{row.head,
                              tr("“%1” cannot be the name of a server. Use one such as S1.")
                                  .arg(shortenedForMessage(name))};
        if (logs().names().find(name.toStdString()))
            return TableError{row.head,
                              tr("%1 has a line already. Keep one table, with one line for "
                                 "each server.")
                                  .arg(name)};
        logs().rows.push_back({name.toStdString()});
        if (!row.name.isEmpty())
            classifyWord(row.head, Role::Name);
        return std::nullopt;
    }

    std::optional<TableError> readLog(NodeId id)
    {
        const TableLine &row = m_rows[id.value];
        Cells &log = logs()[id].log;
        std::optional<uint> start;
        uint placeholders = 0;
        uint next = row.firstIndex;
        for (const LogToken &item : row.items) {
            if (item.kind == Kind::Gap) {
                ++next;
                continue;
            }
            Cell cell;
            uint index = next;
            if (auto problem = readEntry(item, cell, index))
                return specificErrorFor(row, item).value_or(*problem);
            if (index > kHighestIndex || (start && index < next))
                return errorAtWord(item.fields.back(), tr("the indexes do not count up at “%1”. "
                                                          "Write only the terms."));
            const bool isPlaceholder =
                cell.term == 0 && item.fields.value(m_order.term).text != u"?";
            if (isPlaceholder && start)
                return errorAtWord(item.fields.value(m_order.term, item.fields.front()),
                                   tr("“%1” is not a term. Terms count from 1."));
            const bool isFirst = !start;
            start = start.value_or(index);
            if (isFirst && (index != m_firstIndex.value_or(index) || next != row.firstIndex))
                return errorAtWord(item.fields.front(),
                                   tr("the entries before “%1” are missing. Fill in their terms."));
            if (isFirst && isPlaceholder) {
                addNote(tr("An entry of term 0 is a placeholder before the log, and is left out."));
                m_hasPlaceholder = true;
                placeholders = 1;
            } else {
                log.resize(index - *start - placeholders, Cell::hole());
                log.push_back(cell);
            }
            m_firstIndex = start;
            next = index + 1;
        }
        return std::nullopt;
    }

    /// True if the word `item` is bracketed like the entries of `row`, as X is in "[1][X]" and in
    /// "[1, X]".
    static bool isCellOf(const TableLine &row, const LogToken &item)
    {
        const auto &items = row.items;
        const auto isBracketed = [](const LogToken &other) { return other.bracket == u'['; };
        const bool haveOwnBrackets =
            std::ranges::adjacent_find(items, {}, &LogToken::openingBracketOffset) == items.end();
        return std::ranges::all_of(items, isBracketed)
               && (haveOwnBrackets
                   || item.openingBracketOffset == items.front().openingBracketOffset);
    }

    /// Returns a specific error for `item`, an unreadable entry of `row`, if `item` may be part of
    /// a command or is bracketed like the row's entries. Otherwise returns std::nullopt.
    static std::optional<TableError> specificErrorFor(const TableLine &row, const LogToken &item)
    {
        static const auto commandWord = caselessPattern(uR"(^(?:\w+|=|←)$)"_s);
        const Span &word = item.fields.front();
        if (item.mayBeTermJoinedToCommand())
            return errorAtWord(word, tr("“%1” is not a term. Put a colon between a term and its "
                                        "command, as in 2:x."));
        if (item.kind == Kind::Word && word.text.contains(commandWord)
            && row.items.value(&item - row.items.data() - 1).kind == Kind::Command)
            return errorAtWord(word, tr("“%1” is not a term. If it is part of a command, write the "
                                        "command without spaces, as in 1:put_x_1."));
        if (item.kind == Kind::Word && isCellOf(row, item))
            return errorAtWord(word, tr("“%1” is not a term. Write the term of that entry in its "
                                        "place, as a number."));
        return std::nullopt;
    }

    /// Parses `item` into `cell`, and returns an error if that fails. Overwrites `index` if one of
    /// the item's fields is read as its index.
    std::optional<TableError> readEntry(const LogToken &item, Cell &cell, uint &index)
    {
        if (item.kind == Kind::Term && m_order.index && item.fields.front().text == u"0") {
            // If the entries have indexes, a bare 0 is read as the dummy entry that some
            // implementations keep at index 0.
            index = 0;
            classifyWord(item.fields.front(), Role::Term);
            return std::nullopt;
        }
        const EntryFieldOrder order = item.kind != Kind::Record ? m_order
                                      : item.fields.size() > 1  ? EntryFieldOrder{0, 1}
                                                                : EntryFieldOrder{};
        const Span term = item.fields.value(order.term, {item.at()});
        bool isTerm = false;
        bool isIndex = item.kind != Kind::Pair;
        const bool isMarked =
            item.kind != Kind::Word && term.text.startsWith(u't', Qt::CaseInsensitive);
        cell.term = term.text.mid(isMarked ? 1 : 0).toUInt(&isTerm);
        if (order.index)
            index = item.fields.value(*order.index).text.toUInt(&isIndex);
        if (!isTerm && term.text != u"?")
            return errorAtWord(term,
                               tr("“%1” is not a term. Write the terms of the entries, and then "
                                  "term=, votedFor=, commitIndex=, leader or crashed. Put a remark "
                                  "in round brackets."));
        if (!isIndex)
            return missingIndexError(item, term);
        static const auto quoted = caselessPattern(u"^'(.+)'$"_s);
        QStringList command;
        for (qsizetype i = 0; i < item.fields.size(); ++i) {
            const Role role = i == order.term    ? Role::Term
                              : i == order.index ? Role::Index
                                                 : Role::Command;
            classifyWord(item.fields[i], role);
            m_result.words.back().term = cell.term;
            if (role == Role::Command)
                command << unescaped(item.fields[i].text).replace(quoted, uR"(\1)"_s);
        }
        static const auto breaks = caselessPattern(uR"([\s,;\[\](){}|]+)"_s);
        cell.command =
            command.join(u'_').split(breaks, Qt::SkipEmptyParts).join(u'_').toStdString();
        return std::nullopt;
    }

    std::optional<TableError> readValues(NodeId id)
    {
        static const auto nobody = caselessPattern(u"^(?:none|null|nil|nobody|-1|-)$"_s);
        Row &row = logs()[id];
        for (const Span &label : m_rows[id.value].labelledValueSpans)
            classifyWord(label, Role::Value);
        for (const auto &[value, word] : m_rows[id.value].values) {
            if (value == RowValueKind::State) {
                if (!isServerStateWord(word.text))
                    return errorAtWord(
                        word, tr("“%1” is not a state. Write leader, follower or crashed."));
                row.leads = row.leads || meansLeader(word.text);
                row.isCrashed = row.isCrashed || meansCrashed(word.text);
            } else if (value == RowValueKind::VotedFor) {
                row.votedFor = word.text.contains(nobody)
                                   ? kVotedForNobody
                                   : logs().names().find(serverNameOf(word.text).toStdString());
                if (!row.votedFor)
                    row.votedFor = logs().names().find(hyphenatedNameOf(word.text).toStdString());
                if (!row.votedFor)
                    return errorAtWord(
                        word,
                        tr("votedFor names “%1”, which has no line. Add one, or write none."));
            } else if (value != RowValueKind::None) {
                bool isNumber = false;
                auto &number = value == RowValueKind::Term ? row.term : row.commitIndex;
                const uint given = word.text.toUInt(&isNumber);
                if (!isNumber || (number && number != given))
                    return errorAtWord(word,
                                       tr("term and commitIndex take one number each, not “%1”."));
                number = given;
            }
            if (value != RowValueKind::None)
                classifyWord(word, Role::Value);
        }
        return std::nullopt;
    }

    /// Fills in the missing entries if the table begins at an index above 1. They get the term of
    /// the first entry shown. Returns an error if that term is unknown, or is not the same in all
    /// logs.
    std::optional<TableError> addEarlierEntries()
    {
        m_result.firstIndex = m_firstIndex.value_or(1);
        const uint first = m_result.firstIndex + (m_hasPlaceholder && m_firstIndex != 1U ? 1 : 0);
        std::vector<Row> &rows = logs().rows;
        if (first == 0)
            addNote(tr("The text counts indexes from 0. Here they count from 1, as in the paper."));
        if (first <= 1)
            return std::nullopt;
        const std::uint32_t term = rows.front().termAt(1);
        if (term == 0
            || std::ranges::any_of(rows, [&](const Row &row) { return row.termAt(1) != term; }))
            return TableError{m_rows.front().source,
                              tr("the table begins at index %1, and the entries before it are not "
                                 "known. Add them, or count from 1.")
                                  .arg(first)};
        for (Row &row : rows)
            row.log.insert(row.log.begin(), first - 1, {term});
        m_result.reading.addAlterationMessage(
            tr("The table begins at index %1. The entries before it are taken to be of term %2.")
                .arg(first)
                .arg(term),
            true);
        return std::nullopt;
    }

    const QList<TableLine> &m_rows;
    EntryFieldOrder m_order;
    /// The index at which the logs begin in the text; empty until an entry has been read. If a log
    /// begins with a dummy entry of term 0, this is the index of that entry.
    std::optional<uint> m_firstIndex;
    bool m_hasPlaceholder = false;
    TableParseAttempt m_result;
};

} // namespace

TableParseAttempt readRows(const QList<TableLine> &rows, const EntryFieldOrder &order)
{
    return RowReader(rows, order).read();
}

QString shortenedForMessage(const QString &words)
{
    const QString plain = words.simplified();
    return QString::fromStdString(plainText(plain.left(kLongestName).toStdString()))
           + (plain.size() > kLongestName ? u"…"_s : QString());
}

} // namespace flotilla::situation
