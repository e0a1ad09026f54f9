#pragma once

#include "formats/situation/table_finder.h"

namespace flotilla::situation {

// These functions find the words of a table's text that the parser may have misread or missed.

/// Returns the unread lines of `text`, or beginnings of lines, that name a server. `words` are the
/// words that were read, and `logs` is their reading.
[[nodiscard]] QList<Span> unreadMentionsIn(const QString &text, const QList<ClassifiedWord> &words,
                                           const Situation &logs);
/// Returns the labels from whose words a value was taken, such as "S3 conflict at term 2".
[[nodiscard]] QList<Span> labelsWithValuesIn(const FoundTable &table);
/// Returns the names that may be no servers, such as "Replica Count". `logs` is the reading of
/// `table`.
[[nodiscard]] QList<Span> suspectNamesIn(const FoundTable &table, const Situation &logs);
/// Returns the commands in round brackets, if only last entries have commands. Such a command may
/// be a mark of the server, as in "S1: 1 1 2 (L)".
[[nodiscard]] QList<Span> suspectCommandsIn(const QString &text, const FoundTable &table);

} // namespace flotilla::situation
