#pragma once

#include "model/action.h"
#include "model/series.h"

#include <compare>
#include <cstdint>

namespace flotilla {

/// An action of a run, and the point at which it happened.
struct RecordedAction {
    Instant at;
    /// The number of events (turns) at the time `at` that precede this action. If an earlier action
    /// has the same time, only the events after that action count.
    std::uint64_t turnsFirst = 0;
    Action action;
};
/// All actions of a run, in order. Cheap to copy.
using Recording = Series<RecordedAction>;

/// A position in a run, between two events or actions. It is identified by counting the actions and
/// events that precede it.
struct RunPlace {
    std::size_t actions = 0; ///< The number of actions that have been applied.
    Instant at;
    /// The number of events (turns) that have already happened at the time `at`. If actions were
    /// applied at that time, only the events after the latest of them count.
    std::uint64_t turnsFirst = 0;
    auto operator<=>(const RunPlace &) const = default;
};

/// Returns the latest position at which the run had applied exactly `count` of its `actions`. That
/// position is just before the next action. If there is no next action, returns `end`, the run's
/// current position.
[[nodiscard]] inline RunPlace lastPlaceWith(std::size_t count, const Recording &actions,
                                            const RunPlace &end)
{
    return count < actions.size() ? RunPlace{count, actions[count].at, actions[count].turnsFirst}
                                  : end;
}

/// Returns the place just before the first event or action at the time `at`.
[[nodiscard]] inline RunPlace firstPlaceAt(Instant at, const Recording &actions)
{
    RunPlace place{0, at, 0};
    while (place.actions < actions.size() && actions[place.actions].at < at)
        ++place.actions;
    return place;
}

/// Returns the last place that two runs with the same set-up have in common. Each run is given by
/// its actions, the names in them, and its end.
[[nodiscard]] RunPlace lastCommonPlace(const Recording &one, const Names &names,
                                       const RunPlace &end, const Recording &other,
                                       const Names &otherNames, const RunPlace &otherEnd);

} // namespace flotilla
