#pragma once

#include "practice/question.h"

#include <QList>
#include <QStringList>

namespace flotilla::practice {

/// The picture of a question as a table, for paper and terminals.
struct QuestionTable {
    /// The heading, and a row for each server. A row ends with its server's last entry.
    QList<QStringList> rows;
    qsizetype firstEntryColumn = 0; ///< the column of index 1
};

[[nodiscard]] QuestionTable questionTableOf(const Question &question);
/// Returns the election timeout of each server, such as "150 ms"; no list if they do not matter.
[[nodiscard]] QStringList electionTimeoutTexts(const Question &question);

} // namespace flotilla::practice
