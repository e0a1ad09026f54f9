#pragma once

#include "formats/trace/trace_fold.h"
#include "model/check/linearizability.h"
#include "model/check/safety_monitor.h"

#include <array>
#include <functional>
#include <map>
#include <optional>
#include <utility>

namespace flotilla {

/// Checks the safety properties after each event of a trace.
class TraceChecker final : public TraceSink {
public:
    /// Whether the trace shows all clients. Linearizability is checked only if it does.
    enum class Clients { All, Some };

    TraceChecker(const TraceFold &state, Clients clients,
                 std::function<void(Violation)> onViolation)
        : m_traceFold(state), m_clientCoverage(clients), m_onViolation(std::move(onViolation))
    {
    }

    void begin(const TraceHeader &header) override;
    void take(const Event &event, const Names &names) override;
    /// Checks the state after the event that was last passed to take(). Call this once that event
    /// has been applied to the TraceFold. Does nothing unless the event happened on a server.
    void look();
    /// Returns the number of client commands that have returned, whatever their outcome. It stays 0
    /// with Clients::Some.
    [[nodiscard]] std::uint64_t operations() const { return m_answeredCommandCount; }
    /// Returns the checks that had to be skipped so far, with their causes. Linearizability is not
    /// listed if the caller has turned it off with Clients::Some.
    [[nodiscard]] std::vector<Unchecked> unchecked() const;

private:
    struct Vote {
        Term term;
        std::optional<NodeId> votedFor;
    };
    struct AppliedEntry {
        Entry entry;
        NodeId server;
    };

    void reportViolation(Violation violation);
    void reportViolation(std::vector<Violation> violations);
    void adoptTracedViolation(const Violation &violation);
    void checkVote(const ServerView &server);
    void checkNoEntriesLost(const ServerView &server);
    void checkApplied(const ServerView &server, const what::Apply &apply);

    const TraceFold &m_traceFold;
    Clients m_clientCoverage;
    std::function<void(Violation)> m_onViolation;
    std::optional<SafetyMonitor> m_safetyMonitor; ///< Empty until begin() is called.
    Linearizability m_linearizability;
    CheckGaps m_checkGaps;
    /// The time of the last SnapshotDiffers violation that was reported. If the trace states such a
    /// violation at the same time, it is not reported again.
    std::optional<Instant> m_lastSnapshotMismatchAt;
    Event m_lastEvent;
    Log m_logBeforeEvent;          ///< The log of m_lastEvent's server, if any, before that event.
    bool m_followsRebuild = false; ///< The last action was `rebuild`.
    bool m_followsInject = false;  ///< m_lastEvent directly follows an `inject` event.
    std::uint64_t m_answeredCommandCount = 0;
    std::array<Vote, kMaxServers> m_lastVoteByServer{};
    /// The index of the last entry that each server has applied. After a crash, a restart or an
    /// installed snapshot, it is taken from the server's status.
    std::array<Index, kMaxServers> m_lastApplied{};
    /// For each index, the first entry that the trace shows a server applying there.
    std::map<Index, AppliedEntry> m_firstAppliedEntries;
};

} // namespace flotilla
