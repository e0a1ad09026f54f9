#include "model/raft_facts.h"

#include <algorithm>

namespace flotilla {

bool isMajorityOf(const Configuration &members, NodeSet servers)
{
    return !members.voters.empty() && votersWithoutMajority(members, servers).empty();
}

NodeSet votersWithoutMajority(const Configuration &members, NodeSet servers)
{
    for (const NodeSet voters : {members.voters, members.next})
        if (!voters.empty() && (servers & voters).size() < majorityOf(voters.size()))
            return voters;
    return {};
}

std::vector<Tally> talliesOf(const Configuration &members, NodeSet servers, RuleSet disabledRules)
{
    const auto count = [&](NodeSet voters, Tally::Set set) {
        const std::size_t needs = majorityOf(voters.size());
        return Tally{(servers & voters).size(), voters.size(),
                     disabledRules.contains(Rule::Majority) ? std::max<std::size_t>(needs - 1, 1)
                                                            : needs,
                     set};
    };
    if (!members.isJoint())
        return {count(members.voters, Tally::Set::All)};
    if (disabledRules.contains(Rule::JointMajorities))
        return {count(members.next, Tally::Set::New)};
    return {count(members.voters, Tally::Set::Old), count(members.next, Tally::Set::New)};
}

Tally tallyFurthestFromMajority(const std::vector<Tally> &tallies)
{
    return std::ranges::max(tallies, {}, &Tally::missing);
}

Verdict verdictOnVote(const VoteDecisionInput &vote)
{
    if (vote.term < vote.currentTerm)
        return Verdict::StaleTerm;
    if (vote.term == vote.currentTerm && vote.hasVotedForOther)
        return Verdict::AlreadyVoted;
    return vote.candidateLog < vote.voterLog ? Verdict::LogBehind : Verdict::Granted;
}

Verdict verdictOnVote(const Message &message, const Status &voter, const Log &log)
{
    return verdictOnVote({.term = static_cast<std::int64_t>(message.term.value),
                          .candidateLog = endOf(std::get<RequestVote>(message.body)),
                          .currentTerm = static_cast<std::int64_t>(voter.currentTerm.value),
                          .hasVotedForOther = voter.votedFor && *voter.votedFor != message.from,
                          .voterLog = endOf(log)});
}

Verdict verdictOnAppend(const AppendEntries &request, const Log &log)
{
    if (request.prevLogIndex > log.lastIndex())
        return Verdict::NoSuchEntry;
    return log.isForgotten(request.prevLogIndex)
                   || log.termAt(request.prevLogIndex) == request.prevLogTerm
               ? Verdict::Plain
               : Verdict::TermMismatch;
}

} // namespace flotilla
