#include "schedule/engine_state.h"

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

EngineState::EngineState(RunSetup setup)
    : m_setup(std::move(setup)), m_names(m_setup.names()), m_links(m_setup.links),
      m_schedule(m_setup.seed), m_ledger(m_setup.ledger, ledgerBegin(m_setup)), m_safety(m_setup.voters)
{
    FLOTILLA_INVARIANT(m_setup.servers.size() <= kMaxServers, "a cluster has at most 15 servers");
    for (const NodeId id : m_names.serverIds()) {
        const ServerSetup &server = m_setup.servers[id.value];
        ServerView view;
        view.id = id;
        view.name = server.name;
        view.log = server.state.log;
        if (server.isLost) {
            m_isLost.set(id.value);
            view.up = false;
            view.status.currentTerm = server.state.currentTerm;
        }
        m_servers.push_back(std::move(view));
        m_options.push_back(server.options);
        m_onDisk.push_back(server.state);
    }
    m_members = readMembers(m_servers, m_setup.voters);
    m_isReconfigured =
        std::any_of(m_servers.begin(), m_servers.end(),
                    [](const ServerView &server) { return server.log.members().has_value(); });
    for (std::size_t i = 0; i < m_setup.clients.size(); ++i) {
        ClientView view;
        view.id = Names::clientId(i);
        view.name = m_setup.clients[i].name;
        view.status.server = m_setup.clients[i].at;
        m_clients.push_back(std::move(view));
        m_isOutside.set(i, m_setup.clients[i].outside);
    }
}

std::size_t EngineState::bytes() const
{
    constexpr std::size_t kBytesAnEntry = 40; // its hashes in the safety monitor
    const auto ownBytes = [](const auto &series, std::size_t each) { // its last block
        return series.size() % Recording::kBlockSize * each
               + series.size() / Recording::kBlockSize * sizeof(std::shared_ptr<void>);
    };
    std::size_t entries = m_ledger.size();
    for (const ServerView &server : m_servers)
        entries = std::max<std::size_t>(entries, server.log.count());
    return sizeof *this + entries * kBytesAnEntry + ownBytes(m_recording, sizeof(RecordedAction))
           + ownBytes(m_ledger, sizeof(LedgerRow))
           + m_schedule.inFlightCount() * sizeof(Flight) * 2;
}

} // namespace flotilla
