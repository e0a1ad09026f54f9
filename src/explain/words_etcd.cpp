#include "explain/words.h"

#include "model/action.h"
#include "model/raft_facts.h"
#include "model/text/phrases.h"

namespace flotilla {

void Words::rememberEtcdVoters(const Event &event)
{
    if (const auto *propose = std::get_if<what::Propose>(&event.body)) {
        m_proposedVoters.erase(m_proposedVoters.lower_bound(propose->index),
                               m_proposedVoters.end());
        if (const auto members = propose->entry.configuration())
            m_proposedVoters[propose->index] = members->voters;
    }
    while (m_now != nullptr && !m_proposedVoters.empty()
           && m_proposedVoters.begin()->first <= m_now->commitIndex)
        m_voters = m_proposedVoters.extract(m_proposedVoters.begin()).mapped();
}

bool Words::sayOfEtcd(const Event &event, Line &said)
{
    const auto tell = [&](FeedKind kind, std::string text) {
        said = Said{kind, std::move(text)};
        return true;
    };
    const auto ofSend = [&](const what::Send &send) {
        const auto *request = std::get_if<ClientRequest>(&send.message->body);
        if (request == nullptr || !m_node.isServer())
            return false;
        const std::string &to = name(send.message->to);
        return tell(
            FeedKind::Client,
            isReadIndex(*send.message)
                ? phrase("Words", "asks %1 for its commit index, to answer a read").arg(to)
                : phrase("Words", "forwards %1 to %2").arg(commandWords(request->command), to));
    };
    const auto ofReceive = [&](const what::Receive &receive) {
        const Message &message = *receive.message;
        const auto *reply = std::get_if<ClientReply>(&message.body);
        if (reply != nullptr && isReadIndex(message))
            return tell(FeedKind::Client,
                        phrase("Words", "learns from %1 that the read needs all entries up to %2")
                            .arg(name(message.from), reply->value));
        const auto *vote = std::get_if<RequestVoteReply>(&message.body);
        if (vote != nullptr && vote->voteGranted && !m_now->votesGranted.contains(message.from))
            return true; // A granted but uncounted vote, such as a late one, gets no line.
        const auto *append = std::get_if<AppendEntries>(&message.body);
        const bool fits =
            receive.verdict == Verdict::Appended || receive.verdict == Verdict::Replaced;
        if (append != nullptr && fits && m_now->lastLogIndex == m_before->lastLogIndex
            && m_now->lastLogTerm == m_before->lastLogTerm)
            return tell(FeedKind::Replication,
                        phrase("Words", "answers AppendEntries from %1, but stores no entry")
                            .arg(name(message.from)));
        // A received client request gets no line; the following events show how it is handled.
        return std::holds_alternative<ClientRequest>(message.body);
    };
    const auto ofReturn = [&](const what::Return &answer) {
        if (answer.outcome == Outcome::Ok || answer.value.empty())
            return false;
        return tell(FeedKind::Client, (answer.outcome == Outcome::Fail
                                           ? phrase("Words", "learns that %1 failed: %2")
                                           : phrase("Words", "does not know the result of %1: %2"))
                                          .arg(commandWords(answer.command), answer.value));
    };
    // A remark that begins with a member's name is attributed to that member.
    const auto ofRemark = [&](const what::Remark &remark) {
        const std::size_t blank = remark.text.find(' ');
        const auto about = m_names->find(remark.text.substr(0, blank));
        if (!about || !about->isServer() || blank == std::string::npos)
            return false;
        m_node = *about;
        m_before = &m_known[m_node.value].status;
        return tell(FeedKind::Fault, remark.text.substr(blank + 1));
    };
    // A `create` action gets no line in the event list. The action starts no etcd process, and the
    // what::Create event that it causes has its own line.
    const auto ofAct = [](const what::Act &act) { return act.text.starts_with("create "); };
    // If fewer votes than a majority were observed, announce the new leader without a vote count.
    // Otherwise return false, so that the usual line with the count is used.
    const auto ofLeader = [&](const what::BecomeLeader &) {
        return m_known[m_node.value].votesGranted.size() < majorityOf(m_voters.size())
               && tell(
                   FeedKind::Election,
                   phrase("Words", "becomes leader of term %1").arg(numeral(m_now->currentTerm)));
    };
    const auto ofCreate = [&](const what::Create &) {
        return tell(FeedKind::Network, phrase("Words", "is new, and has not started yet"));
    };
    const auto ofRestart = [&](const what::Restart &) {
        return m_now->lastLogIndex == Index{}
               && tell(FeedKind::Network, phrase("Words", "starts without data"));
    };
    // Say "is down", because the member may have been killed or may have exited on its own.
    const auto ofCrash = [&](const what::Crash &) {
        return tell(FeedKind::Fault, phrase("Words", "is down"));
    };
    const auto ofStatus = [&](const what::Persisted &) {
        return tell(FeedKind::Confirmation,
                    phrase("Words", "reports term %1 and commitIndex %2 in its status")
                        .arg(numeral(m_now->currentTerm), numeral(m_now->commitIndex)));
    };
    rememberEtcdVoters(event);
    return std::visit(Overload{ofSend, ofReceive, ofReturn, ofRemark, ofAct, ofLeader, ofCreate,
                               ofRestart, ofCrash, ofStatus, [](const auto &) { return false; }},
                      static_cast<const AnyEvent &>(event.body));
}

} // namespace flotilla
