#include "app/cli/cli_puzzle.h"

#include "formats/input/run_link.h"
#include "formats/scenario/parser.h"
#include "practice/puzzle_game.h"
#include "sim/exhaustive/shortest.h"
#include "sim/exhaustive/staging.h"

#include <string>
#include <utility>

namespace flotilla {

Result<SolvedPuzzle> solvePuzzle(const Script &level)
{
    const auto puzzle = practice::puzzleOf(level);
    if (!puzzle)
        return puzzle.error();
    const std::string file = level.fileName.toStdString();
    search::Effort effort;
    effort.moveLimit = search::kMostMoves;
    const search::ShortestRunResult answer = search::findShortestRun(puzzle->problem, effort);
    if (answer.outcome == search::SearchOutcome::Exhausted)
        return Error{file
                     + ": the puzzle has no solution; allow more moves, terms, entries or "
                       "late messages in its moves line"};
    if (answer.outcome != search::SearchOutcome::Found)
        return Error{file + ": the puzzle has no solution of up to "
                     + numeral(answer.progress.depth) + " moves, and is too large to search "
                     + "further; allow fewer moves, or begin with presets nearer to the goal"};
    const int moves = static_cast<int>(answer.moves.size());
    if (puzzle->par.value_or(moves) != moves)
        return Error{file + ": par=" + numeral(*puzzle->par)
                     + " is not the length of a shortest solution; write par=" + numeral(moves)};

    practice::PuzzleGame game(*puzzle);
    for (const search::Move &move : answer.moves)
        game.play(move);
    auto solution = parseScript(level.fileName, game.scenario().toUtf8());
    if (!solution)
        return solution.error();
    const auto link = linkTo(LinkedRun{puzzle->source, {}}, {});
    return SolvedPuzzle{*std::move(solution), moves,
                        link ? *link : QString::fromStdString(link.error().message),
                        !game.violations().empty()};
}

} // namespace flotilla
