#include "etcd/recorder/recorder.h"

#include "model/text/phrases.h"

#include <algorithm>
#include <utility>

namespace flotilla {

std::optional<Log> Recorder::logOf(const DiskState &disk)
{
    m_catalog.add(disk.snapshotLastIncluded, disk.entries, m_callbacks.resolveServer);
    auto log = m_catalog.logUpTo(disk.snapshotLastIncluded);
    if (log)
        for (const WireEntry &entry : disk.entries)
            log->append(m_catalog.toLogEntry(entry));
    return log;
}

/// Reads the log from the member's disk. The disk of an external member (one that Flotilla has not
/// started) cannot be read, so that member's log is derived from its last status.
std::optional<Log> Recorder::logOnDisk(NodeId member)
{
    if (!isExternal(member)) {
        const auto disk = m_callbacks.disk(member);
        return disk ? logOf(*disk) : std::nullopt;
    }
    const MemberStatus &status = m_lastPolledStatus[member.value];
    const Log *ofTerm = m_catalog.leaderLogOfTerm({status.term});
    if (ofTerm == nullptr)
        return std::nullopt;
    if (status.role == Role::Leader)
        return *ofTerm;
    return ofTerm->prefix(std::min(toIndex(status.commit), ofTerm->lastIndex()));
}

void Recorder::recordProposal(NodeId leader, const Entry &entry)
{
    inferRequestReceived(leader, entry.value());
    Status status = server(leader).status;
    status.lastLogIndex = status.lastLogIndex.next();
    status.lastLogTerm = entry.term;
    recordEvent(leader, &status, what::Propose{status.lastLogIndex, entry});
}

void Recorder::inferLeaderEntries(NodeId leader, Index upTo)
{
    const ServerView &known = server(leader);
    const auto saved = upTo > known.log.lastIndex() ? logOnDisk(leader) : std::nullopt;
    if (!saved || saved->hashAt(known.log.lastIndex()) != known.log.hash())
        return;
    for (Index next = known.log.lastIndex().next();
         next <= upTo && saved->has(next) && saved->termAt(next) <= known.status.currentTerm;
         next = next.next())
        recordProposal(leader, saved->at(next));
}

/// Tries to record missing entries of the member's log, up to the index `upTo`. Called when that
/// part of the log is known to match the log of `leader`, the leader of `term`.
void Recorder::inferLogFromLeader(NodeId member, Index upTo, NodeId leader, Term term)
{
    const ServerView &known = server(member);
    if (!known.up || upTo <= known.status.commitIndex || term < known.status.currentTerm
        || known.log.termAt(upTo) == term)
        return;
    if (const Log *ofTerm = m_catalog.leaderLogOfTerm(term); ofTerm != nullptr && ofTerm->has(upTo))
        injectMissingEntries(member, upTo, *ofTerm, leader, term);
    else if (const auto saved = logOnDisk(member))
        injectMissingEntries(member, upTo, *saved, leader, term);
}

/// Tries to complete a candidate's log in the trace. The vote request `request` names the
/// candidate's last entry. If the trace lacks that entry, the missing entries are read from the
/// candidate's disk.
void Recorder::inferCandidateLog(NodeId member, const WireMessage &request)
{
    const Index last = toIndex(request.index);
    if (server(member).log.termAt(last).value != request.logTerm)
        if (const auto saved = logOnDisk(member); saved && saved->has(last))
            inferEntriesFromDisk(member, saved->prefix(last));
}

/// Records the entries on a member's disk that no message has shown. A leader is taken to have
/// appended them itself, unless the disk has entries of a later term. Otherwise the member is taken
/// to have received them from a leader.
void Recorder::inferEntriesFromDisk(NodeId member, const Log &saved)
{
    const ServerView &known = server(member);
    if (known.status.role == Role::Leader && saved.lastTerm() <= known.status.currentTerm) {
        for (Index next = known.log.lastIndex().next(); saved.has(next); next = next.next())
            recordProposal(member, saved.at(next));
        return;
    }
    // Choose the sender of the injected entries: a known leader if possible, or else an arbitrary
    // server. No leader is known if, for example, an initial member has itself recreated the first
    // entries of its log.
    NodeId from = Names::serverId((member.value + 1U) % m_traceState->servers().size());
    const Term term = std::max(saved.lastTerm(), known.status.currentTerm);
    for (const auto &[ofTerm, leader] : m_leaderByTerm)
        if (ofTerm <= term && leader != member)
            from = leader;
    if (const MemberStatus &status = m_lastPolledStatus[member.value]; status.term == term.value)
        if (const auto leaderId = serverOfMemberId(status.leaderId); leaderId && leaderId != member)
            from = *leaderId;
    injectMissingEntries(member, saved.lastIndex(), saved, from, saved.lastTerm());
}

/// Makes the member's log match `source` up to `upTo`, replacing entries that conflict. The real
/// message was not seen, so the trace gets an injected AppendEntries from the server `from`. Does
/// nothing if the logs already match that far, if `source` lacks `upTo`, or if `from` is `member`.
void Recorder::injectMissingEntries(NodeId member, Index upTo, const Log &source, NodeId from,
                                    Term term)
{
    const Log &log = server(member).log;
    Index same = std::min(log.lastIndex(), source.lastIndex());
    while (same >= log.firstIndex() && log.hashAt(same) != source.hashAt(same))
        same = same.previous();
    if (upTo <= same || !source.has(upTo) || from == member)
        return;
    Status status = server(member).status;
    AppendEntries append{same, source.termAt(same),
                         source.slice(same.next(), upTo.value - same.value), status.commitIndex};
    adoptHigherTerm(status, term.value);
    status.role = Role::Follower;
    status.votesGranted = {};
    status.lastLogIndex = upTo;
    status.lastLogTerm = source.termAt(upTo);
    const std::uint32_t id = m_traceState->lastId() + 1;
    const auto step = sameTimestampScope(); // Inject and receive the message at the same time.
    if (recordEvent(
            member, nullptr,
            what::Inject{id, makeMessage(from, member, status.currentTerm, std::move(append))}))
        recordReceive(member, id, status);
}

/// Infers the entries of external members, which are those that Flotilla has not started. The
/// recorder does not see their answers. But a majority of the voters has the committed entry. If
/// that majority is impossible without every external voter, then they all have the entry.
bool Recorder::inferExternalMembersEntries(const Log &log, Index committed, Term term)
{
    if (m_externalMembers.empty())
        return true;
    const auto members = log.membersAt(committed.previous());
    const NodeSet voters = members ? members->configuration.voters : m_founders;
    const NodeSet holders = voters.where(
        [&](NodeId id) { return server(id).log.mayHold(committed, log.hashAt(committed)); });
    const NodeSet unknown = (voters & m_externalMembers) - holders;
    const std::size_t majority = majorityOf(voters.size());
    const auto leader = m_leaderByTerm.find(term);
    if (holders.size() >= majority || unknown.empty())
        return true;
    if (holders.size() + unknown.size() != majority || leader == m_leaderByTerm.end())
        return false;
    bool isShown = true;
    unknown.forEach([&](NodeId id) {
        if (id == leader->second)
            inferLeaderEntries(id, committed);
        else
            inferLogFromLeader(id, committed, leader->second, term);
        isShown = isShown && server(id).log.mayHold(committed, log.hashAt(committed));
    });
    return isShown;
}

void Recorder::recordCrash(NodeId member)
{
    const ServerView &known = server(member);
    const auto disk = m_callbacks.disk(member);
    // Ignore an empty log on the disk if the trace shows that the member has entries. Its data
    // folder was then deleted while the member was running.
    const bool isThere = disk && (disk->lastIndex() > 0 || known.log.lastIndex() == Index{});
    const auto saved = isThere && !isExternal(member) ? logOf(*disk) : std::nullopt;
    for (const UnconfirmedDelivery &message :
         std::exchange(m_unconfirmedByReceiver[member.value], {}))
        if (!saved || message.wire.term > disk->term
            || !recordHandledIfOnDisk(member, message, *saved))
            recordDropped(message.id, DropReason::Crash);
    Status status;
    if (saved) {
        inferEntriesFromDisk(member, *saved);
        status.currentTerm = {disk->term};
        status.votedFor = serverOfMemberId(disk->vote);
        status.lastLogIndex = std::min(saved->lastIndex(), known.log.lastIndex());
        status.commitIndex = std::min(std::max(toIndex(disk->commit), known.status.snapshotIndex),
                                      status.lastLogIndex);
    } else {
        if (!isExternal(member))
            recordNote(phrase("Etcd",
                              "%1 keeps its last known state here, because its log on the disk "
                              "cannot be read")
                           .arg(known.name));
        status.currentTerm = known.status.currentTerm;
        status.votedFor = known.status.votedFor;
        status.lastLogIndex = known.log.lastIndex();
        status.commitIndex = known.status.commitIndex;
    }
    status.lastLogTerm = known.log.termAt(status.lastLogIndex);
    status.lastApplied = known.status.snapshotIndex;
    recordEvent(member, &status, what::Crash{});
}

bool Recorder::hasLostData(NodeId member) const
{
    const auto disk = m_callbacks.disk(member);
    const Status &known = server(member).status;
    return disk
           && (toIndex(disk->lastIndex()) < known.commitIndex
               || disk->term < known.currentTerm.value);
}

} // namespace flotilla
