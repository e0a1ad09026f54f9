#include "practice/role_play/role_play_run.h"

#include "core/hash.h"
#include "sim/pure_engine.h"

#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <tuple>
#include <utility>

namespace flotilla::practice {

namespace {

constexpr std::size_t kRolePlayServerCount = 5;
constexpr int kRolePlayFaultCount = 26;
constexpr int kRolePlayCandidateRuns = 8;
/// The limit on the length of the logs. It keeps the entries readable in a small window.
constexpr std::uint32_t kLongestRolePlayLog = 7;
constexpr std::size_t kMostRolePlayDecisions = 10;

/// Classifies decisions by what they teach. A run asks about each case at most once.
enum class DecisionCase {
    VoteGranted,
    VoteGrantedToShorterLog,
    VoteRefusedForOlderLog,
    VoteRefusedForLongerLog,
    VoteAlreadyGiven,
    VoteOfOldTerm,
    AppendAccepted,
    AppendOfNewTerm,
    AppendOfOldTerm,
    AppendAfterGap,
    AppendWithTermMismatch,
    DeletesConflict,
    DeletesNothing,
    AdoptsLeaderCommit,
    StaysBelowLeaderCommit,
    CommitsOnMajority,
    WaitsForMajority,
    WaitsForOwnTerm,
};

/// Simulates one run with random faults. For each DecisionCase that occurs, it records the first
/// decision of S2 that makes a suitable question.
class RolePlayGenerator : public TraceSink {
public:
    explicit RolePlayGenerator(std::uint64_t seed)
        : m_seed(seed), m_setup(setupOf(seed)), m_engine(m_setup)
    {
    }

    RolePlayRun play()
    {
        m_engine.addSink(this);
        m_engine.keepTimeline();
        m_engine.setGrant(Grant::Step);
        (void)m_engine.start();
        for (int i = 0; i < kRolePlayFaultCount; ++i) {
            runFor(Duration::millis(30 + randomBelow(130)));
            injectRandomFault();
        }
        RolePlayRun run{m_setup, m_engine.recording(), m_engine.timeline(), {}};
        for (const auto &[which, decision] : m_decisionsByCase)
            run.decisions.push_back(decision);
        return run;
    }

    void begin(const TraceHeader & /*header*/) override {}
    void take(const Event &event, const Names & /*names*/) override
    {
        if (const auto *received = std::get_if<what::Receive>(&event.body);
            received != nullptr && event.node == kStudentServer)
            m_received = *received;
    }

private:
    static RunSetup setupOf(std::uint64_t seed)
    {
        RunSetup setup;
        setup.seed = seed;
        // Use the defaults of earlier releases, so that a seed gives the same question as there.
        setup.options = kUncorrectedDefaults.server;
        // Turn off the no-op entry that a new leader appends. The leader then has to decide about
        // committing entries of earlier terms.
        setup.options.noop = false;
        // Send few entries per AppendEntries, so that leaderCommit can exceed the index of the last
        // new entry.
        setup.options.maxEntries = 2;
        setup.addVotersUpTo(kRolePlayServerCount);
        return setup;
    }

    int randomBelow(int count)
    {
        return static_cast<int>(scaled(hashOf(m_seed, ++m_drawCount), 0, count - 1));
    }
    /// Returns a random server other than S2.
    NodeId randomOtherServer()
    {
        const auto place = static_cast<std::size_t>(randomBelow(kRolePlayServerCount - 1));
        return Names::serverId(place < kStudentServer.value ? place : place + 1);
    }

    /// Performs `action`, or ignores it if it is not possible now.
    void act(const Action &action) { (void)m_engine.act(action); }

    void propose(NodeId leader)
    {
        for (int i = randomBelow(2); i < 2; ++i)
            if (m_engine.server(leader).log.lastIndex().value < kLongestRolePlayLog)
                act(act::Propose{leader, std::string("put ") + "xyz"[randomBelow(3)] + ' '
                                             + std::to_string(1 + randomBelow(9))});
    }

    /// Partitions `leader` and `follower`, which may be the same server, from the other servers. If
    /// the leader's log has room, proposes entries that this minority cannot commit.
    void partitionLeaderWith(NodeId leader, NodeId follower)
    {
        std::vector<std::vector<NodeId>> groups(2);
        for (const ServerView &server : m_engine.servers())
            groups[server.id == leader || server.id == follower ? 0 : 1].push_back(server.id);
        act(act::Partition{groups});
        propose(leader);
    }

    void injectRandomFault()
    {
        const ServerView *leader = leaderAmong(m_engine.servers());
        const int fault = randomBelow(12);
        if (fault < 3) {
            act(act::Heal{});
        } else if (fault < 5 || leader == nullptr) {
            act(act::Timeout{randomBelow(2) == 0 ? kStudentServer : randomOtherServer()});
        } else if (fault < 6) {
            act(act::Timeout{randomOtherServer()});
            act(act::Timeout{randomOtherServer()});
        } else if (fault < 9) {
            partitionLeaderWith(leader->id,
                                randomBelow(2) == 0 ? kStudentServer : randomOtherServer());
        } else if (fault < 10) {
            act(act::Isolate{kStudentServer});
            propose(leader->id);
        } else {
            propose(leader->id);
        }
    }

    void runFor(Duration length)
    {
        const Instant end = m_engine.now() + length;
        for (;;) {
            RolePlayDecision decision;
            decision.before = m_engine.server(kStudentServer);
            decision.place = m_engine.place();
            m_received.reset();
            if (const auto stepped = m_engine.step(end); !stepped || !*stepped)
                break;
            if (!m_received)
                continue;
            decision.after = m_engine.server(kStudentServer);
            decision.message = m_received->message;
            decision.messageId = m_received->id;
            decision.verdict = m_received->verdict;
            classify(decision);
        }
        (void)m_engine.run(end);
    }

    void recordDecision(DecisionCase which, RolePlayDecision decision,
                        RolePlayDecision::DecisionKind kind, std::uint32_t answer)
    {
        if (m_decisionsByCase.contains(which))
            return;
        decision.kind = kind;
        decision.answer = answer;
        decision.trap = static_cast<unsigned>(which);
        decision.moment = m_engine.timeline().end() - 2;
        m_decisionsByCase.emplace(which, std::move(decision));
    }

    void classify(const RolePlayDecision &decision)
    {
        const MessageBody &body = decision.message->body;
        if (const auto *request = std::get_if<RequestVote>(&body))
            classifyVote(decision, *request);
        else if (const auto *append = std::get_if<AppendEntries>(&body))
            classifyAppend(decision, *append);
        else if (std::holds_alternative<AppendEntriesReply>(body))
            classifyAppendReply(decision);
    }

    void classifyVote(const RolePlayDecision &decision, const RequestVote &request)
    {
        using enum DecisionCase;
        const Index own = decision.before.log.lastIndex();
        if (own == Index{})
            return;
        DecisionCase which = request.lastLogIndex < own ? VoteGrantedToShorterLog : VoteGranted;
        if (decision.verdict == Verdict::LogBehind)
            which = request.lastLogIndex > own ? VoteRefusedForLongerLog : VoteRefusedForOlderLog;
        else if (decision.verdict == Verdict::AlreadyVoted)
            which = VoteAlreadyGiven;
        else if (decision.verdict == Verdict::StaleTerm)
            which = VoteOfOldTerm;
        recordDecision(which, decision, RolePlayDecision::DecisionKind::Vote,
                       decision.verdict == Verdict::Granted ? 1 : 0);
    }

    void classifyAppend(const RolePlayDecision &decision, const AppendEntries &request)
    {
        using enum DecisionCase;
        using DecisionKind = RolePlayDecision::DecisionKind;
        const Log &log = decision.before.log;
        const Index commit = decision.after.status.commitIndex;
        if (decision.verdict == Verdict::StaleTerm) {
            recordDecision(AppendOfOldTerm, decision, DecisionKind::Reply, 0);
        } else if (decision.verdict == Verdict::NoSuchEntry) {
            recordDecision(AppendAfterGap, decision, DecisionKind::Reply, 0);
        } else if (decision.verdict == Verdict::TermMismatch) {
            recordDecision(AppendWithTermMismatch, decision, DecisionKind::Reply, 0);
        } else if (decision.verdict == Verdict::Replaced) {
            Index first = request.prevLogIndex.next();
            while (log.termAt(first) == decision.after.log.termAt(first))
                first = first.next();
            recordDecision(DeletesConflict, decision, DecisionKind::FirstIndexToDelete,
                           first.value);
        } else if (!request.entries.empty() && log.lastIndex() > request.prevLogIndex) {
            recordDecision(DeletesNothing, decision, DecisionKind::FirstIndexToDelete, 0);
        } else if (commit < request.leaderCommit) {
            recordDecision(StaysBelowLeaderCommit, decision, DecisionKind::FollowerCommit,
                           commit.value);
        } else if (commit > decision.before.status.commitIndex && request.entries.empty()) {
            recordDecision(AdoptsLeaderCommit, decision, DecisionKind::FollowerCommit,
                           commit.value);
        } else if (log.lastIndex() == Index{}) {
            return;
        } else if (decision.message->term > decision.before.status.currentTerm) {
            recordDecision(AppendOfNewTerm, decision, DecisionKind::Reply, 1);
        } else if (!request.entries.empty()) {
            recordDecision(AppendAccepted, decision, DecisionKind::Reply, 1);
        }
    }

    void classifyAppendReply(const RolePlayDecision &decision)
    {
        using enum DecisionCase;
        const Status &before = decision.before.status;
        const Status &after = decision.after.status;
        if (after.role != Role::Leader || after.matchIndex == before.matchIndex
            || before.commitIndex == after.lastLogIndex)
            return;
        const DecisionCase which = after.commitIndex > before.commitIndex ? CommitsOnMajority
                                   : highestIndexOnMajority(after) > after.commitIndex
                                       ? WaitsForOwnTerm
                                       : WaitsForMajority;
        // Skip the decision if a majority already stores the first uncommitted entry, but the
        // leader does not know it yet. The student would see that majority in the drawn logs, while
        // the right answer is not to commit.
        const Index next = after.commitIndex.next();
        const auto hasNext = [&](const ServerView &server) {
            return server.log.hashAt(next) == decision.after.log.hashAt(next);
        };
        if (which == WaitsForMajority && std::ranges::count_if(m_engine.servers(), hasNext) > 2)
            return;
        recordDecision(which, decision, RolePlayDecision::DecisionKind::LeaderCommit,
                       after.commitIndex.value);
    }

    std::uint64_t m_seed;
    std::uint64_t m_drawCount = 0;
    RunSetup m_setup;
    PureEngine m_engine;
    std::optional<what::Receive> m_received;
    std::map<DecisionCase, RolePlayDecision> m_decisionsByCase;
};

/// Scores a run, first by how many kinds of decision it has, and then by its number of decisions.
std::size_t rolePlayRunScore(const RolePlayRun &run)
{
    std::map<RolePlayDecision::DecisionKind, int> duties;
    for (const RolePlayDecision &decision : run.decisions)
        ++duties[decision.kind];
    return duties.size() * 100 + run.decisions.size();
}

/// Removes decisions of the most frequent kind until at most kMostRolePlayDecisions remain.
void trimDecisions(std::vector<RolePlayDecision> &decisions, std::uint64_t seed)
{
    while (decisions.size() > kMostRolePlayDecisions) {
        const auto rank = [&](const RolePlayDecision &one) {
            const auto same = [&](const RolePlayDecision &other) {
                return other.kind == one.kind && other.answer == one.answer;
            };
            return std::tuple(std::ranges::count(decisions, one.kind, &RolePlayDecision::kind),
                              std::ranges::count_if(decisions, same), hashOf(seed, one.moment));
        };
        decisions.erase(std::ranges::max_element(decisions, {}, rank));
    }
}

} // namespace

Index highestIndexOnMajority(const Status &leader)
{
    std::vector<Index> stored{leader.lastLogIndex};
    leader.peers.forEach([&](NodeId peer) { stored.push_back(leader.matchIndex[peer.value]); });
    std::sort(stored.begin(), stored.end());
    return stored[stored.size() - majorityOf(stored.size())];
}

RolePlayRun makeRolePlayRun(std::uint64_t seed)
{
    RolePlayRun best;
    for (int attempt = 0; attempt < kRolePlayCandidateRuns; ++attempt) {
        RolePlayRun run = RolePlayGenerator(hashOf(seed, attempt) % 1'000'000).play();
        if (rolePlayRunScore(run) > rolePlayRunScore(best))
            best = std::move(run);
    }
    trimDecisions(best.decisions, seed);
    std::ranges::sort(best.decisions, {}, &RolePlayDecision::moment);
    return best;
}

} // namespace flotilla::practice
