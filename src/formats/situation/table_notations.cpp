#include "formats/situation/table_notations.h"

#include "sim/situation/flaws.h"

#include <QCoreApplication>

#include <algorithm>

namespace flotilla::situation {

namespace {

using namespace Qt::StringLiterals;
using Rows = QList<TableLine>;

/// The table's rows, rewritten for one guess about their notation. An example of such a guess is
/// that each digit is a separate term.
struct RowsVariant {
    Rows rows;
    QString description; ///< Describes the assumption to the user.
    int cost = 0;        ///< A lower cost means a likelier variant.
};

/// Finds the likeliest notation of a table, by trying combinations of a RowsVariant and an
/// EntryFieldOrder.
class Notations {
    Q_DECLARE_TR_FUNCTIONS(Notations)

public:
    TableParseAttempt bestOf(const Rows &rows, bool hasHeading)
    {
        tryEntryGroupings({rows, tr("every number is a term")}, hasHeading);
        if (!hasHeading) {
            tryFirstRowAsIndexes(rows);
            tryFirstNumberAsName(rows);
        }
        if (m_fits.isEmpty())
            return readRows(rows, {}).error ? readRows(rows, {}) : ambiguousBracketsResult(rows);
        std::ranges::stable_sort(m_fits, {}, &FittingReading::cost);
        FittingReading best = m_fits.takeFirst();
        const auto alternative = std::ranges::find_if(m_fits, [&](const FittingReading &fit) {
            return termsOf(fit) != termsOf(best) && !fit.hasImpossibleTerms
                   && (fit.cost <= best.cost + kAlternativeCostMargin || best.hasImpossibleTerms);
        });
        if (alternative != m_fits.end())
            best.attempt.reading.alternative = {alternative->attempt.reading.situation,
                                                best.description, alternative->description};
        return best.attempt;
    }

private:
    using Kind = LogToken::Kind;

    /// A reading that is consistent with all rows.
    struct FittingReading {
        TableParseAttempt attempt;
        QString description;
        int cost = 0;
        /// True if the terms in some log decrease, or exceed that server's current term. A hole or
        /// an unknown term counts as term 0 here.
        bool hasImpossibleTerms = false;
    };

    // Costs that rank the readings; the lowest total wins. The strongest evidence for a reading is
    // that its index field really counts up from 1.
    static constexpr int kCostIndexFromOne = -10;
    static constexpr int kCostIndexFromLater = -5;
    static constexpr int kCostLikelier = -2;
    static constexpr int kCostLessLikely = 4;
    /// A second reading may be offered as the alternative if it costs at most this much more than
    /// the best one. The margin does not apply if the best reading has impossible terms.
    static constexpr int kAlternativeCostMargin = 10;
    static constexpr int kCostUnlikely = 30;
    static constexpr qsizetype kMostFields = 4;

    static TableParseAttempt ambiguousBracketsResult(const Rows &rows)
    {
        return {{},
                {},
                1,
                TableError{rows.front().source, tr("the brackets may hold entries or logs. "
                                                   "Write a line of terms for each server.")}};
    }

    static std::vector<std::vector<std::uint32_t>> termsOf(const FittingReading &fit)
    {
        std::vector<std::vector<std::uint32_t>> all;
        for (const Row &row : fit.attempt.reading.situation.rows) {
            all.emplace_back();
            for (const Cell &cell : row.log)
                all.back().push_back(cell.term);
        }
        return all;
    }

    static uint firstNumberOf(const TableLine &row, qsizetype item = 0)
    {
        const bool isTerm = item < row.items.size() && row.items[item].kind == Kind::Term;
        return isTerm ? row.items[item].fields.front().text.toUInt() : UINT_MAX;
    }

    /// Tries the first row as a heading of indexes: "1 2 3 4" above logs without names, or
    /// "Host,1,2,3" above the rows of S1 and S2.
    void tryFirstRowAsIndexes(Rows rows)
    {
        static const auto cells = caselessPattern(u"[,;|\\t]"_s);
        const TableLine first = rows.takeFirst();
        bool isShared = false;
        bool doAllCountUp = true;
        for (qsizetype i = 0; i < first.items.size(); ++i)
            if (firstNumberOf(first, i) != firstNumberOf(first) + i)
                return;
        for (TableLine &row : rows) {
            if (row.items.size() > first.items.size())
                return;
            row.firstIndex = firstNumberOf(first);
            isShared = isShared || firstNumberOf(row, 2) == firstNumberOf(first, 2);
            for (qsizetype i = 0; i < row.items.size(); ++i)
                doAllCountUp = doAllCountUp && firstNumberOf(row, i) == firstNumberOf(first, i);
        }
        const bool hasOddName = !first.name.isEmpty() && !isTypicalServerName(first.name);
        const bool hasCells = !first.hasColon && first.source.text.contains(cells);
        const bool hasTitle =
            hasOddName && std::ranges::all_of(rows, isTypicalServerName, &TableLine::name);
        // Above servers with names of their own, "Knoten,1,2,3" can be a heading or a server. If
        // all rows count up like it, the likelier doubt is that all numbers are indexes.
        const bool mayHaveTitle = hasTitle || (hasOddName && hasCells && !doAllCountUp);
        const bool isLikely =
            mayHaveTitle ? hasTitle && hasCells : first.items.size() > 3 && !isShared;
        if ((mayHaveTitle || !first.hasNameOrRole()) && first.values.isEmpty()
            && first.items.size() > 2 && rows.size() > 1)
            tryEntryGroupings({rows, tr("the first line has the indexes"),
                               isLikely ? kCostLikelier : kCostLessLikely},
                              true);
    }

    /// Tries the first number of each row as the server's number, as in "1 | 1 1 2" and
    /// "Follower 2  1 1".
    void tryFirstNumberAsName(Rows rows)
    {
        QList<uint> numbers;
        bool haveRoles = true;
        for (TableLine &row : rows) {
            if (!row.name.isEmpty() || row.hasColon
                || (row.hasNameOrRole() && meansLeader(row.values.value(0).second.text)))
                continue;
            numbers << firstNumberOf(row);
            if (numbers.front() > 2 || numbers.back() != numbers.front() + numbers.size() - 1)
                return;
            haveRoles = haveRoles && row.hasNameOrRole();
            row.head = row.items.takeFirst().fields.front();
            row.name = serverNameOf(row.head.text);
        }
        const bool hasImpossibleTerms = m_fits.isEmpty() || m_fits.front().hasImpossibleTerms;
        if (numbers.size() > 1 && (haveRoles || hasImpossibleTerms))
            tryEntryGroupings({rows, tr("the first number is the server"),
                               haveRoles || numbers.size() > 2 ? kCostLikelier : kCostLessLikely},
                              true);
    }

    /// Tries up to three ways to form log entries from `variant`: one entry per item, one per pair
    /// of brackets, and one per digit. Digits are not tried if `hasHeading` is set.
    void tryEntryGroupings(const RowsVariant &variant, bool hasHeading)
    {
        static const auto nested = caselessPattern(uR"([\[{]\s*[\[({].*[\])}]\s*[\]}])"_s);
        RowsVariant tuples = variant;
        QList<qsizetype> sizes;
        bool hasSeveral = false;
        bool hasWords = false;
        for (TableLine &row : tuples.rows) {
            row.items = tuplesOf(row.items);
            qsizetype count = row.source.text.contains(nested) ? 1 : 0;
            for (const LogToken &item : std::as_const(row.items)) {
                if (item.isEntry())
                    sizes << (item.kind == Kind::Tuple ? item.fields.size() : 1);
                count += item.kind == Kind::Tuple ? 1 : 0;
            }
            hasSeveral = hasSeveral || count > 1;
        }
        for (const TableLine &row : variant.rows)
            hasWords = hasWords || std::ranges::any_of(row.items, [](const LogToken &item) {
                           return item.kind == Kind::Word && item.bracket != u'[';
                       });
        const bool isUniform = !sizes.isEmpty() && sizes.count(sizes.front()) == sizes.size();
        const bool areTuples = !sizes.isEmpty() && !sizes.contains(1);
        const qsizetype before = m_fits.size();
        tryAllFieldOrders(variant);
        // A row such as [1 1] [2 2] may be four terms, but is likelier to be two entries of two
        // fields each. So the reading that was just added, with one entry per item, may be
        // penalized or dropped.
        if (hasSeveral && m_fits.size() > before) {
            m_fits.back().cost += isUniform ? kCostLessLikely : 0;
            if (m_fits.back().hasImpossibleTerms && (isUniform || variant.rows.size() == 1))
                m_fits.removeLast();
        }
        const bool isFlat = !readRows(variant.rows, {}).error;
        tuples.cost += hasSeveral ? 0 : kCostUnlikely;
        if (areTuples && (isUniform || !isFlat)
            && (hasSeveral || isFlat || (hasWords && sizes.front() == 2)))
            tryAllFieldOrders(tuples);
        if (!hasHeading)
            tryDigitsAsTerms(variant);
    }

    /// Joins the items within each pair of brackets into one Tuple item. Returns `items` unchanged
    /// if that would join a Pair or a Command to another item, as in [1:x 2:y], which is a whole
    /// log.
    static QList<LogToken> tuplesOf(const QList<LogToken> &items)
    {
        QList<LogToken> joined;
        for (const LogToken &item : items) {
            if (joined.isEmpty() || item.openingBracketOffset < 0
                || joined.back().openingBracketOffset != item.openingBracketOffset) {
                joined << item;
                continue;
            }
            LogToken &tuple = joined.back();
            const bool isList = tuple.kind == Kind::Pair || tuple.kind == Kind::Command;
            if (isList || item.kind == Kind::Pair || item.kind == Kind::Command)
                return items;
            tuple.kind = Kind::Tuple;
            tuple.fields += item.fields;
        }
        return joined;
    }

    /// Tries each digit as a separate term, as in "S1: 1124".
    void tryDigitsAsTerms(RowsVariant variant)
    {
        qsizetype longest = 0;
        for (TableLine &row : variant.rows) {
            if (row.entryCount() == 0)
                continue;
            const LogToken all = row.items.takeFirst();
            const Span &digits = all.fields.front();
            if (!row.items.isEmpty() || all.kind != Kind::Term || all.openingBracketOffset >= 0)
                return;
            for (qsizetype i = 0; i < digits.text.size(); ++i)
                row.items << LogToken{Kind::Term, {{digits.at + i, digits.text[i]}}};
            longest = std::max(longest, digits.text.size());
        }
        if (longest > 1)
            tryAllFieldOrders({variant.rows, tr("every digit is a term"),
                               variant.cost + (longest > 2 ? kCostLikelier : kCostLessLikely)});
    }

    void tryAllFieldOrders(const RowsVariant &variant)
    {
        LogToken widest{Kind::Term, {{}}};
        for (const TableLine &row : variant.rows)
            for (const LogToken &item : row.items)
                if (item.kind != Kind::Record && item.fields.size() > widest.fields.size())
                    widest = item;
        const qsizetype fields = std::min(widest.fields.size(), kMostFields);
        for (qsizetype term = 0; term < fields; ++term)
            for (qsizetype index = 0; index < fields; ++index)
                tryFieldOrder(variant, widest,
                              index == term ? EntryFieldOrder{term} : EntryFieldOrder{term, index});
    }

    void tryFieldOrder(const RowsVariant &variant, const LogToken &example,
                       const EntryFieldOrder &order)
    {
        FittingReading fit{readRows(variant.rows, order), variant.description, variant.cost};
        if (fit.attempt.error)
            return;
        const Situation &logs = fit.attempt.reading.situation;
        fit.hasImpossibleTerms = findTermFlaw(logs).has_value();
        if (example.fields.size() > 1) {
            const std::optional<int> cost = costOf(fit, example, order);
            if (!cost)
                return;
            QStringList fields;
            for (qsizetype i = 0; i < example.fields.size(); ++i)
                fields << (i == order.term    ? tr("term")
                           : i == order.index ? tr("index")
                                              : tr("command"));
            fields.removeDuplicates();
            fit.description = tr("an entry is (%1)").arg(fields.join(u", "));
            fit.cost += *cost;
        }
        m_fits << fit;
    }

    /// Returns the cost of the field order `order` for entries like `example`; `fit` is the reading
    /// that results. Returns std::nullopt if the reading is too implausible to consider.
    static std::optional<int> costOf(const FittingReading &fit, const LogToken &example,
                                     const EntryFieldOrder &order)
    {
        const Situation &logs = fit.attempt.reading.situation;
        std::uint32_t highest = 0;
        bool hasHoles = false;
        for (const Row &row : logs.rows)
            for (const Cell &cell : row.log) {
                highest = std::max(highest, cell.term);
                hasHoles = hasHoles || cell.isHole;
            }
        // A tuple in braces, such as {2 40}, is probably a struct that a program has printed. Such
        // a struct usually has a term and a command, but no index.
        const bool hasCommand = example.bracket == u'{' && example.kind == Kind::Tuple;
        const uint first = fit.attempt.firstIndex;
        const auto shown =
            static_cast<qsizetype>(logs.longestLogLength()) - (first > 1 ? first - 1 : 0);
        if (order.index && hasHoles)
            return first == 1 && shown > 3 && !hasCommand && example.kind != Kind::Command
                       ? std::optional(kCostLikelier)
                       : std::nullopt;
        if (order.index && first <= 1)
            return kCostIndexFromOne + (first == 0 ? 1 : 0);
        if (order.index)
            return shown > 1 ? std::optional(hasCommand ? kCostLessLikely : kCostIndexFromLater)
                             : std::nullopt;
        if ((example.kind == Kind::Command && order.term > 0)
            || (example.kind == Kind::Tuple && example.bracket == u'[' && logs.rows.size() == 1))
            return std::nullopt;
        // No field is an index here. Prefer the reading in which the terms are small, come first in
        // the entry, and (for tuples) do not decrease.
        return (fit.hasImpossibleTerms && example.kind == Kind::Tuple ? kCostLessLikely : 0)
               + (order.term > 0 ? 1 : 0)
               + (highest > 99                                 ? kCostUnlikely
                  : highest > 9 && example.kind == Kind::Tuple ? kCostLessLikely
                                                               : 0);
    }

    QList<FittingReading> m_fits;
};

} // namespace

TableParseAttempt bestReadingOf(const QList<TableLine> &rows, bool hasHeading)
{
    return Notations().bestOf(rows, hasHeading);
}

} // namespace flotilla::situation
