#include "model/check/safety_monitor.h"

#include "core/heap_size.h"
#include <algorithm>
#include <iterator>
#include <utility>

namespace flotilla {

namespace {

/// A run may begin with a snapshot. The entries that it replaces are known if another server still has them.
void learnEntriesBefore(Index first, const std::vector<ServerView> &servers,
                        ByIndex<std::uint64_t> &committed)
{
    const Index last = first.previous();
    for (const ServerView &server : servers) {
        const Log &log = server.log;
        if (!log.has(last) || log.hashAt(last) != committed.value(last))
            continue;
        Index from = last;
        while (log.has(from) && log.hashAt(from.previous()) != 0
               && !committed.isGone(from.previous()) && committed.value(from.previous()) == 0)
            from = from.previous();
        for (Index at = from; at < last; at = at.next())
            committed[at] = log.hashAt(at);
    }
}

} // namespace

std::vector<Violation> SafetyMonitor::observe(const Servers &servers, NodeId changed,
                                              std::optional<Index> changedFrom)
{
    const ServerView &server = servers[changed.value];
    const Status &status = server.status;
    Seen &before = m_seen[changed.value];
    const bool sameLife = before.up && server.up;
    // The same entries written again, or replaced by a snapshot, are no change: a trace has none.
    if (sameLife && changedFrom && server.log.lastIndex() == before.lastLogIndex
        && server.log.hash() == before.logHash)
        changedFrom.reset();
    const bool known = std::max(status.commitIndex, status.lastApplied)
                       == std::max(before.commitIndex, before.lastApplied);
    const bool roleIsOld = before.up == server.up && before.role == status.role
                           && before.currentTerm == status.currentTerm;
    if (roleIsOld && known && !changedFrom && status.commitIndex == before.commitIndex)
        return std::exchange(m_found, {});

    checkNothingFalls(server, before);
    if (before.up && !server.up)
        checkSaved(servers, server, before.promise);
    if (Promise &promise = before.promise;
        changedFrom && !server.log.mayHold(promise.acknowledged, promise.acknowledgedHash)) {
        // A leader had the rest replaced, entry by entry or by its snapshot.
        promise.acknowledged = std::min(promise.acknowledged, changedFrom->previous());
        if (server.disk && !server.log.has(promise.acknowledged))
            promise.acknowledged = {}; // the snapshot is not saved yet, and not acknowledged
        promise.acknowledgedHash = server.log.hashAt(promise.acknowledged);
    }
    if (changedFrom && server.disk && server.leads())
        noteUnsavedMembers(server);
    if (sameLife && server.leads() && before.role == Role::Leader
        && before.currentTerm == status.currentTerm)
        checkAppendOnly(server, before);
    if (changedFrom)
        checkLogMatching(servers, server, *changedFrom);
    if (!roleIsOld && server.leads()) {
        checkElectionSafety(servers, server);
        checkNewLeader(server);
        noteElected(server);
    }
    if (!roleIsOld && !m_wiped.empty())
        checkElectionAfterLoss(server, before);
    if (!known || (changedFrom && *changedFrom <= m_lastCommitted))
        checkStateMachineSafety(server, before);
    if (!sameLife)
        learnEntriesBefore(server.log.firstIndex(), servers, m_committed);
    if (server.up && status.commitIndex > before.commitIndex)
        checkCommit(servers, server, before);
    if (changedFrom || !sameLife)
        checkCommittedIsKept(servers, server, before);

    before.up = server.up;
    before.role = status.role;
    before.currentTerm = status.currentTerm;
    before.commitIndex = status.commitIndex;
    before.lastApplied = status.lastApplied;
    before.lastLogIndex = server.log.lastIndex();
    before.logHash = server.log.hash();
    return std::exchange(m_found, {});
}

void SafetyMonitor::noteElected(const ServerView &leader)
{
    constexpr std::size_t kMostLeaders = 16;
    Log log = leader.log;
    log.compact(nullptr,
                std::max(log.firstIndex(), std::min(m_lastCommitted, log.lastIndex()).next()));
    m_elected.push_back({leader.id, leader.status.currentTerm, std::move(log)});
    if (m_elected.size() <= kMostLeaders)
        return;
    m_forgottenTerm = std::max(m_forgottenTerm, m_elected.front().term);
    m_elected.erase(m_elected.begin());
}

void SafetyMonitor::resume(const Servers &servers)
{
    for (const ServerView &server : servers) {
        Seen &seen = m_seen[server.id.value];
        // Only a promise that the server still keeps can be broken from now on.
        const bool isKept = seen.promise.term == server.status.currentTerm
                            && seen.promise.vote == server.status.votedFor;
        seen = {.role = server.leads() ? Role::Candidate : server.status.role, // as if just elected
                .currentTerm = server.status.currentTerm,
                .promise = isKept ? Promise{seen.promise.term, seen.promise.vote} : Promise{},
                .diverged = seen.diverged};
    }
}

void SafetyMonitor::noteUnsavedMembers(const ServerView &leader)
{
    constexpr std::size_t kMostConfigurations = 16;
    const auto members = leader.log.members();
    if (!members || members->index <= leader.disk->saved.lastIndex
        || (!m_unsavedMembers.empty() && m_unsavedMembers.back().index == members->index
            && m_unsavedMembers.back().configuration == members->configuration))
        return;
    m_unsavedMembers.push_back(*members);
    if (m_unsavedMembers.size() > kMostConfigurations)
        m_unsavedMembers.erase(m_unsavedMembers.begin());
}

/// "At most one leader can be elected in a given term" (§5.2); remembered for ever.
void SafetyMonitor::checkElectionSafety(const Servers &servers, const ServerView &leader)
{
    NodeSet &leaders = m_leaders[leader.status.currentTerm];
    if (leaders.contains(leader.id))
        return;
    leaders.forEach([&](NodeId other) {
        report("Election Safety", ViolationKind::TwoLeaders,
               {servers[other.value].name, leader.name, numeral(leader.status.currentTerm)});
    });
    leaders.insert(leader.id);
}

void SafetyMonitor::sent(const Servers &servers, const Message &message)
{
    Promise &promise = m_seen[message.from.value].promise;
    const auto promised = [&](std::optional<NodeId> vote) {
        if (message.term > promise.term)
            promise.vote.reset();
        promise.term = std::max(promise.term, message.term);
        if (vote && message.term == promise.term)
            promise.vote = vote;
        if (vote)
            checkOneVote(servers, message.from, message.term, *vote);
    };
    if (const auto *request = std::get_if<RequestVote>(&message.body)) {
        if (!request->preVote) // which promises nothing
            promised(message.from);
    } else if (const auto *vote = std::get_if<RequestVoteReply>(&message.body)) {
        if (vote->voteGranted && !vote->preVote)
            promised(message.to);
    } else if (const auto *reply = std::get_if<AppendEntriesReply>(&message.body)) {
        if (!reply->success)
            return;
        promised(std::nullopt);
        const Log &log = servers[message.from.value].log;
        if (reply->matchIndex >= promise.acknowledged && log.has(reply->matchIndex)) {
            promise.acknowledged = reply->matchIndex;
            promise.acknowledgedHash = log.hashAt(reply->matchIndex);
        }
    }
}

/// "Each server will vote for at most one candidate in a given term" (§5.2); remembered for ever.
void SafetyMonitor::checkOneVote(const Servers &servers, NodeId voter, Term term, NodeId vote)
{
    const auto [known, isNew] = m_votes[voter.value].emplace(term, vote);
    if (isNew || known->second == vote)
        return;
    report("One Vote", ViolationKind::SecondVoteSent,
           {servers[voter.value].name, servers[vote.value].name, numeral(term),
            servers[known->second.value].name});
    known->second = vote;
}

/// "Updated on stable storage before responding to RPCs" (Figure 2, State): a crash takes back nothing
/// that was promised.
void SafetyMonitor::checkSaved(const Servers &servers, const ServerView &server,
                               const Promise &promise)
{
    const Status &disk = server.status;
    if (disk.currentTerm < promise.term)
        report("Saved Before Sent", ViolationKind::TermNotSaved,
               {server.name, numeral(promise.term)});
    else if (promise.vote && disk.currentTerm == promise.term && disk.votedFor != promise.vote)
        report("Saved Before Sent", ViolationKind::VoteNotSaved,
               {server.name, servers[promise.vote->value].name, numeral(promise.term)});
    if (!server.log.mayHold(promise.acknowledged, promise.acknowledgedHash))
        report("Saved Before Sent", ViolationKind::EntriesNotSaved,
               {server.name, numeral(promise.acknowledged)});
}

/// A command that is sent twice is executed once (§8); a session's commands have rising numbers.
void SafetyMonitor::checkAppliedOnce(const ServerView &server, Index at)
{
    const Entry &entry = server.log.at(at);
    if (!entry.fromClient())
        return;
    auto &[op, index] = m_applied[entry.command->client];
    if (entry.command->op > op)
        std::tie(op, index) = std::pair(entry.command->op, at);
    else
        report("Applied Once", ViolationKind::AppliedTwice,
               {numeral(entry.command->op), entry.command->client, numeral(at), numeral(op),
                numeral(index)});
}

/// "A leader never overwrites or deletes entries in its log; it only appends new entries" (§5.3).
void SafetyMonitor::checkAppendOnly(const ServerView &leader, const Seen &before)
{
    if (leader.log.mayHold(before.lastLogIndex, before.logHash))
        return;
    report("Leader Append-Only", ViolationKind::LeaderChangedLog,
           {leader.name, numeral(leader.status.currentTerm), numeral(before.lastLogIndex)});
}

/// "If two logs contain an entry with the same index and term, then the logs are identical in all
/// entries up through the given index" (§5.3). Told where two logs part, not for what follows from
/// it.
void SafetyMonitor::checkLogMatching(const Servers &servers, const ServerView &server, Index from)
{
    const Log &log = server.log;
    const auto matches = [&](Index at) {
        return m_prefixes.isGone(at)
               || prefixOf(at, log.termAt(at), log.hashAt(at)).hash == log.hashAt(at);
    };
    bool fits = !log.has(from.previous()) || matches(from.previous());
    for (Index at = from; log.has(at); at = at.next()) {
        const bool fitted = std::exchange(fits, matches(at));
        const Term term = log.termAt(at);
        if (fits || !fitted || !m_mismatches.emplace(at, term, log.hashAt(at)).second)
            continue;
        const std::uint64_t expected = prefixOf(at, term, 0).hash;
        const auto other = std::find_if(servers.begin(), servers.end(), [&](const ServerView &s) {
            return s.log.termAt(at) == term && s.log.hashAt(at) == expected;
        });
        if (other == servers.end())
            report("Log Matching", ViolationKind::LogDiffersFromEarlier,
                   {server.name, numeral(at), numeral(term)});
        else
            report("Log Matching", ViolationKind::LogsDiffer,
                   {server.name, numeral(at), numeral(term), other->name});
    }
}

/// "If a log entry is committed in a given term, then that entry will be present in the logs of the
/// leaders for all higher-numbered terms" (§5.4): here, what was committed before this one came to
/// lead.
void SafetyMonitor::checkNewLeader(const ServerView &leader)
{
    // A server that has restarted knows less in its term than was known in an earlier one.
    for (const auto *commits : {&m_committedByTerm, &m_highestByTerm}) {
        const auto notEarlier = commits->lower_bound(leader.status.currentTerm);
        if (notEarlier == commits->begin())
            return;
        const auto &[term, committed] = *std::prev(notEarlier);
        checkLeaderHolds(leader, term, committed);
    }
}

/// Servers that have lost their terms elect leaders of earlier terms again. Whatever its term, a leader needs all
/// entries that were committed before its election began.
void SafetyMonitor::checkElectionAfterLoss(const ServerView &server, const Seen &before)
{
    auto &highest = m_committedBeforeElection[server.id];
    const bool goesOn =
        before.role == Role::Candidate && before.currentTerm == server.status.currentTerm;
    if (!goesOn && !m_highestByTerm.empty()
        && m_highestByTerm.rbegin()->second.index > highest.second.index)
        highest = *m_highestByTerm.rbegin();
    if (!server.leads())
        return;
    Log withNoop = server.log; // the leader of the same term again appends the same no-op
    withNoop.append({server.status.currentTerm, nullptr});
    if (!withNoop.mayHold(highest.second.index, highest.second.hash))
        checkLeaderHolds(server, highest.first, highest.second);
}

void SafetyMonitor::checkLeaderHolds(const ServerView &leader, Term committedIn,
                                     Committed committed)
{
    const Term term = leader.status.currentTerm;
    if (leader.log.mayHold(committed.index, committed.hash)
        || m_incompleteLeaders[term].contains(leader.id))
        return;
    m_incompleteLeaders[term].insert(leader.id);
    report("Leader Completeness", ViolationKind::LeaderLacksEntries,
           {leader.name, numeral(term), numeral(committed.index), numeral(committedIn)});
}

/// The same for entries that are committed after the leader of a higher term was elected.
void SafetyMonitor::checkLaterLeaders(const Servers &servers, Term committedIn, Committed committed)
{
    if (m_leaders.empty() || m_leaders.rbegin()->first <= committedIn)
        return;
    if (m_forgottenTerm > committedIn && committed.index == m_lastCommitted)
        m_gaps.add({Unchecked::Cause::OldLeaders, "Leader Completeness"});
    for (const ServerView &other : servers)
        if (other.leads() && other.status.currentTerm > committedIn)
            checkLeaderHolds(other, committedIn, committed);
    for (const auto &[id, term, log] : m_elected) {
        if (term <= committedIn || log.mayHold(committed.index, committed.hash)
            || m_incompleteLeaders[term].contains(id))
            continue;
        m_incompleteLeaders[term].insert(id);
        report("Leader Completeness", ViolationKind::LeaderLackedEntries,
               {servers[id.value].name, numeral(term), numeral(committed.index),
                numeral(committedIn)});
    }
}

/// "If a server has applied a log entry at a given index to its state machine, no other server will
/// ever apply a different log entry for the same index" (§5.4.3); and what is committed will be
/// applied.
void SafetyMonitor::checkStateMachineSafety(const ServerView &server, Seen &before)
{
    const Index top = std::max(server.status.commitIndex, server.status.lastApplied);
    if (top.value == 0)
        return;
    // A run that begins with a snapshot has committed entries that are not known yet.
    Index shared = std::min(top, m_lastCommitted);
    while (m_committed.value(shared) == 0 && !m_committed.isGone(shared) && server.log.has(shared))
        shared = shared.previous();
    const std::uint64_t committed = m_committed.value(shared);
    const bool differs =
        (committed != 0 && !server.log.mayHold(shared, committed))
        || top > server.log.lastIndex();
    if (std::exchange(before.diverged, differs) != differs && differs)
        report("State Machine Safety", ViolationKind::OtherEntriesCommitted,
               {server.name, numeral(top)});
    if (differs)
        return;
    const Index first = std::max(std::min(shared, before.commitIndex).next(),
                                 server.log.firstIndex().previous());
    for (Index at = first; at <= top; at = at.next()) {
        if (!m_committed.isGone(at) && m_committed.value(at) == 0)
            m_committed[at] = server.log.hashAt(at);
        if (at > m_lastCommitted && server.log.has(at))
            checkAppliedOnce(server, at);
    }
    m_lastCommitted = std::max(m_lastCommitted, top);
}

/// A snapshot replaces entries that "have been committed and applied" (§7), and is what they lead to: values,
/// sessions and configuration.
std::vector<Violation> SafetyMonitor::hasSnapshot(const ServerView &server, const LogSnapshot &snapshot)
{
    const Index last = snapshot.lastIncludedIndex;
    const std::uint64_t committed = m_committed.value(last);
    const std::size_t expected = expectedData(server, snapshot);
    if (last > server.status.commitIndex)
        report("State Machine Safety", ViolationKind::SnapshotBeyondCommit,
               {server.name, numeral(last), numeral(server.status.commitIndex)});
    else if ((committed != 0 && committed != snapshot.logHash)
             || (expected != 0 && expected != snapshot.data.digest()))
        report("State Machine Safety", ViolationKind::SnapshotDiffers,
               {server.name, numeral(last)});
    else if (expected == 0)
        m_gaps.add({Unchecked::Cause::Snapshots, "State Machine Safety", {server.name}});
    return std::exchange(m_found, {});
}

std::size_t SafetyMonitor::expectedData(const ServerView &server, const LogSnapshot &snapshot)
{
    constexpr std::size_t kMostSnapshots = 256;
    const Index last = snapshot.lastIncludedIndex;
    if (const auto known = m_snapshots.find(last); known != m_snapshots.end())
        return known->second;
    if (last > server.status.commitIndex || snapshot.data.empty())
        return 0;
    const Log &log = server.log;
    const auto applyUpToLast = [&](StateMachine &machine, Index applied) {
        for (Index at = applied.next(); at <= last; at = at.next())
            machine.apply(at, log.at(at));
    };
    std::optional<StateMachine> earlier; // if another server has compacted further
    if (last <= m_applies) {
        const Index before = log.snapshot() ? log.snapshot()->lastIncludedIndex : Index{};
        if (before >= last)
            return 0;
        earlier = log.snapshot() ? stateIn(*log.snapshot()) : StateMachine();
        applyUpToLast(*earlier, before);
    } else if (log.firstIndex() <= m_applies.next()) {
        applyUpToLast(m_machine, m_applies);
    } else { // as a run begins
        m_machine = stateIn(snapshot);
    }
    m_applies = std::max(m_applies, last);
    LogSnapshot facts{last, snapshot.lastIncludedTerm, snapshot.logHash, {}, {}};
    const auto members = server.log.membersAt(last);
    facts.configuration = members ? members->configuration : Configuration{};
    const std::size_t expected = makeSnapshot(facts, earlier ? *earlier : m_machine)->data.digest();
    m_snapshots[last] = expected;
    if (m_snapshots.size() > kMostSnapshots)
        m_snapshots.erase(m_snapshots.begin());
    return expected;
}

/// What it knows to be committed from now on has to stand on a majority, and in the logs of all who
/// lead higher terms.
void SafetyMonitor::checkCommit(const Servers &servers, const ServerView &server,
                                const Seen &before)
{
    const Index at = server.status.commitIndex;
    const Committed committed{at, server.log.hashAt(at)};
    if (server.log.has(at)) {
        if (server.leads() && before.role == Role::Leader
            && before.currentTerm == server.status.currentTerm
            && server.log.termAt(at) != server.status.currentTerm)
            report("Commit of Own Term", ViolationKind::CommitOfOlderTerm,
                   {server.name, numeral(server.status.currentTerm), numeral(at),
                    numeral(server.log.termAt(at))});
        checkMajority(servers, server, committed, m_toldNoMajority);
    }
    if (committed.hash != 0 && remember(server.status.currentTerm, committed))
        checkLaterLeaders(servers, server.status.currentTerm, committed);
}

/// A server whose log lost what is committed may have been one of the majority.
void SafetyMonitor::checkCommittedIsKept(const Servers &servers, const ServerView &server,
                                         const Seen &before)
{
    const Index last = m_lastCommitted;
    const std::uint64_t hash = m_committed.value(last);
    if (hash != 0 && before.lastLogIndex >= last && !server.log.mayHold(last, hash))
        checkMajority(servers, server, {last, hash}, m_toldNotKept);
}

bool SafetyMonitor::remember(Term knownIn, Committed committed)
{
    Committed &known = m_committedByTerm[knownIn];
    if (known.index >= committed.index)
        return false;
    known = committed;
    auto later = m_highestByTerm.upper_bound(knownIn);
    if (later != m_highestByTerm.begin() && std::prev(later)->second.index >= committed.index)
        return true;
    while (later != m_highestByTerm.end() && later->second.index <= committed.index)
        later = m_highestByTerm.erase(later);
    m_highestByTerm.insert_or_assign(later, knownIn, committed);
    return true;
}

/// An entry is committed once it is stored on a majority of the servers (§5.3); those that are down
/// count with what their disks hold. In joint consensus there are two sets of voters, each with a majority of
/// its own (§6). A configuration is in force as soon as it is in the log, so an entry may have been committed
/// with the members of its time, or with later ones that only some servers know.
void SafetyMonitor::checkMajority(const Servers &servers, const ServerView &server,
                                  Committed committed, Index &told)
{
    if (m_toldNoMajority == committed.index || m_toldNotKept == committed.index) {
        told = committed.index;
        return;
    }
    NodeSet holders;
    for (const ServerView &view : servers)
        if (view.log.mayHold(committed.index, committed.hash))
            holders.insert(view.id);
    if (areEnough(servers, holders, committed.index))
        return;
    for (const auto &[id, log] : m_wiped)
        if (log.mayHold(committed.index, committed.hash))
            holders.insert(id);
    if (areEnough(servers, holders, committed.index))
        return;
    told = committed.index;
    const NodeSet voters = withoutMajority(server.log.members(), holders);
    std::string names;
    (holders & voters).forEach([&](NodeId id) {
        names += (names.empty() ? "" : ", ") + servers[id.value].name;
    });
    if (names.empty())
        report("Commit on Majority", ViolationKind::CommittedOnNoVoter,
               {server.name, numeral(committed.index), numeral(voters.size())});
    else
        report("Commit on Majority", ViolationKind::CommittedOnMinority,
               {server.name, numeral(committed.index), names, numeral((holders & voters).size()),
                numeral(voters.size())});
    m_found.back().committed = committed.index;
}

NodeSet SafetyMonitor::withoutMajority(const std::optional<Log::Members> &members,
                                       NodeSet holders) const
{
    return votersWithoutMajority(members ? members->configuration : Configuration{m_voters},
                                 holders);
}

bool SafetyMonitor::areEnough(const Servers &servers, NodeSet holders, Index committed) const
{
    const auto isEnoughBy = [&](const std::optional<Log::Members> &members) {
        return withoutMajority(members, holders).empty();
    };
    const auto isEnoughFor = [&](const ServerView &view) {
        if (!holders.contains(view.id))
            return false;
        const auto then = view.log.membersAt(committed);
        return isEnoughBy(view.log.members()) || isEnoughBy(then)
               || (view.traits.actsOnCommittedMembers && then
                   && isEnoughBy(view.log.membersAt(then->index.previous())));
    };
    const auto wasEnoughFor = [&](const Log::Members &members) {
        return members.index > committed && isEnoughBy(members);
    };
    return std::any_of(servers.begin(), servers.end(), isEnoughFor)
           || std::any_of(m_unsavedMembers.begin(), m_unsavedMembers.end(), wasEnoughFor);
}

/// currentTerm "increases monotonically", and so does commitIndex until a crash (Figure 2, State).
/// A crash takes back what was not on the disk.
void SafetyMonitor::checkNothingFalls(const ServerView &server, const Seen &before)
{
    if (server.up && server.status.currentTerm < before.currentTerm)
        report("Monotonic Term", ViolationKind::TermDecreased,
               {server.name, numeral(before.currentTerm), numeral(server.status.currentTerm)});
    if (before.up && server.up && server.status.commitIndex < before.commitIndex)
        report("Monotonic Commit", ViolationKind::CommitIndexDecreased,
               {server.name, numeral(before.commitIndex), numeral(server.status.commitIndex)});
}

/// The remembered prefix; where there is none yet, this one, from now on.
SafetyMonitor::Prefix &SafetyMonitor::prefixOf(Index at, Term term, std::uint64_t hash)
{
    Prefix *prefix = &m_prefixes[at];
    if (prefix->hash == 0)
        *prefix = {term, hash, 0};
    while (prefix->term != term) {
        if (prefix->next == 0) {
            prefix->next = static_cast<std::uint32_t>(m_morePrefixes.size() + 1);
            m_morePrefixes.push_back({term, hash, 0});
            return m_morePrefixes.back();
        }
        prefix = &m_morePrefixes[prefix->next - 1];
    }
    return *prefix;
}

void SafetyMonitor::wiped(const ServerView &server)
{
    std::erase_if(m_wiped, [&](const auto &earlier) { // which this log includes
        const auto &[id, log] = earlier;
        return id == server.id && server.log.mayHold(log.lastIndex(), log.hash());
    });
    m_wiped.emplace_back(server.id, server.log);
    m_seen[server.id.value] = {};
    m_votes[server.id.value].clear();
}

std::size_t SafetyMonitor::bytes() const
{
    std::size_t bytes = m_machine.values.bytes() + heap::nodesOf(m_snapshots)
                        + heap::nodesOf(m_leaders) + heap::nodesOf(m_committedByTerm)
                        + heap::nodesOf(m_highestByTerm);
    for (const auto &votes : m_votes)
        bytes += heap::nodesOf(votes);
    return bytes;
}

void SafetyMonitor::letGoUpTo(Index last)
{
    m_prefixes.letGoUpTo(std::min(last, m_lastCommitted));
    m_committed.letGoUpTo(last);
}

void SafetyMonitor::report(const char *property, ViolationKind kind,
                           std::vector<std::string> arguments)
{
    m_found.push_back({property, kind, std::move(arguments)});
}

} // namespace flotilla
