#include "core/raft.h"

#include <algorithm>

namespace flotilla {

/// Queues a read that bypasses the log, and drops the client's earlier read. The read normally
/// waits for the next heartbeat round; with a lease, it need not. A retry by a client in
/// `m_keepsRounds` leaves the queued read in place, so it keeps waiting for its original round.
/// Otherwise such a read might never be answered while rounds take longer than the client's
/// timeout.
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

/// Grants the leader a lease, which is a promise to ignore RequestVote except in a leadership
/// transfer. The lease lasts at most the minimum election timeout, and is zero unless this server
/// has the option `checkQuorum`. Returns how many of the `askedMicros` are not granted.
std::uint64_t Raft::grantLease(std::uint64_t askedMicros)
{
    const Duration most = m_options.checkQuorum ? m_options.electionTimeoutMin : Duration{};
    const std::uint64_t granted = std::min(askedMicros, static_cast<std::uint64_t>(most.micros));
    if (granted > 0)
        m_noVoteBefore =
            std::max(m_noVoteBefore, m_now + Duration{static_cast<std::int64_t>(granted)});
    return askedMicros - granted;
}

/// Returns the leader's current lease, if it has one. No other leader can be elected while a
/// majority of the current voters refuses to vote (dissertation, 6.4.1). The leader measures each
/// voter's lease on its own clock, from the time it sent the round that the voter answered.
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

/// The leader "saves its current commit index in a local variable readIndex", "issues a new round
/// of heartbeats and waits for their acknowledgments from a majority of the cluster", and "waits
/// for its state machine to advance at least as far as the readIndex" (dissertation, 6.4).
void Raft::answerReads()
{
    auto *leader = std::get_if<Leader>(&m_role);
    // A leader does not know which entries are committed until it has committed an entry of its own
    // term.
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
    // Reads share heartbeat rounds. Do not start another round while the one that was started for
    // earlier reads is unconfirmed.
    if (leader->reads.empty() || leader->roundForReads > leader->confirmedRound)
        return;
    // If the options were changed to read=log while reads were queued, heartbeat rounds may no
    // longer be numbered, so no new round can confirm these reads. If their clients retry, the
    // retries go through the log.
    if (!m_options.countsRounds() && leader->confirmedRound == leader->lastRound)
        return;
    sendHeartbeats();
    leader->roundForReads = leader->lastRound;
    if (leader->confirmedRound == leader->lastRound)
        answerReads(); // A single voter confirms the round immediately.
}

} // namespace flotilla
