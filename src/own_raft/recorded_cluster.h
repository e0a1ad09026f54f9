#pragma once

#include "core/log.h"
#include "model/raft_facts.h"
#include "own_raft/recording.h"

#include <array>
#include <optional>
#include <string>
#include <vector>

namespace flotilla {

/// The variables that every server has, in the paper's words. The log keeps the entries that a snapshot
/// has replaced; entries that no server is known to have had are of term 0.
struct RecordedRaftState {
    bool hasStarted = false;
    std::int64_t term = 0;
    std::int64_t vote = -1; ///< any number but a server's: none
    Role role = Role::Follower;
    std::int64_t commit = 0;
    std::int64_t snapshotIndex = 0; ///< the last entry that is in its snapshot
    Log log;

    [[nodiscard]] std::int64_t lastIndex() const { return log.lastIndex().value; }
    [[nodiscard]] std::int64_t termAt(std::int64_t index) const
    {
        return index <= 0 ? 0
                          : static_cast<std::int64_t>(
                              log.termAt({static_cast<std::uint32_t>(index)}).value);
    }
    /// Returns nothing if the last entry is unknown.
    [[nodiscard]] std::optional<LogEnd> logEnd() const;
    /// True unless the log is known to lack the entry before the new ones of an AppendEntries.
    [[nodiscard]] bool mayHavePrevEntry(const RecordedRequest &request) const;
    /// True unless the log is known to lack an entry of another log.
    [[nodiscard]] bool mayHaveEntryOf(const RecordedRaftState &other, std::int64_t index) const;
    /// Returns the first index at which another log may lack an entry of this one.
    [[nodiscard]] std::int64_t firstDifferingIndex(const RecordedRaftState &other) const;
};

/// A recorded server at one time.
struct RecordedServer : RecordedRaftState {
    bool isUp = false;
    std::int64_t applied = 0;
    std::optional<std::string> savedSnapshotFingerprint; ///< as in RecordedStep
    std::array<std::int64_t, kMaxServers> next{};
    std::array<std::int64_t, kMaxServers> match{};
};

/// The servers of a recording as its steps tell them, one after another.
class RecordedCluster {
public:
    explicit RecordedCluster(std::size_t servers) : m_servers(servers) {}

    /// Changes what the step tells to have changed.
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
