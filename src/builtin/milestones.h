#pragma once

#include "model/event.h"
#include "player/pace.h"

#include <QString>

#include <array>
#include <cstdint>

namespace flotilla {

/// Counts what a run can be let go on to.
class Milestones final : public TraceSink {
public:
    void begin(const TraceHeader &header) override;
    void take(const Event &event, const Names &names) override;

    /// How often a goal has been reached since the run began.
    [[nodiscard]] std::uint64_t countOf(const RunGoal &goal) const;

private:
    std::uint64_t m_messages = 0;
    std::uint64_t m_elections = 0;
    std::uint64_t m_commits = 0;
    Index m_committed; ///< the highest commitIndex that any server has had
    std::array<std::uint64_t, kEndpoints> m_events{}; ///< by endpoint
};

/// A run to a goal: when it was begun, and when it is given up.
struct GoalRun {
    GoalRun(const RunGoal &to, const Engine &engine, const Milestones &milestones);

    [[nodiscard]] bool isReached(const Engine &engine, const Milestones &milestones) const;

    RunGoal goal;
    Instant since;
    Instant deadline;
    std::uint64_t reachedBefore; ///< how often, since the run began
};

/// That a goal was not reached in so much virtual time, in a sentence, with the reason where it is known.
[[nodiscard]] QString missedWords(const RunGoal &goal, const Engine &engine, Duration within);

} // namespace flotilla
