#pragma once

#include "model/applied_values.h"
#include "picture/hit.h"

#include <QString>
#include <QStringList>

namespace flotilla {

/// Returns the name of an entry or a row of the logs, such as "S1, entry 3".
[[nodiscard]] QString logName(const ClusterView &view, EntryHit hit);
/// Returns everything that is known of an entry or a row, in one line.
[[nodiscard]] QString logWords(const ClusterView &view, EntryHit hit, AppliedValues &values);
/// Returns only roles, terms, votes and commands of a server, row or entry: what a question shows.
/// timeouts: as in PaintOptions.
[[nodiscard]] QString bareWords(const ClusterView &view, const Hit &hit,
                                const QStringList &timeouts);
/// Returns what an exercise shows of an entry: its term, and a command that matters.
[[nodiscard]] QString termWords(const ClusterView &view, EntryHit hit, bool withCommits);

} // namespace flotilla
