#include "core/key_value.h"
#include "explain/message_words.h"
#include "explain/why/why_teller.h"
#include "model/text/phrases.h"

#include <algorithm>

namespace flotilla {

namespace {

/// Returns the index of a server's last entry that fits; 0: there is none.
template <typename Fits>
Index lastEntry(const ServerView &server, Fits fits)
{
    Index at = server.log.lastIndex();
    while (server.log.has(at) && !fits(server.log.at(at)))
        at = at.previous();
    return server.log.has(at) ? at : Index{};
}

} // namespace

void WhyTeller::tell(std::uint64_t moment, const why::Letter &subject)
{
    At at = moment;
    if (m_past.view(moment).message(subject.id)) {
        const auto end = m_past.until(
            moment, [&](const ClusterView &view) { return view.message(subject.id) != nullptr; });
        if (!end) {
            const MessageView &message = *m_past.view(moment).message(subject.id);
            Passage passage;
            passage.id = message.id;
            passage.message = message.message;
            sent(moment + 1, passage, kNone);
            if (const NodeId to = message.message->to;
                !m_steps.empty() && serverIn(m_past.view(moment), to).isBlocked())
                saving(moment, to, 0);
            return;
        }
        at = *end;
    }
    for (const Passage &passage : m_past.endedIn(at)) {
        if (passage.id != subject.id)
            continue;
        if (passage.fate == Fate::Lost)
            lost(at, passage, kNone);
        else
            handled(at, passage, kNone);
    }
}

/// Its last answer; of an open command, why it asks whom it asks.
void WhyTeller::tell(std::uint64_t moment, const why::Client &subject)
{
    const ClientView *now = m_past.view(moment).client(subject.client);
    if (!now || now->status.op == 0)
        return;
    const ClientStatus status = now->status;
    const At since = m_past.since(moment, [&](const ClusterView &view) {
        const ClientView *then = view.client(subject.client);
        return then && then->status.op == status.op && then->status.open == status.open
               && then->status.server == status.server && then->status.answered == status.answered;
    });
    if (since == m_past.first())
        return;
    if (const auto reply = receivedAs<ClientReply>(since, subject.client)) {
        const auto &body = std::get<ClientReply>(reply->message->body);
        std::size_t step = kNone;
        if (status.open && body.op == status.op && body.leader && *body.leader != status.server)
            step = add(since, subject.client,
                       phrase("Why", "%1 had asked %3 in vain, so it sent its command to %2 first")
                           .arg(name(subject.client), name(status.server), name(*body.leader)),
                       "§8", kNone);
        handled(since, *reply, body, step);
        return;
    }
    if (!status.open)
        return;
    const ClientStatus before = m_past.view(since - 1).client(subject.client)->status;
    const bool wasPausing = before.open && before.redirectedFrom == before.server;
    const Phrase why =
        !m_past.moment(since).marks.contains(Mark::Timer) || forwardsRequests(since)
            ? phrase("Why", "%1 sent its command to %2, the server it knows")
        : wasPausing
            ? phrase("Why",
                     "%3 knew no leader. So %1 waited and sent its command to the next server, %2")
            : phrase("Why",
                     "%1 received no reply in time, so it sent its command to the next server, %2");
    add(since, subject.client,
        why.arg(name(subject.client), name(status.server), name(before.server)), "§8", kNone);
}

/// "If the client's first choice is not the leader, that server will reject the client's request
/// and supply information about the most recent leader it has heard from" (§8).
void WhyTeller::handled(At at, const Passage &passage, const ClientRequest &request,
                        std::size_t leadsTo)
{
    if (forwardsRequests(at))
        return requestOfEtcd(at, passage, leadsTo);
    const NodeId server = passage.message->to;
    const NodeId client = passage.message->from;
    const ServerView &was = before(at, server);
    const ServerView &now = after(at, server);
    const std::string &who = name(server);
    const std::string command = commandWords(request.command);
    if (was.status.role != Role::Leader) {
        // A server that may not stand stops naming a leader that has long been silent.
        const ClusterView &view = m_past.view(at);
        const bool namesNone = std::ranges::any_of(view.inFlight, [&](const MessageView &one) {
            const auto *reply = std::get_if<ClientReply>(&one.message->body);
            return reply != nullptr && !reply->leader && one.sent == view.now
                   && one.message->from == server && one.message->to == client;
        });
        const std::string text =
            was.leader && !namesNone
                ? phrase("Why", "%1 is not the leader, so it redirected %2 to %3, which it follows "
                                "in term %4")
                      .arg(who, name(client), name(*was.leader), numeral(was.status.currentTerm))
                : phrase("Why", "%1 is not the leader and knows no leader of term %2, "
                                "so it rejected the command of %3")
                      .arg(who, numeral(was.status.currentTerm), name(client));
        const std::size_t step = add(at, server, text, "§8", leadsTo, {passage.id});
        if (at > m_past.first())
            follows(at - 1, server, step);
        return;
    }
    if (now.log.lastIndex() > was.log.lastIndex()) {
        add(at, server,
            phrase("Why", "%3, the leader of term %4, received the command %2 from %1 and appended "
                          "it to its log as entry %5")
                .arg(name(client), command, who, numeral(now.status.currentTerm),
                     numeral(was.log.lastIndex().next())),
            "§5.3", leadsTo, {passage.id});
        return;
    }
    const auto isIt = [&](const Entry &entry) {
        return entry.fromClient() && request.command
               && entry.command->client == request.command->client
               && entry.command->op == request.command->op;
    };
    const bool isInLog = lastEntry(was, isIt) > Index{};
    const auto call = request.command ? callIn(request.command->text) : std::nullopt;
    const bool isRead = call && call->kind == Call::Kind::Get;
    const Phrase text =
        isInLog
            ? phrase("Why", "%1 already had the command %3 from %2, so it did not append it again")
        : isRead
            ? phrase("Why",
                     "%1 received the read %3 from %2. It needs no entry in the log: the leader "
                     "answers it as soon as it is sure that it still leads and has applied what "
                     "was committed by then")
            : phrase("Why", "%1 was handing its leadership over, so it did not take the command %3 "
                            "of %2");
    add(at, server, text.arg(who, name(client), command), isInLog || isRead ? "§8" : "", leadsTo,
        {passage.id});
}

void WhyTeller::handled(At at, const Passage &passage, const ClientReply &reply,
                        std::size_t leadsTo)
{
    if (forwardsRequests(at))
        return requestOfEtcd(at, passage, leadsTo);
    const Message &message = *passage.message;
    const NodeId server = message.from;
    const std::string &who = name(message.to);
    const auto answered = sentBefore(at, passage);
    if (reply.outcome == Outcome::Redirect) {
        const std::size_t step =
            add(at, message.to,
                reply.leader
                    ? phrase("Why", "%2 redirected %1 to %3, the leader it knows")
                          .arg(who, name(server), name(*reply.leader))
                    : phrase("Why", "%2 knew no leader, so %1 waits and then tries another server")
                          .arg(who, name(server)),
                "§8", leadsTo, {passage.id});
        const auto request =
            answered ? received(*answered, server,
                                [&](const Message &asked) { return asked.from == message.to; })
                     : std::nullopt;
        if (request && std::holds_alternative<ClientRequest>(request->message->body))
            handled(*answered, request, step);
        return;
    }
    const auto isIt = [&](const Entry &entry) {
        return entry.fromClient() && entry.command->client == who && entry.command->op == reply.op;
    };
    const Index entry = answered ? lastEntry(after(*answered, server), isIt) : Index{};
    if (answered && entry == Index{} && readWithoutEntry(*answered, passage, reply, leadsTo))
        return;
    const std::size_t step = add(
        at, message.to,
        entry == Index{}
            ? phrase("Why", "%1 received the reply from %2: its command is done")
                  .arg(who, name(server))
            : phrase(
                  "Why",
                  "%1 received the reply from %2: its command is committed and applied as entry %3")
                  .arg(who, name(server), numeral(entry)),
        "§8", leadsTo, {passage.id});
    if (entry > Index{} && after(*answered, server).status.commitIndex >= entry)
        committed(*answered, server, entry, step);
}

/// Of a get that went by index or by lease. Returns false if the command was no get.
bool WhyTeller::readWithoutEntry(At answered, const Passage &passage, const ClientReply &reply,
                                 std::size_t leadsTo)
{
    const NodeId client = passage.message->to;
    const NodeId server = passage.message->from;
    const ClientView *asks = m_past.view(answered).client(client);
    const bool isOpen = asks && asks->status.open && asks->status.op == reply.op;
    const auto call = isOpen ? callIn(asks->command) : std::nullopt;
    if (!call || call->kind != Call::Kind::Get)
        return false;
    const std::string &who = name(server);
    const std::size_t step = add(passage.endMoment, client,
                                 phrase("Why", "%1 received the value of %3 from %2: %4")
                                     .arg(name(client), who, call->key, commandWords(reply.value)),
                                 "§8", leadsTo, {passage.id});
    const RaftOptions &options = m_past.timeline().options(answered)[server.value];
    const auto request = receivedAs<ClientRequest>(answered, server, client);
    const Phrase why =
        options.broken.contains(Rule::ConfirmRead) || options.broken.contains(Rule::ReadAfterCommit)
            ? phrase("Why",
                     "%1 answered without making sure that it still leads, because a rule is "
                     "off. The value may be old")
        : request ? phrase("Why", "%1 answered at once: its lease had not expired, so no other "
                                  "server could lead")
                  : phrase("Why", "%1 answered as soon as a majority had answered a heartbeat that "
                                  "it sent after the get arrived");
    add(answered, server, why.arg(who), "§8", step);
    return true;
}

/// Why a message that is still under way left its sender.
void WhyTeller::sent(At at, const Passage &passage, std::size_t leadsTo)
{
    const auto left = sentBefore(at, passage);
    if (!left)
        return;
    const Message &message = *passage.message;
    const NodeId from = message.from;
    if (forwardsRequests(*left)
        && (std::holds_alternative<ClientRequest>(message.body)
            || std::holds_alternative<ClientReply>(message.body)))
        return requestOfEtcd(*left, passage, leadsTo);
    if (from.isServer() && waitedForSave(*left, passage, leadsTo))
        return;
    const auto asked = [&](const Message &request) { return request.from == message.to; };
    std::visit(
        Overload{
            [&](const RequestVote &request) {
                if (request.preVote)
                    this->asked(*left, from, leadsTo);
                else
                    stood(*left, from, message.term, leadsTo);
            },
            [&](const TimeoutNow &) {
                add(*left, from,
                    phrase("Why",
                           "%1 hands its leadership over to %2, which has all its entries now")
                        .arg(name(from), name(message.to)),
                    "", leadsTo, {passage.id});
            },
            [&](const InstallSnapshot &chunk) { sent(at, passage, chunk, leadsTo); },
            [&](const AppendEntries &append) {
                const std::size_t step =
                    add(*left, from,
                        phrase("Why", "%1 sent this to %2 as the leader of term %3")
                            .arg(name(from), name(message.to), numeral(message.term)),
                        "§5.3", leadsTo, {passage.id});
                sent(at, passage, append, step);
            },
            [&](const ClientRequest &) {
                add(*left, from,
                    phrase("Why", "%1 sent its command to %2, which it considers the leader")
                        .arg(name(from), name(message.to)),
                    "§8", leadsTo, {passage.id});
            },
            [&](const ClientReply &reply) {
                const auto request = received(*left, from, asked);
                if (request && std::holds_alternative<ClientRequest>(request->message->body))
                    handled(*left, request, leadsTo);
                else if (reply.outcome == Outcome::Ok
                         && after(*left, from).status.commitIndex.value > 0)
                    committed(*left, from, after(*left, from).status.commitIndex, leadsTo);
            },
            [&](const auto &) { // an answer between servers
                handled(*left, received(*left, from, asked), leadsTo);
            },
        },
        message.body);
}

/// "Servers retry RPCs if they do not receive a response in a timely manner" (§5.1).
void WhyTeller::lost(At at, const Passage &passage, std::size_t leadsTo)
{
    const Message &message = *passage.message;
    const NodeId from = message.from;
    const NodeId to = message.to;
    const std::string noun = messageNoun(message);
    const ClusterView &view = m_past.view(at);
    const auto tell = [&](std::string text) {
        return add(at, from, std::move(text), "§5.1", leadsTo, {passage.id});
    };
    if (to.isServer() && view.server(to) && !view.server(to)->up) {
        const std::size_t step =
            tell(phrase("Why", "%1 → %3: %2 dropped, %3 is down").arg(name(from), noun, name(to)));
        down(at, to, step);
        return;
    }
    if (const MessageView *flying =
            at > m_past.first() ? m_past.view(at - 1).message(passage.id) : nullptr;
        flying && flying->doomed) {
        tell(phrase("Why", "%1 → %3: %2 dropped, %3 was down when it was sent")
                 .arg(name(from), noun, name(to)));
        return;
    }
    if (!view.links.isUp(from, to)) {
        const std::size_t step = tell(
            phrase("Why", "%1 → %3: %2 dropped, the link is cut").arg(name(from), noun, name(to)));
        const At since =
            m_past.since(at, [&](const ClusterView &then) { return !then.links.isUp(from, to); });
        add(since, from, phrase("Why", "The link from %1 to %2 was cut").arg(name(from), name(to)),
            "", step);
        return;
    }
    if (m_past.moment(at).marks.contains(Mark::Act)) {
        tell(phrase("Why", "%1 → %3: %2 dropped by you").arg(name(from), noun, name(to)));
        return;
    }
    tell((forwardsRequests(at) ? phrase("Why", "%1 → %3: %2 was lost or not answered")
                               : phrase("Why", "%1 → %3: %2 dropped, random loss"))
             .arg(name(from), noun, name(to)));
}

} // namespace flotilla
