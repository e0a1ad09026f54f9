#pragma once

#include "model/view.h"
#include "practice/kinds/dice.h"

#include <array>
#include <optional>
#include <string>
#include <vector>

namespace flotilla::practice {

using situation::EntryKey;

/// A log, as the terms of its entries.
using EntryTerms = std::vector<unsigned>;

/// One server of a Position.
struct MiniServerState {
    unsigned term = 0;
    std::optional<NodeId> votedFor;
    EntryTerms log;
    unsigned commitIndex = 0;
    Role role = Role::Follower;
    bool up = true;

    [[nodiscard]] unsigned length() const { return static_cast<unsigned>(log.size()); }
    /// Returns 0 where there is no entry.
    [[nodiscard]] unsigned termAt(unsigned index) const
    {
        return index >= 1 && index <= log.size() ? log[index - 1] : 0;
    }
    [[nodiscard]] unsigned lastTerm() const { return log.empty() ? 0 : log.back(); }
    [[nodiscard]] EntryKey entry(unsigned index) const { return {index, termAt(index)}; }
    [[nodiscard]] bool has(EntryKey id) const { return termAt(id.index) == id.term; }
    [[nodiscard]] LogEnd logEnd() const { return {lastTerm(), length()}; }
    /// True if its log is less up to date than the other's (§5.4.1).
    [[nodiscard]] bool isLessUpToDateThan(const MiniServerState &other) const
    {
        return logEnd() < other.logEnd();
    }
    /// Returns how many entries at the beginning of both logs have the same terms.
    [[nodiscard]] unsigned commonPrefixLength(const MiniServerState &other) const;
    /// Returns the index of its last entry of a term, or 0.
    [[nodiscard]] unsigned lastIndexOf(unsigned entryTerm) const;
    /// Adopts a higher term (§5.1).
    void adoptTermIfHigher(unsigned seenTerm);
    /// Applies rules 3 and 4 of AppendEntries (Figure 2).
    void appendEntries(unsigned prevLogIndex, const EntryTerms &entries);
};

/// A cluster with no message in flight, and the steps that led to it from empty logs.
///
/// It is Raft without the no-op, in steps that are large enough to draw thousands of states for one
/// question. Demo plays the same steps on the real servers.
class MiniCluster {
public:
    struct Step {
        enum class StepType { StartElection, Propose, ReplicateLog, Crash, Restart };

        StepType type = StepType::StartElection;
        NodeId server;
        NodeSet reached; ///< by its messages
    };
    /// A leader as it was last in its term.
    struct LeaderOfTerm {
        NodeId leader;
        MiniServerState state;
    };

    explicit MiniCluster(unsigned servers = 0) : m_servers(servers) {}

    [[nodiscard]] const MiniServerState &operator[](NodeId id) const { return m_servers[id.value]; }
    [[nodiscard]] MiniServerState &operator[](NodeId id) { return m_servers[id.value]; }
    [[nodiscard]] std::size_t size() const { return m_servers.size(); }
    [[nodiscard]] std::size_t majority() const { return majorityOf(size()); }
    [[nodiscard]] NodeSet all() const { return NodeSet::first(size()); }
    /// Returns the servers for whose Replica a condition is true.
    template <typename Condition>
    [[nodiscard]] NodeSet where(const Condition &condition) const
    {
        return all().where([&](NodeId id) { return condition(m_servers[id.value]); });
    }
    [[nodiscard]] NodeSet up() const;
    [[nodiscard]] NodeSet serversWithEntry(EntryKey entry) const;
    [[nodiscard]] std::optional<NodeId> leader() const;
    [[nodiscard]] unsigned highestTerm(NodeSet among) const;
    /// Returns those of the voters whose logs let them vote for a candidate.
    [[nodiscard]] NodeSet votersAcceptingLogOf(NodeId candidate, NodeSet voters) const;
    /// Returns those of the voters whom a majority of the cluster among them supports.
    [[nodiscard]] NodeSet electableAmong(NodeSet voters) const;
    /// Returns the first of the servers with the most up-to-date log.
    [[nodiscard]] NodeId mostUpToDate(NodeSet among) const;

    /// Returns the highest index that a leader has committed.
    [[nodiscard]] unsigned highestCommitIndex() const { return m_highestCommitIndex; }
    [[nodiscard]] const std::vector<Step> &steps() const { return m_steps; }
    [[nodiscard]] const std::vector<LeaderOfTerm> &leadersOfAllTerms() const
    {
        return m_leadersOfAllTerms;
    }

    /// A server starts an election, and these servers get its RequestVote and reply. Returns who
    /// voted for it.
    NodeSet startElection(NodeId candidate, NodeSet reached);
    /// A leader appends one entry.
    void propose(NodeId leader);
    /// A leader brings a follower, whose term is not higher, up to date.
    void replicate(NodeId leader, NodeId follower);
    void crash(NodeId server);
    void restart(NodeId server);
    /// A crash and a restart.
    void crashAndRestart(NodeId server);

    /// Returns the picture, without timers. commitIndex is 0 unless withCommits.
    [[nodiscard]] ClusterView view(bool withCommits) const;

private:
    std::vector<MiniServerState> m_servers;
    std::array<unsigned, kMaxServers> m_matchIndex{}; ///< of the latest leader
    unsigned m_highestCommitIndex = 0;
    std::vector<Step> m_steps;
    std::vector<LeaderOfTerm> m_leadersOfAllTerms;
};

/// Returns the command of an entry: as in a puzzle, "b3" is entry 2, of term 3.
[[nodiscard]] std::string commandTextOf(EntryKey entry);

/// Returns a state after so many leaders, which reach few followers and then crash and restart. The
/// last one still leads. The first one commits at least leastCommitted. No log is longer than
/// kMostEntries.
[[nodiscard]] MiniCluster generateCluster(Dice &dice, unsigned servers, unsigned leaders,
                                          unsigned leastCommitted = 1);
inline constexpr unsigned kMostLogEntries = 8;

/// Elects a server with the votes of a bare majority; these others get its RequestVote too.
void electByBareMajority(MiniCluster &cluster, Dice &dice, NodeId candidate, NodeSet alsoReached);

} // namespace flotilla::practice
