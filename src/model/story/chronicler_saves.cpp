#include "model/story/chronicler.h"
#include "model/working_leader.h"

#include <algorithm>

namespace flotilla {

bool Chronicler::mayHoldMessages(NodeId id) const
{
    // The action `settle` completes each save at once.
    return hasBuiltInServers() && !isCurrentActionOneOf<act::Settle>()
           && (server(id).disk || optionsOf(id).persist == Persist::Explicit);
}

/// Notes the sending of a granted vote, or of a candidate's request. The fact of a vote or a
/// candidacy begins as "saving" if its message may wait. Sending it in the same turn corrects that.
void Chronicler::recordIfVoteSent(const Message &message)
{
    const auto *reply = std::get_if<RequestVoteReply>(&message.body);
    const bool isRequest = std::holds_alternative<RequestVote>(message.body);
    if (!(isRequest || (reply != nullptr && reply->voteGranted)) || isPreVote(message)
        || !message.to.isServer())
        return;
    const NodeId candidate = isRequest ? message.from : message.to;
    for (StoryFact &one : m_turnFacts) {
        if (one.who != message.from)
            continue;
        auto *candidacy = std::get_if<fact::StartedElection>(&one.body);
        auto *vote = std::get_if<fact::Voted>(&one.body);
        const auto *sent = one.as<fact::SentSavedVote>();
        if (candidacy != nullptr && isRequest && candidacy->term == message.term)
            candidacy->isSaving = false;
        else if (vote != nullptr && vote->candidate == candidate && vote->term == message.term)
            vote->isSaving = false;
        else if (sent != nullptr && sent->candidate == candidate)
            return;
    }
    if (memory().of(message.from).heldVote.isUnsentFor(candidate, message.term)
        || memory().votesOf(message.term).of(candidate).unsent.contains(message.from))
        add(message.from, fact::SentSavedVote{candidate, message.term}, false);
}

std::optional<Duration> Chronicler::saveDelayOf(NodeId voter, NodeId candidate, Term term) const
{
    const Instant since = memory().of(candidate).lastCandidacyAt;
    if (wasPausedOrReleased(voter, since))
        return std::nullopt;
    const DiskRef &disk = server(voter).disk;
    if (voter != candidate && server(voter).isBlocked()
        && isStall(disk->save->end - disk->save->begin, optionsOf(candidate))
        && !memory().votesOf(term).of(candidate).cast().contains(voter)) {
        // A request may wait behind several blocking saves in a row. Only the current save counts
        // if an action may have changed the request's delay.
        const bool hasAction = !m_lastActionAt.isNever() && m_lastActionAt >= since;
        return m_now - (hasAction ? std::max(since, disk->save->begin) : since);
    }
    const StoryMemory::HeldVote &held = memory().of(voter).heldVote;
    // A server discards a waiting vote when its term rises.
    if (held.isFor(candidate, term)
        && (!held.sentAt.isNever() || m_statuses.at(voter.value).currentTerm == term))
        return std::min(held.sentAt, m_now) - held.since;
    return std::nullopt;
}

/// Blames the candidate's save if it has lasted for the whole election. Otherwise saves are blamed
/// only if the network needs less than half of the election's time, and they have used up the rest.
NodeSet Chronicler::slowSaversOf(const ServerEventContext &change) const
{
    const NodeId id = change.server.id;
    const Term term = change.before.currentTerm;
    const Duration length = m_now - memory().of(id).lastCandidacyAt;
    const std::optional<Duration> own = saveDelayOf(id, id, term);
    if (own >= length)
        return only(id);
    if (m_scene.links.isManual())
        return {};
    const fact::Quorum quorum = quorumOf(change.server, change.before);
    const TermVotes &termVotes = memory().votesOf(term);
    const TermVotes::CandidateVotes &votes = termVotes.of(id);
    const NodeSet counted = change.before.votesGranted | only(id);
    const NodeSet awaited = (reachableFrom(id) & quorum.members().allVoters()) - counted
                            - votes.refused - votes.dropped;
    const auto isLateBy = [&](NodeId voter, Duration saves) {
        const Duration network = longestRoundTrip(id, voter);
        return network * 2 < length && saves + network >= length;
    };
    const Duration ownDelay = own.value_or(Duration{});
    const NodeSet askedLate =
        awaited.where([&](NodeId voter) { return isLateBy(voter, ownDelay); });
    if (quorum.isMetBy(counted | askedLate))
        return only(id);
    const NodeSet votersOfRivals = termVotes.voters() - votes.granted;
    const NodeSet slow = (awaited - votersOfRivals).where([&](NodeId voter) {
        const std::optional<Duration> delay = saveDelayOf(voter, id, term);
        return delay && isLateBy(voter, ownDelay + *delay);
    });
    return quorum.isMetBy(counted | slow) ? slow : NodeSet();
}

} // namespace flotilla
