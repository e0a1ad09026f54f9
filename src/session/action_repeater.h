#pragma once

#include <utility>

#include "session/backend/backend.h"
#include "session/player/driver.h"
#include "session/what_if.h"

#include <span>
#include <vector>

namespace flotilla {

class BranchGap;

/// Repeats the later actions of a branch's parent, at their times and on the same servers.
class ActionRepeater {
public:
    /// live: the branch. driver: its driver, which still has to stop the servers that were removed.
    ActionRepeater(BackendCheckpointPtr parent, const BranchGap &gap, const BranchFacts &branch,
                   const Engine &live, Driver driver);
    ActionRepeater(const ActionRepeater &) = delete;
    ActionRepeater &operator=(const ActionRepeater &) = delete;

    /// Handles one event or action. Returns false when the ends of both branches are reached.
    /// engine: begins right after the last action of the branch.
    bool playNext(Engine &engine);
    [[nodiscard]] const RepeatReport &report() const { return m_report; }

private:
    void repeat(Engine &engine, const RecordedAction &done);
    /// Handles as many events of the current time as the parent had before one of its places.
    void catchUp(Engine &engine, const RunPlace &place) const;
    [[nodiscard]] std::optional<RepeatReport::OtherRole> otherRole(const Engine &engine,
                                                                   std::size_t number) const;

    BackendCheckpointPtr m_parent;
    const EngineState &m_there; ///< at the parent's end
    Driver m_driver;
    Instant m_end;
    std::vector<Action> m_changes; ///< the branch's own actions
    std::vector<RecordedAction> m_actions;
    std::vector<std::size_t> m_numbers;   ///< of these, in the parent
    std::vector<std::uint64_t> m_moments; ///< of the parent's last actions
    std::span<const RecordedAction> m_pending;
    RepeatReport m_report;
};

} // namespace flotilla
