#include "model/timeline_state.h"

#include <algorithm>

namespace flotilla::timeline {

std::pair<Index, std::uint32_t> State::highestCommit() const
{
    std::pair highest(committed, committedLine);
    for (std::size_t i = 0; i < serverCount; ++i) {
        const Status &status = servers[i].status;
        const Index known = std::min(status.commitIndex, status.lastLogIndex);
        if (known > highest.first && known >= status.firstLogIndex.previous())
            highest = {known, servers[i].line};
    }
    return highest;
}

OpenCommands State::openCommands() const
{
    OpenCommands open{};
    for (std::size_t i = 0; i < clientCount; ++i)
        open[i] = clients[i].command;
    return open;
}

void State::noteReply(const FlightState &reply, const OpenCommands &open)
{
    if (!reply.to.isClient())
        return;
    const std::size_t place = reply.to.clientPlace();
    clients[place].noteReply(reply, open[place]);
}

} // namespace flotilla::timeline
