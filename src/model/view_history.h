#pragma once

#include "core/log.h"
#include "model/ledger_row.h"

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace flotilla {

class Timeline;

/// The rows of leader_logs.db at one time of a run.
class LedgerView {
public:
    /// A run without a ledger, such as etcd's.
    LedgerView() = default;
    /// The first `rows` rows of a timeline's ledger.
    LedgerView(std::shared_ptr<const Timeline> timeline, std::uint32_t rows);

    [[nodiscard]] bool exists() const { return m_timeline != nullptr; }
    /// Returns the highest index that has a row, or 0.
    [[nodiscard]] Index lastIndex() const;
    /// Returns the row of an index, if there is one.
    [[nodiscard]] std::optional<LedgerRow> row(Index at) const;

private:
    std::shared_ptr<const Timeline> m_timeline;
    std::uint32_t m_rowCount = 0;
};

/// A client's last command, and the value of the reply that acknowledged it.
struct ClientAnswer {
    CommandPtr command; ///< null if the last command has no answer
    std::string value;
    Duration took = {};       ///< since the command was first sent; 0 if that is unknown
    Duration timeQueued = {}; ///< before that, as of Timeline::timeInQueue()

    bool operator==(const ClientAnswer &) const = default;
};

/// The commands that wait behind a client's open one.
struct ClientQueue {
    static constexpr std::size_t kMostNamed = 12;

    std::size_t count = 0;
    std::vector<CommandPtr>
        next; ///< the first of them, as far as the timeline has kept their texts

    bool operator==(const ClientQueue &) const = default;
};

/// Facts about the run up to a view that its servers and clients may have forgotten. Only views from
/// a Timeline have them.
struct ViewHistory {
    /// The longest part of a log that a server has known to be committed.
    Log committed;
    LedgerView ledger;
    NodeSet firstVoters;               ///< at the start of the run
    std::vector<ClientAnswer> answers; ///< by client
    std::vector<ClientQueue> queues;   ///< likewise
};

} // namespace flotilla
