#pragma once

#include <optional>
#include <utility>

#include "core/result.h"
#include "session/backend/cluster_state.h"

#include <QString>

#include <array>
#include <cstdint>
#include <functional>

namespace flotilla {

/// Says when a run stops: after the next event of a kind, or when a condition is met.
struct StopCondition {
    enum class Kind {
        Message,   ///< a message is handled
        Election,  ///< a server becomes a candidate or a leader
        Commit,    ///< an entry is committed for the first time
        Endpoint,  ///< the chosen server or client has an event
        Condition, ///< isMet returns true, which may be at once
    };

    Kind kind = Kind::Message;
    NodeId endpoint = {};
    Duration within = Duration::seconds(60); ///< of the run's time; then the session gives up
    // Of Kind::Condition:
    QString text = {};
    std::function<bool(const ClusterState &)> isMet = {};
    bool appliesToHistory = false;  ///< a timeline has all the facts that isMet reads
    std::optional<Instant> at = {}; ///< the time that isMet waits for; it overrides `within`

    /// Reads the words that follow `run until`, or a time. An error suggests the nearest known word.
    [[nodiscard]] static Result<StopCondition> parse(const QString &text, const Names &names);
    /// Returns a sentence that says that it was not met in virtual time, with the reason if that is known.
    [[nodiscard]] QString whyNotMet(const ClusterState &state) const;
};

/// Counts the events that a run can stop at.
class EventCounter final : public TraceSink {
public:
    void begin(const TraceHeader &header) override;
    void take(const Event &event, const Names &names) override;

    /// Returns the number of matching events so far; 0 for Kind::Condition.
    [[nodiscard]] std::uint64_t countOf(const StopCondition &stop) const;

private:
    std::uint64_t m_receivedMessageCount = 0;
    std::uint64_t m_electionEventCount = 0;
    std::uint64_t m_commitCount = 0;
    Index m_highestCommitIndex; ///< the highest commitIndex that any server has had
    std::array<std::uint64_t, kEndpoints> m_eventCountsByEndpoint{}; ///< by endpoint
};

} // namespace flotilla
