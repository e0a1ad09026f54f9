#include "core/invariant.h"
#include "core/raft.h"

#include <algorithm>

namespace flotilla {

/// "If AppendEntries RPC received from new leader: convert to follower" (Figure 2, Candidates).
void Raft::hearLeader(NodeId leader)
{
    if (auto *follower = std::get_if<Follower>(&m_role))
        follower->leader = leader;
    else
        becomeFollower(leader);
    m_heardLeader = m_now;
    m_isRemoved = false;
    if (holds(Rule::HeartbeatReset))
        resetElectionTimer();
}

/// The receiver's five rules of AppendEntries (Figure 2, §5.3).
Verdict Raft::handle(const Message &message, const AppendEntries &request)
{
    // "1. Reply false if term < currentTerm (§5.1)."
    if (message.term < m_status.currentTerm) {
        send(message.from, AppendEntriesReply{false, {}, std::nullopt, request.round});
        return Verdict::StaleTerm;
    }
    if (std::holds_alternative<Leader>(m_role))
        return Verdict::Contradiction; // two leaders of one term: no Raft server sends this
    hearLeader(message.from);
    const std::uint64_t leaseShortBy = grantLease(request.lease);
    const auto refuse = [&](Conflict conflict) {
        send(message.from, AppendEntriesReply{false, {}, conflict, request.round, leaseShortBy});
    };

    // "2. Reply false if log doesn't contain an entry at prevLogIndex whose term matches
    // prevLogTerm." The reply tells "the term of the conflicting entry and the first index it
    // stores for that term".
    if (request.prevLogIndex > m_log.lastIndex()) {
        refuse({m_log.lastIndex().next(), {}});
        return Verdict::NoSuchEntry;
    }
    if (const Term own = m_log.termAt(request.prevLogIndex);
        own != request.prevLogTerm && !m_log.isForgotten(request.prevLogIndex)
        && holds(Rule::PrevLogTerm)) {
        refuse({m_log.firstIndexOfTermAt(request.prevLogIndex), own});
        return Verdict::TermMismatch;
    }

    const Verdict verdict = storeEntries(request);
    if (verdict == Verdict::Contradiction)
        return verdict;
    // "5. If leaderCommit > commitIndex, set commitIndex = min(leaderCommit, index of last new
    // entry)": the min first, then only forward, or a short batch would take it back.
    const Index lastNew = request.prevLogIndex.plus(request.entries.size());
    const Index most = holds(Rule::LastNewEntry) ? lastNew : m_log.lastIndex();
    m_status.commitIndex = std::max(m_status.commitIndex, std::min(request.leaderCommit, most));
    const Index checked = holds(Rule::AckChecked) ? lastNew : m_log.lastIndex();
    sendWhenSaved(message.from,
                  AppendEntriesReply{true, checked, std::nullopt, request.round, leaseShortBy});
    return verdict;
}

/// "3. If an existing entry conflicts with a new one (same index but different terms), delete the
/// existing entry and all that follow it. 4. Append any new entries not already in the log."
Verdict Raft::storeEntries(const AppendEntries &request)
{
    std::size_t known = 0;
    Index at = request.prevLogIndex.next();
    const auto isKnown = [&] { // what a snapshot replaced was committed, and is the same everywhere
        return at < m_log.firstIndex()
               || (holds(Rule::KeepMatching) && m_log.has(at)
                   && m_log.termAt(at) == request.entries[known].term);
    };
    while (known < request.entries.size() && isKnown()) {
        ++known;
        at = at.next();
    }
    if (known == request.entries.size())
        return Verdict::Plain;
    const bool conflicts = m_log.has(at);
    if (conflicts && at <= m_status.commitIndex && m_options.broken.empty())
        return Verdict::Contradiction; // what is committed is never cut (§5.4)
    if (conflicts)
        m_log.truncateFrom(at);
    for (; known < request.entries.size(); ++known)
        m_log.append(request.entries[known]);
    changed(at);
    return conflicts ? Verdict::Replaced : Verdict::Appended;
}

/// "If successful: update nextIndex and matchIndex for follower. If AppendEntries fails because of
/// log inconsistency: decrement nextIndex and retry" (Figure 2, Leaders, §5.3), by a whole term at
/// once.
Verdict Raft::handle(const Message &message, const AppendEntriesReply &reply)
{
    auto *leader = std::get_if<Leader>(&m_role);
    const NodeId peer = message.from;
    if (!leader || !isOfThisTerm(message) || !m_status.peers.contains(peer)
        || reply.matchIndex > m_log.lastIndex())
        return Verdict::NotExpected;
    Index &nextIndex = m_status.nextIndex[peer.value];
    const Index matchIndex = m_status.matchIndex[peer.value];
    leader->doubtsAcknowledgements |= answersUnsaved();
    // A refusal without a conflict answers a message of an earlier term, and repeats that term's round.
    heardFrom(peer, reply.success || reply.conflict ? reply.round : 0, reply.leaseShortBy);

    if (reply.success) {
        isStored(peer, reply.matchIndex);
        return Verdict::Plain;
    }
    if (m_options.pipeline && reply.round < leader->of(peer).probedFrom)
        return Verdict::NotExpected; // it refuses what was sent before the last refusal came
    // "The leader can decrement nextIndex to bypass all of the conflicting entries in that term"
    // (§5.3): to just after its own last entry of that term, where it has one.
    Index back = nextIndex.previous();
    if (reply.conflict) {
        const Index own = m_log.lastIndexOfTerm(reply.conflict->term);
        back = own.value > 0 ? std::min(own.next(), back) : reply.conflict->index;
    }
    // A saved entry is never lost, so a refusal below matchIndex answers an earlier request.
    back = std::max(back, leader->doubtsAcknowledgements ? Index{1} : matchIndex.next());
    if (back >= nextIndex)
        return Verdict::NotExpected;
    nextIndex = back;
    leader->of(peer).sentIndex = back.previous();
    leader->of(peer).inFlight.clear(); // what was sent behind the refused entries is refused too
    if (m_options.pipeline)
        probe(peer);
    return Verdict::Plain;
}

/// A peer has all entries up to there.
void Raft::isStored(NodeId peer, Index upTo)
{
    auto &leader = std::get<Leader>(m_role);
    const auto raise = [&](Index &index, Index least) { index = std::max(index, least); };
    raise(m_status.matchIndex[peer.value], upTo);
    raise(m_status.nextIndex[peer.value], upTo.next());
    raise(leader.of(peer).sentIndex, upTo);
    leader.of(peer).isProbed = false;
    if (upTo >= m_log.lastIndex())
        leader.of(peer).isCatchingUp = false;
    std::erase_if(leader.of(peer).inFlight, [&](Index last) { return last <= upTo; });
}

/// "If command received from client: append entry to local log" (Figure 2, Leaders, §5.3).
void Raft::appendAsLeader(CommandPtr command)
{
    const Index at = m_log.lastIndex().next();
    m_log.append({m_status.currentTerm, std::move(command)});
    changed(at);
    noteInTrace(NoteProposed{at});
}

/// Sends what each peer has not been sent yet; what did not fit waits for the answer to what did.
void Raft::replicateNewEntries()
{
    const auto *leader = std::get_if<Leader>(&m_role);
    if (!leader)
        return;
    m_status.peers.forEach([&](NodeId peer) {
        if (needsSnapshot(peer)) {
            if (const auto &sending = leader->of(peer).sending; !sending || !sending->isSent)
                sendSnapshot(peer);
            return;
        }
        const Index sent = leader->of(peer).sentIndex;
        const Index &next = m_status.nextIndex[peer.value];
        if (m_options.pipeline) {
            while (m_log.has(next) && mayGoOn(peer))
                replicateTo(peer);
            return;
        }
        const bool waits = sent >= next && leader->of(peer).isBehindLimit;
        if (m_log.lastIndex() > sent && m_log.has(next) && !waits)
            replicateTo(peer);
    });
}

/// "If last log index >= nextIndex for a follower: send AppendEntries RPC with log entries starting
/// at nextIndex" (Figure 2, Leaders); without any it is a heartbeat.
void Raft::replicateTo(NodeId peer)
{
    if (needsSnapshot(peer))
        return sendSnapshot(peer);
    auto &leader = std::get<Leader>(m_role);
    const Index next = m_status.nextIndex[peer.value];
    const Index prev = next.previous();
    std::vector<Entry> entries = mayGoOn(peer) ? entriesFor(next) : std::vector<Entry>();
    const Index last = prev.plus(entries.size());
    Index &sent = leader.of(peer).sentIndex;
    sent = std::max(sent, last);
    leader.of(peer).isBehindLimit = last < m_log.lastIndex();
    if (m_options.pipeline && !entries.empty()) {
        m_status.nextIndex[peer.value] = last.next();
        leader.of(peer).inFlight.push_back(last);
    }
    send(peer, AppendEntries{prev, m_log.termAt(prev), std::move(entries), m_status.commitIndex,
                             leader.lastRound, static_cast<std::uint64_t>(leader.lease.micros)});
}

/// With pipeline, entries follow each other without waiting for answers (dissertation, 10.2.2), as soon as
/// the leader knows where the follower's log fits.
bool Raft::mayGoOn(NodeId peer) const
{
    const auto &leader = std::get<Leader>(m_role);
    const std::size_t most = leader.of(peer).isProbed ? 1 : m_options.inflight;
    return !m_options.pipeline || leader.of(peer).inFlight.size() < most;
}

/// After a refusal, one AppendEntries at a time finds out where the follower's log fits.
void Raft::probe(NodeId peer)
{
    auto &leader = std::get<Leader>(m_role);
    leader.of(peer).isProbed = true;
    beginRound();
    leader.of(peer).probedFrom = leader.lastRound;
}

/// What one AppendEntries carries: at most maxEntries, at most kMaxAppendBytes, with splitTerms of
/// one term only.
std::vector<Entry> Raft::entriesFor(Index next) const
{
    std::vector<Entry> entries = m_log.slice(next, m_options.maxEntries);
    std::size_t bytes = 0;
    std::size_t framing = 0;
    const auto end = std::find_if(entries.begin(), entries.end(), [&](const Entry &entry) {
        bytes += entry.value().size();
        framing += kEntryFrameBytes + (entry.command ? entry.command->client.size() : 0);
        return (bytes > kMaxAppendBytes && &entry != &entries.front())
               || bytes + framing > kMaxAppendFrameBytes
               || (m_options.splitTerms && entry.term != entries.front().term);
    });
    entries.erase(end, entries.end());
    return entries;
}

/// "Repeat during idle periods to prevent election timeouts" (§5.2). A heartbeat also carries again
/// what was sent and not answered.
void Raft::sendHeartbeats()
{
    beginRound();
    m_timerSet = m_now;
    m_timerDue = m_now + m_options.heartbeat;
    if (m_options.checkQuorum)
        m_timerDue = std::max(m_now, std::min(m_timerDue, quorumUntil()));
    m_status.peers.forEach([this](NodeId peer) { replicateTo(peer); });
}

/// "If there exists an N such that N > commitIndex, a majority of matchIndex[i] >= N, and
/// log[N].term == currentTerm: set commitIndex = N" (Figure 2, §5.3, §5.4).
void Raft::advanceCommitIndex()
{
    if (!std::holds_alternative<Leader>(m_role) || m_status.commitIndex >= m_log.lastIndex())
        return;
    const Index own = isSaved() ? m_log.lastIndex() : m_savedIndex;
    const Index stored = onMajority([&](NodeId id) { return m_status.matchIndex[id.value]; }, own);
    if (stored <= m_status.commitIndex
        || (m_log.termAt(stored) != m_status.currentTerm && holds(Rule::CurrentTermCommit)))
        return;
    const Index before = std::exchange(m_status.commitIndex, stored);
    note(NoteCommitted{before});
}

/// "If commitIndex > lastApplied: increment lastApplied, apply log[lastApplied] to state machine"
/// (Figure 2, All Servers, §5.3).
void Raft::applyCommitted()
{
    while (m_status.lastApplied < m_status.commitIndex) {
        m_status.lastApplied = m_status.lastApplied.next();
        const Index at = m_status.lastApplied;
        const Entry &entry = m_log.at(at);
        noteInTrace(NoteApplied{at});
        if (!entry.fromClient())
            continue;
        const std::string answer = m_machine.apply(at, entry);
        auto *leader = std::get_if<Leader>(&m_role);
        if (!leader)
            continue;
        // Only this command is open no more: the session may have sent a later one.
        if (const auto open = leader->open.find(entry.command->client);
            open != leader->open.end() && open->second.second == at)
            leader->open.erase(open);
        const auto [first, last] = leader->waiting.equal_range(at);
        for (auto waiting = first; waiting != last; ++waiting)
            answerClient(waiting->second, entry.command->op, answer);
        leader->waiting.erase(first, last);
    }
}

} // namespace flotilla
