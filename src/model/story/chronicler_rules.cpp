// Finds the deeds that a rule would have prevented, while it is off.

#include "model/story/chronicler.h"

#include <algorithm>

namespace flotilla {

/// heard: the leader whose messages it has got in its term, if any.
void Chronicler::checkCandidacy(NodeId id, const fact::Stood &stood, NodeId heard)
{
    if (stood.cause != fact::Stood::Cause::Timer)
        return;
    const bool hasRival = memory().step.at == m_now && !memory().step.doers.empty();
    if (heard.isServer() && heard == workingLeader() && stood.contacts.contains(heard))
        addBreach(id, {Rule::HeartbeatReset, heard});
    else if (hasRival)
        addBreach(id, {Rule::RandomTimeouts});
}

void Chronicler::checkVote(NodeId id, const fact::Voted &vote)
{
    if (vote.answer != fact::Voted::Answer::Granted || vote.isPreVote)
        return;
    if (vote.votedFor.isServer() && vote.votedFor != vote.candidate)
        return addBreach(id, {Rule::OneVote, vote.votedFor, vote.term});
    if (endOf(vote.lastLogTerm, vote.lastLogIndex)
        > endOf(vote.candidateLogTerm, vote.candidateLogIndex))
        return addBreach(id, {Rule::UpToDate, vote.candidate});
    const Ballot &ballot = memory().ballotOf(vote.term);
    NodeId earlier;
    (allServers() - only(vote.candidate)).forEach([&](NodeId rival) {
        earlier = ballot.of(rival).forgotten.contains(id) ? rival : earlier;
    });
    for (const Rule rule :
         {Rule::PersistTerm, Rule::PersistVote, Rule::SaveFirst, Rule::RefuseDamaged})
        if (earlier.isServer() && isOff(id, rule))
            return addBreach(id, {rule, earlier, vote.term});
}

/// Of an election or a commit.
void Chronicler::checkCount(const Change &change, NodeSet counted, const fact::Quorum &quorum)
{
    const NodeId id = change.server.id;
    if (counted.empty())
        return;
    const auto members = change.server.log.membersAt(change.was.lastLogIndex);
    if (!isMajorityOf(quorum.members(), counted) && quorum.isMetBy(counted))
        addBreach(id, {Rule::Majority});
    else if (members && members->configuration.isJoint()
             && !isMajorityOf(members->configuration, counted))
        addBreach(id, {Rule::JointMajorities});
}

void Chronicler::checkReply(const Change &change)
{
    const NodeId id = change.server.id;
    const Status &was = change.was;
    const NodeId sender = change.sender();
    if (optionsOf(id).broken.empty() || !sender.isServer())
        return;
    const Term term = change.received->message->term;
    const auto *vote = change.message<RequestVoteReply>();
    const bool isVote = vote && vote->voteGranted && !vote->preVote && was.role == Role::Candidate;
    const bool isCopy = change.message<AppendEntriesReply>() && was.role == Role::Leader
                        && change.is.matchIndex.at(sender.value) > was.matchIndex.at(sender.value);
    if ((isVote || isCopy) && term < was.currentTerm)
        addBreach(id, {Rule::IgnoreStale, sender, term});
    else if (isVote && term == was.currentTerm && was.votesGranted.contains(sender))
        addBreach(id, {Rule::CountOnce, sender, term});
}

/// The follower has accepted the message.
void Chronicler::checkEntries(const Change &change, const AppendEntries &request)
{
    const NodeId id = change.server.id;
    if (optionsOf(id).broken.empty())
        return;
    const Log &log = change.server.log;
    const NodeId leader = change.sender();
    const Index end = request.prevLogIndex.plus(request.entries.size());
    const auto *deleted = pending<fact::Deleted>();
    const bool hasStored = pending<fact::Stored>() || pending<fact::CaughtUp>();
    const bool hasOwnEnd =
        end < log.lastIndex() && change.is.lastLogTerm != change.received->message->term;
    if (log.has(request.prevLogIndex) && log.termAt(request.prevLogIndex) != request.prevLogTerm)
        addBreach(id, {Rule::PrevLogTerm, leader, log.termAt(request.prevLogIndex),
                       request.prevLogIndex});
    else if (deleted != nullptr && deleted->newTerm == Term{})
        addBreach(id, {Rule::KeepMatching, leader, {}, deleted->from});
    else if (change.is.commitIndex > std::max(end, change.was.commitIndex))
        addBreach(id, {Rule::LastNewEntry, leader, {}, change.is.commitIndex});
    else if (hasOwnEnd && isOff(id, Rule::AckChecked))
        addBreach(id, {Rule::AckChecked, leader, {}, log.lastIndex()});
    else if (hasStored)
        addBreach(id, {Rule::SaveFirst});
}

void Chronicler::checkAppend(const Change &change, Index at)
{
    const NodeId id = change.server.id;
    const Log &log = change.server.log;
    const Entry &entry = log.at(at);
    if (entry.configuration() && log.termAt(change.is.commitIndex) != change.is.currentTerm)
        return addBreach(id, {Rule::CommitFirst});
    if (!isOff(id, Rule::Sessions) || !entry.fromClient())
        return;
    if (const Index copy = earlierCopyIn(log, at.previous(), *entry.command); copy != Index{})
        addBreach(id, {.rule = Rule::Sessions, .index = copy});
}

} // namespace flotilla
