#pragma once

#include "core/types.h"
#include "model/series.h"

#include <cstdint>
#include <vector>

namespace flotilla {

/// The measurements that an endpoint's thread took while it handled one event.
struct Observation {
    std::uint64_t seq = 0; ///< The trace's sequence number after the event, as in Moment::seq.
    NodeId endpoint;
    /// True if a changed currentTerm or votedFor was written to the server's file.
    bool savedTermAndVote = false;
    std::uint16_t port = 0; ///< The local TCP port of the connection that delivered the message.
    std::uint16_t fromPort = 0; ///< The sender's TCP port on that connection.
    std::uint32_t bytes = 0;    ///< The number of bytes received; 0 if the event was not a message.
    /// The first log index that was written to the file; 0 if no entry was written.
    Index firstSavedIndex;
    Index lastSavedIndex;
    std::uint64_t threadId = 0; ///< The operating system's id of the thread; 0 if it is unknown.
};

/// The observations of a branch's latest events, in order. Cheap to copy.
class Observations {
public:
    void add(const Observation &observation);
    /// Returns the observations with `after` < seq <= `last`.
    [[nodiscard]] std::vector<Observation> between(std::uint64_t after, std::uint64_t last) const;
    /// Returns a copy that has only the observations with seq <= `last`.
    [[nodiscard]] Observations upTo(std::uint64_t last) const;

private:
    [[nodiscard]] std::size_t firstPositionAfter(std::uint64_t seq) const;

    Series<Observation> m_observations;
};

/// The state of the real sockets and files that a run uses on this computer. They are not part of
/// the run's trace or of exported pictures.
struct RealParts {
    enum class Files {
        /// The run uses no database files, for example because its servers are simulated or belong
        /// to another program.
        None,
        Written, ///< The files are up to date.
        Locked,  ///< Another program has locked a file, so virtual time is stopped.
        /// The files cannot be written. An interactive run then continues in memory.
        Unwritable,
    };

    Files files = Files::None;
    /// The last index up to which leader_logs.db agreed with the run's ledger when the file was
    /// checked; 0 if it could not be read. Set only if `files` is Locked or Unwritable.
    Index lastIndexInLedgerFile;
    /// The listening port of each server, or 0 while that port is closed. Empty unless the run
    /// uses the built-in servers with real sockets.
    std::vector<std::uint16_t> ports;

    [[nodiscard]] bool hasAllRows() const { return files == Files::Written; }
    /// True if the ledger row at the index `at` is known to be in leader_logs.db. Call it only for
    /// an index that has a row in the run's ledger.
    [[nodiscard]] bool isInLedgerFile(Index at) const
    {
        return hasAllRows() || at <= lastIndexInLedgerFile;
    }

    bool operator==(const RealParts &) const = default;
};

} // namespace flotilla
