#include "etcd/recorder.h"

#include <algorithm>

namespace flotilla {

/// A status may be ahead of messages that are still to be read, and these say more. So all but a change of role is
/// taken from it only if the status before agrees.
void Recorder::observed(NodeId member, const MemberStatus &status, Instant asked)
{
    const ServerView &known = server(member);
    if (!known.up || asked <= known.downSince)
        return;
    const MemberStatus earlier = std::exchange(m_observed[member.value], status);
    showTerm(member, status.term - (status.role == Role::Candidate ? 1 : 0));
    if (known.paused || status.term < known.status.currentTerm.value)
        return;
    const bool isQuiet = m_changed[member.value] < asked;
    const bool isSteady =
        earlier.term == status.term && earlier.role == status.role && earlier.vote == status.vote;
    const bool isOfTerm = status.term == known.status.currentTerm.value;
    if (status.role == Role::Leader) {
        const bool leads = isOfTerm && known.status.role == Role::Leader;
        const bool isAlone = known.members.members().size() == 1;
        if ((isSteady && (leads || isQuiet)) || (isQuiet && isAlone))
            showLeading(member, status, isAlone ? status : earlier);
    } else if (isQuiet && (status.role != known.status.role || (isSteady && !isOfTerm))) {
        showRole(member, status);
    } else if (isQuiet && isSteady) {
        showFollowing(member, status, earlier);
    }
}

void Recorder::showRole(NodeId member, const MemberStatus &status)
{
    const ServerView &known = server(member);
    if (seeksVotes(status.role)) // its requests may not show
        if (const auto saved = savedLog(member); saved && saved->lastTerm().value <= status.term)
            showSaved(member, *saved);
    Status now = known.status;
    const Role was = now.role;
    const bool isOfTerm = now.currentTerm.value == status.term;
    now.currentTerm = {status.term};
    now.votedFor = memberOf(status.vote);
    now.role = status.role;
    now.votesGranted = {};
    if (seeksVotes(now.role))
        now.votesGranted.insert(member);
    if (now.role == Role::Candidate)
        tell(member, &now, what::Timeout{});
    else if (now.role == Role::PreCandidate)
        tell(member, &now, what::PreTimeout{});
    else if (was == Role::Leader && isOfTerm && !isOutside(member))
        tell(member, &now, what::StepDown{!known.members.voters.contains(member)});
    else if (was == Role::Leader)
        tell(member, &now, what::Remark{"stepDown", {}, {}});
    else
        tell(member, &now, what::Persisted{});
}

/// A leader without running peers sends no messages.
void Recorder::showLeading(NodeId leader, const MemberStatus &status, const MemberStatus &earlier)
{
    const ServerView &known = server(leader);
    const Term term{status.term};
    if (known.status.role != Role::Leader || known.status.currentTerm != term) {
        const auto saved = savedLog(leader);
        if (!saved || saved->lastTerm() != term)
            return;
        showSaved(leader, saved->prefix(saved->firstIndexOfTermAt(saved->lastIndex()).previous()));
        showLeader(leader, status.term, {});
    }
    const auto own = earlier.match.find(status.id);
    showDisk(leader,
             indexOf(std::max(earlier.commit, own == earlier.match.end() ? 0 : own->second)));
    Status now = known.status;
    for (const auto &[id, match] : earlier.match) {
        const auto peer = memberOf(id);
        if (!peer || !now.peers.contains(*peer) || !status.match.contains(id))
            continue;
        if (isOutside(*peer))
            showLog(*peer, indexOf(match), leader, term);
        if (match == status.match.at(id) && indexOf(match) > now.matchIndex[peer->value]) {
            now.matchIndex[peer->value] = indexOf(match);
            now.nextIndex[peer->value] = indexOf(status.next.at(id));
        }
    }
    if (!(now == known.status))
        tell(leader, &now, what::Persisted{});
    commit(leader, indexOf(earlier.commit));
}

/// The messages of a leader that Flotilla has not started are not seen, nor are answers to one that is down.
void Recorder::showFollowing(NodeId member, const MemberStatus &status, const MemberStatus &earlier)
{
    const ServerView &known = server(member);
    const Index committed = indexOf(earlier.commit);
    const auto saved = committed > known.status.commitIndex ? savedLog(member) : std::nullopt;
    const bool isKnown = saved && saved->has(committed) && m_pending[member.value].empty();
    if (isKnown && status.role == Role::Follower)
        showSaved(member, saved->prefix(committed));
    Status now = known.status;
    now.votedFor = status.vote == 0 ? now.votedFor : memberOf(status.vote);
    if (isKnown && known.log.hashAt(committed) == saved->hashAt(committed)
        && showMajority(*saved, committed, now.currentTerm))
        now.commitIndex = committed;
    if (!(now == known.status))
        tell(member, &now, what::Persisted{});
}

void Recorder::applied(NodeId member, Index upTo)
{
    const auto step = oneStep();
    Status status = server(member).status;
    while (server(member).up && status.lastApplied < std::min(upTo, status.commitIndex)) {
        status.lastApplied = status.lastApplied.next();
        const Entry entry = server(member).log.at(status.lastApplied);
        if (!tell(member, &status, what::Apply{status.lastApplied, entry}))
            return;
    }
}

} // namespace flotilla
