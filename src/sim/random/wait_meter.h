#pragma once

#include "model/durations.h"
#include "model/story/reign.h"

#include <optional>
#include <vector>

namespace flotilla {

class Engine;

/// Finds the end of a Wait in an engine that keeps no timeline. It uses the functions by which
/// waitForLeader() and waitForAnswer() end a wait, so a timeline of the run shows the same length.
class WaitMeter {
public:
    /// Becomes the watcher of `engine`, which must be just past the moment that began `wait`.
    /// `reignBefore` is the reign that this moment has ended, if the wait is for a leader.
    WaitMeter(Engine &engine, const Wait &wait, const Reign &reignBefore);
    ~WaitMeter();
    WaitMeter(const WaitMeter &) = delete;
    WaitMeter &operator=(const WaitMeter &) = delete;

    /// Returns the time at which the wait has ended, or nothing while it lasts. The result is final
    /// only once the engine is past that time, because a former leader may return for zero time.
    [[nodiscard]] std::optional<Instant> end() const { return m_end; }
    [[nodiscard]] bool hasClientGivenUp() const { return m_hasClientGivenUp; }

private:
    void observeClient();
    void observeLeader();

    Engine &m_engine;
    NodeId m_client;     ///< The waiting client; NodeId{} if the wait is for a leader.
    ClientStatus m_sent; ///< The status of m_client at the start of the wait.
    /// The reign before the wait, and all reigns since.
    std::vector<Reign> m_reigns;
    std::optional<Instant> m_end;
    bool m_hasClientGivenUp = false;
};

} // namespace flotilla
