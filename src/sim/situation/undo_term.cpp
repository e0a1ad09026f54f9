#include "sim/situation/undo_term.h"

#include <algorithm>
#include <utility>

namespace flotilla::situation {

namespace {

/// The cost of creating one TermRecord, in the steps of a SearchBudget.
constexpr std::uint64_t kStepsPerRecord = 60;

} // namespace

TermUndoer::TermUndoer(const Situation &situation, const LogTree &tree,
                       const RuleRelaxation &relaxation, SearchBudget &budget)
    : m_situation(situation), m_tree(tree), m_relaxation(relaxation), m_budget(budget),
      m_serverIds(idsOf(situation.all()))
{
    for (const NodeId id : m_serverIds) {
        const Row &row = situation[id];
        if (row.leads)
            m_markedLeaders.insert(id);
        if (row.votedFor)
            m_serversWithGivenVote.insert(id);
        if (row.votedFor && row.votedFor != kVotedForNobody)
            m_serversNamedInVotes.insert(*row.votedFor);
        const bool isDated = row.leads || row.votedFor || (row.isCrashed && row.commitIndex > 0U);
        if (!row.term)
            (isDated ? m_serversWithUnknownLastTerm : m_serversFreeInEveryTerm).insert(id);
    }
    m_serversNamedInVotes = m_serversNamedInVotes | m_serversWithGivenVote;
}

Constraints TermUndoer::finalConstraints() const
{
    Constraints constraints;
    for (const NodeId id : m_serverIds) {
        const Row &row = m_situation[id];
        constraints.allowedLogs[id] = logBit(m_tree.rankOf(row));
        constraints.knownCommittedPrefixes[id] = m_tree.rankOf(row, row.commitIndex.value_or(0));
        if (row.commitIndex > 0U)
            constraints.serversWithExactCommit.insert(id);
    }
    return constraints;
}

bool TermUndoer::isMetByInitialState(const Constraints &constraints) const
{
    const NodeSet inTermZero = m_situation.all() - constraints.serversReachingNextTerm;
    const NodeSet voted = m_situation.where([](const Row &row) {
        return row.leads || (row.votedFor && row.votedFor != kVotedForNobody);
    });
    return constraints.mustHaveBeenCandidates.empty() && (inTermZero & voted).empty();
}

NodeSet TermUndoer::interchangeableServers(const Constraints &constraints) const
{
    NodeSet interchangeable =
        constraints.serversReachingNextTerm - constraints.mustHaveBeenCandidates;
    for (const NodeId id : m_serverIds) {
        if (constraints.knownCommittedPrefixes[id] != 0)
            interchangeable.erase(id);
        if ((m_serversWithGivenVote - constraints.serversReachingNextTerm).contains(id)
            && m_situation[id].votedFor != kVotedForNobody)
            interchangeable.erase(*m_situation[id].votedFor);
    }
    return interchangeable;
}

std::vector<TermRecord> TermUndoer::undo(const Constraints &after, std::uint32_t term,
                                         bool isMentioned)
{
    m_isTermMentioned = isMentioned;
    m_logsEndingInEarlierTerm = m_tree.logsBeforeTerm(term);
    m_logsEndingInThisTerm =
        isMentioned ? m_tree.logsBeforeTerm(term + 1) & ~m_logsEndingInEarlierTerm : 0;
    const NodeSet given =
        m_situation.where([&](const Row &row) { return isMentioned && row.term == term; });
    const std::uint32_t undated =
        (m_serversWithUnknownLastTerm - after.serversReachingNextTerm).bits();
    for (std::uint32_t some = undated;; some = (some - 1) & undated) {
        TermRecord record;
        record.before = record.after = after;
        record.term = term;
        record.serversWithThisFinalTerm = given | NodeSet::ofBits(some);
        record.before.serversReachingNextTerm = after.serversReachingNextTerm
                                                | m_serversFreeInEveryTerm
                                                | record.serversWithThisFinalTerm;
        m_budget.spend(kStepsPerRecord);
        chooseLeader(record);
        if (some == 0 || m_budget.isSpent())
            return std::exchange(m_possibleTermRecords, {});
    }
}

void TermUndoer::chooseLeader(const TermRecord &record)
{
    const NodeSet marked = m_markedLeaders & record.serversWithThisFinalTerm;
    if (marked.size() > 1)
        return;
    if (m_logsEndingInThisTerm == 0 && marked.empty())
        undoReplication(record);
    std::vector<NodeId> tried;
    for (const NodeId leader :
         idsOf(marked.empty() ? record.before.serversReachingNextTerm : marked)) {
        const auto isAlike = [&](NodeId other) {
            return areInterchangeable(record, leader, other);
        };
        if (!mayLead(record, leader) || std::any_of(tried.begin(), tried.end(), isAlike))
            continue;
        tried.push_back(leader);
        // A leader has every entry of its term, and keeps its log (Leader Append-Only).
        const LogSet logs = m_logsEndingInThisTerm != 0
                                ? logBit(mostUpToDateLogIn(m_logsEndingInThisTerm))
                                : m_logsEndingInEarlierTerm;
        for (const LogRank log : ranksIn(logs & record.after.allowedLogs[leader])) {
            TermRecord led = record;
            led.leader = leader;
            led.finalLog = log;
            led.logAtElection = mostUpToDateLogIn(m_tree.prefixes(log) & m_logsEndingInEarlierTerm);
            chooseCommit(led);
        }
    }
}

/// Tries the relevant values for the leader's commitIndex at the end of the term. A leader either
/// keeps the commitIndex that it had before, or commits an entry of its own term (§5.4.2).
void TermUndoer::chooseCommit(const TermRecord &record)
{
    const NodeId leader = *record.leader;
    const LogRank own = record.after.knownCommittedPrefixes[leader];
    const Row &row = m_situation[leader];
    const bool isFixed =
        (row.leads && record.serversWithThisFinalTerm.contains(leader) && row.commitIndex)
        || record.after.serversWithExactCommit.contains(leader)
        || (own != 0 && !m_relaxation.allowsPartialCommitByAppend);
    LogSet wanted = 0;
    for (const NodeId id : m_serverIds)
        if (!isFixed && record.before.serversReachingNextTerm.contains(id)
            && record.after.knownCommittedPrefixes[id] > own)
            wanted |=
                logBit(record.after.knownCommittedPrefixes[id]) & m_tree.prefixes(record.finalLog);
    if ((wanted != 0 || own != 0) && !isFixed && m_logsEndingInThisTerm != 0
        && leastUpToDateLogIn(m_logsEndingInThisTerm) > own)
        wanted |= logBit(leastUpToDateLogIn(m_logsEndingInThisTerm));
    for (const LogRank committed : ranksIn(wanted | logBit(own))) {
        const bool isNew = (m_logsEndingInThisTerm & logBit(committed)) != 0;
        TermRecord next = record;
        next.committedPrefix = committed;
        std::size_t copies = 0;
        record.before.serversReachingNextTerm.forEach([&](NodeId id) {
            const LogRank known = record.after.knownCommittedPrefixes[id];
            const bool isExact =
                known == committed || (m_logsEndingInThisTerm & logBit(known)) != 0;
            if ((m_tree.prefixes(committed) & logBit(known)) != 0
                && (isExact || m_relaxation.allowsPartialCommitByAppend)) {
                next.before.knownCommittedPrefixes[id] = 0;
                if (id != leader || isNew)
                    next.before.serversWithExactCommit.erase(id);
            }
            if (const LogSet with = record.after.allowedLogs[id] & m_tree.extensions(committed);
                isNew && with != 0) {
                next.after.allowedLogs[id] = with;
                ++copies;
            }
        });
        next.before.knownCommittedPrefixes[leader] = isNew ? LogRank{0} : committed;
        if (!isNew || copies >= majorityOf(m_serverIds.size()))
            undoReplication(next);
    }
}

/// Computes the logs that each server can have had before the term. A follower that ends the term
/// with a prefix of the leader's log can have started with any log that lacks this prefix.
void TermUndoer::undoReplication(TermRecord record)
{
    m_budget.spend(kStepsPerRecord);
    bool isUseful =
        m_logsEndingInThisTerm != 0 || record.committedPrefix != 0
        || !(record.serversWithThisFinalTerm & (m_markedLeaders | m_serversWithGivenVote)).empty();
    for (const NodeId id : m_serverIds) {
        LogSet logs = record.after.allowedLogs[id];
        if (id == record.leader) {
            logs = logBit(record.logAtElection);
        } else if (record.leader && record.before.serversReachingNextTerm.contains(id)) {
            logs |= ~m_tree.extensions(mostUpToDateLogIn(logs & m_tree.prefixes(record.finalLog)));
            isUseful =
                isUseful || (logs & m_logsEndingInEarlierTerm) != record.after.allowedLogs[id];
        }
        record.before.allowedLogs[id] =
            logs & m_logsEndingInEarlierTerm
            & m_tree.extensions(record.before.knownCommittedPrefixes[id]);
        if (record.before.allowedLogs[id] == 0)
            return;
    }
    if (!record.leader || isUseful)
        undoVotes(record, record.serversWithThisFinalTerm & m_serversWithGivenVote);
}

void TermUndoer::undoVotes(const TermRecord &record, NodeSet remainingServers)
{
    m_budget.spend(remainingServers.empty() ? 0 : kStepsPerRecord);
    if (m_budget.isSpent())
        return;
    if (remainingServers.empty())
        return undoElection(record);
    const NodeId server = idsOf(remainingServers).front();
    if (m_situation[server].votedFor == kVotedForNobody)
        undoNoVote(record, server, remainingServers - only(server));
    else
        undoVote(record, server, remainingServers - only(server));
}

/// Tries each way in which `voter` can have cast the vote that the situation gives. At the time of
/// the vote, the candidate's log must have been at least as up to date as the voter's. The vote may
/// come before or after the term's leader has overwritten part of the voter's log.
void TermUndoer::undoVote(const TermRecord &record, NodeId voter, NodeSet remainingServers)
{
    const NodeId candidate = *m_situation[voter].votedFor;
    if (!record.before.serversReachingNextTerm.contains(candidate)
        || !mayVoteFor(record, candidate, candidate))
        return;
    TermRecord next = record;
    if (candidate != record.leader)
        next.losers.insert(candidate);
    if (candidate == voter)
        return undoVotes(next, remainingServers);
    const LogRank last = mostUpToDateLogIn(record.after.allowedLogs[voter]);
    const bool isFromLeader =
        record.leader && (m_tree.prefixes(record.finalLog) & logBit(last)) != 0;
    for (const LogRank log : ranksIn(record.before.allowedLogs[candidate])) {
        const LogRank cut = isFromLeader
                                ? mostUpToDateLogIn(m_tree.prefixes(last) & logsUpToRank(log))
                                : LogRank{0};
        next.before.allowedLogs[candidate] = logBit(log);
        next.before.allowedLogs[voter] =
            record.before.allowedLogs[voter] & (logsUpToRank(log) | ~m_tree.extensions(cut));
        if (next.before.allowedLogs[voter] != 0)
            undoVotes(next, remainingServers);
    }
}

/// Tries each way in which `server` can have learned of the term without voting. If the term has a
/// leader, the server hears from it. Otherwise the server either rejects a RequestVote, or gets a
/// late reply to a request that it sent in an earlier term.
void TermUndoer::undoNoVote(const TermRecord &record, NodeId server, NodeSet remainingServers)
{
    if (record.leader)
        return undoVotes(record, remainingServers);
    const LogSet behind = logBit(mostUpToDateLogIn(record.after.allowedLogs[server])) - 1;
    for (const NodeId termSource : idsOf(record.before.serversReachingNextTerm)) {
        if (!mayVoteFor(record, termSource, termSource))
            continue;
        TermRecord next = record;
        next.losers.insert(termSource);
        next.learnedTermFrom[server] = termSource;
        TermRecord rejects = next;
        rejects.before.allowedLogs[termSource] &= behind;
        if (rejects.before.allowedLogs[termSource] != 0)
            undoVotes(rejects, remainingServers);
        next.before.mustHaveBeenCandidates.insert(server);
        undoVotes(next, remainingServers);
    }
}

/// Chooses the servers that vote for the leader, normally a majority. Their logs must not have been
/// more up to date than the leader's (§5.4.1).
void TermUndoer::undoElection(TermRecord record)
{
    if (!record.leader)
        return addResult(record);
    const NodeId leader = *record.leader;
    const std::size_t needed = votesNeeded(record);
    record.voters.insert(leader);
    NodeSet restricted;
    (record.before.serversReachingNextTerm - record.losers - only(leader)).forEach([&](NodeId id) {
        const LogSet logs = record.before.allowedLogs[id];
        if (!mayVoteFor(record, id, leader) || (logs & logsUpToRank(record.logAtElection)) == 0)
            return;
        if (mostUpToDateLogIn(logs) > record.logAtElection
            || record.after.mustHaveBeenCandidates.contains(id))
            restricted.insert(id);
        else if (record.voters.size() < needed)
            record.voters.insert(id);
    });
    chooseVoters(record, restricted, needed - record.voters.size());
}

void TermUndoer::chooseVoters(const TermRecord &record, NodeSet from, std::size_t count)
{
    if (count == 0)
        return addResult(record);
    while (from.size() >= count && !m_budget.isSpent()) {
        const NodeId voter = Names::serverId(leastUpToDateLogIn(from.bits()));
        from.erase(voter);
        TermRecord next = record;
        next.voters.insert(voter);
        next.before.allowedLogs[voter] &= logsUpToRank(record.logAtElection);
        chooseVoters(next, from, count - 1);
        from = from.where([&](NodeId other) { return !areInterchangeable(record, voter, other); });
    }
}

void TermUndoer::addResult(TermRecord record)
{
    m_budget.spend(kStepsPerRecord);
    const NodeSet winner = record.leader ? only(*record.leader) : NodeSet();
    const NodeSet candidates =
        record.losers | winner | (record.after.mustHaveBeenCandidates - record.voters);
    record.before.mustHaveBeenCandidates =
        record.before.mustHaveBeenCandidates - (record.after.mustHaveBeenCandidates & candidates);
    record.before.nextTermCandidates =
        candidates.where([&](NodeId id) { return record.before.knownCommittedPrefixes[id] != 0; });
    m_possibleTermRecords.push_back(record);
}

bool TermUndoer::mayVoteFor(const TermRecord &record, NodeId voter, NodeId candidate) const
{
    return !(record.serversWithThisFinalTerm & m_serversWithGivenVote).contains(voter)
           || m_situation[voter].votedFor == candidate;
}

/// True if `server` can be the leader of the term. It must not have voted for anyone else.
///
/// A server that has to keep its commitIndex cannot step down by a restart, which leaves two ways.
/// Either it leads until the history ends or until it crashes for good. Or it learns of the next
/// term from another server, and is not a candidate in that term.
bool TermUndoer::mayLead(const TermRecord &record, NodeId server) const
{
    if (!mayVoteFor(record, server, server))
        return false;
    if (record.after.knownCommittedPrefixes[server] == 0)
        return true;
    if (record.serversWithThisFinalTerm.contains(server))
        return m_situation[server].leads || m_situation[server].isCrashed
               || m_relaxation.allowsUnmarkedLeader;
    return (record.after.serversReachingNextTerm - record.after.nextTermCandidates).contains(server)
           && record.after.serversReachingNextTerm.size() > 1;
}

/// True if the search can treat two servers alike, in this term and all earlier ones. They must
/// have the same allowed logs, need no commitIndex, and occur in no vote that the situation gives.
bool TermUndoer::areInterchangeable(const TermRecord &record, NodeId one, NodeId other) const
{
    const NodeSet both = only(one) | only(other);
    return record.before.allowedLogs[one] == record.before.allowedLogs[other]
           && (both & m_serversNamedInVotes).empty()
           && record.after.knownCommittedPrefixes[one] == 0
           && record.after.knownCommittedPrefixes[other] == 0;
}

std::size_t TermUndoer::votesNeeded(const TermRecord &record) const
{
    std::size_t needed = majorityOf(m_serverIds.size());
    if (const auto found = m_relaxation.votesNeededInTerm.find(record.term);
        m_isTermMentioned && found != m_relaxation.votesNeededInTerm.end())
        needed = found->second;
    if (const auto found = m_relaxation.votesNeededByLeader.find(*record.leader);
        record.serversWithThisFinalTerm.contains(*record.leader)
        && found != m_relaxation.votesNeededByLeader.end())
        needed = std::min(needed, found->second);
    return needed;
}

} // namespace flotilla::situation
