#include "explain/message_words.h"
#include "explain/tally.h"
#include "explain/why/why_teller.h"
#include "model/committed.h"
#include "model/text/phrases.h"

#include <algorithm>

namespace flotilla {

void WhyTeller::tell(std::uint64_t moment, const why::Commit &subject)
{
    const ServerView *server = m_past.server(moment, subject.server);
    if (!server || subject.index.value == 0)
        return;
    if (server->status.commitIndex >= subject.index)
        return committed(moment, subject.server, subject.index, kNone);
    tell(moment, why::FirstCommit{subject.server, subject.index});
}

void WhyTeller::tell(std::uint64_t moment, const why::FirstCommit &subject)
{
    const ServerView *server = m_past.server(moment, subject.server);
    if (!server || !isCommitted(m_past.view(moment), *server, subject.index))
        return;
    // A server knew it then, even if all have crashed since. After an action, several may.
    const At since = m_past.since(
        moment, [&](const ClusterView &view) { return lastCommitted(view) >= subject.index; });
    const ServerView *first = nullptr;
    for (const ServerView &other : m_past.view(since).servers)
        if (other.status.commitIndex >= subject.index && (!first || other.leads())
            && (server->log.isForgotten(subject.index)
                || other.log.mayHold(subject.index, server->log.hashAt(subject.index))))
            first = &other;
    if (first)
        committed(since, first->id, subject.index, kNone);
    else if (server->status.commitIndex >= subject.index) // of an earlier run, or after a violation
        committed(moment, subject.server, subject.index, kNone);
}

/// Goes back to when the server's commitIndex came to cover the entry.
void WhyTeller::committed(At at, NodeId server, Index index, std::size_t leadsTo)
{
    const At since = m_past.since(at, [&](const ClusterView &view) {
        const ServerView *now = view.server(server);
        return now && now->status.commitIndex >= index;
    });
    if (since == m_past.first())
        add(since, server,
            phrase("Why", "%1 already knew entry %2 as committed when the recording began")
                .arg(name(server), numeral(index)),
            "", leadsTo);
    else if (after(since, server).status.role == Role::Leader)
        committedByCounting(since, server, index, leadsTo);
    else
        committedByWord(since, server, index, leadsTo);
}

/// "If there exists an N such that N > commitIndex, a majority of matchIndex[i] >= N, and
/// log[N].term == currentTerm: set commitIndex = N" (Figure 2, §5.3, §5.4).
void WhyTeller::committedByCounting(At at, NodeId leader, Index index, std::size_t leadsTo)
{
    const ServerView &now = after(at, leader);
    const Term term = now.status.currentTerm;
    const Index last = now.status.commitIndex;
    // The commit of one configuration makes the leader append the next one.
    const auto latest = now.log.members();
    const bool isOfThisEvent = latest && latest->index > last && at > m_past.first()
                               && latest->index > before(at, leader).log.lastIndex();
    const Configuration members =
        membersFor(m_past.view(at), isOfThisEvent ? before(at, leader) : now);

    struct Counted {
        NodeId peer;
        At since;
    };
    std::vector<Counted> counted;
    (members.allVoters() - only(leader)).forEach([&](NodeId peer) {
        const auto hasConfirmed = [&](const ClusterView &view) {
            const Status &then = serverIn(view, leader).status;
            return then.role == Role::Leader && then.currentTerm == term
                   && then.peers.contains(peer) && then.matchIndex[peer.value] >= last;
        };
        const auto confirms = [last](const AppendEntriesReply &reply) {
            return reply.success && reply.matchIndex >= last;
        };
        // With the next configuration, the leader forgets the voters that leave.
        const bool hasLeft = isOfThisEvent && !now.status.peers.contains(peer);
        if (const At seen = hasLeft ? at - 1 : at; hasConfirmed(m_past.view(seen)))
            counted.push_back({peer, m_past.since(seen, hasConfirmed)});
        else if (hasLeft && receivedAs<AppendEntriesReply>(at, leader, peer, confirms))
            counted.push_back({peer, at});
    });
    std::ranges::stable_sort(counted, {}, &Counted::since);
    NodeSet peers;
    for (const Counted &one : counted)
        peers.insert(one.peer);
    // Its own copy counts once it is saved; it came too late where the others were enough. In an act many
    // may have been heard at once.
    const bool countsItself =
        members.allVoters().contains(leader)
        && (!isMajorityOf(members, peers) || m_past.moment(at).marks.contains(Mark::Act));
    NodeSet copies = countsItself ? only(leader) : NodeSet();
    std::size_t needed = 0;
    while (needed < counted.size() && !isMajorityOf(members, copies))
        copies.insert(counted[needed++].peer);
    counted.resize(needed);

    std::vector<std::string> holders;
    if (countsItself)
        holders.push_back(phrase("Why", "itself"));
    (copies & peers).forEach([&](NodeId peer) { holders.push_back(name(peer)); });
    const bool isOwn = now.log.isForgotten(last) || now.log.termAt(last) == term;
    const Phrase verdict =
        !isMajorityOf(members, copies)
            ? phrase("Why", "%1 committed entry %3 although it is on %4 servers only, not a "
                            "majority: %2. This breaks a rule")
        : !isOwn ? phrase("Why", "%1 committed entry %3, which is on a majority (%4 servers: %2), "
                                 "although it is not of the current term %5. This breaks a rule")
                 : phrase("Why", "%1 committed entry %3: it is of the current term %5 and on a "
                                 "majority, %4 servers (%2)");
    std::string text = verdict.arg(name(leader), listWords(holders), numeral(last),
                                   talliesWords(talliesOf(members, copies)), numeral(term));
    if (index < last && !now.log.isForgotten(index) && now.log.termAt(index) != term)
        text = phrase("Why", "%1. Entry %2 of the earlier term %3 is committed with it")
                   .arg(text, numeral(index), numeral(now.log.termAt(index)));
    else if (index < last)
        text = phrase("Why", "%1. The earlier entry %2 is committed with it")
                   .arg(text, numeral(index));
    (copies & peers).forEach([&](NodeId peer) {
        if (const ServerView *holder = m_past.view(at).server(peer); holder && !holder->up)
            text = phrase("Why", "%1. %2 was down by then, but its confirmation still counts")
                       .arg(text, name(peer));
    });
    const std::size_t step = add(at, leader, text, "§5.3, §5.4.2", leadsTo);
    for (auto one = counted.rbegin(); one != counted.rend() && !full(); ++one)
        acknowledged(one->since, leader, one->peer, last, step);
    if (isOwn)
        originOf(at, leader, last, step);
}

/// "If leaderCommit > commitIndex, set commitIndex = min(leaderCommit, index of last new entry)"
/// (Figure 2, AppendEntries, §5.3).
void WhyTeller::committedByWord(At at, NodeId follower, Index index, std::size_t leadsTo)
{
    const auto word =
        receivedAs<AppendEntries>(at, follower, std::nullopt, [index](const AppendEntries &append) {
            return append.leaderCommit >= index;
        });
    if (!word && handled(at, receivedAs<InstallSnapshot>(at, follower), leadsTo))
        return;
    if (!word) {
        add(at, follower,
            phrase("Why", "%1 learned from its leader that entry %2 is committed")
                .arg(name(follower), numeral(index)),
            "§5.3", leadsTo);
        return;
    }
    const auto &append = std::get<AppendEntries>(word->message->body);
    const Index lastNew = append.prevLogIndex.plus(append.entries.size());
    const NodeId leader = word->message->from;
    const std::size_t step =
        add(at, follower,
            phrase("Why", "%1 received leaderCommit %3 from %2, and its log matches up to entry "
                          "%4. So it set commitIndex to the smaller value, %5")
                .arg(name(follower), name(leader), numeral(append.leaderCommit), numeral(lastNew),
                     numeral(std::min(append.leaderCommit, lastNew))),
            "§5.3", leadsTo, {word->id});
    if (const auto sent = sentBefore(at, *word); sent && !full())
        committed(*sent, leader, index, step);
}

/// "A log entry is committed once the leader that created the entry has replicated it on a majority
/// of the servers" (§5.3): one of those who told so.
void WhyTeller::acknowledged(At at, NodeId leader, NodeId peer, Index upTo, std::size_t leadsTo)
{
    const auto confirms = [upTo](const AppendEntriesReply &reply) {
        return reply.success && reply.matchIndex >= upTo;
    };
    if (!handled(at, receivedAs<AppendEntriesReply>(at, leader, peer, confirms), leadsTo))
        add(at, leader,
            phrase("Why", "%1 replied to %2 that its log matches up to entry %3")
                .arg(name(peer), name(leader), numeral(upTo)),
            "§5.3", leadsTo);
}

/// How an entry of the leader's own term came into its log.
void WhyTeller::originOf(At at, NodeId leader, Index index, std::size_t leadsTo)
{
    // A snapshot may have replaced the entry as soon as it was committed.
    const bool isThere = after(at, leader).log.has(index);
    if (!isThere && !before(at, leader).log.has(index))
        return;
    const ServerView &now = isThere ? after(at, leader) : before(at, leader);
    const Term term = after(at, leader).status.currentTerm;
    const At since = m_past.since(at, [&](const ClusterView &view) {
        const ServerView &then = serverIn(view, leader);
        return then.status.currentTerm == term
               && (then.log.termAt(index) == term || index < then.log.firstIndex());
    });
    const Entry &entry = now.log.at(index);
    const std::string command = commandWords(entry.command);
    if (since == m_past.first()) {
        add(since, leader,
            phrase("Why", "Entry %1 was already in the log of %2 when the recording began")
                .arg(numeral(index), name(leader)),
            "", leadsTo);
        return;
    }
    if (const auto request = received(since, leader, [&](const Message &message) {
            const auto *asked = std::get_if<ClientRequest>(&message.body);
            return asked && asked->command && entry.command
                   && asked->command->text == entry.command->text;
        })) {
        add(since, leader,
            phrase("Why", "%3, the leader of term %4, received the command %2 from %1 and appended "
                          "it to its log as entry %5")
                .arg(name(request->message->from), command, name(leader), numeral(term),
                     numeral(index)),
            "§5.3", leadsTo, {request->id});
        return;
    }
    if (before(since, leader).status.role != Role::Leader && !entry.command) {
        const std::size_t step =
            add(since, leader,
                phrase("Why", "%1, the new leader of term %2, appended a no-op as entry %3. A "
                              "leader can only count replicas for entries of its own term")
                    .arg(name(leader), numeral(term), numeral(index)),
                "§8", leadsTo);
        elected(since, leader, step);
        return;
    }
    if (!entry.command || entry.configuration()) {
        add(since, leader,
            phrase("Why", "%2, the leader of term %3, appended %1 as entry %4")
                .arg(entryNoun(entry), name(leader), numeral(term), numeral(index)),
            entry.configuration() ? "§6" : "§8", leadsTo);
        return;
    }
    add(since, leader,
        phrase("Why",
               "%2, the leader of term %3, received %1 and appended it to its log as entry %4")
            .arg(command, name(leader), numeral(term), numeral(index)),
        "§5.3", leadsTo);
}

} // namespace flotilla
