#include "explain/term_starter.h"

#include "model/past.h"

#include <algorithm>
#include <vector>

namespace flotilla {

std::optional<NodeId> termStarterOf(const Timeline &timeline, std::uint64_t moment, NodeId server,
                                    Term term)
{
    if (!timeline.traits().showsFields || moment < timeline.first())
        return std::nullopt;
    Past past(timeline);
    const auto hasReachedTerm = [&](const ClusterView &view) {
        return view.server(server) != nullptr && view.server(server)->status.currentTerm >= term;
    };
    // The sender of a made-up message may never have reached the term.
    for (NodeSet visited; !visited.contains(server) && hasReachedTerm(past.view(moment));) {
        visited.insert(server);
        moment = past.since(moment, hasReachedTerm);
        const Status &status = past.server(moment, server)->status;
        if (status.currentTerm == term && status.votedFor == server)
            return server;
        const std::vector<Passage> ended = past.endedIn(moment);
        const auto carrier = std::ranges::find_if(ended, [&](const Passage &one) {
            return one.fate == Fate::Arrived && one.message->to == server
                   && one.message->from.isServer() && one.message->term == term;
        });
        if (carrier == ended.end())
            break;
        server = carrier->message->from;
    }
    return std::nullopt;
}

} // namespace flotilla
