#pragma once

#include "core/options.h"
#include "core/status.h"
#include "model/ledger_row.h"
#include "model/link_table.h"
#include "model/names.h"

#include <string>
#include <vector>

namespace flotilla {

/// A server as a run begins.
struct ServerSetup {
    std::string name;
    RaftOptions options;
    PersistentState state;
    Preset preset;
    /// What it had saved can't be read: it begins down, and may have been in the state's term.
    bool isLost = false;
    /// Of a lost one: the state is what can still be read of its file.
    bool isDamaged = false;
};

struct ClientSetup {
    std::string name;
    NodeId at;            ///< the server that it tries first
    bool outside = false; ///< as act::AddClient has it
    bool isAtChosen = false; ///< the scenario names that server
    ClientOptions options = {};
};

/// Returns a client with the default options, which tries the first server first.
[[nodiscard]] inline ClientSetup usualClient(std::string name)
{
    return {std::move(name), Names::serverId(0)};
}

/// The initial state of a run; with the seed and the actions it determines every event.
struct RunSetup {
    std::vector<ServerSetup> servers;
    NodeSet voters;
    std::vector<ClientSetup> clients;
    RaftOptions options; ///< for servers that come later, and for the trace's header
    LinkTable links;
    std::uint64_t seed = 1;
    bool invariants = true; ///< safety is checked after every event
    std::vector<LedgerRow> ledger;

    [[nodiscard]] Names names() const;
    /// Adds voters with `options`, named S1, S2 and so on, until there are so many servers.
    void addVotersUpTo(std::size_t count);
};

} // namespace flotilla
