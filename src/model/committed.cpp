#include "model/committed.h"

#include <algorithm>

namespace flotilla {

bool isCommitted(const ClusterView &view, const ServerView &server, Index at)
{
    const Log &log = server.log;
    if (at == Index{} || at > log.lastIndex())
        return false;
    if (at < log.firstIndex() || at <= server.status.commitIndex)
        return true; // Entries before firstIndex() are in a snapshot, and count as committed.
    const std::uint64_t hash = log.hashAt(at);
    const Log &committed = view.history.committed;
    if (at <= committed.lastIndex() && committed.hashAt(at) == hash)
        return true;
    const auto knowsIt = [&](const ServerView &other) {
        return other.status.commitIndex >= at && other.log.hashAt(at) == hash;
    };
    if (std::any_of(view.servers.begin(), view.servers.end(), knowsIt))
        return true;
    // The servers that know of the commit may have compacted the entry into a snapshot. So compare
    // the entry with the ledger's row for `at`.
    const auto row = view.history.ledger.row(at);
    return row && row->entry == log.at(at);
}

Index lastCommitted(const ClusterView &view)
{
    return std::max({view.history.committed.lastIndex(), view.history.ledger.lastIndex(),
                     highestCommitOf(view.servers)});
}

} // namespace flotilla
