#pragma once

#include "model/action.h"
#include "model/series.h"

#include <compare>
#include <cstdint>

namespace flotilla {

/// Something that was done, and when.
struct RecordedAction {
    Instant at;
    std::uint64_t turnsFirst = 0; ///< turns of that instant that came before it
    Action action;
};
/// All of them, in order; cheap to copy.
using Recording = Series<RecordedAction>;

/// A point of a run between two of its steps, by what has happened until then.
struct RunPlace {
    std::size_t actions = 0; ///< done
    Instant at;
    std::uint64_t turnsFirst =
        0; ///< turns of that instant since the last action, or since it began
    // NOLINTNEXTLINE(modernize-use-nullptr): clang-tidy 14 takes the implied 0 for a pointer
    auto operator<=>(const RunPlace &) const = default;
};

/// Returns the last place at which a run had done so many actions. end: where the run is now.
[[nodiscard]] inline RunPlace lastPlaceWith(std::size_t count, const Recording &actions,
                                            const RunPlace &end)
{
    return count < actions.size() ? RunPlace{count, actions[count].at, actions[count].turnsFirst}
                                  : end;
}

/// Returns the place before all events and actions of a time.
[[nodiscard]] inline RunPlace firstPlaceAt(Instant at, const Recording &actions)
{
    RunPlace place{0, at, 0};
    while (place.actions < actions.size() && actions[place.actions].at < at)
        ++place.actions;
    return place;
}

} // namespace flotilla
