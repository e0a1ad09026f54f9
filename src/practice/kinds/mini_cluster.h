#pragma once

#include "model/view.h"
#include "practice/kinds/dice.h"

#include <array>
#include <optional>
#include <string>
#include <vector>

namespace flotilla::practice {

using situation::EntryKey;

/// A log, represented by the term of each entry.
using EntryTerms = std::vector<unsigned>;

/// The state of one server in a MiniCluster.
struct MiniServerState {
    unsigned term = 0;
    std::optional<NodeId> votedFor;
    EntryTerms log;
    unsigned commitIndex = 0;
    Role role = Role::Follower;
    bool up = true;

    [[nodiscard]] unsigned length() const { return static_cast<unsigned>(log.size()); }
    /// Returns the term of the entry at `index` (from 1), or 0 if there is no such entry.
    [[nodiscard]] unsigned termAt(unsigned index) const
    {
        return index >= 1 && index <= log.size() ? log[index - 1] : 0;
    }
    [[nodiscard]] unsigned lastTerm() const { return log.empty() ? 0 : log.back(); }
    [[nodiscard]] EntryKey entry(unsigned index) const { return {index, termAt(index)}; }
    [[nodiscard]] bool has(EntryKey id) const { return termAt(id.index) == id.term; }
    [[nodiscard]] LogEnd logEnd() const { return {lastTerm(), length()}; }
    /// True if this server's log is less up to date than the log of `other` (§5.4.1).
    [[nodiscard]] bool isLessUpToDateThan(const MiniServerState &other) const
    {
        return logEnd() < other.logEnd();
    }
    /// Returns how many entries at the beginning of both logs have the same terms.
    [[nodiscard]] unsigned commonPrefixLength(const MiniServerState &other) const;
    /// Returns the index of the last entry of term `entryTerm`, or 0 if the log has no such entry.
    [[nodiscard]] unsigned lastIndexOf(unsigned entryTerm) const;
    /// If `seenTerm` is higher than `term`, adopts it, clears the vote and becomes a follower
    /// (§5.1).
    void adoptTermIfHigher(unsigned seenTerm);
    /// Deletes conflicting entries and appends the new ones (Figure 2, AppendEntries rules 3 and
    /// 4).
    void appendEntries(unsigned prevLogIndex, const EntryTerms &entries);
};

/// A simplified Raft cluster, which records the steps that led to its state from empty logs.
/// Changes made through operator[] are not recorded.
///
/// Each step is a whole exchange, such as an election, so no message is ever in flight. Leaders
/// append no no-op. This is fast enough to generate thousands of states for one question. Demo
/// turns the same steps into a scenario for the real servers.
class MiniCluster {
public:
    struct Step {
        enum class StepType { StartElection, Propose, ReplicateLog, Crash, Restart };

        StepType type = StepType::StartElection;
        NodeId server;
        /// The servers that receive the messages that `server` sends in this step.
        NodeSet reached;
    };
    /// The leader of one term, with its latest state as leader.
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
    /// Returns the servers whose MiniServerState satisfies `condition`.
    template <typename Condition>
    [[nodiscard]] NodeSet where(const Condition &condition) const
    {
        return all().where([&](NodeId id) { return condition(m_servers[id.value]); });
    }
    [[nodiscard]] NodeSet up() const;
    [[nodiscard]] NodeSet serversWithEntry(EntryKey entry) const;
    [[nodiscard]] std::optional<NodeId> leader() const;
    [[nodiscard]] unsigned highestTerm(NodeSet among) const;
    /// Returns the members of `voters` whose logs are not more up to date than the candidate's.
    [[nodiscard]] NodeSet votersAcceptingLogOf(NodeId candidate, NodeSet voters) const;
    /// Returns the members of `voters` that can win an election in which only `voters` take part.
    /// Only the logs count, not currentTerm. A winner needs a majority of the whole cluster.
    [[nodiscard]] NodeSet electableAmong(NodeSet voters) const;
    /// Returns the server in `among` with the most up-to-date log. The lowest id wins a tie.
    [[nodiscard]] NodeId mostUpToDate(NodeSet among) const;

    /// Returns the highest index that a leader has committed.
    [[nodiscard]] unsigned highestCommitIndex() const { return m_highestCommitIndex; }
    [[nodiscard]] const std::vector<Step> &steps() const { return m_steps; }
    [[nodiscard]] const std::vector<LeaderOfTerm> &leadersOfAllTerms() const
    {
        return m_leadersOfAllTerms;
    }

    /// Lets `candidate` start an election. The running servers in `reached` receive its RequestVote
    /// and reply. Returns the servers that voted for the candidate, including itself.
    NodeSet startElection(NodeId candidate, NodeSet reached);
    /// Appends one entry to the leader's log.
    void propose(NodeId leader);
    /// Replicates the leader's whole log to `follower`, and then advances the leader's commitIndex
    /// if possible. `leader` must be the most recently elected leader, and the follower's term must
    /// not be higher than the leader's.
    void replicate(NodeId leader, NodeId follower);
    void crash(NodeId server);
    void restart(NodeId server);
    void crashAndRestart(NodeId server);

    /// Returns the state as a ClusterView without timers. Every commitIndex is 0 unless
    /// `withCommits` is true.
    [[nodiscard]] ClusterView view(bool withCommits) const;

private:
    std::vector<MiniServerState> m_servers;
    /// The matchIndex of the most recently elected leader, indexed by server.
    std::array<unsigned, kMaxServers> m_matchIndex{};
    unsigned m_highestCommitIndex = 0;
    std::vector<Step> m_steps;
    std::vector<LeaderOfTerm> m_leadersOfAllTerms;
};

/// Returns the command text of an entry, in the format that puzzles use: a letter for the index,
/// then the term. For example, "b3" is entry 2 of term 3.
[[nodiscard]] std::string commandTextOf(EntryKey entry);

/// Generates a random cluster state in which `leaders` leaders have been elected in succession.
/// Each leader replicates its log to some random followers, possibly to none. The last leader still
/// leads; the others have crashed and restarted. No log is longer than kMostLogEntries. Within that
/// limit, the first leader commits at least `leastCommitted` entries. `servers` must be odd and at
/// least 3.
[[nodiscard]] MiniCluster generateCluster(Dice &dice, unsigned servers, unsigned leaders,
                                          unsigned leastCommitted = 1);
inline constexpr unsigned kMostLogEntries = 8;

/// Repeats elections until `candidate` is the leader. Its RequestVote reaches just enough random
/// servers for a majority, plus the running servers in `alsoReached`. The candidate must be
/// electable among the running servers, or the call never returns.
void electByBareMajority(MiniCluster &cluster, Dice &dice, NodeId candidate, NodeSet alsoReached);

} // namespace flotilla::practice
