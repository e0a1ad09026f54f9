#include "own_raft/recording/recorded_cluster.h"

#include <algorithm>

namespace flotilla {

std::optional<LogEnd> RecordedRaftState::logEnd() const
{
    if (!hasStarted || (lastIndex() > 0 && termAt(lastIndex()) == 0))
        return std::nullopt;
    return endOf(log);
}

bool RecordedRaftState::mayHavePrevEntry(const RecordedRequest &request) const
{
    if (request.prevIndex <= snapshotIndex)
        return true;
    AppendEntries append;
    append.prevLogIndex = {static_cast<std::uint32_t>(request.prevIndex)};
    append.prevLogTerm = {static_cast<std::uint64_t>(request.prevTerm.value_or(0))};
    const Verdict verdict = verdictOnAppend(append, log);
    return verdict == Verdict::Plain
           || (verdict == Verdict::TermMismatch && termAt(request.prevIndex) == 0);
}

bool RecordedRaftState::mayHaveEntryOf(const RecordedRaftState &other, std::int64_t index) const
{
    return index <= snapshotIndex
           || (index <= lastIndex()
               && (other.termAt(index) == 0 || other.termAt(index) == termAt(index)));
}

std::int64_t RecordedRaftState::firstDifferingIndex(const RecordedRaftState &other) const
{
    std::int64_t index = std::min(lastIndex(), other.lastIndex());
    while (index > 0 && termAt(index) != other.termAt(index))
        --index;
    return index + 1;
}

/// Reconstructs the log of `server` up to `index`. This is needed because a recording does not list
/// the entries in a snapshot. Copies them from a server that has committed them. If there is no
/// such server, pads the log with entries of term 0.
void RecordedCluster::fillLogFromPeersUpTo(std::size_t server, std::int64_t index)
{
    Log &log = m_servers[server].log;
    const Index last{static_cast<std::uint32_t>(index)};
    const auto source = std::ranges::max_element(m_servers, {}, [](const RecordedServer &one) {
        return std::min(one.commit, one.lastIndex());
    });
    if (source->lastIndex() >= index && source->commit >= index)
        log = source->log.prefix(last);
    while (log.lastIndex() < last)
        log.append({});
}

void RecordedCluster::applyStep(const RecordedStep &step)
{
    RecordedServer &server = m_servers[step.server];
    if (step.kind == RecordedStep::Kind::Kill) {
        server.isUp = false;
        return;
    }
    if (step.kind == RecordedStep::Kind::Start) {
        // The old log supplies the entries that the snapshot has replaced.
        const Log before = server.log;
        server = {};
        server.hasStarted = server.isUp = true;
        const std::int64_t snapshotIndex = step.snapshotIndex.value_or(0);
        server.log = before.prefix({static_cast<std::uint32_t>(
            std::min<std::int64_t>(snapshotIndex, before.lastIndex().value))});
    }
    // A snapshot beyond commitIndex is taken to come from a leader, because a correct server takes
    // its own snapshots only of committed entries.
    const bool isInstalled =
        step.snapshotIndex.value_or(0) > server.commit && step.kind != RecordedStep::Kind::Start;
    server.term = step.term.value_or(server.term);
    server.vote = step.vote.value_or(server.vote);
    server.role = step.role.value_or(server.role);
    server.commit = step.commit.value_or(server.commit);
    server.applied = step.applied.value_or(server.applied);
    server.snapshotIndex = step.snapshotIndex.value_or(server.snapshotIndex);
    if (step.savedSnapshotFingerprint)
        server.savedSnapshotFingerprint = step.savedSnapshotFingerprint;
    if (isInstalled) {
        const Index first = Index{static_cast<std::uint32_t>(*step.snapshotIndex)}.next();
        const std::vector<Entry> kept = server.log.slice(first, server.log.lastIndex().value);
        fillLogFromPeersUpTo(step.server, *step.snapshotIndex);
        server.log.replaceFrom(first, kept);
    }
    if (step.log) {
        if (server.lastIndex() < step.log->from - 1)
            fillLogFromPeersUpTo(step.server, step.log->from - 1);
        server.log.replaceFrom({static_cast<std::uint32_t>(step.log->from)}, step.log->entries);
    }
    if (server.lastIndex() < server.snapshotIndex)
        fillLogFromPeersUpTo(step.server, server.snapshotIndex);
    for (const auto &[peer, index] : step.next)
        server.next[peer] = index;
    for (const auto &[peer, index] : step.match)
        server.match[peer] = index;
}

} // namespace flotilla
