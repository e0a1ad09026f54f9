#include "core/invariant.h"
#include "core/raft.h"

#include <algorithm>

namespace flotilla {

/// Compacts the log (§7) once `compactAfter` entries have been applied since the last snapshot.
/// Does nothing if that option is 0.
void Raft::compactWhenDue()
{
    if (m_options.compactAfter > 0
        && m_status.lastApplied >= m_status.snapshotIndex.plus(m_options.compactAfter))
        compact();
}

/// "The entire current system state is written to a snapshot on stable storage, then the entire log
/// up to that point is discarded". Depending on the options, the last entries before that point are
/// kept, because slow followers may need them.
void Raft::compact()
{
    StateMachine state = m_machine;
    Index last = m_status.lastApplied;
    if (!holds(Rule::SnapshotApplied))
        while (m_log.has(last.next())) {
            last = last.next();
            state.apply(last, m_log.at(last));
        }
    if (last <= m_status.snapshotIndex || !m_log.has(last))
        return;
    const auto members = m_log.membersAt(last);
    SnapshotPtr snapshot = makeSnapshot({last,
                                         m_log.termAt(last),
                                         m_log.hashAt(last),
                                         members ? members->configuration : Configuration{},
                                         {}},
                                        state);

    const std::uint32_t kept = holds(Rule::SnapshotApplied) ? m_options.keptEntries() : 0;
    const Index before = m_log.firstIndex();
    const Index first = std::max(
        before, firstNeededByFollowers(Index{last.value - std::min(last.value, kept)}.next()));
    if (!m_compaction)
        m_compaction.emplace();
    // takeLogChange() reports the entries that have changed since its last call. Copy those that
    // compaction is about to discard, so that it can still report them.
    if (m_changedFrom)
        for (Index at = std::max(*m_changedFrom, before); at < first; at = at.next())
            m_compaction->entries.push_back(m_log.at(at));
    m_compaction->snapshot = snapshot;
    m_compaction->first = first;
    m_log.compact(std::move(snapshot), first);
    changed();
    m_status.mirror(m_log);
    note(NoteCompacted{});
}

/// Returns the first log index to keep for followers that are catching up from a snapshot. Without
/// these entries, such a follower would need another snapshot, and under load it might never catch
/// up. Nothing is kept for a follower that is silent, or if an entry that the follower needs after
/// its snapshot is already discarded.
///
/// The result does not exceed `most`. It can be lower only on a leader with the option
/// `snapshotCatchUp`.
Index Raft::firstNeededByFollowers(Index most) const
{
    const auto *leader = std::get_if<Leader>(&m_role);
    if (!leader || !m_options.snapshotCatchUp)
        return most;
    m_status.peers.forEach([&](NodeId peer) {
        const Progress &progress = leader->of(peer);
        if (!progress.isCatchingUp)
            return;
        const Index has = needsSnapshot(peer) && progress.sending
                              ? progress.sending->snapshot->lastIncludedIndex
                              : m_status.matchIndex[peer.value];
        if (!isSilent(peer) && !m_log.isForgotten(has))
            most = std::min(most, has.next());
    });
    return most;
}

/// "The leader must occasionally send snapshots to followers that lag behind": when it has "already
/// discarded the next log entry that it needs to send".
bool Raft::needsSnapshot(NodeId peer) const
{
    return m_log.isForgotten(m_status.nextIndex[peer.value].previous());
}

/// Sends the current chunk of a snapshot to `peer`. Chunks are sent one at a time, and each
/// heartbeat resends an unanswered chunk.
void Raft::sendSnapshot(NodeId peer)
{
    auto &leader = std::get<Leader>(m_role);
    std::optional<Sending> &begun = leader.of(peer).sending;
    Sending &sending = begun ? *begun : *(begun = Sending{m_log.snapshot()});
    // The peer will need the log entries after the snapshot that it is receiving. If they have been
    // discarded meanwhile, the option `snapshotCatchUp` starts again with the latest snapshot.
    if (m_options.snapshotCatchUp && m_log.isForgotten(sending.snapshot->lastIncludedIndex))
        sending = {m_log.snapshot()};
    const LogSnapshot &snapshot = *sending.snapshot;
    std::string data = snapshot.data.substr(sending.offset, m_options.chunk);
    sending.isSent = true;
    sending.next = sending.offset + data.size();
    send(peer, InstallSnapshot{snapshot.lastIncludedIndex, snapshot.lastIncludedTerm,
                               sending.offset, sending.next == snapshot.data.size(),
                               snapshot.data.size(), std::move(data), leader.lastRound,
                               static_cast<std::uint64_t>(leader.lease.micros)});
}

/// The receiver's rules of InstallSnapshot (Figure 13).
Verdict Raft::handle(const Message &message, const InstallSnapshot &chunk)
{
    std::uint64_t leaseShortBy = 0;
    const auto answer = [&](bool success, Index matchIndex = {}) {
        sendWhenSaved(message.from, InstallSnapshotReply{success, chunk.offset, matchIndex,
                                                         chunk.round, leaseShortBy});
    };
    // "1. Reply immediately if term < currentTerm."
    if (message.term < m_status.currentTerm) {
        answer(false);
        return Verdict::StaleTerm;
    }
    if (std::holds_alternative<Leader>(m_role))
        return Verdict::Contradiction;
    hearLeader(message.from);
    leaseShortBy = grantLease(chunk.lease);
    // This server has already committed everything in the snapshot.
    if (chunk.lastIncludedIndex <= m_status.commitIndex) {
        m_received = {};
        answer(true, chunk.done ? chunk.lastIncludedIndex : Index{});
        return Verdict::Repeated;
    }
    // "2. Create new snapshot file if first chunk (offset is 0). 3. Write data into snapshot file
    // at given offset." Data that was already received for the same snapshot is kept, because
    // chunks may be duplicated.
    const bool isSame = m_received.lastIncludedIndex == chunk.lastIncludedIndex
                        && m_received.lastIncludedTerm == chunk.lastIncludedTerm;
    std::string &data = m_received.data;
    if (!isSame) // "discard any existing or partial snapshot with a smaller index"
        data.clear();
    m_received.lastIncludedIndex = chunk.lastIncludedIndex;
    m_received.lastIncludedTerm = chunk.lastIncludedTerm;
    // Earlier chunks are missing. Refuse this chunk, so that the leader restarts at offset 0.
    if (chunk.offset > data.size()) {
        answer(false);
        return Verdict::NotExpected;
    }
    if (chunk.offset + chunk.data.size() > data.size()) {
        data.resize(chunk.offset);
        data += chunk.data;
    }
    // "4. Reply and wait for more data chunks if done is false."
    if (!chunk.done) {
        answer(true);
        return Verdict::Plain;
    }
    SnapshotPtr snapshot = readSnapshot(chunk.lastIncludedIndex, chunk.lastIncludedTerm,
                                        std::exchange(m_received, {}).data);
    if (!snapshot) {
        answer(false);
        return Verdict::Contradiction;
    }
    install(std::move(snapshot));
    answer(true, chunk.lastIncludedIndex);
    return Verdict::Installed;
}

/// "8. Reset state machine using snapshot contents."
void Raft::install(SnapshotPtr snapshot)
{
    const Index last = snapshot->lastIncludedIndex;
    m_machine = stateIn(*snapshot);
    m_log.install(snapshot);
    m_compaction = LogChange{last.next(), {}, std::move(snapshot), last.next(), true};
    m_status.commitIndex = m_status.lastApplied = last;
    changed(last.next());
}

Verdict Raft::handle(const Message &message, const InstallSnapshotReply &reply)
{
    auto *leader = std::get_if<Leader>(&m_role);
    const NodeId peer = message.from;
    if (!leader || !isOfThisTerm(message) || !m_status.peers.contains(peer)
        || reply.matchIndex > m_log.lastIndex())
        return Verdict::NotExpected;
    // Pass the heartbeat round only if the peer accepted the chunk. A refusal may answer a message
    // from an earlier term, and would then carry a round number of that term.
    heardFrom(peer, reply.success ? reply.round : 0, reply.leaseShortBy);
    leader->of(peer).isCatchingUp = true;
    std::optional<Sending> &sending = leader->of(peer).sending;
    if (!sending || sending->offset != reply.offset)
        return Verdict::NotExpected; // The reply is not for the chunk that is being sent.
    if (reply.matchIndex.value > 0) {
        sending.reset();
        isStored(peer, reply.matchIndex);
        return Verdict::Plain;
    }
    sending->isSent = false;
    sending->offset = reply.success ? sending->next : 0;
    return Verdict::Plain;
}

} // namespace flotilla
