#pragma once

#include "practice/kinds/mini_cluster.h"
#include "practice/question.h"

#include <QJsonArray>
#include <QString>
#include <QStringList>

#include <type_traits>

namespace flotilla::practice {

/// Returns the name of a server, such as "S3".
[[nodiscard]] QString serverName(NodeId server);
[[nodiscard]] QStringList serverNames(NodeSet servers);
/// Returns a list such as "S1, S2 and S3", in the user's language.
[[nodiscard]] QString serverListWords(NodeSet servers);
[[nodiscard]] QJsonArray serversJson(NodeSet servers);
/// Returns the terms with a separator between them.
[[nodiscard]] QString termsText(const EntryTerms &terms, QChar separator);
/// Joins sentences into a paragraph, and skips empty strings.
[[nodiscard]] QString joinSentences(const QStringList &sentences);

/// Formats a string, a number, a server or a set of servers for use in a sentence.
template <typename Value>
[[nodiscard]] QString valueWords(const Value &value)
{
    if constexpr (std::is_same_v<Value, NodeId>)
        return serverName(value);
    else if constexpr (std::is_same_v<Value, NodeSet>)
        return serverListWords(value);
    else if constexpr (std::is_convertible_v<Value, QString>)
        return value;
    else
        return QString::fromStdString(numeral(value));
}

/// Replaces the placeholders %1, %2, … in `text` with `values`, each formatted by valueWords().
template <typename... Values>
[[nodiscard]] QString fillPlaceholders(const QString &text, const Values &...values)
{
    return text.arg(valueWords(values)...);
}

/// Returns the sentence "The number in an entry is its term.", in the user's language.
[[nodiscard]] QString numberIsTermExplanation();
/// Explains which of `voters` refuse `candidate` because of its log, why they do, and how many
/// votes the candidate can get.
[[nodiscard]] QString possibleVotesWords(const MiniCluster &cluster, NodeId candidate,
                                         NodeSet voters);

/// Returns the verdict on an answer that chose the wrong set, such as "Not S4, and one is missing."
/// `wrong` names the items that were chosen wrongly, or is empty. `missing` is the number of right
/// items that were not chosen.
[[nodiscard]] QString wrongSelectionVerdict(const QString &wrong, std::size_t missing);
/// Returns the label of the button that plays a server's election, such as "Watch S4 try".
[[nodiscard]] QString watchElectionLabel(NodeId server);

/// Returns one answer option for each of `count` consecutive numbers, starting at `first`.
[[nodiscard]] std::vector<QuestionPart::Option> consecutiveNumberOptions(unsigned first,
                                                                         unsigned count);
/// Returns the log indexes from `first` to `last`, both included. The set is empty if `first` is 0.
[[nodiscard]] Picks logIndexPicksBetween(unsigned first, unsigned last);
[[nodiscard]] Picks picksOf(NodeSet servers);
[[nodiscard]] NodeSet serversOf(const Picks &picks);

} // namespace flotilla::practice
