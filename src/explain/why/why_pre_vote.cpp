#include "explain/why/why_teller.h"
#include "model/story/run_story.h"
#include "model/text/phrases.h"

#include <algorithm>

namespace flotilla {

/// Explains that a server ignored a RequestVote because of the following rule. Returns false and
/// adds nothing unless the run's story records that the rule applied. "If a server receives a
/// RequestVote RPC within the minimum election timeout of hearing from a current leader, it does
/// not update its term or grant its vote" (§6).
bool WhyTeller::ignored(At at, const Passage &passage, std::size_t leadsTo)
{
    const Message &message = *passage.message;
    bool isIgnored = false;
    m_past.timeline().story().forEachFrom(at, [&](const StoryFact &one) {
        const auto *vote =
            one.moment == at && one.who == message.to ? one.as<fact::Voted>() : nullptr;
        isIgnored = vote && vote->candidate == message.from && vote->term == message.term
                    && vote->answer == fact::Voted::Answer::HearsLeader;
        return !isIgnored && one.moment == at;
    });
    if (!isIgnored)
        return false;
    const ServerView &server = after(at, message.to);
    if (!server.leader) {
        add(at, message.to,
            phrase("Why",
                   "%1 ignored the request from %2: a leader may still rely on it not to vote")
                .arg(name(message.to), name(message.from)),
            "§6", leadsTo, {passage.id});
        return true;
    }
    const bool leads = *server.leader == message.to;
    const std::size_t step = add(
        at, message.to,
        leads ? phrase("Why", "%1 ignored the request from %2: it leads term %3, and a majority "
                              "has answered it within the minimum election timeout")
                    .arg(name(message.to), name(message.from), numeral(server.status.currentTerm))
              : phrase("Why", "%1 ignored the request from %2: it had heard from the leader %3 "
                              "within the minimum election timeout")
                    .arg(name(message.to), name(message.from), name(*server.leader)),
        "§6", leadsTo, {passage.id});
    if (!leads)
        follows(at, message.to, step);
    return true;
}

bool WhyTeller::turnedAway(At at, const Passage &passage, std::size_t leadsTo)
{
    const Message &request = *passage.message;
    bool isRemoved = false;
    m_past.timeline().forEachPassage(at, at + 1, [&](const Passage &answer) {
        const auto *reply = std::get_if<RequestVoteReply>(&answer.message->body);
        isRemoved =
            isRemoved
            || (reply && reply->removed && answer.sent == passage.ended
                && answer.message->from == request.to && answer.message->to == request.from);
    });
    if (isRemoved)
        add(at, request.to,
            phrase("Why", "%1 ignored the term of %2 and told it that it has lost its vote: the "
                          "configuration without that vote is committed")
                .arg(name(request.to), name(request.from)),
            "§6", leadsTo, {passage.id});
    return isRemoved;
}

/// Explains a server's answer to a pre-vote request: whether it would grant a real vote, and why.
void WhyTeller::preVoted(At at, const Passage &passage, std::size_t leadsTo)
{
    const Message &message = *passage.message;
    const ServerView &voter = after(at, message.to);
    const std::string &who = name(message.to);
    const std::string &asks = name(message.from);
    const std::string term = numeral(message.term);
    const Verdict verdict = verdictOnVote(message, voter.status, voter.log);
    const Phrase text =
        verdict == Verdict::StaleTerm
            ? phrase("Why", "%1 told %2 that it would not vote for it: term %3 is over")
        : verdict == Verdict::AlreadyVoted
            ? phrase("Why", "%1 told %2 that it would not vote for it: it has voted in term %3")
        : verdict == Verdict::LogBehind
            ? phrase("Why",
                     "%1 told %2 that it would not vote for it in term %3: its own log is newer")
            : phrase("Why",
                     "%1 told %2 that it would vote for it in term %3. Its own term and vote "
                     "stayed as they were");
    const std::size_t step =
        add(at, message.to, text.arg(who, asks, term), "§5.4.1", leadsTo, {passage.id});
    if (const auto sent = sentBefore(at, passage))
        asked(*sent, message.from, step);
}

/// Explains why `server` started a pre-vote. Adds nothing if the server is not a pre-candidate at
/// `at`, or if the explanation has reached its maximum length.
void WhyTeller::asked(At at, NodeId server, std::size_t leadsTo)
{
    const auto asks = [&](const ClusterView &view) {
        return serverIn(view, server).status.role == Role::PreCandidate;
    };
    if (full() || !asks(m_past.view(at)))
        return;
    const At since = m_past.since(at, asks);
    const std::size_t step =
        add(since, server,
            phrase("Why", "The election timer of %1 expired. It first asked the others whether it "
                          "could win an election, and stayed in term %2")
                .arg(name(server), numeral(after(since, server).status.currentTerm)),
            "§5.2", leadsTo);
    if (since != m_past.first())
        silenceOf(since - 1, before(since, server), step);
}

void WhyTeller::handled(At at, const Passage &passage, const TimeoutNow &, std::size_t leadsTo)
{
    const Message &message = *passage.message;
    const bool stands = before(at, message.to).status.currentTerm <= message.term
                        && after(at, message.to).status.currentTerm > message.term;
    const std::size_t step =
        add(at, message.to,
            (stands ? phrase("Why", "%2 told %1 to take over the leadership. So %1 started an "
                                    "election at once, in term %3")
                    : phrase("Why", "%1 ignored the TimeoutNow of %2: it is not of its term, or %1 "
                                    "leads already"))
                .arg(name(message.to), name(message.from),
                     numeral(after(at, message.to).status.currentTerm)),
            "", leadsTo, {passage.id});
    if (const auto sent = sentBefore(at, passage); sent && !full())
        add(*sent, message.from,
            phrase("Why",
                   "An action let %1 hand its leadership over to %2, which has all its entries now")
                .arg(name(message.from), name(message.to)),
            "", step, {passage.id});
}

bool WhyTeller::stoodAtOnce(At at, NodeId candidate, Term term, std::size_t leadsTo)
{
    if (handled(at, receivedAs<TimeoutNow>(at, candidate), leadsTo))
        return true;
    const ServerView &was = before(at, candidate);
    const bool isByTimer =
        !m_past.moment(at).marks.contains(Mark::Message) && !was.timer.due.isNever();
    if (was.status.role != Role::PreCandidate || isByTimer)
        return false;
    const std::size_t step =
        add(at, candidate,
            phrase("Why", "A majority had told %1 that it would vote for it. So it started an "
                          "election in term %2 and voted for itself")
                .arg(name(candidate), numeral(term)),
            "§5.2", leadsTo);
    asked(at - 1, candidate, step);
    return true;
}

} // namespace flotilla
