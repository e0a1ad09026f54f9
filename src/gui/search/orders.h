#pragma once

// Recognises a query that orders a command, such as "make S2 the leader".

#include "gui/search/vocabulary.h"

#include <QStringList>

class QAction;

namespace flotilla {

/// Returns the index of the first of `serverNames` that is a word of `query`, or -1.
[[nodiscard]] qsizetype serverNamedIn(const QString &query, const QStringList &serverNames);

/// True if `query` is a usual way to tell the program to run `command`. Synonyms count, and so does
/// a server's name in place of the word "server". A question with the same words does not count.
[[nodiscard]] bool isOrderFor(const QAction &command, QString query, const QStringList &serverNames,
                              const Vocabulary &vocabulary);

} // namespace flotilla
