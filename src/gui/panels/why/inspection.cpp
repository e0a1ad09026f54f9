#include "gui/panels/why/inspection.h"

namespace flotilla {

namespace {

Inspection inspectEndpoint(const Snapshot &snapshot, NodeId id)
{
    const ClusterView &view = *snapshot.view;
    if (const ServerView *server = view.server(id))
        return inspectionOf(snapshot, *server);
    const ClientView *client = view.client(id);
    return client ? inspectionOf(view, *client) : Inspection();
}

} // namespace

Inspection inspect(const Snapshot &snapshot, const Hit &what)
{
    if (!snapshot.view)
        return {};
    const ClusterView &view = *snapshot.view;
    return std::visit(
        Overload{
            [](std::monostate) { return Inspection(); },
            [&](NodeId id) { return inspectEndpoint(snapshot, id); },
            [&](const MessageHit &hit) {
                const MessageView *message = view.message(hit.id);
                return message ? inspectionOf(snapshot, *message) : Inspection();
            },
            [&](const LinkHit &link) { return inspectionOf(view, link); },
            [&](const EntryHit &entry) { return inspectEndpoint(snapshot, entry.server); },
        },
        what);
}

} // namespace flotilla
