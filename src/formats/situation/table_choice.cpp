#include "formats/situation/table_choice.h"

#include "formats/situation/situation_reader.h"
#include "formats/situation/table_by_rule.h"
#include "formats/situation/table_suspects.h"

#include <QCoreApplication>

#include <algorithm>
#include <utility>

namespace flotilla::situation {

namespace {

struct TableChoiceWords {
    Q_DECLARE_TR_FUNCTIONS(SituationReader)
};

/// The result of reading one FoundTable.
struct TableOutcome {
    TableOutcome(const QString &text, const FoundTable &table)
        : reading(readFoundTable(text, TableRules::All, table, words))
    {
    }

    QList<ClassifiedWord> words;
    Result<ParsedSituation> reading;

    /// True if both readings have the same logs, and agree on which names end with a number.
    [[nodiscard]] bool hasLogsOf(const TableOutcome &other) const
    {
        const auto key = [](const Row &row) {
            return std::pair(row.log, QString::fromStdString(row.name).back().isDigit());
        };
        return std::ranges::equal(reading->situation.rows, other.reading->situation.rows, {}, key,
                                  key);
    }
    /// True if this reading has more servers than `other`, and `text` spells each further name with
    /// hyphens. textOf() writes the names of the rule in that way.
    [[nodiscard]] bool addsHyphenatedNamesTo(const TableOutcome &other, const QString &text) const
    {
        const Names known = other.reading->situation.names();
        return reading->situation.rows.size() > known.servers.size()
               && std::ranges::all_of(reading->situation.rows, [&](const Row &row) {
                      return known.find(row.name)
                             || (row.name.contains('-')
                                 && text.contains(QString::fromStdString(row.name + ':')));
                  });
    }
    /// Offers `other` as the second reading, unless there is one already.
    void offer(const TableOutcome &other, const QString &ownNotation, const QString &otherNotation)
    {
        if (reading->alternative)
            return;
        reading->alternative = {other.reading->situation, ownNotation, otherNotation};
        reading->doubts.prepend(twoReadingsWords(*reading->alternative));
    }
};

/// Chooses between the two readings of `text`, which have both succeeded. The rule decides if a
/// heading leaves no doubt. Otherwise the reading by look stays, and the other one is offered.
TableOutcome betterOf(TableOutcome byLook, TableOutcome byRule, bool isHeadingCertain,
                      const QString &text)
{
    const bool isRuleSure = isHeadingCertain && byRule.reading->doubts.isEmpty();
    if (!byLook.hasLogsOf(byRule)) {
        if (isRuleSure || byRule.addsHyphenatedNamesTo(byLook, text))
            return byRule;
        if (byLook.reading->doubts.isEmpty() || byRule.reading->doubts.isEmpty())
            byLook.offer(byRule, TableChoiceWords::tr("a name is one word"),
                         TableChoiceWords::tr("a name is the whole cell or label"));
        return byLook;
    }
    if (!isRuleSure || byLook.reading->doubts.isEmpty())
        return byLook;
    // If the rule confirms the reading, its doubts are settled. Its names stay.
    for (const NodeId id : byRule.reading->situation.names().serverIds())
        byRule.reading->situation[id].name = byLook.reading->situation[id].name;
    byRule.reading->notes = byLook.reading->notes;
    return byRule.reading->situation == byLook.reading->situation ? byRule : byLook;
}

/// Returns `table` with its first row such as "Total: 3 3 2" as the suspected row, if it has one.
/// `logs` is its reading. Such a row is likelier a sum or a remark than a server.
FoundTable withSummaryAsSuspect(FoundTable table, const Situation &logs)
{
    const QList<Span> doubtful = std::exchange(table.doubtfulNames, {});
    const QList<Span> suspects = suspectNamesIn(table, logs);
    table.doubtfulNames = doubtful;
    for (const TableLine &row : std::as_const(table.rows))
        if (!table.suspectedRow && std::ranges::contains(suspects, row.head.at, &Span::at)
            && !row.name.isEmpty() && !row.name.back().isDigit() && !row.items.isEmpty()
            && row.items.front().at() < row.source.end()) // Otherwise it is a column.
            table.suspectedRow = row.source;
    return table;
}

TableOutcome bestOutcomeOf(const QString &text)
{
    const QString whole = withWholeTerms(text);
    const FoundTable table = findTable(whole);
    TableOutcome byLook(text, table);
    const TablesByRule found =
        table.isScenario ? TablesByRule{} : findTablesByRule(whole, byLook.reading.ok());
    if (found.tables.isEmpty())
        return byLook;
    TableOutcome byRule(text, found.tables.front());
    if (!byRule.reading)
        return byLook.reading || !found.hasUnusualWords ? byLook : byRule;
    TableOutcome chosen = byLook.reading
                              ? betterOf(byLook, byRule, found.isHeadingCertain, text)
                              : TableOutcome(text, withSummaryAsSuspect(found.tables.front(),
                                                                        byRule.reading->situation));
    if (const TableOutcome second(text, found.tables.value(1));
        second.reading && chosen.reading && chosen.hasLogsOf(byRule)) {
        QStringList notations{TableChoiceWords::tr("the first line is a server"),
                              TableChoiceWords::tr("the first line has the indexes")};
        if (found.hasIndexesFirst)
            std::ranges::reverse(notations);
        chosen.offer(second, notations.front(), notations.back());
    }
    return chosen;
}

} // namespace

Result<ParsedSituation> readByLookOrRule(const QString &text, QList<ClassifiedWord> &words)
{
    TableOutcome outcome = bestOutcomeOf(text);
    words = std::move(outcome.words);
    return std::move(outcome.reading);
}

} // namespace flotilla::situation
