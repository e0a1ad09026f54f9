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
        Message,   ///< A server or a client receives a message.
        Election,  ///< A server becomes a candidate or a leader. A pre-vote does not count.
        Commit,    ///< A server commits a higher index than any server before.
        Endpoint,  ///< The server or client `endpoint` has an event.
        Condition, ///< `isMet` returns true, which may be the case at once.
    };

    Kind kind = Kind::Message;
    NodeId endpoint = {};
    /// The run time after which the session gives up waiting.
    Duration within = Duration::seconds(60);
    // The remaining fields apply only to Kind::Condition.
    QString text = {};
    std::function<bool(const ClusterState &)> isMet = {};
    /// If true, `isMet` may also be evaluated on past states from a timeline. There, all entries of
    /// a server without a DiskView count as saved.
    bool appliesToHistory = false;
    /// The time to stop at, if the condition is a time. It overrides `within`.
    std::optional<Instant> at = {};

    /// Parses a condition as written after `run until`, or a time. The error for a misspelt word
    /// may suggest a known word.
    [[nodiscard]] static Result<StopCondition> parse(const QString &text, const Names &names);
    /// Returns the message for a condition that was not met before `within` had passed. It may
    /// include a reason.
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
    /// The highest commitIndex that any server had at begin(), or has committed since.
    Index m_highestCommitIndex;
    std::array<std::uint64_t, kEndpoints> m_eventCountsByEndpoint{};
};

} // namespace flotilla
