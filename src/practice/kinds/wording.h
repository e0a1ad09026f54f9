#pragma once

#include "practice/kinds/mini_cluster.h"
#include "practice/question.h"

#include <QJsonArray>
#include <QString>
#include <QStringList>

#include <type_traits>

namespace flotilla::practice {

/// Returns "S3".
[[nodiscard]] QString serverName(NodeId server);
[[nodiscard]] QStringList serverNames(NodeSet servers);
/// Returns "S1, S2 and S3", in the user's language.
[[nodiscard]] QString serverListWords(NodeSet servers);
[[nodiscard]] QJsonArray serversJson(NodeSet servers);
/// Returns the terms with a separator between them.
[[nodiscard]] QString termsText(const EntryTerms &terms, QChar separator);
/// Joins sentences to a paragraph, and leaves out empty ones.
[[nodiscard]] QString joinSentences(const QStringList &sentences);

/// Returns a text, a number, a server or a set of servers as it stands in a sentence.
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

/// Returns a text with such values in place of %1, %2 ..
template <typename... Values>
[[nodiscard]] QString fillPlaceholders(const QString &text, const Values &...values)
{
    return text.arg(valueWords(values)...);
}

/// Returns the sentence that says how to read the logs.
[[nodiscard]] QString numberIsTermExplanation();
/// Returns who refuses a candidate because of its log and why, and how many votes it can get.
[[nodiscard]] QString possibleVotesWords(const MiniCluster &cluster, NodeId candidate,
                                         NodeSet voters);

/// Returns the verdict on a wrong set. wrong: those that do not belong in it, or "".
[[nodiscard]] QString wrongSelectionVerdict(const QString &wrong, std::size_t missing);
/// Returns "Watch S4 try".
[[nodiscard]] QString watchElectionLabel(NodeId server);

/// Returns options for consecutive numbers.
[[nodiscard]] std::vector<QuestionPart::Option> consecutiveNumberOptions(unsigned first,
                                                                         unsigned count);
/// Returns the indexes from first to last; none if first is 0.
[[nodiscard]] Picks logIndexPicksBetween(unsigned first, unsigned last);
[[nodiscard]] Picks picksOf(NodeSet servers);
[[nodiscard]] NodeSet serversOf(const Picks &picks);

} // namespace flotilla::practice
