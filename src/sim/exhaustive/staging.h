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

/// A request arrives one hop after its move begins, and the reply one hop later.
inline constexpr Duration kMessageDelay = Duration::millis(10);
inline constexpr Duration kMoveLength = kMessageDelay * 3;
/// A run of so many moves ends before any timer of withMoveOptions() expires.
inline constexpr std::size_t kMostMoves = 999;

/// Returns the time at which a move begins, by its place in the run. The move before it ends there.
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
    std::string sentence; ///< what happens, in the user's language
    std::vector<StagedAction> actions;
};

/// A list of moves as an ordinary run: a set-up, and actions that delay and drop messages.
struct StagedRun {
    RunSetup setup;
    std::vector<Action> openingActions; ///< before the first move
    std::vector<StagedMove> moves;
    /// From playing it on the reference simulation.
    Timeline timeline;
    std::vector<Violation> violations;

    [[nodiscard]] Instant end() const { return beginOfMove(moves.size()); }
};

/// What becomes of a message that none of the moves delivers.
enum class UndeliveredPolicy {
    Dropped,      ///< right after it is sent
    KeptInFlight, ///< it stays in flight as long as a further move could deliver it
};

/// Plays moves, at most kMostMoves, that are possible one after the other.
[[nodiscard]] StagedRun stage(const Problem &problem, const std::vector<Move> &moves,
                              UndeliveredPolicy undelivered = UndeliveredPolicy::Dropped);

} // namespace flotilla::search
