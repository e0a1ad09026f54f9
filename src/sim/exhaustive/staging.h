#pragma once

#include "model/action.h"
#include "model/timeline.h"
#include "model/violation.h"
#include "sim/exhaustive/move.h"
#include "sim/exhaustive/problem.h"

#include <cstddef>
#include <string>
#include <vector>

namespace flotilla::search {

/// The network delay of a staged run. A request arrives this long after its move begins, and the
/// reply takes as long again, unless the move holds one of them back.
inline constexpr Duration kMessageDelay = Duration::millis(10);
inline constexpr Duration kMoveLength = kMessageDelay * 3;
/// The highest number of moves that stage() accepts. A run of that length still ends before the
/// timers of optionsDrivenOnlyByMoves() expire.
inline constexpr std::size_t kMostMoves = 999;

/// Returns the time at which the move with this index begins, and the previous move ends.
[[nodiscard]] constexpr Instant beginOfMove(std::size_t moveIndex)
{
    return Instant{} + kMoveLength * static_cast<std::int64_t>(moveIndex);
}

struct StagedAction {
    Instant at;
    Action action;
};

struct StagedMove {
    Move move;
    std::string sentence; ///< The outcome of the move, in the user's language.
    std::vector<StagedAction> actions;
};

/// A list of moves converted to an ordinary run: a set-up, and timed actions that trigger each move
/// and delay or drop its messages.
struct StagedRun {
    RunSetup setup;
    std::vector<Action> openingActions; ///< The actions that precede the first move.
    std::vector<StagedMove> moves;
    /// The result of playing the run on the reference simulation.
    Timeline timeline;
    std::vector<Violation> violations;

    [[nodiscard]] Instant end() const { return beginOfMove(moves.size()); }
};

/// How a staged run treats a message that no move delivers.
enum class UndeliveredPolicy {
    Dropped,      ///< The message is dropped right after it is sent.
    KeptInFlight, ///< The message stays in flight while a further move could deliver it.
};

/// Converts `moves` to an ordinary run, by playing them on the reference simulation. Each move must
/// be possible after the previous ones, and there may be at most kMostMoves.
[[nodiscard]] StagedRun stage(const Problem &problem, const std::vector<Move> &moves,
                              UndeliveredPolicy undelivered = UndeliveredPolicy::Dropped);

} // namespace flotilla::search
