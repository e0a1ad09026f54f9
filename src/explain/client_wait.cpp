#include "explain/client_wait.h"

#include "model/text/phrases.h"
#include "model/working_leader.h"

namespace flotilla {

namespace {

std::optional<ClientWait> waitOfClient(const ClusterView &view, const ClientView &client,
                                       ServerOptions options)
{
    const ClientStatus &status = client.status;
    const ServerView *asked = view.server(status.server);
    if (!status.open || asked == nullptr || client.timer.due.isNever())
        return std::nullopt;
    const std::string waits = phrase("Headline", "%1 waits for its timer.").arg(client.name);
    if (!asked->up)
        return ClientWait{waits,
                          phrase("Headline", "It asked %1, and does not know that %1 is down. "
                                             "When the timer expires, it tries another server.")
                              .arg(asked->name)};
    for (const MessageView &flying : view.inFlight) {
        const Message &message = *flying.message;
        const auto *reply = std::get_if<ClientReply>(&message.body);
        const bool isCurrent = flying.sent >= client.timer.set;
        if (reply != nullptr && isCurrent && message.to == client.id && message.from == asked->id) {
            const ServerView *leader = view.server(reply->leader.value_or(NodeId{}));
            if (reply->outcome != Outcome::Redirect || leader == nullptr || leader == asked)
                return std::nullopt;
            return ClientWait{phrase("Headline", "%1 redirects %2 to %3.")
                                  .arg(asked->name, client.name, leader->name),
                              phrase("Headline", "Only a leader takes commands.")};
        }
        if (isCurrent && message.from == client.id) {
            if (!status.unknown || status.redirectedFrom)
                return std::nullopt;
            return ClientWait{
                phrase("Headline", "%1 tries %2.").arg(client.name, asked->name),
                phrase("Headline", "It has had no answer, so it sends its command again.")};
        }
    }
    if (status.redirectedFrom == asked->id)
        return ClientWait{waits, phrase("Headline", "%1 could not name a leader. When the timer "
                                                    "expires, the client tries another server.")
                                     .arg(asked->name)};
    if (asked->status.role != Role::Leader || !canAct(*asked, options)
        || !carriesMessages(view.links, client.id, asked->id))
        return ClientWait{waits,
                          phrase("Headline", "%1 has not answered. When the timer expires, the "
                                             "client tries another server.")
                              .arg(asked->name)};
    return std::nullopt;
}

} // namespace

std::optional<ClientWait> firstClientWaitOf(const ClusterView &view, ServerOptions options)
{
    for (const ClientView &client : view.clients)
        if (auto wait = waitOfClient(view, client, options))
            return wait;
    return std::nullopt;
}

} // namespace flotilla
