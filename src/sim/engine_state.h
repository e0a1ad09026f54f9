#pragma once

#include "model/action.h"
#include "model/check/check_gaps.h"
#include "model/check/linearizability.h"
#include "model/check/safety_monitor.h"
#include "model/event.h"
#include "model/run_place.h"
#include "model/setup.h"
#include "model/view.h"
#include "sim/endpoint.h"
#include "sim/ledger_model.h"
#include "sim/schedule.h"

#include <array>
#include <bitset>
#include <compare>
#include <cstdint>
#include <memory>
#include <set>
#include <string>
#include <vector>

namespace flotilla {

/// All of a run but its endpoints, as a value: network, schedule, clocks, ledger, what the servers
/// and clients were seen to be, and what was done. Two runs whose states and endpoints are equal go
/// on equally.
struct EngineState {
    explicit EngineState(RunSetup begun);

    [[nodiscard]] RunPlace place() const { return {recording.size(), now, turnsHere}; }
    /// What it takes in memory, about; not what it shares with others: logs, messages, rows.
    [[nodiscard]] std::size_t bytes() const;

    RunSetup setup;
    Names names;
    LinkTable links;
    Schedule schedule;
    LedgerModel ledger;
    SafetyMonitor safety;
    Linearizability linearizability;
    CheckGaps gaps;
    Instant now;
    std::uint64_t turns = 0;
    std::uint64_t turnsHere = 0;
    std::uint64_t seq = 0; ///< of the trace's last event
    std::uint32_t lastId = 0;
    std::uint64_t sent = 0;
    std::uint64_t lostCount = 0;
    std::uint64_t duplicated = 0;
    std::uint64_t runHash = 0;
    std::vector<ServerView> servers;
    Configuration members;       ///< of the cluster
    bool isReconfigured = false; ///< some log says who the members are
    std::vector<ClientView> clients;
    std::array<CommandPtr, kMaxClients> openCommands; ///< of the clients; null: none
    std::array<std::shared_ptr<const what::Return>, kMaxClients> lastAnswers;
    std::bitset<kMaxClients> isOutside;               ///< those that stand for other programs
    std::array<ClientOptions, kMaxClients> clientOptions{};
    std::vector<RaftOptions> options;
    std::array<ServerPlans, kMaxServers> plans{}; ///< as reported last, also by servers that are down
    /// What stands on a server's disk where that may be other than what it holds, and of one that is
    /// down.
    std::vector<PersistentState> onDisk;
    /// Of the servers whose disk is slow, has a cache or is damaged; null for the others. onDisk has saved().
    std::array<VirtualDiskPtr, kMaxServers> disks;
    DiskOptions diskOptions; ///< that were set for all servers
    bool usesDisks = false;  ///< one of the disk's commands was used
    std::bitset<kMaxServers> isLost; ///< what they had saved can't be read; they are down
    std::vector<LinkCounters> counters = std::vector<LinkCounters>(kEndpoints);
    std::set<LedgerModel::Refused> ledgerRefusals; ///< told already
    std::vector<Violation> violations;
    Recording recording;
};

} // namespace flotilla
