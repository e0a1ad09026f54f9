#include "explain/why/why_teller.h"
#include "model/text/phrases.h"

namespace flotilla {

std::string WhyTeller::entriesWords(Index first, Index last) const
{
    return first == last ? phrase("Why", "entry %1").arg(numeral(first))
                         : phrase("Why", "entries %1 to %2").arg(numeral(first), numeral(last));
}

/// "Reply false if term < currentTerm (§5.1). Reply false if log doesn't contain an entry at
/// prevLogIndex whose term matches prevLogTerm (§5.3)" (Figure 2, AppendEntries).
void WhyTeller::handled(At at, const Passage &passage, const AppendEntries &request,
                        std::size_t leadsTo)
{
    const ServerView &was = before(at, passage.message->to);
    const bool stale = passage.message->term < was.status.currentTerm;
    if (stale || verdictOnAppend(request, was.log) != Verdict::Plain)
        refused(at, passage, request, leadsTo);
    else
        appended(at, passage, request, leadsTo);
}

void WhyTeller::refused(At at, const Passage &passage, const AppendEntries &request,
                        std::size_t leadsTo)
{
    const Message &message = *passage.message;
    const NodeId follower = message.to;
    const ServerView &was = before(at, follower);
    const std::string &who = name(follower);
    const std::string &leader = name(message.from);
    if (message.term < was.status.currentTerm) {
        const std::size_t step = add(
            at, follower,
            phrase("Why",
                   "%1 rejected AppendEntries from %2: its term %3 is older than the term %4 of %1")
                .arg(who, leader, numeral(message.term), numeral(was.status.currentTerm)),
            "§5.1", leadsTo, {passage.id});
        inTerm(at - 1, follower, step);
        return;
    }
    const std::string prev = numeral(request.prevLogIndex);
    const std::string prevTerm = numeral(request.prevLogTerm);
    const bool isShort = request.prevLogIndex > was.log.lastIndex();
    std::string text;
    if (isShort) {
        text = phrase("Why", "%1 rejected AppendEntries from %2: prevLogIndex is %3, but the log "
                             "of %1 ends at entry %4")
                   .arg(who, leader, prev, numeral(was.log.lastIndex()));
    } else {
        const Index first = was.log.firstIndexOfTermAt(request.prevLogIndex);
        const Term own = was.log.termAt(request.prevLogIndex);
        text = phrase("Why", "%1 rejected AppendEntries from %2: entry %3 (prevLogIndex) has term "
                             "%4, not %5 (prevLogTerm). The first entry of term %4 is entry %6")
                   .arg(who, leader, prev, numeral(own), prevTerm, numeral(first));
    }
    const std::size_t step = add(at, follower, text, "§5.3", leadsTo, {passage.id});
    sent(at, passage, request, step);
}

/// "If an existing entry conflicts with a new one, delete the existing entry and all that follow
/// it. Append any new entries not already in the log" (Figure 2, AppendEntries).
void WhyTeller::appended(At at, const Passage &passage, const AppendEntries &request,
                         std::size_t leadsTo)
{
    const Message &message = *passage.message;
    const NodeId follower = message.to;
    const ServerView &was = before(at, follower);
    const std::string &who = name(follower);
    const std::string &leader = name(message.from);
    const Index prev = request.prevLogIndex;
    const Index last = prev.plus(request.entries.size());
    std::size_t known = 0;
    while (known < request.entries.size()
           && (prev.plus(known + 1) < was.log.firstIndex()
               || (was.log.has(prev.plus(known + 1))
                   && was.log.termAt(prev.plus(known + 1)) == request.entries[known].term)))
        ++known;
    const Index next = prev.plus(known + 1);

    const std::string agrees =
        prev.value == 0
            ? phrase("Why", "prevLogIndex is 0, which always matches")
            : phrase("Why", "Entry %2 (prevLogIndex) of %1 has term %3 (prevLogTerm), as on %4")
                  .arg(who, numeral(prev), numeral(request.prevLogTerm), leader);
    std::string text;
    if (request.entries.empty()) {
        text = phrase("Why", "%1. So the log of %2 matches the log of %3 up to there")
                   .arg(agrees, who, leader);
    } else if (known == request.entries.size()) {
        text = phrase("Why", "%1. It already had the entries up to %2, so nothing changed")
                   .arg(agrees, numeral(last));
    } else if (was.log.has(next)) {
        text = phrase("Why", "%1. But entry %2 had term %3, not %4. So it deleted this entry and "
                             "all later ones, and appended %5")
                   .arg(agrees, numeral(next), numeral(was.log.termAt(next)),
                        numeral(request.entries[known].term), entriesWords(next, last));
    } else {
        text = phrase("Why", "%1. So it appended %2").arg(agrees, entriesWords(next, last));
        if (prev.value == 0)
            text =
                phrase("Why", "%1. So %2 appended %3").arg(agrees, who, entriesWords(next, last));
    }
    const std::size_t step = add(at, follower, text, "§5.3", leadsTo, {passage.id});
    sent(at, passage, request, step);
}

/// "If successful: update nextIndex and matchIndex for follower. If AppendEntries fails because of
/// log inconsistency: decrement nextIndex and retry" (Figure 2, Leaders, §5.3).
void WhyTeller::handled(At at, const Passage &passage, const AppendEntriesReply &reply,
                        std::size_t leadsTo)
{
    const Message &message = *passage.message;
    const NodeId leader = message.to;
    const NodeId peer = message.from;
    const Status &was = before(at, leader).status;
    const Status &now = after(at, leader).status;
    const std::string &who = name(leader);
    std::string text;
    const char *section = "§5.3";
    if (message.term > now.currentTerm) {
        section = "§6";
        text = phrase("Why", "%1 ignored the reply from %2, which is no member any more")
                   .arg(who, name(peer));
    } else if (message.term > was.currentTerm) {
        section = "§5.1";
        text = phrase("Why", "%1 received term %3 from %2, newer than its own term %4. So it "
                             "became a follower in term %3")
                   .arg(who, name(peer), numeral(message.term), numeral(was.currentTerm));
    } else if (was.role != Role::Leader || message.term < was.currentTerm) {
        text = phrase("Why", "%1 ignored the reply from %2: it is no longer the leader of term %3")
                   .arg(who, name(peer), numeral(message.term));
    } else if (reply.success) {
        text = phrase("Why", "%1 replied to %2: its log matches up to entry %3 (matchIndex)")
                   .arg(name(peer), who, numeral(reply.matchIndex));
    } else if (now.nextIndex[peer.value] >= was.nextIndex[peer.value]) {
        text = phrase("Why", "%1 was rejected by %2, whose nextIndex is %3 now")
                   .arg(who, name(peer), numeral(now.nextIndex[peer.value]));
    } else {
        text = phrase("Why", "%1 was rejected by %2 and reduced nextIndex from %3 to %4, to "
                             "find the last matching entry")
                   .arg(who, name(peer), numeral(was.nextIndex[peer.value]),
                        numeral(now.nextIndex[peer.value]));
    }
    const std::size_t step = add(at, leader, text, section, leadsTo, {passage.id});
    const auto answered = sentBefore(at, passage);
    if (answered && !full() && !waitedForSave(*answered, passage, step))
        handled(*answered, receivedAs<AppendEntries>(*answered, peer, leader), step);
}

/// What made the leader send just that: a client's command, an answer, a heartbeat that was due.
void WhyTeller::sent(At at, const Passage &passage, const AppendEntries &request,
                     std::size_t leadsTo)
{
    const auto left = sentBefore(at, passage);
    if (!left || full())
        return;
    const NodeId leader = passage.message->from;
    const NodeId peer = passage.message->to;
    const Index next = request.prevLogIndex.next();
    const ServerView &then = after(*left, leader);
    const ServerView &was = before(*left, leader);
    if (then.status.role != Role::Leader)
        return; // made up: no rule says why
    const std::string &who = name(leader);
    if (was.status.role != Role::Leader) {
        const std::size_t step =
            add(*left, leader,
                phrase("Why", "%1 had just become leader of term %2. So it sent AppendEntries to "
                              "all servers, starting after its last entry (nextIndex %3)")
                    .arg(who, numeral(then.status.currentTerm), numeral(next)),
                "§5.2, §5.3", leadsTo, {passage.id});
        elected(*left, leader, step);
        return;
    }
    const Index last = request.prevLogIndex.plus(request.entries.size());
    const bool isNew = then.log.lastIndex() > was.log.lastIndex() && !request.entries.empty();
    const auto refusedNow = receivedAs<AppendEntriesReply>(
        *left, leader, peer, std::not_fn(&AppendEntriesReply::success));
    std::size_t step = leadsTo;
    if (!isNew && !refusedNow) // else its step is the next one
        step =
            add(*left, leader,
                request.entries.empty()
                    ? phrase("Why", "As leader of term %1, %2 sent a heartbeat to %3 with "
                                    "prevLogIndex %4 and prevLogTerm %5")
                          .arg(numeral(then.status.currentTerm), who, name(peer),
                               numeral(request.prevLogIndex), numeral(request.prevLogTerm))
                    : phrase("Why",
                             "%1, the leader of term %2, sent %3 the entries from nextIndex on: %4")
                          .arg(who, numeral(then.status.currentTerm), name(peer),
                               entriesWords(next, last)),
                request.entries.empty() ? "§5.2" : "§5.3", leadsTo, {passage.id});
    else
        m_steps[leadsTo].messages.push_back(passage.id);
    if (then.status.matchIndex[peer.value] == Index{})
        backedUp(*left, leader, peer, next, step);
}

/// nextIndex only falls until a follower's log is found to fit, so who holds it down is the last no.
void WhyTeller::backedUp(At at, NodeId leader, NodeId peer, Index next, std::size_t leadsTo)
{
    const Term term = after(at, leader).status.currentTerm;
    if (after(at, leader).status.nextIndex[peer.value] > next || full())
        return;
    const At since = m_past.since(at, [&](const ClusterView &view) {
        const Status &then = serverIn(view, leader).status;
        return then.role == Role::Leader && then.currentTerm == term
               && then.nextIndex[peer.value] <= next;
    });
    if (since == m_past.first() || before(since, leader).status.role != Role::Leader)
        return; // as it began to lead: nobody had said no
    const auto answer = receivedAs<AppendEntriesReply>(since, leader, peer,
                                                       std::not_fn(&AppendEntriesReply::success));
    if (handled(since, answer, leadsTo))
        return;
    if (!m_past.moment(since).marks.contains(Mark::Act))
        return; // it had only just become a member
    // An action sent and delivered that answer in itself; what was refused stands there still.
    const std::size_t step = add(
        since, leader,
        phrase("Why",
               "%1 was rejected by %2 and reduced nextIndex to %3, to find the last matching entry")
            .arg(name(leader), name(peer), numeral(next)),
        "§5.3", leadsTo);
    handled(since, receivedAs<AppendEntries>(since, peer, leader), step);
}

} // namespace flotilla
