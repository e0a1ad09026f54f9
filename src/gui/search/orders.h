#pragma once

// Recognises orders: search queries that tell the program to run a command, such as "make S2 the
// leader".

#include "gui/search/vocabulary.h"

#include <QStringList>

class QAction;

namespace flotilla {

/// Returns the index of the first name in `serverNames` that occurs as a whole word in `query`, or
/// -1 if there is no such name.
[[nodiscard]] qsizetype serverNamedIn(const QString &query, const QStringList &serverNames);

/// True if `query` matches one of the known phrases for running `command`, such as "crash server".
/// `query` may use synonyms from `vocabulary`, and one of `serverNames` in place of "server". A
/// question such as "why crash S2" does not match.
[[nodiscard]] bool isOrderFor(const QAction &command, QString query, const QStringList &serverNames,
                              const Vocabulary &vocabulary);

/// True if `query` only asks how to pass a run on, as "send to a colleague" does. A question about
/// Raft, such as "do servers share a log", does not match.
[[nodiscard]] bool asksToShare(const QString &query, const Vocabulary &vocabulary);

} // namespace flotilla
