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

    TraceChecker(const TraceFold &state, Clients clients, std::function<void(Violation)> found)
        : m_state(state), m_clients(clients), m_found(std::move(found))
    {
    }

    void begin(const TraceHeader &header) override;
    void take(const Event &event, const Names &names) override;
    /// To be called when the last event has changed the state.
    void look();
    /// Returns how many commands of clients were answered.
    [[nodiscard]] std::uint64_t operations() const { return m_operations; }
    /// Returns what the checks have left out so far.
    [[nodiscard]] std::vector<Unchecked> unchecked() const;

private:
    struct Vote {
        Term term;
        std::optional<NodeId> votedFor;
    };
    struct Applied {
        Entry entry;
        NodeId by;
    };

    void keep(Violation violation);
    void keep(std::vector<Violation> violations);
    void takeOver(const Violation &violation);
    void checkVote(const ServerView &server);
    void checkKept(const ServerView &server);
    void checkApplied(const ServerView &server, const what::Apply &apply);

    const TraceFold &m_state;
    Clients m_clients;
    std::function<void(Violation)> m_found;
    std::optional<SafetyMonitor> m_safety; ///< empty before the header
    Linearizability m_calls;
    CheckGaps m_gaps;
    std::optional<Instant> m_snapshotDiffered; ///< when that was last found
    Event m_event;
    Log m_before;             ///< of its server
    bool m_isRebuilt = false; ///< the last action was `rebuild`
    bool m_isMadeUp = false;  ///< the event follows an `inject`
    std::uint64_t m_operations = 0;
    std::array<Vote, kMaxServers> m_votes{};
    std::array<Index, kMaxServers> m_applied{}; ///< by server, the last entry
    std::map<Index, Applied> m_entries;         ///< as they were applied first
};

} // namespace flotilla
