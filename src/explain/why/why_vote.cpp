#include "explain/message_words.h"
#include "explain/tally.h"
#include "explain/why/why_teller.h"
#include "model/story/run_story.h"
#include "model/text/phrases.h"
#include "model/time_text.h"
#include "model/working_leader.h"

namespace flotilla {

std::string millisWords(Duration duration)
{
    return phrase("Why", "%1 ms").arg(withoutZeros(inMillis(duration)));
}

/// "Reply false if term < currentTerm (§5.1). If votedFor is null or candidateId, and candidate's
/// log is at least as up-to-date as receiver's log, grant vote (§5.2, §5.4)" (Figure 2,
/// RequestVote).
void WhyTeller::handled(At at, const Passage &passage, const RequestVote &request,
                        std::size_t leadsTo)
{
    const Message &message = *passage.message;
    const NodeId voter = message.to;
    const NodeId candidate = message.from;
    const ServerView &was = before(at, voter);
    const Term term = was.status.currentTerm;
    const std::string &who = name(voter);
    const std::string &asks = name(candidate);
    const std::vector<std::uint32_t> messages{passage.id};
    const auto tellWithElection = [&](std::string text, std::string_view section) {
        const std::size_t step = add(at, voter, std::move(text), section, leadsTo, messages);
        if (const auto sent = sentBefore(at, passage))
            stood(*sent, candidate, message.term, step);
    };
    if (turnedAway(at, passage, leadsTo) || ignored(at, passage, leadsTo))
        return;
    if (request.preVote) {
        preVoted(at, passage, leadsTo);
        return;
    }

    if (message.term < term) {
        const std::size_t step = add(
            at, voter,
            phrase(
                "Why",
                "%1 rejected the RequestVote from %2: its term %3 is older than the term %4 of %1")
                .arg(who, asks, numeral(message.term), numeral(term)),
            "§5.1", leadsTo, messages);
        inTerm(at - 1, voter, step);
        return;
    }
    // What it did is recorded; a rule may be broken, here or by whoever wrote the trace.
    const Status &now = after(at, voter).status;
    const bool granted = now.currentTerm == message.term && now.votedFor == candidate;
    const std::optional<NodeId> vote = message.term > term ? std::nullopt : was.status.votedFor;
    if (granted && vote && *vote != candidate)
        return tellWithElection(
            phrase("Why", "%1 voted for %2 in term %3 although it had voted for %4 in the same "
                          "term. This breaks the rule “One vote per term”")
                .arg(who, asks, numeral(message.term), name(*vote)),
            "§5.2");
    if (vote && *vote != candidate) {
        const std::string refusal =
            *vote == voter
                ? phrase("Why", "%1 rejected the RequestVote from %2: it was a candidate in "
                                "term %3 itself and had voted for itself")
                      .arg(who, asks, numeral(term))
                : phrase("Why", "%1 rejected the RequestVote from %2: it had already voted for "
                                "%4 in term %3")
                      .arg(who, asks, numeral(term), name(*vote));
        const std::size_t step = add(at, voter, refusal, "§5.2", leadsTo, messages);
        if (*vote == voter)
            stood(at - 1, voter, term, step);
        else
            votedFor(at - 1, voter, *vote, term, step);
        return;
    }
    const std::string theirs = numeral(request.lastLogIndex);
    const std::string theirTerm = numeral(request.lastLogTerm);
    const std::string own = numeral(was.log.lastIndex());
    const std::string ownTerm = numeral(was.log.lastTerm());
    std::string text;
    const bool later = request.lastLogTerm != was.log.lastTerm();
    const bool isBehind = endOf(request) < endOf(was.log);
    // A second copy of the request finds votedFor set already, and by then the voter may have
    // entries from this candidate. That copy is refused, unless the rule is off.
    if (granted && isBehind && (!vote || brokenAt(at, voter).contains(Rule::UpToDate)))
        return tellWithElection(
            phrase("Why",
                   "%1 voted for %2 in term %3 although its own log is newer. It ends at entry "
                   "%4 of term %5, the log of %2 at entry %6 of term %7. This breaks a rule")
                .arg(who, asks, numeral(message.term), own, ownTerm, theirs, theirTerm),
            "§5.4.1");
    if (isBehind) {
        text = later ? phrase("Why", "%1 rejected the RequestVote from %2: the last entry of %2 "
                                     "has term %3, the last entry of %1 the newer term %4")
                           .arg(who, asks, theirTerm, ownTerm)
                     : phrase("Why", "%1 rejected the RequestVote from %2: both logs end in term "
                                     "%3, but the log of %1 is longer (%4 entries, not %5)")
                           .arg(who, asks, ownTerm, own, theirs);
        return tellWithElection(text, "§5.4.1");
    }
    const std::string fresh =
        phrase("Why",
               "%1 voted for %2 in term %3: it had not voted for another server in this term")
            .arg(who, asks, numeral(message.term));
    if (later)
        text = phrase("Why", "%1, and the log of %2 is newer. Its last entry has term %3, the last "
                             "entry of %4 has term %5")
                   .arg(fresh, asks, theirTerm, who, ownTerm);
    else if (request.lastLogIndex == Index{})
        text = phrase("Why", "%1, and both logs are empty").arg(fresh);
    else
        text = phrase("Why", "%1, and the log of %2 is at least as up to date. Both end in term "
                             "%3, the log of %2 at entry %4, the log of %5 at entry %6")
                   .arg(fresh, asks, theirTerm, theirs, who, own);
    tellWithElection(text, "§5.2, §5.4.1");
}

void WhyTeller::handled(At at, const Passage &passage, const RequestVoteReply &reply,
                        std::size_t leadsTo)
{
    const Message &message = *passage.message;
    const NodeId candidate = message.to;
    const ServerView &was = before(at, candidate);
    const ServerView &now = after(at, candidate);
    const std::string &who = name(candidate);
    const std::string &voter = name(message.from);
    std::string text;
    const char *section = "§5.2";
    if (reply.removed) {
        section = "§6";
        text = phrase("Why", "%1 learned from %2 that it has lost its vote").arg(who, voter);
    } else if (message.term > was.status.currentTerm && !(reply.preVote && reply.voteGranted)) {
        section = "§5.1";
        text = phrase("Why", "%1 received term %3 from %2, newer than its own term %4. So it "
                             "became a follower in term %3")
                   .arg(who, voter, numeral(message.term), numeral(was.status.currentTerm));
    } else if (reply.preVote) {
        text = (reply.voteGranted ? phrase("Why", "%1 learned that %2 would vote for it in term %3")
                                  : phrase("Why", "%1 learned that %2 would not vote for it"))
                   .arg(who, voter, numeral(message.term));
    } else if (was.status.role != Role::Candidate || message.term < was.status.currentTerm) {
        text = phrase("Why", "%1 ignored the reply from %2: it is no longer a candidate in term %3")
                   .arg(who, voter, numeral(message.term));
    } else if (!reply.voteGranted) {
        text = phrase("Why", "%1 did not get the vote of %2 in term %3")
                   .arg(who, voter, numeral(message.term));
    } else if (now.status.role == Role::Leader) {
        elected(at, candidate, leadsTo);
        return;
    } else {
        const std::vector<Tally> votes = talliesOf(
            membersFor(m_past.view(at), now), now.status.votesGranted, brokenAt(at, candidate));
        text =
            (votes.size() > 1 ? phrase("Why", "%1 got the vote of %2: %3, both majorities needed")
                              : phrase("Why", "%1 got the vote of %2: %3, %4 needed"))
                .arg(who, voter, talliesWords(votes), numeral(votes.front().needs));
        if (at > m_past.first()
            && after(at - 1, candidate).status.votesGranted.contains(message.from)
            && !brokenAt(at, candidate).contains(Rule::CountOnce))
            text = phrase("Why", "%1. It had this vote already, and counts it once").arg(text);
    }
    const std::size_t step = add(at, candidate, text, section, leadsTo, {passage.id});
    const auto answered = sentBefore(at, passage);
    if (answered && !waitedForSave(*answered, passage, step))
        handled(*answered, receivedAs<RequestVote>(*answered, message.from, candidate), step);
}

void WhyTeller::votedFor(At at, NodeId voter, NodeId candidate, Term term, std::size_t leadsTo)
{
    const At since = m_past.since(at, [&](const ClusterView &view) {
        const Status &then = serverIn(view, voter).status;
        return then.currentTerm == term && then.votedFor == candidate;
    });
    const auto isRequest = [&](const Message &message) {
        return message.from == candidate && message.term == term
               && std::holds_alternative<RequestVote>(message.body);
    };
    if (since != m_past.first() && handled(since, received(since, voter, isRequest), leadsTo))
        return;
    const std::size_t step = add(since, voter,
                                 phrase("Why", "%1 voted for %2 in term %3")
                                     .arg(name(voter), name(candidate), numeral(term)),
                                 "§5.2", leadsTo);
    if (since != m_past.first())
        stood(since, candidate, term, step);
}

/// "If election timeout elapses without receiving AppendEntries RPC from current leader or granting
/// vote to candidate: convert to candidate" (Figure 2, Followers, §5.2).
void WhyTeller::stood(At at, NodeId candidate, Term term, std::size_t leadsTo)
{
    const auto stands = [&](const ClusterView &view) {
        const Status &then = serverIn(view, candidate).status;
        return then.currentTerm == term && then.votedFor == candidate;
    };
    if (full() || !stands(m_past.view(at)))
        return;
    const At since = m_past.since(at, stands);
    const std::string &who = name(candidate);
    if (since == m_past.first()) {
        add(since, candidate,
            phrase("Why", "%1 was a candidate in term %2 when the recording began")
                .arg(who, numeral(term)),
            "", leadsTo);
        return;
    }
    if (stoodAtOnce(since, candidate, term, leadsTo))
        return;
    const ServerView &was = before(since, candidate);
    const Moment moment = m_past.moment(since);
    const std::string waited = was.timer.due.isNever() // a trace tells of no timers
                                   ? phrase("Why", "some time")
                                   : millisWords(moment.at - was.timer.set);
    std::string text;
    if (moment.marks.contains(Mark::Act))
        text = phrase("Why",
                      "An action let the election timer of %1 expire. So it started an election "
                      "in term %2 and voted for itself")
                   .arg(who, numeral(term));
    else if (was.status.role == Role::Candidate)
        text =
            phrase("Why", "%1 got no majority in term %2 within %3, and its election timer expired "
                          "again. So it started an election in term %4 and voted for itself")
                .arg(who, numeral(was.status.currentTerm), waited, numeral(term));
    else if (was.leader)
        text = phrase("Why",
                      "%1 received no heartbeat from its leader %2 for %3, and its election timer "
                      "expired. So it started an election in term %4 and voted for itself")
                   .arg(who, name(*was.leader), waited, numeral(term));
    else
        text = phrase("Why", "%1 received no heartbeat for %2, and its election timer expired. So "
                             "it started an election in term %3 and voted for itself")
                   .arg(who, waited, numeral(term));
    const std::size_t step = add(since, candidate, text, "§5.2", leadsTo);
    if (!moment.marks.contains(Mark::Act))
        silenceOf(since - 1, was, step);
}

/// What kept a leader from being heard.
void WhyTeller::silenceOf(At at, const ServerView &waiting, std::size_t leadsTo)
{
    if (full())
        return;
    silenceOfDisks(at, waiting, leadsTo);
    if (!waiting.leader) {
        if (cutOffFromMajority(at, waiting, leadsTo))
            return;
        stepDownBefore(at, leadsTo);
        // Without timers to explain a split vote, the answer goes on with the loss of the last leader.
        const At since = !waiting.timer.due.isNever()
                             ? m_past.first()
                             : m_past.since(at, [&](const ClusterView &view) {
                                   const ServerView *then = view.server(waiting.id);
                                   return then && then->up && !then->leader;
                               });
        const ServerView *was =
            since == m_past.first() ? nullptr : m_past.server(since - 1, waiting.id);
        if (was && was->leader && was->leader != was->id)
            silenceOf(since - 1, *was, leadsTo);
        return;
    }
    const NodeId leader = *waiting.leader;
    const NodeId follower = waiting.id;
    const ServerView &then = after(at, leader);
    if (!then.up) {
        down(at, leader, leadsTo);
        return;
    }
    if (then.paused) {
        const At since = m_past.since(
            at, [&](const ClusterView &view) { return serverIn(view, leader).paused; });
        add(since, leader, phrase("Why", "%1 was paused").arg(name(leader)), "", leadsTo);
        return;
    }
    const auto isCut = [&](const ClusterView &view) { return !view.links.isUp(leader, follower); };
    const auto isLossy = [&](const ClusterView &view) {
        return !isCut(view) && !carriesMessages(view.links, leader, follower);
    };
    const RaftOptions &options = m_past.timeline().options(at)[follower.value];
    const auto isSlow = [&](const ClusterView &view) {
        return view.links.traits(leader, follower).delayMin >= options.electionTimeoutMin;
    };
    if (isCut(m_past.view(at)))
        add(m_past.since(at, isCut), leader,
            phrase("Why", "The link from %1 to %2 was cut").arg(name(leader), name(follower)), "",
            leadsTo);
    else if (isLossy(m_past.view(at)))
        add(m_past.since(at, isLossy), leader,
            phrase("Why", "The link from %1 to %2 began to lose all messages")
                .arg(name(leader), name(follower)),
            "", leadsTo);
    else if (isSlow(m_past.view(at)))
        add(m_past.since(at, isSlow), leader,
            phrase("Why", "The link from %1 to %2 became slower than the election timeout")
                .arg(name(leader), name(follower)),
            "", leadsTo);
    else if (options.checkQuorum && !then.leader && then.status.role == Role::Follower
             && then.status.currentTerm == waiting.status.currentTerm)
        follows(at, leader, leadsTo); // it has stepped down
    else
        stepDownBefore(at, leadsTo);
}

bool WhyTeller::cutOffFromMajority(At at, const ServerView &waiting, std::size_t leadsTo)
{
    const auto isCutOff = [id = waiting.id](const ClusterView &view) {
        return view.server(id) != nullptr && view.reach(id) != Reach::Majority;
    };
    if (!isCutOff(m_past.view(at)) && !waiting.timer.due.isNever())
        at = std::min(at, m_past.timeline().lastUpTo(waiting.timer.set));
    if (!isCutOff(m_past.view(at)))
        return false;
    const At since = m_past.since(at, isCutOff);
    const ClusterView &then = m_past.view(since);
    add(since, waiting.id,
        (then.isMajority(runningAmong(then.servers))
             ? phrase("Why", "%1 was cut off from the majority")
             : phrase("Why", "%1 could not reach a majority: too few voters were running"))
            .arg(name(waiting.id)),
        "", leadsTo);
    return true;
}

void WhyTeller::stepDownBefore(At at, std::size_t leadsTo)
{
    const RunStory &story = m_past.timeline().story();
    const std::size_t vacancy = story.reigns().size() > 0 ? story.reignIndexAt(at) : 0;
    if (vacancy == 0 || story.reigns()[vacancy].isLed())
        return;
    const Reign &last = story.reigns()[vacancy - 1];
    const auto hasHigherTerm = [&](const ClusterView &view) {
        return serverIn(view, last.leader).status.currentTerm > last.term;
    };
    if (!last.isLed() || !hasHigherTerm(m_past.view(at)))
        return;
    const At since = m_past.since(at, hasHigherTerm);
    if (since == m_past.first() || !before(since, last.leader).leads())
        return;
    const std::size_t step = add(since, last.leader,
                                 phrase("Why", "%1, the leader of term %2, stepped down")
                                     .arg(name(last.leader), numeral(last.term)),
                                 "§5.1", leadsTo);
    inTerm(since, last.leader, step);
}

/// "If votes received from majority of servers: become leader" (Figure 2, Candidates, §5.2).
void WhyTeller::elected(At at, NodeId leader, std::size_t leadsTo)
{
    const Term term = after(at, leader).status.currentTerm;
    const At since = m_past.since(at, [&](const ClusterView &view) {
        const ServerView &then = serverIn(view, leader);
        return then.status.role == Role::Leader && then.status.currentTerm == term;
    });
    const std::string &who = name(leader);
    if (since == m_past.first()) {
        add(since, leader,
            phrase("Why", "%1 was the leader of term %2 when the recording began")
                .arg(who, numeral(term)),
            "", leadsTo);
        return;
    }
    const Configuration members = membersFor(m_past.view(since - 1), before(since, leader));
    const NodeSet votes = votesFor(since, leader, members);
    const std::vector<Tally> count = talliesOf(members, votes);
    const Phrase verdict =
        isMajorityOf(members, votes)
            ? phrase("Why",
                     "%1 got the votes of %2. %3 is a majority, so it became leader of term %4")
            : phrase("Why", "%1 got the votes of %2. %3 is not a majority, but it became leader of "
                            "term %4. This breaks a rule");
    const std::size_t step =
        add(since, leader,
            verdict.arg(who, listWords(votes, m_past.names()), talliesWords(count), numeral(term)),
            "§5.2", leadsTo);
    votes.forEach([&](NodeId voter) {
        if (voter == leader || full())
            return;
        const At upTo = before(since, leader).status.votesGranted.contains(voter) ? m_past.since(
                            since - 1,
                            [&](const ClusterView &view) {
                                return serverIn(view, leader).status.votesGranted.contains(voter);
                            })
                                                                                  : since;
        const auto reply = voteFrom(upTo, voter, leader, term);
        if (reply)
            m_steps[step].messages.push_back(reply->id);
        const auto answered = reply ? sentBefore(upTo, *reply) : std::optional(upTo);
        const ServerView &then = after(answered.value_or(since), voter);
        if (answered && then.status.currentTerm == term && then.status.votedFor == leader)
            votedFor(*answered, voter, leader, term, step);
    });
    stood(since, leader, term, step);
}

std::optional<Passage> WhyTeller::voteFrom(At at, NodeId voter, NodeId candidate, Term term) const
{
    return received(at, candidate, [&](const Message &message) {
        const auto *vote = std::get_if<RequestVoteReply>(&message.body);
        return message.from == voter && message.term == term && vote && vote->voteGranted;
    });
}

/// Those whose votes made the majority.
NodeSet WhyTeller::votesFor(At elected, NodeId leader, const Configuration &members)
{
    const ClusterView &view = m_past.view(elected);
    const Term term = serverIn(view, leader).status.currentTerm;
    const ServerView &was = before(elected, leader);
    NodeSet votes;
    if (was.status.currentTerm == term)
        votes = was.status.votesGranted;
    votes.insert(leader);
    members.allVoters().forEach([&](NodeId voter) {
        if (!isMajorityOf(members, votes) && !votes.contains(voter)
            && voteFrom(elected, voter, leader, term))
            votes.insert(voter);
    });
    if (!m_past.moment(elected).marks.contains(Mark::Act))
        return votes;
    // Of what an action sent and delivered in itself only the outcome is recorded.
    members.allVoters().forEach([&](NodeId voter) {
        const Status &then = serverIn(view, voter).status;
        if (!isMajorityOf(members, votes) && then.currentTerm == term && then.votedFor == leader)
            votes.insert(voter);
    });
    return votes;
}

} // namespace flotilla
