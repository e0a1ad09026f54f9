#include "explain/message_words.h"
#include "explain/tally.h"
#include "explain/why/why_teller.h"
#include "model/story/run_story.h"
#include "model/text/phrases.h"

namespace flotilla {

void WhyTeller::tell(std::uint64_t moment, const why::CurrentTerm &subject)
{
    if (m_past.server(moment, subject.server))
        inTerm(moment, subject.server, kNone);
}

void WhyTeller::tell(std::uint64_t moment, const why::Standing &subject)
{
    const ServerView *server = m_past.server(moment, subject.server);
    if (!server)
        return;
    if (!server->up)
        down(moment, subject.server, kNone);
    else if (server->status.role == Role::Leader)
        elected(moment, subject.server, kNone);
    else if (server->status.role == Role::Candidate)
        stood(moment, subject.server, server->status.currentTerm, kNone);
    else if (server->status.role == Role::PreCandidate)
        asked(moment, subject.server, kNone);
    else
        follows(moment, subject.server, kNone);
}

/// "If RPC request or response contains term T > currentTerm: set currentTerm = T, convert to
/// follower" (Figure 2, All Servers, §5.1).
void WhyTeller::inTerm(At at, NodeId server, std::size_t leadsTo)
{
    const Term term = after(at, server).status.currentTerm;
    const At since = m_past.since(at, [&](const ClusterView &view) {
        const ServerView *then = view.server(server);
        return then && then->status.currentTerm == term;
    });
    const std::string &who = name(server);
    if (since == m_past.first() || !m_past.server(since - 1, server)) {
        add(since, server,
            phrase("Why", "%1 was in term %2 when the recording began").arg(who, numeral(term)), "",
            leadsTo);
        return;
    }
    if (after(since, server).status.votedFor == server) {
        stood(since, server, term, leadsTo);
        return;
    }
    const auto word =
        received(since, server, [&](const Message &message) { return message.term == term; });
    const std::string own = numeral(before(since, server).status.currentTerm);
    if (!word) {
        add(since, server,
            phrase("Why",
                   "%1 received the newer term %2 in term %3. So it became a follower in term %2")
                .arg(who, numeral(term), own),
            "§5.1", leadsTo);
        return;
    }
    const NodeId from = word->message->from;
    const std::size_t step =
        add(since, server,
            phrase("Why", "%1 received term %2 from %3 (%4), newer than its own term %5. So it "
                          "became a follower in term %2")
                .arg(who, numeral(term), name(from), messageNoun(*word->message), own),
            "§5.1", leadsTo, {word->id});
    const auto sent = sentBefore(since, *word);
    if (sent && !full() && after(*sent, from).status.currentTerm == term)
        inTerm(*sent, from, step);
}

/// "If AppendEntries RPC received from new leader: convert to follower" (Figure 2, Candidates,
/// §5.2).
void WhyTeller::follows(At at, NodeId server, std::size_t leadsTo)
{
    const ServerView &now = after(at, server);
    const Term term = now.status.currentTerm;
    const std::string &who = name(server);
    const std::optional<NodeId> leader = now.leader;
    At since = m_past.since(at, [&](const ClusterView &view) {
        const ServerView *then = view.server(server);
        return then && then->up && then->status.role == Role::Follower
               && (!leader || (then->leader == leader && then->status.currentTerm == term));
    });
    // That search takes long strides, and may pass over a short crash or candidacy.
    auto cause = fact::Yielded::Cause::Unknown;
    m_past.timeline().story().forEachBackFrom(at, [&](const StoryFact &one) {
        if (leader || one.moment < since)
            return false;
        const auto *health = one.as<fact::Health>();
        const auto *yielded = one.as<fact::Yielded>();
        if (one.who != server
            || !(yielded || (health && health->change == fact::Health::Change::Restart)))
            return true;
        since = one.moment;
        cause = yielded ? yielded->cause : cause;
        return false;
    });
    if (since == m_past.first() || !m_past.server(since - 1, server)) {
        add(since, server, phrase("Why", "%1 started as a follower, like all servers").arg(who),
            "§5.2", leadsTo);
        return;
    }
    if (const ServerView &was = before(since, server);
        !leader && was.leads() && was.status.currentTerm == term
        && cause != fact::Yielded::Cause::HigherTerm) {
        const bool isRemoved = cause == fact::Yielded::Cause::Removed;
        add(since, server,
            (isRemoved ? phrase("Why", "%1 led term %2 and stepped down: the configuration that "
                                       "takes its vote was committed")
                       : phrase("Why", "%1 led term %2 and stepped down: it had received no "
                                       "answers from a majority for the longest election timeout"))
                .arg(who, numeral(term)),
            isRemoved ? "§6" : "", leadsTo);
        return;
    }
    if (!before(since, server).up) {
        add(since, server,
            phrase("Why", "%1 was restarted. Every server starts as a follower").arg(who), "§5.2",
            leadsTo);
        return;
    }
    const auto removal =
        receivedAs<RequestVoteReply>(since, server, std::nullopt, &RequestVoteReply::removed);
    if (handled(since, removal, leadsTo))
        return;
    if (!leader) {
        inTerm(since, server, leadsTo);
        return;
    }
    const auto word = receivedAs<AppendEntries>(since, server, leader);
    const std::size_t step =
        add(since, server,
            phrase("Why", "%1 follows %2: it received AppendEntries of term %3, which is not older "
                          "than its own term")
                .arg(who, name(*leader), numeral(term)),
            "§5.2", leadsTo, word ? std::vector{word->id} : std::vector<std::uint32_t>());
    const auto sent = word ? sentBefore(since, *word) : std::nullopt;
    if (sent && after(*sent, *leader).status.role == Role::Leader)
        elected(*sent, *leader, step);
}

void WhyTeller::down(At at, NodeId server, std::size_t leadsTo)
{
    const At since = m_past.since(at, [&](const ClusterView &view) {
        const ServerView *then = view.server(server);
        return then && !then->up;
    });
    if (downWithLosses(at, since, server, leadsTo))
        return;
    const ServerView &was = before(since, server);
    const ServerView &is = after(since, server);
    const bool isWhole = was.status.currentTerm == is.status.currentTerm
                         && was.status.votedFor == is.status.votedFor && was.log == is.log;
    const bool belongs = isMember(m_past.view(since), is);
    const Phrase text =
        since == m_past.first() ? phrase("Why", "%1 was down when the recording began")
        : !belongs              ? phrase("Why", "%1 was stopped when it was not a member")
        : isWhole ? phrase("Why", "%1 crashed. Its term, vote and log are still on its disk")
                  : phrase("Why", "%1 crashed, and lost what it had not saved on its disk");
    add(since, server, text.arg(name(server)),
        since == m_past.first() ? ""
        : belongs               ? "Figure 2"
                                : "§6",
        leadsTo);
}

} // namespace flotilla
