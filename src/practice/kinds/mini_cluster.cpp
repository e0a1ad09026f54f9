#include "practice/kinds/mini_cluster.h"

#include "sim/exhaustive/move.h"

#include <algorithm>

namespace flotilla::practice {

unsigned MiniServerState::commonPrefixLength(const MiniServerState &other) const
{
    unsigned shared = 0;
    while (shared < length() && log[shared] == other.termAt(shared + 1))
        ++shared;
    return shared;
}

unsigned MiniServerState::lastIndexOf(unsigned entryTerm) const
{
    unsigned index = length();
    while (index > 0 && termAt(index) != entryTerm)
        --index;
    return index;
}

void MiniServerState::adoptTermIfHigher(unsigned seenTerm)
{
    if (seenTerm <= term)
        return;
    term = seenTerm;
    votedFor.reset();
    role = Role::Follower;
}

void MiniServerState::appendEntries(unsigned prevLogIndex, const EntryTerms &entries)
{
    unsigned index = prevLogIndex;
    for (const unsigned entryTerm : entries)
        if (termAt(++index) != entryTerm) {
            log.resize(index - 1);
            log.push_back(entryTerm);
        }
}

NodeSet MiniCluster::up() const
{
    return where([](const MiniServerState &server) { return server.up; });
}

NodeSet MiniCluster::serversWithEntry(EntryKey entry) const
{
    return where([&](const MiniServerState &server) { return server.has(entry); });
}

std::optional<NodeId> MiniCluster::leader() const
{
    const NodeSet leaders =
        where([](const MiniServerState &server) { return server.role == Role::Leader; });
    return leaders.empty() ? std::nullopt : std::optional(idsOf(leaders).front());
}

unsigned MiniCluster::highestTerm(NodeSet among) const
{
    unsigned highest = 0;
    among.forEach([&](NodeId id) { highest = std::max(highest, (*this)[id].term); });
    return highest;
}

NodeSet MiniCluster::votersAcceptingLogOf(NodeId candidate, NodeSet voters) const
{
    const MiniServerState &own = (*this)[candidate];
    return voters
           & where([&](const MiniServerState &voter) { return !own.isLessUpToDateThan(voter); });
}

NodeSet MiniCluster::electableAmong(NodeSet voters) const
{
    return voters.where(
        [&](NodeId id) { return votersAcceptingLogOf(id, voters).size() >= majority(); });
}

NodeId MiniCluster::mostUpToDate(NodeSet among) const
{
    NodeId best;
    among.forEach([&](NodeId id) {
        if (!best.isServer() || (*this)[best].isLessUpToDateThan((*this)[id]))
            best = id;
    });
    return best;
}

NodeSet MiniCluster::startElection(NodeId candidate, NodeSet reached)
{
    reached = (reached & up()) - only(candidate);
    m_steps.push_back({Step::StepType::StartElection, candidate, reached});
    MiniServerState &own = (*this)[candidate];
    ++own.term;
    own.votedFor = candidate;
    own.role = Role::Candidate;
    NodeSet votes = only(candidate);
    reached.forEach([&](NodeId id) {
        MiniServerState &voter = (*this)[id];
        voter.adoptTermIfHigher(own.term);
        if (voter.term == own.term && !voter.votedFor && !own.isLessUpToDateThan(voter)) {
            voter.votedFor = candidate;
            votes.insert(id);
        }
    });
    own.adoptTermIfHigher(highestTerm(reached));
    if (own.role == Role::Candidate && votes.size() >= majority()) {
        own.role = Role::Leader;
        m_matchIndex = {};
        m_leadersOfAllTerms.push_back({candidate, own});
    }
    return votes;
}

void MiniCluster::propose(NodeId leader)
{
    m_steps.push_back({Step::StepType::Propose, leader, {}});
    MiniServerState &own = (*this)[leader];
    own.log.push_back(own.term);
    m_leadersOfAllTerms.back().state = own;
}

void MiniCluster::replicate(NodeId leader, NodeId follower)
{
    m_steps.push_back({Step::StepType::ReplicateLog, leader, only(follower)});
    MiniServerState &own = (*this)[leader];
    MiniServerState &other = (*this)[follower];
    other.adoptTermIfHigher(own.term);
    other.role = Role::Follower;
    other.appendEntries(0, own.log);
    other.commitIndex = std::max(other.commitIndex, own.commitIndex);

    m_matchIndex[follower.value] = m_matchIndex[leader.value] = own.length();
    for (unsigned index = own.commitIndex + 1; index <= own.length(); ++index) {
        const auto copies =
            std::ranges::count_if(m_matchIndex, [&](unsigned stored) { return stored >= index; });
        if (own.termAt(index) == own.term && static_cast<std::size_t>(copies) >= majority())
            m_highestCommitIndex = own.commitIndex = index;
    }
    m_leadersOfAllTerms.back().state = own;
}

void MiniCluster::crash(NodeId server)
{
    m_steps.push_back({Step::StepType::Crash, server, {}});
    MiniServerState &own = (*this)[server];
    own.up = false;
    own.role = Role::Follower;
    own.commitIndex = 0;
}

void MiniCluster::restart(NodeId server)
{
    m_steps.push_back({Step::StepType::Restart, server, {}});
    (*this)[server].up = true;
}

void MiniCluster::crashAndRestart(NodeId server)
{
    crash(server);
    restart(server);
}

ClusterView MiniCluster::view(bool withCommits) const
{
    ClusterView view;
    all().forEach([&](NodeId id) {
        const MiniServerState &own = (*this)[id];
        ServerView &server = view.servers.emplace_back();
        server.id = id;
        server.name = "S" + std::to_string(id.value + 1);
        server.up = own.up;
        for (unsigned index = 1; index <= own.length(); ++index)
            server.log.append(
                {Term{own.termAt(index)}, makeCommand(commandTextOf(own.entry(index)))});
        Status &status = server.status;
        status.currentTerm = Term{own.term};
        status.role = own.role;
        status.votedFor = own.votedFor;
        status.commitIndex = status.lastApplied = Index{withCommits ? own.commitIndex : 0};
        status.mirror(server.log);
        if (own.role == Role::Candidate)
            status.votesGranted = only(id);
    });
    view.members = readMembers(view.servers, all());
    view.voters = view.history.firstVoters = all();
    return view;
}

std::string commandTextOf(EntryKey entry)
{
    return search::commandText(Term{entry.term}, Index{entry.index});
}

void electByBareMajority(MiniCluster &cluster, Dice &dice, NodeId candidate, NodeSet alsoReached)
{
    const NodeSet votersAcceptingLogOf =
        cluster.votersAcceptingLogOf(candidate, cluster.up()) - only(candidate);
    const NodeSet voters = dice.randomSubsetOf(votersAcceptingLogOf, cluster.majority() - 1);
    while (cluster[candidate].role != Role::Leader)
        cluster.startElection(candidate, voters | alsoReached);
}

namespace {

void replicateToRandomFollowers(MiniCluster &cluster, Dice &dice, NodeId leader, unsigned count)
{
    dice.randomSubsetOf(cluster.all() - only(leader), count).forEach([&](NodeId follower) {
        cluster.replicate(leader, follower);
    });
}

/// Plays one leader's term at random. The leader may first replicate entries of earlier terms, as
/// in Figure 8. Then it appends one or two bursts of new entries, as far as kMostLogEntries allows.
/// After each burst, it replicates its log to some random followers, possibly to none.
void simulateLeaderTerm(MiniCluster &cluster, Dice &dice, NodeId leader, unsigned leastCommitted)
{
    const auto followers = static_cast<unsigned>(cluster.size() - 1);
    const bool isFirst = cluster.highestCommitIndex() == 0;
    if (!isFirst && dice.isTrueWithPercentChance(45))
        replicateToRandomFollowers(cluster, dice, leader, dice.between(1, followers - 1));
    const unsigned bursts = dice.isTrueWithPercentChance(isFirst ? 60 : 25) ? 2 : 1;
    for (unsigned burst = 0; burst < bursts; ++burst) {
        const bool opens = isFirst && burst == 0;
        const unsigned drawn = dice.isTrueWithPercentChance(60) ? 1 : dice.between(2, 3);
        const unsigned entries = opens ? std::max(drawn, leastCommitted) : drawn;
        for (unsigned i = 0; i < entries && cluster[leader].length() < kMostLogEntries; ++i)
            cluster.propose(leader);
        const bool commits = opens || dice.isTrueWithPercentChance(25);
        replicateToRandomFollowers(cluster, dice, leader,
                                   commits ? dice.between(followers / 2, followers)
                                           : dice.between(0, followers / 2 - 1));
    }
}

} // namespace

MiniCluster generateCluster(Dice &dice, unsigned servers, unsigned leaders, unsigned leastCommitted)
{
    MiniCluster cluster(servers);
    for (unsigned reign = 0; reign < leaders; ++reign) {
        if (const auto former = cluster.leader())
            cluster.crashAndRestart(*former);
        const NodeId leader = dice.randomServerOf(cluster.electableAmong(cluster.all()));
        const NodeSet alsoReached = dice.isTrueWithPercentChance(50) ? cluster.all() : NodeSet();
        electByBareMajority(cluster, dice, leader, alsoReached);
        simulateLeaderTerm(cluster, dice, leader, leastCommitted);
    }
    return cluster;
}

} // namespace flotilla::practice
