#include "core/raft.h"

#include <algorithm>

namespace flotilla {

/// Any round that began after the first copy of a read had arrived confirms it. If each copy waits for a
/// new round, a read starves while rounds take longer than the client's timeout.
void Raft::takeRead(NodeId client, std::uint64_t op, std::string key)
{
    auto &leader = std::get<Leader>(m_role);
    const auto isSame = [&](const Read &read) {
        return read.client == client && read.op == op && read.key == key;
    };
    if (client.isClient() && m_keepsRounds.test(client.value - NodeId::kFirstClient)
        && std::ranges::any_of(leader.reads, isSame))
        return;
    std::erase_if(leader.reads, [&](const Read &read) { return read.client == client; });
    leader.reads.push_back({client, op, std::move(key), leader.lastRound + 1, std::nullopt});
}

/// A follower grants a lease for as long as its own options make it ignore candidates. Returns how many of
/// the microseconds it does not grant.
std::uint64_t Raft::grantLease(std::uint64_t askedMicros)
{
    const Duration most = m_options.checkQuorum ? m_options.electionTimeoutMin : Duration{};
    const std::uint64_t granted = std::min(askedMicros, static_cast<std::uint64_t>(most.micros));
    if (granted > 0)
        m_noVoteBefore =
            std::max(m_noVoteBefore, m_now + Duration{static_cast<std::int64_t>(granted)});
    return askedMicros - granted;
}

/// Nobody else is elected while a majority of the current voters does not vote (dissertation, 6.4.1). The
/// leader counts by its own clock, from when it sent the round that each of them answered.
std::optional<Lease> Raft::lease() const
{
    const auto *leader = std::get_if<Leader>(&m_role);
    if (!leader || m_options.read != ReadBy::Lease || leader->gaveLeaseUp
        || leader->confirmedRound == 0)
        return std::nullopt;
    const Instant until =
        std::min(onMajority([&](NodeId id) { return leader->of(id).leaseUntil; }, Instant::never()),
                 leader->confirmedSince + m_options.electionTimeoutMin);
    return m_now < until ? std::optional(Lease{leader->confirmedSince, until}) : std::nullopt;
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
    const bool needsNoRound = lease() || !holds(Rule::ConfirmRead);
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
    // With read=log no round begins any more: the clients ask again, and are answered through the log.
    if (!m_options.countsRounds() && leader->confirmedRound == leader->lastRound)
        return;
    sendHeartbeats();
    leader->roundForReads = leader->lastRound;
    if (leader->confirmedRound == leader->lastRound)
        answerReads(); // a server alone
}

} // namespace flotilla
