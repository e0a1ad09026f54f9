// Checks by which Chronicler detects behaviour that a disabled rule would have prevented.

#include "model/story/chronicler.h"

#include <algorithm>

namespace flotilla {

/// Adds a fact::RuleBreach if a disabled rule may explain why the election timer of the server `id`
/// has expired. `lastLeader` is the leader that this server last heard from in its term, or
/// NodeId{}.
void Chronicler::checkCandidacyRules(NodeId id, const fact::StartedElection &candidacy,
                                     NodeId lastLeader)
{
    if (candidacy.cause != fact::StartedElection::Cause::Timer)
        return;
    const bool hasRival = memory().lastStep.at == m_now && !memory().lastStep.actors.empty();
    if (lastLeader.isServer() && lastLeader == workingLeader()
        && candidacy.reachableServers.contains(lastLeader))
        addBreach(id, {Rule::HeartbeatReset, lastLeader});
    else if (hasRival)
        addBreach(id, {Rule::RandomTimeouts});
}

void Chronicler::checkVoteRules(NodeId id, const fact::Voted &vote)
{
    if (vote.answer != fact::Voted::Answer::Granted || vote.isPreVote)
        return;
    if (vote.votedFor.isServer() && vote.votedFor != vote.candidate)
        return addBreach(id, {Rule::OneVote, vote.votedFor, vote.term});
    if (endOf(vote.lastLogTerm, vote.lastLogIndex)
        > endOf(vote.candidateLogTerm, vote.candidateLogIndex))
        return addBreach(id, {Rule::UpToDate, vote.candidate});
    const TermVotes &termVotes = memory().votesOf(vote.term);
    NodeId earlier;
    (allServers() - only(vote.candidate)).forEach([&](NodeId rival) {
        earlier = termVotes.of(rival).votersThatLostVote.contains(id) ? rival : earlier;
    });
    for (const Rule rule :
         {Rule::PersistTerm, Rule::PersistVote, Rule::SaveFirst, Rule::RefuseDamaged})
        if (earlier.isServer() && isRuleOff(id, rule))
            return addBreach(id, {rule, earlier, vote.term});
}

/// Checks whether an election or a commit has relied on less than the required majority.
void Chronicler::checkMajorityRules(const ServerEventContext &change, NodeSet counted,
                                    const fact::Quorum &quorum)
{
    const NodeId id = change.server.id;
    if (counted.empty())
        return;
    const auto members = change.server.log.membersAt(change.before.lastLogIndex);
    if (!isMajorityOf(quorum.members(), counted) && quorum.isMetBy(counted))
        addBreach(id, {Rule::Majority});
    else if (members && members->configuration.isJoint()
             && !isMajorityOf(members->configuration, counted))
        addBreach(id, {Rule::JointMajorities});
}

void Chronicler::checkReplyRules(const ServerEventContext &change)
{
    const NodeId id = change.server.id;
    const Status &before = change.before;
    const NodeId sender = change.sender();
    if (optionsOf(id).broken.empty() || !sender.isServer())
        return;
    const Term term = change.received->message->term;
    const auto *vote = change.message<RequestVoteReply>();
    const bool isVote =
        vote && vote->voteGranted && !vote->preVote && before.role == Role::Candidate;
    const bool isCopy =
        change.message<AppendEntriesReply>() && before.role == Role::Leader
        && change.after.matchIndex.at(sender.value) > before.matchIndex.at(sender.value);
    if ((isVote || isCopy) && term < before.currentTerm)
        addBreach(id, {Rule::IgnoreStale, sender, term});
    else if (isVote && term == before.currentTerm && before.votesGranted.contains(sender))
        addBreach(id, {Rule::CountOnce, sender, term});
}

/// Checks whether a disabled rule has affected how a follower handled `request`. Do not call it if
/// the follower has refused the request for a stale term or a failed consistency check.
void Chronicler::checkFollowerRules(const ServerEventContext &change, const AppendEntries &request)
{
    const NodeId id = change.server.id;
    if (optionsOf(id).broken.empty())
        return;
    const Log &log = change.server.log;
    const NodeId leader = change.sender();
    const Index end = request.prevLogIndex.plus(request.entries.size());
    const auto *deleted = findInTurn<fact::DeletedEntries>();
    const bool hasStored = findInTurn<fact::Stored>() || findInTurn<fact::CaughtUp>();
    const bool hasOwnEnd =
        end < log.lastIndex() && change.after.lastLogTerm != change.received->message->term;
    if (log.has(request.prevLogIndex) && log.termAt(request.prevLogIndex) != request.prevLogTerm)
        addBreach(id, {Rule::PrevLogTerm, leader, log.termAt(request.prevLogIndex),
                       request.prevLogIndex});
    else if (deleted != nullptr && deleted->newTerm == Term{})
        addBreach(id, {Rule::KeepMatching, leader, {}, deleted->from});
    else if (change.after.commitIndex > std::max(end, change.before.commitIndex))
        addBreach(id, {Rule::LastNewEntry, leader, {}, change.after.commitIndex});
    else if (hasOwnEnd && isRuleOff(id, Rule::AckChecked))
        addBreach(id, {Rule::AckChecked, leader, {}, log.lastIndex()});
    else if (hasStored)
        addBreach(id, {Rule::SaveFirst});
}

void Chronicler::checkLeaderAppendRules(const ServerEventContext &change, Index at)
{
    const NodeId id = change.server.id;
    const Log &log = change.server.log;
    const Entry &entry = log.at(at);
    if (entry.configuration() && log.termAt(change.after.commitIndex) != change.after.currentTerm)
        return addBreach(id, {Rule::CommitFirst});
    if (!isRuleOff(id, Rule::Sessions) || !entry.fromClient())
        return;
    if (const Index copy = earlierIndexOfCommand(log, at.previous(), *entry.command);
        copy != Index{})
        addBreach(id, {.rule = Rule::Sessions, .index = copy});
}

} // namespace flotilla
