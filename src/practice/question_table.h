#pragma once

#include "practice/question.h"

#include <QList>
#include <QStringList>

namespace flotilla::practice {

/// The cluster state of a question as a text table, for printed sheets and terminals.
struct QuestionTable {
    /// The heading row, followed by one row per server. Rows can differ in length, because a
    /// server's row ends with the last entry of its log.
    QList<QStringList> rows;
    qsizetype firstEntryColumn = 0; ///< The column that holds log index 1.
};

[[nodiscard]] QuestionTable questionTableOf(const Question &question);
/// Returns the election timeout of each server, such as "150 ms", or "" for a crashed server. The
/// list is empty if the question does not show timers.
[[nodiscard]] QStringList electionTimeoutTexts(const Question &question);

} // namespace flotilla::practice
