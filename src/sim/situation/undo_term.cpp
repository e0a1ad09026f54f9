#include "sim/situation/undo_term.h"

#include <algorithm>
#include <utility>

namespace flotilla::situation {

namespace {

/// The cost of making one way, in the steps of a Budget.
constexpr std::uint64_t kStepsPerWay = 60;

} // namespace

TermUndoer::TermUndoer(const Situation &situation, const LogTree &tree, const Leniency &leniency,
                       Budget &budget)
    : m_situation(situation), m_tree(tree), m_leniency(leniency), m_budget(budget),
      m_ids(idsOf(situation.all()))
{
    for (const NodeId id : m_ids) {
        const Row &row = situation[id];
        if (row.leads)
            m_leaders.insert(id);
        if (row.votedFor)
            m_withVote.insert(id);
        if (row.votedFor && row.votedFor != kVotedForNobody)
            m_inVotes.insert(*row.votedFor);
        const bool isDated = row.leads || row.votedFor || (row.isCrashed && row.commitIndex > 0U);
        if (!row.term)
            (isDated ? m_undated : m_free).insert(id);
    }
    m_inVotes = m_inVotes | m_withVote;
}

Demands TermUndoer::atEnd() const
{
    Demands demands;
    for (const NodeId id : m_ids) {
        const Row &row = m_situation[id];
        demands.logs[id] = twigBit(m_tree.twigOf(row));
        demands.known[id] = m_tree.twigOf(row, row.commitIndex.value_or(0));
        if (row.commitIndex > 0U)
            demands.exact.insert(id);
    }
    return demands;
}

bool TermUndoer::isBeginning(const Demands &demands) const
{
    const NodeSet inTermZero = m_situation.all() - demands.present;
    const NodeSet voted = m_situation.where([](const Row &row) {
        return row.leads || (row.votedFor && row.votedFor != kVotedForNobody);
    });
    return demands.asking.empty() && (inTermZero & voted).empty();
}

NodeSet TermUndoer::namelessIn(const Demands &demands) const
{
    NodeSet nameless = demands.present - demands.asking;
    for (const NodeId id : m_ids) {
        if (demands.known[id] != 0)
            nameless.erase(id);
        if ((m_withVote - demands.present).contains(id)
            && m_situation[id].votedFor != kVotedForNobody)
            nameless.erase(*m_situation[id].votedFor);
    }
    return nameless;
}

std::vector<UndoneTerm> TermUndoer::undo(const Demands &after, std::uint32_t term, bool isNamed)
{
    m_isNamed = isNamed;
    m_older = m_tree.before(term);
    m_own = isNamed ? m_tree.before(term + 1) & ~m_older : 0;
    const NodeSet given =
        m_situation.where([&](const Row &row) { return isNamed && row.term == term; });
    const std::uint32_t undated = (m_undated - after.present).bits();
    for (std::uint32_t some = undated;; some = (some - 1) & undated) {
        UndoneTerm way;
        way.before = way.after = after;
        way.term = term;
        way.ending = given | NodeSet::ofBits(some);
        way.before.present = after.present | m_free | way.ending;
        m_budget.spend(kStepsPerWay);
        chooseLeader(way);
        if (some == 0 || m_budget.isSpent())
            return std::exchange(m_ways, {});
    }
}

void TermUndoer::chooseLeader(const UndoneTerm &way)
{
    const NodeSet marked = m_leaders & way.ending;
    if (marked.size() > 1)
        return;
    if (m_own == 0 && marked.empty())
        replicate(way);
    std::vector<NodeId> tried;
    for (const NodeId leader : idsOf(marked.empty() ? way.before.present : marked)) {
        const auto isAlike = [&](NodeId other) { return areAlike(way, leader, other); };
        if (!mayLead(way, leader) || std::any_of(tried.begin(), tried.end(), isAlike))
            continue;
        tried.push_back(leader);
        // A leader has every entry of its term, and keeps its log (Leader Append-Only).
        const Twigs logs = m_own != 0 ? twigBit(highestOf(m_own)) : m_older;
        for (const Twig log : twigsOf(logs & way.after.logs[leader])) {
            UndoneTerm led = way;
            led.leader = leader;
            led.log = log;
            led.base = highestOf(m_tree.prefixes(log) & m_older);
            chooseCommit(led);
        }
    }
}

/// A leader passes on the commitIndex that it had before, or commits an entry of its term (§5.4.2).
void TermUndoer::chooseCommit(const UndoneTerm &way)
{
    const NodeId leader = *way.leader;
    const Twig own = way.after.known[leader];
    const Row &row = m_situation[leader];
    const bool isFixed = (row.leads && way.ending.contains(leader) && row.commitIndex)
                         || way.after.exact.contains(leader)
                         || (own != 0 && !m_leniency.hasShortAppends);
    Twigs wanted = 0;
    for (const NodeId id : m_ids)
        if (!isFixed && way.before.present.contains(id) && way.after.known[id] > own)
            wanted |= twigBit(way.after.known[id]) & m_tree.prefixes(way.log);
    if ((wanted != 0 || own != 0) && !isFixed && m_own != 0 && lowestOf(m_own) > own)
        wanted |= twigBit(lowestOf(m_own));
    for (const Twig committed : twigsOf(wanted | twigBit(own))) {
        const bool isNew = (m_own & twigBit(committed)) != 0;
        UndoneTerm next = way;
        next.committed = committed;
        std::size_t copies = 0;
        way.before.present.forEach([&](NodeId id) {
            const Twig known = way.after.known[id];
            const bool isExact = known == committed || (m_own & twigBit(known)) != 0;
            if ((m_tree.prefixes(committed) & twigBit(known)) != 0
                && (isExact || m_leniency.hasShortAppends)) {
                next.before.known[id] = 0;
                if (id != leader || isNew)
                    next.before.exact.erase(id);
            }
            if (const Twigs with = way.after.logs[id] & m_tree.extensions(committed);
                isNew && with != 0) {
                next.after.logs[id] = with;
                ++copies;
            }
        });
        next.before.known[leader] = isNew ? Twig{0} : committed;
        if (!isNew || copies >= majorityOf(m_ids.size()))
            replicate(next);
    }
}

/// A follower that ends with a prefix of the leader's log can have had any log without that prefix.
void TermUndoer::replicate(UndoneTerm way)
{
    m_budget.spend(kStepsPerWay);
    bool isUseful =
        m_own != 0 || way.committed != 0 || !(way.ending & (m_leaders | m_withVote)).empty();
    for (const NodeId id : m_ids) {
        Twigs logs = way.after.logs[id];
        if (id == way.leader) {
            logs = twigBit(way.base);
        } else if (way.leader && way.before.present.contains(id)) {
            logs |= ~m_tree.extensions(highestOf(logs & m_tree.prefixes(way.log)));
            isUseful = isUseful || (logs & m_older) != way.after.logs[id];
        }
        way.before.logs[id] = logs & m_older & m_tree.extensions(way.before.known[id]);
        if (way.before.logs[id] == 0)
            return;
    }
    if (!way.leader || isUseful)
        explainVotes(way, way.ending & m_withVote);
}

void TermUndoer::explainVotes(const UndoneTerm &way, NodeSet open)
{
    m_budget.spend(open.empty() ? 0 : kStepsPerWay);
    if (m_budget.isSpent())
        return;
    if (open.empty())
        return elect(way);
    const NodeId server = idsOf(open).front();
    if (m_situation[server].votedFor == kVotedForNobody)
        explainNoVote(way, server, open - only(server));
    else
        explainVote(way, server, open - only(server));
}

/// The candidate's log was at least as up to date as the voter's, before or while the leader of the
/// term changed that.
void TermUndoer::explainVote(const UndoneTerm &way, NodeId voter, NodeSet open)
{
    const NodeId candidate = *m_situation[voter].votedFor;
    if (!way.before.present.contains(candidate) || !mayVoteFor(way, candidate, candidate))
        return;
    UndoneTerm next = way;
    if (candidate != way.leader)
        next.losers.insert(candidate);
    if (candidate == voter)
        return explainVotes(next, open);
    const Twig last = highestOf(way.after.logs[voter]);
    const bool isFromLeader = way.leader && (m_tree.prefixes(way.log) & twigBit(last)) != 0;
    for (const Twig log : twigsOf(way.before.logs[candidate])) {
        const Twig cut = isFromLeader ? highestOf(m_tree.prefixes(last) & notAbove(log)) : Twig{0};
        next.before.logs[candidate] = twigBit(log);
        next.before.logs[voter] =
            way.before.logs[voter] & (notAbove(log) | ~m_tree.extensions(cut));
        if (next.before.logs[voter] != 0)
            explainVotes(next, open);
    }
}

/// A server learns of a term without voting in three ways: from its leader, from a RequestVote that
/// it rejects, or from the reply to an old RequestVote of its own.
void TermUndoer::explainNoVote(const UndoneTerm &way, NodeId server, NodeSet open)
{
    if (way.leader)
        return explainVotes(way, open);
    const Twigs behind = twigBit(highestOf(way.after.logs[server])) - 1;
    for (const NodeId herald : idsOf(way.before.present)) {
        if (!mayVoteFor(way, herald, herald))
            continue;
        UndoneTerm next = way;
        next.losers.insert(herald);
        next.heralds[server] = herald;
        if (UndoneTerm rejects = next; (rejects.before.logs[herald] &= behind) != 0)
            explainVotes(rejects, open);
        next.before.asking.insert(server);
        explainVotes(next, open);
    }
}

/// A majority had logs that were not more up to date than the leader's (§5.4.1).
void TermUndoer::elect(UndoneTerm way)
{
    if (!way.leader)
        return finish(way);
    const NodeId leader = *way.leader;
    const std::size_t needed = votesNeeded(way);
    way.voters.insert(leader);
    NodeSet restricted;
    (way.before.present - way.losers - only(leader)).forEach([&](NodeId id) {
        const Twigs logs = way.before.logs[id];
        if (!mayVoteFor(way, id, leader) || (logs & notAbove(way.base)) == 0)
            return;
        if (highestOf(logs) > way.base || way.after.asking.contains(id))
            restricted.insert(id);
        else if (way.voters.size() < needed)
            way.voters.insert(id);
    });
    chooseVoters(way, restricted, needed - way.voters.size());
}

void TermUndoer::chooseVoters(const UndoneTerm &way, NodeSet from, std::size_t count)
{
    if (count == 0)
        return finish(way);
    while (from.size() >= count && !m_budget.isSpent()) {
        const NodeId voter = Names::serverId(lowestOf(from.bits()));
        from.erase(voter);
        UndoneTerm next = way;
        next.voters.insert(voter);
        next.before.logs[voter] &= notAbove(way.base);
        chooseVoters(next, from, count - 1);
        from = from.where([&](NodeId other) { return !areAlike(way, voter, other); });
    }
}

void TermUndoer::finish(UndoneTerm way)
{
    m_budget.spend(kStepsPerWay);
    const NodeSet winner = way.leader ? only(*way.leader) : NodeSet();
    const NodeSet candidates = way.losers | winner | (way.after.asking - way.voters);
    way.before.asking = way.before.asking - (way.after.asking & candidates);
    way.before.standing = candidates.where([&](NodeId id) { return way.before.known[id] != 0; });
    m_ways.push_back(way);
}

bool TermUndoer::mayVoteFor(const UndoneTerm &way, NodeId voter, NodeId candidate) const
{
    return !(way.ending & m_withVote).contains(voter) || m_situation[voter].votedFor == candidate;
}

/// A leader steps down by a restart, which resets its commitIndex, or when another server tells it
/// of the next term. In that term it cannot be a candidate any more.
bool TermUndoer::mayLead(const UndoneTerm &way, NodeId server) const
{
    if (!mayVoteFor(way, server, server))
        return false;
    if (way.after.known[server] == 0)
        return true;
    if (way.ending.contains(server))
        return m_situation[server].leads || m_situation[server].isCrashed
               || m_leniency.hasUnmarkedLeader;
    return (way.after.present - way.after.standing).contains(server)
           && way.after.present.size() > 1;
}

/// True if two servers that take part in the term can swap their parts in it and before it.
bool TermUndoer::areAlike(const UndoneTerm &way, NodeId one, NodeId other) const
{
    const NodeSet both = only(one) | only(other);
    return way.before.logs[one] == way.before.logs[other] && (both & m_inVotes).empty()
           && way.after.known[one] == 0 && way.after.known[other] == 0;
}

std::size_t TermUndoer::votesNeeded(const UndoneTerm &way) const
{
    std::size_t needed = majorityOf(m_ids.size());
    if (const auto found = m_leniency.votesInTerm.find(way.term);
        m_isNamed && found != m_leniency.votesInTerm.end())
        needed = found->second;
    if (const auto found = m_leniency.votesOfLeader.find(*way.leader);
        way.ending.contains(*way.leader) && found != m_leniency.votesOfLeader.end())
        needed = std::min(needed, found->second);
    return needed;
}

} // namespace flotilla::situation
