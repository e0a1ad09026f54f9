#pragma once

#include "core/log.h"
#include "model/raft_facts.h"
#include "own_raft/recording/recording.h"

#include <array>
#include <optional>
#include <string>
#include <vector>

namespace flotilla {

/// The Raft state that every server has, whatever its role. `log` keeps the entries that a snapshot
/// has replaced. An entry that the recording does not reveal has term 0.
struct RecordedRaftState {
    bool hasStarted = false;
    std::int64_t term = 0;
    /// The server's votedFor. A value that is not a valid server number, such as -1, means no vote.
    std::int64_t vote = -1;
    Role role = Role::Follower;
    std::int64_t commit = 0;
    /// The index of the last entry in the server's snapshot; 0 without a snapshot.
    std::int64_t snapshotIndex = 0;
    Log log;

    [[nodiscard]] std::int64_t lastIndex() const { return log.lastIndex().value; }
    [[nodiscard]] std::int64_t termAt(std::int64_t index) const
    {
        return index <= 0 ? 0
                          : static_cast<std::int64_t>(
                              log.termAt({static_cast<std::uint32_t>(index)}).value);
    }
    /// Returns the term and index of the last entry, which are 0 for an empty log. Returns nullopt
    /// if that entry is unknown, or if the server has never started.
    [[nodiscard]] std::optional<LogEnd> logEnd() const;
    /// True unless this log is known to lack an entry that matches the prevLogIndex and prevLogTerm
    /// of `request`. A missing prevLogTerm is taken as 0. The terms are not compared if the
    /// snapshot covers prevLogIndex.
    [[nodiscard]] bool mayHavePrevEntry(const RecordedRequest &request) const;
    /// True if this log has an entry at `index` with the same term as in `other`. The terms are not
    /// compared if this server's snapshot covers `index`, or if the term in `other` is unknown.
    [[nodiscard]] bool mayHaveEntryOf(const RecordedRaftState &other, std::int64_t index) const;
    /// Returns the index at which this log and the log of `other` diverge. That is one past the
    /// highest index at which both have an entry of the same term, or 1 if there is no such index.
    [[nodiscard]] std::int64_t firstDifferingIndex(const RecordedRaftState &other) const;
};

/// The complete state of a recorded server at one point in time.
struct RecordedServer : RecordedRaftState {
    bool isUp = false;
    std::int64_t applied = 0;
    std::optional<std::string>
        savedSnapshotFingerprint; ///< See RecordedStep::savedSnapshotFingerprint.
    std::array<std::int64_t, kMaxServers> next{};
    std::array<std::int64_t, kMaxServers> match{};
};

/// The current state of all servers while a recording is replayed step by step.
class RecordedCluster {
public:
    explicit RecordedCluster(std::size_t servers) : m_servers(servers) {}

    /// Applies the state changes that `step` records to the step's server.
    void applyStep(const RecordedStep &step);

    [[nodiscard]] const RecordedServer &at(std::size_t server) const { return m_servers[server]; }
    [[nodiscard]] std::size_t size() const { return m_servers.size(); }
    [[nodiscard]] bool isServer(std::int64_t number) const
    {
        return number >= 0 && number < static_cast<std::int64_t>(m_servers.size());
    }
    [[nodiscard]] std::size_t majority() const { return majorityOf(m_servers.size()); }

private:
    void fillLogFromPeersUpTo(std::size_t server, std::int64_t index);

    std::vector<RecordedServer> m_servers;
};

} // namespace flotilla
