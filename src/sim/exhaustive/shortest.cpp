#include "sim/exhaustive/shortest.h"

#include "sim/exhaustive/crew.h"
#include "sim/exhaustive/state_space.h"

#include <algorithm>
#include <deque>
#include <optional>

namespace flotilla::search {

namespace {

constexpr std::size_t kStatesPerSlice = 128;
constexpr std::size_t kSlicesPerBatch = 32;
constexpr HistoryId kSkippedMarker = UINT32_MAX;

/// A state that one move leads to, and that may not have been visited yet.
struct Successor {
    PackedState state;
    /// The state's key, or 0 if the move still has to be played with TableAccess::Write.
    std::uint64_t key = 0;
    std::uint32_t parent = 0;   ///< The index of the previous state, in order of discovery.
    std::uint8_t moveIndex = 0; ///< The index of the move in StateSpace::listMoves().
};

struct VisitedKey {
    std::uint64_t key = 0;
};

/// True if the search can skip `move` because it changes nothing that matters. A reboot is skipped
/// if it leaves its server and the held-back messages unchanged. At most, such a reboot drops
/// RequestVotes in flight, and a run can simply leave those undelivered.
bool isRedundantMove(const PackedState &before, const Move &move, const PackedState &after)
{
    if (move.kind != MoveKind::Reboot)
        return before == after;
    return before.servers[move.server.value] == after.servers[move.server.value]
           && before.lateMessages == after.lateMessages;
}

/// Runs one search. States are expanded in batches: all threads read the tables and collect
/// successors, then one thread adds the successors in a fixed order.
class BreadthFirstSearch {
public:
    BreadthFirstSearch(const Problem &problem, const Effort &effort)
        : m_space(problem), m_effort(effort), m_crew(effort.threads), m_slices(kSlicesPerBatch)
    {
    }

    ShortestRunResult run(const std::vector<Move> &initialMoves)
    {
        PackedState first = m_space.initialState();
        for (const Move &move : initialMoves)
            (void)m_space.play(first, move, TableAccess::Write);
        std::optional<SearchOutcome> outcome;
        if (addAndCheckGoal({first, m_space.keyOf(first)}))
            outcome = SearchOutcome::Found;
        while (!outcome)
            outcome = searchOneMoveDeeper();
        m_progress.states = m_parents.size();
        return {*outcome,
                outcome == SearchOutcome::Found ? pathToNewestState(first) : std::vector<Move>(),
                m_progress};
    }

private:
    std::optional<SearchOutcome> searchOneMoveDeeper()
    {
        if (m_queue.empty())
            return SearchOutcome::Exhausted;
        if (m_progress.depth >= m_effort.moveLimit)
            return SearchOutcome::MoveLimit;
        skipDominatedStates();
        for (std::size_t left = m_queue.size(); left > 0;) {
            const std::size_t count = std::min(left, kStatesPerSlice * kSlicesPerBatch);
            if (const auto outcome = searchBatch(count))
                return outcome;
            left -= count;
        }
        ++m_progress.depth;
        return std::nullopt;
    }

    /// Marks the queued states that need not be expanded. In such a state a reboot has dropped
    /// RequestVotes, and the search has already reached the same state with those requests still in
    /// flight. That state allows all the same runs.
    void skipDominatedStates()
    {
        for (PackedState &state : m_queue)
            if (const std::uint64_t key = m_space.keyIgnoringDroppedRequests(state);
                key != 0 && m_visitedKeys.find(key))
                state.history = kSkippedMarker;
    }

    std::optional<SearchOutcome> searchBatch(std::size_t count)
    {
        m_progress.states = m_parents.size();
        if (m_effort.goOn && !m_effort.goOn(m_progress))
            return SearchOutcome::Cancelled;
        if (m_progress.states > m_effort.states)
            return SearchOutcome::StateLimit;
        const std::size_t slices = (count + kStatesPerSlice - 1) / kStatesPerSlice;
        m_crew.run(slices, [&](std::size_t slice) {
            const std::size_t first = slice * kStatesPerSlice;
            expand(first, std::min(first + kStatesPerSlice, count), m_slices[slice]);
        });
        std::size_t successors = 0;
        for (std::size_t slice = 0; slice < slices; ++slice)
            successors += m_slices[slice].size();
        const std::size_t bytes = peakBytesAfterAdding(successors);
        if (bytes > m_effort.memoryLimit)
            return SearchOutcome::MemoryLimit;
        m_progress.peakBytes = std::max(m_progress.peakBytes, bytes);
        for (std::size_t slice = 0; slice < slices; ++slice)
            if (mergeAndCheckGoal(m_slices[slice]))
                return SearchOutcome::Found;
        m_queue.erase(m_queue.begin(), m_queue.begin() + static_cast<std::ptrdiff_t>(count));
        m_expandedCount += static_cast<std::uint32_t>(count);
        return std::nullopt;
    }

    /// Replaces `slice` with the unvisited successors of the queued states from `first` up to
    /// `end`. Ignores the states that skipDominatedStates() has marked, and redundant moves. A move
    /// that needs write access to the tables is added unplayed, with key 0. Several threads may
    /// call this at the same time.
    void expand(std::size_t first, std::size_t end, std::vector<Successor> &slice)
    {
        // Work on a local vector to avoid false sharing: other threads fill the neighbouring
        // elements of `m_slices`.
        std::vector<Successor> found = std::move(slice);
        std::vector<Move> moves;
        found.clear();
        for (std::size_t place = first; place < end; ++place) {
            const PackedState &state = m_queue[place];
            if (state.history == kSkippedMarker)
                continue;
            const auto known = static_cast<std::ptrdiff_t>(found.size());
            m_space.listMoves(state, moves);
            for (std::size_t i = 0; i < moves.size(); ++i) {
                Successor next{state, 0, static_cast<std::uint32_t>(m_expandedCount + place),
                               static_cast<std::uint8_t>(i)};
                if (m_space.play(next.state, moves[i], TableAccess::Read)) {
                    if (isRedundantMove(state, moves[i], next.state))
                        continue;
                    next.key = m_space.keyOf(next.state);
                    m_visitedKeys.prefetch(next.key);
                }
                found.push_back(next);
            }
            const auto isSeen = [this](const Successor &next) {
                return next.key != 0 && m_visitedKeys.find(next.key);
            };
            found.erase(std::remove_if(found.begin() + known, found.end(), isSeen), found.end());
        }
        slice = std::move(found);
    }

    /// Adds the successors in `slice`, after playing the moves that needed write access. Returns
    /// true as soon as a new state is a goal.
    bool mergeAndCheckGoal(std::vector<Successor> &slice)
    {
        for (const Successor &next : slice)
            m_visitedKeys.prefetch(next.key);
        for (Successor &next : slice) {
            if (next.key == 0) {
                const PackedState &before = m_queue[next.parent - m_expandedCount];
                m_space.listMoves(before, m_scratchMoves);
                next.state = before;
                (void)m_space.play(next.state, m_scratchMoves[next.moveIndex], TableAccess::Write);
                if (isRedundantMove(before, m_scratchMoves[next.moveIndex], next.state))
                    continue;
                next.key = m_space.keyOf(next.state);
            }
            if (addAndCheckGoal(next))
                return true;
        }
        return false;
    }

    /// Queues the successor unless it was visited before. Returns true if it is new and a goal.
    bool addAndCheckGoal(const Successor &next)
    {
        if (!m_visitedKeys.insert({next.key}))
            return false;
        m_queue.push_back(next.state);
        m_parents.push_back(next.parent);
        m_moveIndexes.push_back(next.moveIndex);
        return m_space.isGoal(next.state);
    }

    /// Estimates the peak memory use, in bytes, while `more` states are added.
    [[nodiscard]] std::size_t peakBytesAfterAdding(std::size_t more) const
    {
        return m_space.bytes() + m_visitedKeys.bytes() * (m_visitedKeys.wouldGrowWith(more) ? 3 : 1)
               + (m_queue.size() + more) * sizeof(PackedState) + more * sizeof(Successor)
               + (m_parents.size() + more) * (sizeof(std::uint32_t) + sizeof(std::uint8_t));
    }

    std::vector<Move> pathToNewestState(PackedState state)
    {
        std::vector<std::uint8_t> places;
        for (std::size_t number = m_parents.size() - 1; number != 0; number = m_parents[number])
            places.push_back(m_moveIndexes[number]);
        std::vector<Move> run;
        for (auto place = places.rbegin(); place != places.rend(); ++place) {
            m_space.listMoves(state, m_scratchMoves);
            run.push_back(m_scratchMoves[*place]);
            (void)m_space.play(state, run.back(), TableAccess::Write);
        }
        return run;
    }

    StateSpace m_space;
    const Effort &m_effort;
    Crew m_crew;
    Progress m_progress;
    FlatHashTable<VisitedKey> m_visitedKeys;
    std::deque<PackedState> m_queue;   ///< The states that are still to be expanded.
    std::uint32_t m_expandedCount = 0; ///< The discovery index of the first state in `m_queue`.
    /// For each state in order of discovery, the index of the state from which it was reached.
    /// `m_moveIndexes` holds the index of the move that led there.
    std::deque<std::uint32_t> m_parents;
    std::deque<std::uint8_t> m_moveIndexes;
    std::vector<std::vector<Successor>> m_slices;
    std::vector<Move> m_scratchMoves; ///< Reused between calls to avoid allocations.
};

} // namespace

ShortestRunResult findShortestRun(const Problem &problem, const Effort &effort,
                                  const std::vector<Move> &initialMoves)
{
    return BreadthFirstSearch(problem, effort).run(initialMoves);
}

} // namespace flotilla::search
