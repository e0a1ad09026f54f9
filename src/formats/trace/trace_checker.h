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
    /// Which clients the trace shows. Linearizability can be checked only with all of them.
    enum class Clients { All, Some };

    TraceChecker(const TraceFold &state, Clients clients,
                 std::function<void(Violation)> onViolation)
        : m_traceFold(state), m_clientCoverage(clients), m_onViolation(std::move(onViolation))
    {
    }

    void begin(const TraceHeader &header) override;
    void take(const Event &event, const Names &names) override;
    /// To be called when the last event has changed the state.
    void look();
    /// Returns how many commands of clients were answered.
    [[nodiscard]] std::uint64_t operations() const { return m_answeredCommandCount; }
    /// Returns what the checks have left out so far.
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
    std::optional<SafetyMonitor> m_safetyMonitor; ///< empty before the header
    Linearizability m_linearizability;
    CheckGaps m_checkGaps;
    std::optional<Instant> m_lastSnapshotMismatchAt; ///< when that was last found
    Event m_lastEvent;
    Log m_logBeforeEvent;          ///< of its server
    bool m_followsRebuild = false; ///< the last action was `rebuild`
    bool m_followsInject = false;  ///< the event follows an `inject`
    std::uint64_t m_answeredCommandCount = 0;
    std::array<Vote, kMaxServers> m_lastVoteByServer{};
    std::array<Index, kMaxServers> m_lastApplied{};      ///< by server, the last entry
    std::map<Index, AppliedEntry> m_firstAppliedEntries; ///< as they were applied first
};

} // namespace flotilla
