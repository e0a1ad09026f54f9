#pragma once

#include "core/state_machine.h"
#include "model/by_index.h"
#include "model/check/check_gaps.h"
#include "model/event.h"
#include "model/view.h"

#include <array>
#include <map>
#include <optional>
#include <set>
#include <tuple>
#include <vector>

namespace flotilla {

/// Watches the paper's five properties (Figure 3) and what they stand on: one vote a term, saved
/// before sent, commits on a majority and of the leader's own term, terms and commits that never fall,
/// each command applied once. From what the servers report alone; it knows none of the core's rules.
class SafetyMonitor {
public:
    explicit SafetyMonitor(NodeSet voters) : m_voters(voters) {}

    /// Looks at one server after each of its turns, and at the start and after a crash or restart.
    /// changedFrom: the lowest index of its log that is new since it was looked at before.
    /// Returns what was seen not to hold, each violation once.
    std::vector<Violation> observe(const std::vector<ServerView> &servers, NodeId changed,
                                   std::optional<Index> changedFrom);

    /// A server has taken a snapshot, or installed a leader's; its log has the entries still that the snapshot
    /// replaces.
    std::vector<Violation> hasSnapshot(const ServerView &server, const LogSnapshot &snapshot);

    /// A server that is down is about to lose saved state: its file is damaged, or its cache is lost. It is not
    /// blamed for what it forgets. Only the consequences are violations, such as a leader that lacks an entry.
    void wiped(const ServerView &server);

    /// The servers have changed while nobody observed them. Each has to be observed with its whole log next.
    void resume(const std::vector<ServerView> &servers);
    [[nodiscard]] const CheckGaps &gaps() const { return m_gaps; }
    /// Returns an estimate of the heap memory that a copy takes for keys, terms and snapshots. The
    /// hashes of the entries are not included.
    [[nodiscard]] std::size_t bytes() const;

    /// Nothing that is told from now on is about entries up to there.
    void letGoUpTo(Index last);

    /// A server handed a message to the network, before it is looked at after that turn.
    void sent(const std::vector<ServerView> &servers, const Message &message);

private:
    /// What a server's messages have promised, whatever happens to it.
    struct Promise {
        Term term;
        std::optional<NodeId> vote; ///< in that term
        Index acknowledged = {};
        std::uint64_t acknowledgedHash = 0; ///< of its log up to there
    };
    /// A server as it was looked at last.
    struct Seen {
        bool up = false;
        Role role = Role::Follower;
        Term currentTerm;
        Promise promise;
        Index commitIndex = {};
        Index lastApplied = {};
        Index lastLogIndex = {};
        std::uint64_t logHash = 0;
        bool diverged = false; ///< its committed entries are not the others': told already
    };
    /// What all logs hold up to an entry of one index and term; next: of that index with another
    /// term.
    struct Prefix {
        Term term;
        std::uint64_t hash = 0;
        std::uint32_t next = 0; ///< place in m_morePrefixes, from 1; 0: none
    };
    struct Committed {
        Index index;
        std::uint64_t hash = 0;
    };
    /// A leader as it was elected. Its log begins where the committed entries ended then.
    struct Elected {
        NodeId id;
        Term term;
        Log log;
    };
    using Servers = std::vector<ServerView>;

    void noteElected(const ServerView &leader);
    void noteUnsavedMembers(const ServerView &leader);
    void checkOneVote(const Servers &servers, NodeId voter, Term term, NodeId vote);
    void checkSaved(const Servers &servers, const ServerView &server, const Promise &promise);
    void checkAppliedOnce(const ServerView &server, Index at);
    void checkElectionSafety(const Servers &servers, const ServerView &leader);
    void checkAppendOnly(const ServerView &leader, const Seen &before);
    void checkLogMatching(const Servers &servers, const ServerView &server, Index from);
    void checkNewLeader(const ServerView &leader);
    void checkElectionAfterLoss(const ServerView &server, const Seen &before);
    void checkLeaderHolds(const ServerView &leader, Term committedIn, Committed committed);
    void checkLaterLeaders(const Servers &servers, Term committedIn, Committed committed);
    void checkStateMachineSafety(const ServerView &server, Seen &before);
    void checkCommit(const Servers &servers, const ServerView &server, const Seen &before);
    void checkCommittedIsKept(const Servers &servers, const ServerView &server, const Seen &before);
    void checkMajority(const Servers &servers, const ServerView &server, Committed committed,
                       Index &told);
    /// Returns a set of voters of which these servers are no majority; an empty one if there is none.
    [[nodiscard]] NodeSet withoutMajority(const std::optional<Log::Members> &members,
                                          NodeSet holders) const;
    [[nodiscard]] bool areEnough(const Servers &servers, NodeSet holders, Index committed) const;
    void checkNothingFalls(const ServerView &server, const Seen &before);

    /// The data that a snapshot up to an index should have, by its hash; 0: it can't be told.
    [[nodiscard]] std::size_t expectedData(const ServerView &server, const LogSnapshot &snapshot);
    [[nodiscard]] Prefix &prefixOf(Index at, Term term, std::uint64_t hash);
    /// Notes that a server in this term knows these entries to be committed; false: that was known.
    bool remember(Term knownIn, Committed committed);
    void report(const char *property, ViolationKind kind, std::vector<std::string> arguments);

    NodeSet m_voters;
    std::array<Seen, kMaxServers> m_seen{};
    std::vector<std::pair<NodeId, Log>> m_wiped; ///< the logs that the user has deleted
    /// The latest configurations that leaders acted on before they had saved them. A crash may leave no copy.
    std::vector<Log::Members> m_unsavedMembers;
    std::map<Term, NodeSet> m_leaders;
    std::vector<Elected> m_elected; ///< the latest ones
    Term m_forgottenTerm;           ///< the highest of those before them
    /// Whom each server told that it has its vote.
    std::array<std::map<Term, NodeId>, kMaxServers> m_votes;
    /// The last command of each session that was applied, and where.
    std::map<std::string, std::pair<std::uint64_t, Index>> m_applied;
    std::map<Term, NodeSet> m_incompleteLeaders; ///< told already
    ByIndex<Prefix> m_prefixes;
    std::vector<Prefix> m_morePrefixes;          ///< of indexes that had entries of several terms
    std::set<std::tuple<Index, Term, std::uint64_t>> m_mismatches; ///< told already
    ByIndex<std::uint64_t> m_committed; ///< the log's hash up to each index; 0: unknown
    Index m_lastCommitted;
    StateMachine m_machine;                 ///< with all entries up to m_applies
    Index m_applies;
    std::map<Index, std::size_t> m_snapshots; ///< the hash of their data, by lastIncludedIndex
    /// By term: the highest index that was known to be committed in it.
    std::map<Term, Committed> m_committedByTerm;
    /// Those of them that are higher than all of earlier terms.
    std::map<Term, Committed> m_highestByTerm;
    /// Once saved state was lost: the highest of these when each server began its last election.
    std::map<NodeId, std::pair<Term, Committed>> m_committedBeforeElection;
    /// The entries that were last reported to lack a majority: after a commit, and after a change of
    /// a log. One turn can do both, and a trace has them in the other order.
    Index m_toldNoMajority;
    Index m_toldNotKept;
    std::vector<Violation> m_found;
    CheckGaps m_gaps;
};

} // namespace flotilla
