#include "sim/engine_state.h"

#include "core/invariant.h"

#include <algorithm>

namespace flotilla {

namespace {

/// The first entry that a leader can write to the ledger: all before it is in a snapshot.
Index ledgerBegin(const RunSetup &setup)
{
    Index begin{1};
    for (const ServerSetup &server : setup.servers)
        begin = std::max(begin, server.state.log.firstIndex());
    return setup.ledger.empty() ? begin : std::min(begin, setup.ledger.front().index);
}

} // namespace

EngineState::EngineState(RunSetup begun)
    : setup(std::move(begun)), names(setup.names()), links(setup.links), schedule(setup.seed),
      ledger(setup.ledger, ledgerBegin(setup)), safety(setup.voters)
{
    FLOTILLA_INVARIANT(setup.servers.size() <= kMaxServers, "a cluster has at most 15 servers");
    for (const NodeId id : names.serverIds()) {
        const ServerSetup &server = setup.servers[id.value];
        ServerView view;
        view.id = id;
        view.name = server.name;
        view.log = server.state.log;
        if (server.isLost) {
            isLost.set(id.value);
            view.up = false;
            view.status.currentTerm = server.state.currentTerm;
            view.status.votedFor = server.state.votedFor;
            view.status.mirror(view.log);
        }
        servers.push_back(std::move(view));
        options.push_back(server.options);
        onDisk.push_back(server.state);
    }
    members = readMembers(servers, setup.voters);
    isReconfigured = std::ranges::any_of(
        servers, [](const ServerView &server) { return server.log.members().has_value(); });
    for (std::size_t i = 0; i < setup.clients.size(); ++i) {
        ClientView view;
        view.id = Names::clientId(i);
        view.name = setup.clients[i].name;
        view.status.server = setup.clients[i].at;
        clients.push_back(std::move(view));
        isOutside.set(i, setup.clients[i].outside);
        clientOptions[i] = setup.clients[i].options;
    }
    if (!setup.invariants)
        gaps.add({Unchecked::Cause::ChecksOff});
}

std::size_t EngineState::bytes() const
{
    constexpr std::size_t kBytesAnEntry = 40; // its hashes in the safety monitor
    const auto ownBytes = [](const auto &series, std::size_t each) { // its last block
        return series.size() % Recording::kBlockSize * each
               + series.size() / Recording::kBlockSize * sizeof(std::shared_ptr<void>);
    };
    std::size_t entries = ledger.size();
    for (const ServerView &server : servers)
        entries = std::max<std::size_t>(entries, server.log.count());
    // For each link: its last arrival in the schedule, and its counter.
    constexpr std::size_t kBytesOfLinks = kEndpoints * kEndpoints * (sizeof(Instant) + sizeof(LinkSequence));
    return sizeof *this + kBytesOfLinks + entries * kBytesAnEntry
           + safety.bytes() + linearizability.bytes()
           + ownBytes(recording, sizeof(RecordedAction))
           + ownBytes(ledger, sizeof(LedgerRow)) + schedule.inFlightCount() * sizeof(Flight) * 2;
}

} // namespace flotilla
