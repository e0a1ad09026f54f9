#pragma once

#include "core/client_status.h"
#include "core/status.h"
#include "model/timeline_flights.h"
#include "model/view.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <tuple>
#include <utility>
#include <vector>

namespace flotilla::timeline {

// A ClusterView as the timeline folds it: small, and with names for what is kept elsewhere. The
// members that a view has too are named as there.

/// status.lastLogTerm is not kept up to date; the log has it.
struct ServerState : ServerVariables {
    std::uint32_t line = 0; ///< of LogHistory
};

struct ClientState {
    ClientStatus status;
    TimerView timer;               ///< without one, `set` is that of the last one
    std::uint32_t command = 0;     ///< the number of the open one, from 1; 0: none
    std::uint32_t lastCommand = 0; ///< the number of the one that was open at lastReply
    FlightState lastReply;         ///< the last message that arrived while a command was open
    Instant opened = Instant::never(); ///< when the last command was first sent; never: unknown
    Duration took;                     ///< as in ClientAnswer

    /// Records the times of a change from an earlier status to the current one.
    void noteTimes(const ClientStatus &old, Instant now)
    {
        if (status.answered != old.answered)
            took = old.open && status.answered == old.answered + 1 && !opened.isNever()
                       ? now - opened
                       : Duration{};
        if (status.op != old.op)
            opened = now;
    }
    /// Records a message that arrives. open: the client's command before it.
    void noteReply(const FlightState &reply, std::uint32_t open)
    {
        if (open == 0)
            return;
        lastCommand = open;
        lastReply = reply;
    }
};

/// ClientState::command of each client.
using OpenCommands = std::array<std::uint32_t, kMaxClients>;

struct State {
    Instant now;
    std::uint64_t seq = 0;
    std::uint32_t lastId = 0; ///< of messages
    std::uint32_t links = 0;  ///< which link table
    std::uint32_t ledgerRows = 0;
    std::uint8_t serverCount = 0;
    std::uint8_t clientCount = 0;
    std::array<ServerState, kMaxServers> servers;
    std::array<ClientState, kMaxClients> clients;
    Flights flights;
    /// The highest commitIndex that may be gone from the servers, and its line of LogHistory.
    Index committed;
    std::uint32_t committedLine = 0;

    /// Returns the highest commitIndex so far, and the line of the server that had it.
    [[nodiscard]] std::pair<Index, std::uint32_t> highestCommit() const;
    /// Call it before an action, since a crash resets a server's commitIndex.
    void noteCommitted() { std::tie(committed, committedLine) = highestCommit(); }
    /// Changes a server by a turn. With a rule off, that may remove entries that it has committed.
    template <typename Change>
    void takeTurn(ServerState &server, const Change &change)
    {
        const Index known = std::min(server.status.commitIndex, server.status.lastLogIndex);
        const std::uint32_t line = server.line;
        change();
        if (known > server.status.lastLogIndex && known > committed)
            std::tie(committed, committedLine) = std::pair(known, line);
    }
    [[nodiscard]] OpenCommands openCommands() const;
    /// Records a message that an action has delivered. open: the commands before that action.
    void noteReply(const FlightState &reply, const OpenCommands &open);
};

} // namespace flotilla::timeline
