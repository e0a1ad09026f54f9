#include "etcd/recorder/recorder.h"

#include <algorithm>

namespace flotilla {

/// Records most changes only after two polls in a row have shown them. A status can be newer than
/// the intercepted messages, and waiting lets those messages record the change in more detail. One
/// poll is enough in some cases, such as a change to a role other than leader, or the progress of
/// the leader of a single-member cluster.
void Recorder::recordStatus(NodeId member, const MemberStatus &status, Instant requestedAt)
{
    const ServerView &known = server(member);
    if (!known.up || requestedAt <= known.downSince)
        return;
    const MemberStatus earlier = std::exchange(m_lastPolledStatus[member.value], status);
    inferHandledUpToTerm(member, status.term - (status.role == Role::Candidate ? 1 : 0));
    if (known.paused || status.term < known.status.currentTerm.value)
        return;
    const bool isQuiet = m_lastEventTimeByMember[member.value] < requestedAt;
    const bool isSteady =
        earlier.term == status.term && earlier.role == status.role && earlier.vote == status.vote;
    const bool isOfTerm = status.term == known.status.currentTerm.value;
    if (status.role == Role::Leader) {
        const bool leads = isOfTerm && known.status.role == Role::Leader;
        const bool isAlone = known.members.members().size() == 1;
        if ((isSteady && (leads || isQuiet)) || (isQuiet && isAlone))
            inferLeaderProgress(member, status, isAlone ? status : earlier);
    } else if (isQuiet && (status.role != known.status.role || (isSteady && !isOfTerm))) {
        inferRoleFromStatus(member, status);
    } else if (isQuiet && isSteady) {
        inferFollowerProgress(member, status, earlier);
    }
}

void Recorder::inferRoleFromStatus(NodeId member, const MemberStatus &status)
{
    const ServerView &known = server(member);
    if (seeksVotes(status.role)) // The member's vote requests may never be seen.
        if (const auto saved = logOnDisk(member); saved && saved->lastTerm().value <= status.term)
            inferEntriesFromDisk(member, *saved);
    Status now = known.status;
    const Role was = now.role;
    const bool isOfTerm = now.currentTerm.value == status.term;
    now.currentTerm = {status.term};
    now.votedFor = serverOfMemberId(status.vote);
    now.role = status.role;
    now.votesGranted = {};
    if (seeksVotes(now.role))
        now.votesGranted.insert(member);
    if (now.role == Role::Candidate)
        recordEvent(member, &now, what::Timeout{});
    else if (now.role == Role::PreCandidate)
        recordEvent(member, &now, what::PreTimeout{});
    else if (was == Role::Leader && isOfTerm && !isExternal(member))
        recordEvent(member, &now, what::StepDown{!known.members.voters.contains(member)});
    else if (was == Role::Leader)
        recordEvent(member, &now, what::Remark{"stepDown", {}, {}});
    else
        recordEvent(member, &now, what::Persisted{});
}

/// Records a leader's election, new entries, matchIndex and commit index from its status. This is
/// needed because the recorder may see none of a leader's messages, as when no peer is running.
void Recorder::inferLeaderProgress(NodeId leader, const MemberStatus &status,
                                   const MemberStatus &earlier)
{
    const ServerView &known = server(leader);
    const Term term{status.term};
    if (known.status.role != Role::Leader || known.status.currentTerm != term) {
        const auto saved = logOnDisk(leader);
        if (!saved || saved->lastTerm() != term)
            return;
        inferEntriesFromDisk(
            leader, saved->prefix(saved->firstIndexOfTermAt(saved->lastIndex()).previous()));
        inferLeader(leader, status.term, {});
    }
    const auto own = earlier.matchIndex.find(status.id);
    inferLeaderEntries(
        leader,
        toIndex(std::max(earlier.commit, own == earlier.matchIndex.end() ? 0 : own->second)));
    Status now = known.status;
    for (const auto &[id, matchIndex] : earlier.matchIndex) {
        const auto peer = serverOfMemberId(id);
        if (!peer || !now.peers.contains(*peer) || !status.matchIndex.contains(id))
            continue;
        if (isExternal(*peer))
            inferLogFromLeader(*peer, toIndex(matchIndex), leader, term);
        if (matchIndex == status.matchIndex.at(id)
            && toIndex(matchIndex) > now.matchIndex[peer->value]) {
            now.matchIndex[peer->value] = toIndex(matchIndex);
            now.nextIndex[peer->value] = toIndex(status.nextIndex.at(id));
        }
    }
    if (!(now == known.status))
        recordEvent(leader, &now, what::Persisted{});
    commit(leader, toIndex(earlier.commit));
}

/// Records a member's vote, entries and commit index from its status. Messages do not always show
/// these: the recorder sees no messages from a leader that Flotilla has not started, and no answers
/// to a leader that is down.
void Recorder::inferFollowerProgress(NodeId member, const MemberStatus &status,
                                     const MemberStatus &earlier)
{
    const ServerView &known = server(member);
    const Index committed = toIndex(earlier.commit);
    const auto saved = committed > known.status.commitIndex ? logOnDisk(member) : std::nullopt;
    const bool isKnown =
        saved && saved->has(committed) && m_unconfirmedByReceiver[member.value].empty();
    if (isKnown && status.role == Role::Follower)
        inferEntriesFromDisk(member, saved->prefix(committed));
    Status now = known.status;
    now.votedFor = status.vote == 0 ? now.votedFor : serverOfMemberId(status.vote);
    if (isKnown && known.log.hashAt(committed) == saved->hashAt(committed)
        && inferExternalMembersEntries(*saved, committed, now.currentTerm))
        now.commitIndex = committed;
    if (!(now == known.status))
        recordEvent(member, &now, what::Persisted{});
}

void Recorder::recordApplied(NodeId member, Index upTo)
{
    const auto step = sameTimestampScope();
    Status status = server(member).status;
    while (server(member).up && status.lastApplied < std::min(upTo, status.commitIndex)) {
        status.lastApplied = status.lastApplied.next();
        const Entry entry = server(member).log.at(status.lastApplied);
        if (!recordEvent(member, &status, what::Apply{status.lastApplied, entry}))
            return;
    }
}

} // namespace flotilla
