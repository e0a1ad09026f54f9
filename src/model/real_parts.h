#pragma once

#include "core/types.h"
#include "model/series.h"

#include <cstdint>
#include <vector>

namespace flotilla {

/// What an endpoint's thread has measured while it handled one event.
struct Observation {
    std::uint64_t seq = 0; ///< as of the event's Moment
    NodeId endpoint;
    bool savedTermAndVote = false; ///< the row with currentTerm and votedFor was written
    std::uint16_t port = 0;        ///< its own end of the connection that brought the message
    std::uint16_t fromPort = 0;    ///< the sender's end
    std::uint32_t bytes = 0;       ///< read from that connection; 0 if there was no message
    Index firstSavedIndex;         ///< of the log's rows that were written; 0 if there were none
    Index lastSavedIndex;
    std::uint64_t threadId = 0; ///< as the system lists it; 0 if that is unknown
};

/// The observations of a branch's latest events, in order. Cheap to copy.
class Observations {
public:
    void add(const Observation &observation);
    /// Returns those with after < seq <= last.
    [[nodiscard]] std::vector<Observation> between(std::uint64_t after, std::uint64_t last) const;
    /// Returns those with seq <= last.
    [[nodiscard]] Observations upTo(std::uint64_t last) const;

private:
    [[nodiscard]] std::size_t firstPositionAfter(std::uint64_t seq) const;

    Series<Observation> m_observations;
};

/// The sockets and files of a run on this computer. They are no part of its trace or its pictures.
struct RealParts {
    enum class Files {
        None,       ///< the servers are simulated, or another program's
        Written,    ///< they have all that has happened
        Locked,     ///< another program has locked one, and time waits
        Unwritable, ///< the run continues in memory
    };

    Files files = Files::None;
    Index lastIndexInLedgerFile;      ///< with Locked and Unwritable: the last row in the file
    std::vector<std::uint16_t> ports; ///< by server; 0 if it is closed. Empty without sockets

    [[nodiscard]] bool hasAllRows() const { return files == Files::Written; }
    /// True if a row of the run's ledger is in leader_logs.db.
    [[nodiscard]] bool isInLedgerFile(Index at) const
    {
        return hasAllRows() || at <= lastIndexInLedgerFile;
    }

    bool operator==(const RealParts &) const = default;
};

} // namespace flotilla
