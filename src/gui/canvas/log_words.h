#pragma once

#include "model/applied_values.h"
#include "picture/hit.h"

#include <QString>
#include <QStringList>

namespace flotilla {

/// Returns the name of an entry, such as "S1, entry 3", or of a whole log if the index is 0.
[[nodiscard]] QString logName(const ClusterView &view, EntryHit hit);
/// Returns a one-line description of an entry, or of a whole log if the index is 0. If `hit` names
/// no server, it refers to the row of committed entries.
///
/// If a server has compacted the entry, the text describes its snapshot. If the server's log ends
/// before the entry, the text is empty.
[[nodiscard]] QString logWords(const ClusterView &view, EntryHit hit, AppliedValues &values);
/// Describes a server, its log or one of its entries briefly for a practice question, with details
/// such as role, term and vote. `timeouts` holds the election timeouts that the question states,
/// indexed by server id. `withCommits` adds the commitIndex. Returns "" for other kinds of `hit`.
[[nodiscard]] QString bareWords(const ClusterView &view, const Hit &hit,
                                const QStringList &timeouts, bool withCommits);
/// Describes an entry for an exercise: its name, its term and, if `withCommits` is set, whether it
/// is committed. The entry's content is included if isIdentifiedByTerm() is false. Returns "" if
/// the server's log does not contain the entry.
[[nodiscard]] QString termWords(const ClusterView &view, EntryHit hit, bool withCommits);

} // namespace flotilla
