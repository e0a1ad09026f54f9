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

/// The rows of the ledger (leader_logs.db) at one point in a run.
class LedgerView {
public:
    /// Creates the view for a run that has no ledger, such as a run on etcd.
    LedgerView() = default;
    /// Creates a view of the first `rows` rows of the ledger in `timeline`.
    LedgerView(std::shared_ptr<const Timeline> timeline, std::uint32_t rows);

    [[nodiscard]] bool exists() const { return m_timeline != nullptr; }
    /// Returns the highest index that has a row, or 0 if there are no rows. Only the most recently
    /// added rows are searched.
    [[nodiscard]] Index lastIndex() const;
    /// Returns the row of the index `at`, or nothing if it has no row or is above lastIndex().
    [[nodiscard]] std::optional<LedgerRow> row(Index at) const;

private:
    std::shared_ptr<const Timeline> m_timeline;
    std::uint32_t m_rowCount = 0;
};

/// The command that a client's last reply has acknowledged, and the value of that reply. Replies
/// that arrive while the client has no open command do not count.
struct ClientAnswer {
    CommandPtr command; ///< Null if there is no reply, or if it has acknowledged no command.
    std::string value;
    /// The time from first sending the command until the reply; 0 if it is unknown.
    Duration took = {};
    /// The time that the command spent in the client's queue before it was sent. 0 if that time is
    /// short or unknown, or if the client has sent its next command. See Timeline::timeInQueue().
    Duration timeQueued = {};

    bool operator==(const ClientAnswer &) const = default;
};

/// The commands that a client has queued behind its unanswered command.
struct ClientQueue {
    static constexpr std::size_t kMostNamed = 12;

    std::size_t count = 0;
    /// The first queued commands, at most kMostNamed, as far as the timeline has kept their texts.
    std::vector<CommandPtr> next;

    bool operator==(const ClientQueue &) const = default;
};

/// Information about the run's past that its servers and clients may no longer have. A Timeline
/// fills it in for its views.
struct ViewHistory {
    /// The longest log prefix that any server has known to be committed. Empty if the timeline no
    /// longer has the end of that prefix.
    Log committed;
    LedgerView ledger;
    NodeSet firstVoters; ///< The voters at the start of the run.
    /// The last answer of each client, indexed by NodeId::clientPlace().
    std::vector<ClientAnswer> answers;
    /// The queue of each client, indexed by NodeId::clientPlace().
    std::vector<ClientQueue> queues;
};

} // namespace flotilla
