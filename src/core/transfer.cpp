#include "core/raft.h"

namespace flotilla {

/// "The prior leader stops accepting new client requests. … fully updates the target server's log
/// to match its own" (dissertation, 3.10).
void Raft::take(const TransferTo &transfer)
{
    auto *leader = std::get_if<Leader>(&m_role);
    if (!leader || !m_members.allVoters().contains(transfer.server)
        || transfer.server == m_identity.self)
        return;
    leader->transfer = Transfer{transfer.server, m_now + m_options.electionTimeoutMax, false};
    if (m_status.matchIndex[transfer.server.value] < m_log.lastIndex())
        replicateTo(transfer.server);
}

Instant Raft::handsOverUntil() const
{
    const auto *leader = std::get_if<Leader>(&m_role);
    return leader && leader->transfer ? leader->transfer->until : Instant{};
}

bool Raft::isHandingOver() const
{
    return m_now < handsOverUntil();
}

/// "The prior leader sends a TimeoutNow request to the target server", once the target has all of
/// the leader's entries.
void Raft::continueTransfer()
{
    if (!isHandingOver())
        return;
    auto &leader = std::get<Leader>(m_role);
    Transfer &transfer = *leader.transfer;
    if (transfer.isTold || m_status.matchIndex[transfer.to.value] < m_log.lastIndex())
        return;
    transfer.isTold = leader.gaveLeaseUp = true;
    send(transfer.to, TimeoutNow{});
}

/// Handles TimeoutNow, which "has the same effect as the target server's election timer firing: the
/// target server starts a new election".
Verdict Raft::handle(const Message &message, const TimeoutNow &)
{
    if (message.term < m_status.currentTerm)
        return Verdict::StaleTerm;
    if (std::holds_alternative<Leader>(m_role) || !mayStand())
        return Verdict::NotExpected;
    // The election starts later in this step, so that the trace shows the message first.
    m_isToldToStand = true;
    return Verdict::Plain;
}

} // namespace flotilla
