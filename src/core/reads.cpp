#include "core/raft.h"

namespace flotilla {

void Raft::takeRead(NodeId client, std::uint64_t op, std::string key)
{
    auto &leader = std::get<Leader>(m_role);
    std::erase_if(leader.reads, [&](const Read &read) { return read.client == client; });
    leader.reads.push_back({client, op, std::move(key), leader.lastRound + 1, std::nullopt});
}

/// For the minimum election timeout after a majority has heard from it, nobody else is elected
/// (dissertation, 6.4.1). It counts by its own clock, from when it sent the round that they answered.
bool Raft::holdsLease() const
{
    const auto &leader = std::get<Leader>(m_role);
    return m_options.read == ReadBy::Lease && !leader.gaveLeaseUp && leader.confirmedRound > 0
           && isWithinLease(leader.confirmedSince);
}

std::optional<Instant> Raft::leaseSince() const
{
    const auto *leader = std::get_if<Leader>(&m_role);
    return leader && holdsLease() ? std::optional(leader->confirmedSince) : std::nullopt;
}

/// The leader "saves its current commit index in a local variable readIndex", "issues a new round of
/// heartbeats and waits for their acknowledgments from a majority of the cluster", and "waits for its
/// state machine to advance at least as far as the readIndex" (dissertation, 6.4).
void Raft::answerReads()
{
    auto *leader = std::get_if<Leader>(&m_role);
    // Before it has committed in its term it doesn't know which entries are committed.
    if (!leader || leader->reads.empty()
        || m_log.termAt(m_status.commitIndex) != m_status.currentTerm)
        return;
    const bool needsNoRound = holdsLease() || !holds(Rule::ConfirmRead);
    std::erase_if(leader->reads, [&](Read &read) {
        if (!read.index)
            read.index = m_status.commitIndex;
        if (m_status.lastApplied < *read.index
            || (!needsNoRound && leader->confirmedRound < read.round))
            return false;
        answerClient(read.client, read.op, m_machine.values.get(read.key));
        return true;
    });
    // One round serves all who wait for it.
    if (leader->reads.empty() || leader->roundForReads > leader->confirmedRound)
        return;
    sendHeartbeats();
    leader->roundForReads = leader->lastRound;
    if (leader->confirmedRound == leader->lastRound)
        answerReads(); // a server alone
}

} // namespace flotilla
