#include "sim/situation/future.h"

#include <algorithm>
#include <queue>
#include <set>
#include <utility>

namespace flotilla::situation {

namespace {

/// The cost of one state, in the steps of a SearchBudget.
constexpr std::uint64_t kStepsPerState = 200;

/// Searches for the logs that later leaders can have. In each step, a leader sends a follower just
/// the first entries that the follower lacks; see firstMissingPrefix(). That can truncate the
/// follower's log, and so change who can be elected. States with the least up-to-date logs are
/// expanded first. The search ends early when coverageUpperBound() shows that nothing new can be
/// found.
class FutureSearch {
public:
    FutureSearch(const Situation &situation, const LogTree &tree,
                 const PerServer<NodeSet> &reachableFollowers)
        : m_tree(tree), m_initialFollowers(reachableFollowers), m_ids(idsOf(situation.all()))
    {
        State first;
        for (const NodeId id : m_ids) {
            first.logs[id] = tree.rankOf(situation[id]);
            first.reachableFollowers[id] = reachableFollowers[id];
        }
        m_states.push_back(first);
    }

    FutureLeadersResult run(SearchBudget &budget)
    {
        visit(0);
        const PrefixCoverage upperBound = coverageUpperBound(m_states.front());
        while (!m_queue.empty() && addsCoverage(upperBound) && !budget.isSpent()) {
            const std::size_t place = m_queue.top().second;
            m_queue.pop();
            if (!addsCoverage(coverageUpperBound(m_states[place])))
                continue;
            for (const PartialReplication &replication : possibleReplications(m_states[place])) {
                budget.spend(kStepsPerState);
                m_states.push_back(afterReplication(m_states[place], replication));
                m_states.back().parent = place;
                if (!visit(m_states.size() - 1))
                    m_states.pop_back();
            }
        }
        if (!m_queue.empty()) {
            m_future.undecidedIfKeptPrefixes = upperBound.inSomeLog & ~m_covered.inSomeLog;
            m_future.undecidedIfLostPrefixes = m_covered.inEveryLog & ~upperBound.inEveryLog;
        }
        return std::move(m_future);
    }

private:
    struct State {
        PerServer<LogRank> logs;
        /// For each leader of the situation, the servers that it can still replicate to. The first
        /// election clears these sets.
        PerServer<NodeSet> reachableFollowers;
        std::size_t parent = 0;
        PartialReplication replication;
    };
    /// For a group of leaders, the log prefixes that at least one of them has, and those that all
    /// of them have.
    struct PrefixCoverage {
        LogSet inSomeLog = 0;
        LogSet inEveryLog = ~LogSet{0};

        void add(LogSet prefixes)
        {
            inSomeLog |= prefixes;
            inEveryLog &= prefixes;
        }
    };

    /// True if `coverage` shows something new: a prefix that none of the leaders found so far has,
    /// or the lack of a prefix that all of them have.
    [[nodiscard]] bool addsCoverage(const PrefixCoverage &coverage) const
    {
        return (coverage.inSomeLog & ~m_covered.inSomeLog) != 0
               || (m_covered.inEveryLog & ~coverage.inEveryLog) != 0;
    }

    /// Returns the least up-to-date of `logs` that a majority would vote for.
    [[nodiscard]] LogRank lowestElectableLog(const PerServer<LogRank> &logs) const
    {
        std::array<LogRank, kMaxServers> sorted{};
        for (const NodeId id : m_ids)
            sorted[id.value] = logs[id];
        const auto nth = sorted.begin() + static_cast<std::ptrdiff_t>(majorityOf(m_ids.size()) - 1);
        std::nth_element(sorted.begin(), nth,
                         sorted.begin() + static_cast<std::ptrdiff_t>(m_ids.size()));
        return *nth;
    }

    /// Returns the shortest prefix of the log `leader` that the log `follower` lacks, as a set with
    /// one element. Only the prefixes stored in `m_tree` count. The set is empty if the follower
    /// has the leader's whole log.
    [[nodiscard]] LogSet firstMissingPrefix(LogRank leader, LogRank follower) const
    {
        const LogSet lacking = m_tree.prefixes(leader) & ~m_tree.prefixes(follower);
        return lacking & (~lacking + 1);
    }

    /// Returns the PrefixCoverage of all leaders that might be elected after `state`. It may
    /// include too many leaders, because it assumes that a server keeps every log that it has ever
    /// had, and can choose among them.
    [[nodiscard]] PrefixCoverage coverageUpperBound(const State &state) const
    {
        PerServer<LogSet> had;
        PerServer<LogRank> lowest = state.logs;
        LogSet anywhere = 0;
        LogSet sitting = 0;
        for (const NodeId id : m_ids) {
            had[id] = logBit(state.logs[id]);
            anywhere |= had[id];
            sitting |= state.reachableFollowers[id].empty() ? 0 : had[id];
        }
        PrefixCoverage coverage;
        for (bool grows = true; grows;) {
            grows = false;
            const LogSet electable = anywhere & ~(logBit(lowestElectableLog(lowest)) - 1);
            for (LogSet leaders = electable | sitting; leaders != 0; leaders &= leaders - 1) {
                const LogRank leader = leastUpToDateLogIn(leaders);
                if ((electable & logBit(leader)) != 0)
                    coverage.add(m_tree.prefixes(leader));
                for (const NodeId id : m_ids) {
                    LogSet lacked = 0;
                    for (LogSet logs = had[id]; logs != 0; logs &= logs - 1)
                        lacked |=
                            m_tree.prefixes(leader) & ~m_tree.prefixes(leastUpToDateLogIn(logs));
                    grows = grows || (lacked & ~had[id]) != 0;
                    had[id] |= lacked;
                    anywhere |= lacked;
                    lowest[id] = leastUpToDateLogIn(had[id]);
                }
            }
        }
        return coverage;
    }

    [[nodiscard]] std::vector<PartialReplication> possibleReplications(const State &state) const
    {
        std::vector<PartialReplication> replications;
        const LogRank threshold = lowestElectableLog(state.logs);
        for (const NodeId leader : m_ids)
            for (const NodeId follower : m_ids) {
                const bool needsElection = !state.reachableFollowers[leader].contains(follower);
                const LogSet prefix = firstMissingPrefix(state.logs[leader], state.logs[follower]);
                if (prefix != 0 && (!needsElection || state.logs[leader] >= threshold))
                    replications.push_back(
                        {leader, follower, leastUpToDateLogIn(prefix), needsElection});
            }
        return replications;
    }

    /// Returns `state` after `replication`. The search lets the situation's current leaders act
    /// before any election, and in the order of their terms; acting later would gain them nothing.
    /// So an election ends the reach of all current leaders. A replication by a current leader ends
    /// the reach of the other leaders that it can itself reach.
    [[nodiscard]] State afterReplication(State state, const PartialReplication &replication) const
    {
        state.logs[replication.follower] = replication.prefix;
        state.replication = replication;
        for (const NodeId id : m_ids)
            if (replication.needsElection
                || (id != replication.leader
                    && m_initialFollowers[replication.leader].contains(id)))
                state.reachableFollowers[id] = {};
        return state;
    }

    /// Queues the state at index `place`. Each server that can be elected in that state is recorded
    /// as a future leader, if its log passes addsCoverage(). Returns false, and does nothing, if an
    /// equivalent state was visited before.
    bool visit(std::size_t place)
    {
        const State &state = m_states[place];
        std::vector<std::uint32_t> key;
        int height = 0;
        for (const NodeId id : m_ids) {
            std::uint32_t reachedBy = 0;
            for (const NodeId leader : m_ids)
                reachedBy = 2 * reachedBy + (state.reachableFollowers[leader].contains(id) ? 1 : 0);
            key.push_back(reachedBy << 8U | state.logs[id]);
            height += state.logs[id];
        }
        std::sort(key.begin(), key.end());
        if (!m_visitedKeys.insert(std::move(key)).second)
            return false;
        m_queue.emplace(-height, place);
        const LogRank threshold = lowestElectableLog(state.logs);
        for (const NodeId id : m_ids) {
            const LogSet prefixes = m_tree.prefixes(state.logs[id]);
            if (state.logs[id] < threshold || !addsCoverage({prefixes, prefixes}))
                continue;
            m_covered.add(prefixes);
            m_future.futureLeaders.push_back(
                withoutNeedlessSteps({replicationsLeadingTo(place), id, state.logs[id]}));
        }
        return true;
    }

    [[nodiscard]] std::vector<PartialReplication> replicationsLeadingTo(std::size_t place) const
    {
        std::vector<PartialReplication> replications;
        for (; place != 0; place = m_states[place].parent)
            replications.insert(replications.begin(), m_states[place].replication);
        return replications;
    }

    [[nodiscard]] bool isElectableAsPlanned(const FutureLeader &futureLeader) const
    {
        State state = m_states.front();
        for (const PartialReplication &replication : futureLeader.replications) {
            const LogRank log = state.logs[replication.leader];
            if (firstMissingPrefix(log, state.logs[replication.follower])
                    != logBit(replication.prefix)
                || (replication.needsElection && log < lowestElectableLog(state.logs)))
                return false;
            state = afterReplication(state, replication);
        }
        return state.logs[futureLeader.leader] == futureLeader.log
               && futureLeader.log >= lowestElectableLog(state.logs);
    }

    /// Tries to leave out each replication of `futureLeader`, from the last to the first. Returns
    /// the leader with the replications that could not be left out.
    [[nodiscard]] FutureLeader withoutNeedlessSteps(FutureLeader futureLeader) const
    {
        for (std::size_t i = futureLeader.replications.size(); i-- > 0;) {
            FutureLeader shorter = futureLeader;
            shorter.replications.erase(shorter.replications.begin()
                                       + static_cast<std::ptrdiff_t>(i));
            if (isElectableAsPlanned(shorter))
                futureLeader = std::move(shorter);
        }
        return futureLeader;
    }

    const LogTree &m_tree;
    const PerServer<NodeSet> &m_initialFollowers;
    std::vector<NodeId> m_ids;
    std::vector<State> m_states;
    std::set<std::vector<std::uint32_t>> m_visitedKeys;
    std::priority_queue<std::pair<int, std::size_t>> m_queue;
    PrefixCoverage m_covered;
    FutureLeadersResult m_future;
};

} // namespace

FutureLeadersResult searchFutureLeaders(const Situation &situation, const LogTree &tree,
                                        const PerServer<NodeSet> &reachableFollowers,
                                        SearchBudget &budget)
{
    return FutureSearch(situation, tree, reachableFollowers).run(budget);
}

} // namespace flotilla::situation
