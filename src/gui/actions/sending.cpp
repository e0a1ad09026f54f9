#include "gui/actions/sending.h"

#include "gui/base/words.h"

#include <algorithm>

namespace flotilla {

namespace {

bool isOutsideClient(const Snapshot &shown, const ClientView &client)
{
    return std::ranges::contains(shown.externalClientIds, client.id);
}

} // namespace

const ClientView *sendingClient(const Snapshot &shown, std::optional<NodeId> preferred)
{
    if (!shown.view)
        return nullptr;
    const ClientView *found = nullptr;
    for (const ClientView &client : shown.view->clients)
        if (!isOutsideClient(shown, client) && (found == nullptr || client.id == preferred))
            found = &client;
    return found;
}

bool takesCommands(const Snapshot &shown)
{
    if (!shown.view || !shown.can.takes(act::Submit{{}, "put x 1", {}}))
        return false;
    return sendingClient(shown) != nullptr
           || (shown.can.repeats && !shown.isLesson() && shown.view->clients.size() < kMaxClients);
}

std::vector<Action> sendingActions(const Snapshot &shown, const std::string &command,
                                   std::optional<NodeId> server, std::optional<NodeId> preferred)
{
    if (const ClientView *client = sendingClient(shown, preferred))
        return {act::Submit{client->id, command, server}};
    return {furtherClient(shown),
            act::Submit{Names::clientId(shown.view->clients.size()), command, server}};
}

Action furtherClient(const Snapshot &shown)
{
    auto number = std::ranges::count_if(shown.view->clients, [&](const ClientView &client) {
        return !isOutsideClient(shown, client);
    });
    std::string name;
    do {
        name = "C" + std::to_string(++number);
    } while (namesNow(*shown.view).find(name));
    return act::AddClient{name, std::nullopt, false};
}

} // namespace flotilla
