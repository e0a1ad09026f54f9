#include "sim/situation/history_play.h"

#include "model/text/phrases.h"
#include "sim/exhaustive/move.h"
#include "sim/situation/flaws.h"

#include <algorithm>
#include <map>
#include <utility>

namespace flotilla::situation {

namespace {

using AckHandling = Director::AckHandling;

/// Plays one term of a history.
class TermPlayer {
public:
    /// Plans the term in `record`. `logs` holds the servers' logs before the term, and is updated
    /// to their logs after it.
    TermPlayer(Director &director, const Situation &situation, const LogTree &tree,
               const TermRecord &record, PerServer<LogRank> &logs)
        : m_director(director), m_situation(situation), m_tree(tree), m_record(record),
          m_leader(record.leader.value_or(kVotedForNobody))
    {
        record.before.serversReachingNextTerm.forEach([&](NodeId id) {
            const LogSet wanted = record.after.allowedLogs[id];
            const LogSet offered =
                wanted & tree.prefixes(record.finalLog) & ~tree.prefixes(logs[id]);
            // The prefixes of the follower's final log. They are sent as early as possible, unless
            // the situation gives a commitIndex.
            const LogSet lasting = isCommitGiven() ? 0 : tree.prefixes(tree.rankOf(situation[id]));
            const LogSet newPrefixes =
                (wanted & logBit(logs[id])) == 0 ? offered : offered & lasting;
            if (id != m_leader && newPrefixes != 0)
                m_sentPrefixLength[id] = tree.length(logs[id] = mostUpToDateLogIn(newPrefixes));
            if (id != m_leader && record.after.knownCommittedPrefixes[id] != 0
                && record.before.knownCommittedPrefixes[id] == 0)
                m_learnedCommitIndex[id] = tree.length(record.after.knownCommittedPrefixes[id]);
        });
        if (record.leader)
            logs[m_leader] = record.finalLog;
    }

    /// Plays the term. `formerLeader` is the leader of the previous term, if that server has to
    /// step down without a restart.
    void play(std::optional<NodeId> formerLeader)
    {
        const NodeSet askers =
            m_record.after.mustHaveBeenCandidates - m_record.before.mustHaveBeenCandidates;
        if (const std::string text = pageText(askers); !text.empty())
            m_director.startPage(text);
        (m_record.losers | (askers - m_record.voters)).forEach([&](NodeId id) {
            playCandidacy(id);
        });
        if (m_record.leader)
            playCandidacy(m_leader);
        for (const auto &[voter, candidate] : m_lateVotes)
            playLateVote(voter, candidate);
        (m_record.before.mustHaveBeenCandidates & m_record.serversWithThisFinalTerm)
            .forEach([&](NodeId id) {
                m_director.deliverHeldRequest(id, m_record.learnedTermFrom[id], true);
            });
        if (m_record.leader)
            playLeadership();
        if (formerLeader)
            depose(m_director, *formerLeader, m_record.term,
                   m_record.before.serversReachingNextTerm);
        if (askers.contains(m_leader))
            m_director.holdHeartbeats(m_leader);
        m_record.serversWithThisFinalTerm.forEach(
            [&](NodeId id) { m_director.startElection(id, m_record.term, {}); });
    }

    /// Makes `leader` step down without a restart, if it still leads. To do so, another server from
    /// the set `serversReachingNextTerm` advances to `term`, and rejects the leader's heartbeat.
    static void depose(Director &director, NodeId leader, std::uint32_t term,
                       NodeSet serversReachingNextTerm)
    {
        if (!director.leads(leader))
            return;
        const NodeId by = std::ranges::max(idsOf(serversReachingNextTerm - only(leader)), {},
                                           [&](NodeId id) { return director.termOf(id); });
        director.startElection(by, term, {});
        director.depose(leader, by);
    }

private:
    [[nodiscard]] std::string pageText(NodeSet askers) const
    {
        const std::string term = numeral(m_record.term);
        NodeSet losers = m_record.losers | askers;
        if (!m_record.leader)
            losers = losers
                     | (m_record.serversWithThisFinalTerm
                        & m_situation.where([](const Row &row) { return !row.votedFor; }));
        else
            losers.erase(m_leader);
        std::vector<std::string> parts;
        if (!losers.empty())
            parts.push_back(phrase("Situation", "Term %1: the election of %2 fails.")
                                .arg(term, namesOf(m_situation, losers)));
        if (!m_record.leader)
            return joinWithSpaces(parts);
        parts.push_back(
            phrase("Situation", "Term %1: %2 is elected by %3.")
                .arg(term, m_situation[m_leader].name, namesOf(m_situation, m_record.voters)));
        const std::uint32_t first = m_tree.length(m_record.logAtElection) + 1;
        const std::uint32_t last = m_tree.length(m_record.finalLog);
        if (first <= last)
            parts.push_back((first == last ? phrase("Situation", "It appends entry %1.")
                                           : phrase("Situation", "It appends entries %1 to %2."))
                                .arg(numeral(first), numeral(last)));
        std::map<std::uint32_t, NodeSet> receivers;
        for (const NodeId id : idsOf(m_situation.all()))
            if (m_sentPrefixLength[id] > 0)
                receivers[m_sentPrefixLength[id]].insert(id);
        for (const auto &[length, servers] : receivers)
            parts.push_back(phrase("Situation", "Its log up to index %1 reaches %2.")
                                .arg(numeral(length), namesOf(m_situation, servers)));
        if (m_record.committedPrefix > m_record.logAtElection)
            parts.push_back(phrase("Situation", "It commits entry %1.")
                                .arg(numeral(m_tree.length(m_record.committedPrefix))));
        return joinWithSpaces(parts);
    }

    void playCandidacy(NodeId candidate)
    {
        Director::ElectionMessageRouting routing;
        routing.deliversReplies = candidate == m_leader;
        if (candidate == m_leader)
            routing.requestRecipients = m_record.voters;
        (m_record.serversWithThisFinalTerm - only(candidate)).forEach([&](NodeId id) {
            const std::optional<NodeId> vote = m_situation[id].votedFor;
            const bool isBehind = endOf(m_director[candidate].log) < endOf(m_director[id].log);
            if (vote == candidate && isBehind) {
                routing.heldRequestRecipients.insert(id);
                m_lateVotes.emplace_back(id, candidate);
            } else if (vote == candidate
                       || (m_record.learnedTermFrom[id] == candidate
                           && !m_record.before.mustHaveBeenCandidates.contains(id))) {
                routing.requestRecipients.insert(id);
            } else if (candidate == m_leader && !m_record.losers.contains(id)) {
                routing.heartbeatRecipients.insert(id);
            }
        });
        routing.heartbeatRecipients = routing.heartbeatRecipients - routing.requestRecipients;
        if (candidate != m_leader
            && (m_record.after.mustHaveBeenCandidates - m_record.before.mustHaveBeenCandidates)
                   .contains(candidate))
            routing.heldRequestRecipients = m_situation.all();
        if (candidate == m_leader && isCommitGiven()
            && m_record.before.knownCommittedPrefixes[candidate] == 0
            && !m_director.leads(candidate) && commitIndexOf(candidate) > 0)
            // Reset the new leader's commitIndex, or its followers would learn a higher commitIndex
            // than the situation gives.
            m_director.reboot(candidate);
        m_director.startElection(candidate, m_record.term, routing);
    }

    /// Delivers the held RequestVote of `candidate` to `voter`. The voter's log was too up to date
    /// to grant the vote, so the term's leader first overwrites it with a prefix of the voter's
    /// final log. Of the prefixes stored in `m_tree`, it sends the longest that allows the vote.
    void playLateVote(NodeId voter, NodeId candidate)
    {
        const LogRank theirs = mostUpToDateLogIn(m_record.before.allowedLogs[candidate]);
        const LogSet prefixes =
            m_tree.prefixes(mostUpToDateLogIn(m_record.after.allowedLogs[voter]));
        sendPrefix(only(voter), m_tree.length(mostUpToDateLogIn(prefixes & logsUpToRank(theirs))),
                   AckHandling::Dropped);
        m_director.deliverHeldRequest(candidate, voter, false);
    }

    void playLeadership()
    {
        if (m_record.committedPrefix > m_record.logAtElection) {
            commitInStages();
        } else if (m_record.committedPrefix != 0) {
            PerServer<std::uint32_t> old;
            for (const NodeId id : idsOf(m_situation.all()))
                old[id] =
                    m_learnedCommitIndex[id] > 0
                        ? std::min(m_sentPrefixLength[id], m_tree.length(m_record.logAtElection))
                        : 0;
            m_director.replicate(m_leader, old, AckHandling::Dropped);
            sendCommitIndex(m_situation.all());
        }
        proposeUpTo(m_tree.length(m_record.finalLog));
        sendMissingEntries(m_situation.all(),
                           isCommitGiven() ? AckHandling::Dropped : AckHandling::Delivered);
        sendCommitIndex(m_situation.all());
    }

    /// Raises the leader's commitIndex in stages, because some followers must end the term with a
    /// lower commitIndex than the leader. Such a follower gets all its entries in an early stage,
    /// while the leader's commitIndex is still low. If the leader needs that follower's
    /// acknowledgements to commit more, they are held back until a later stage.
    void commitInStages()
    {
        const std::uint32_t goal = m_tree.length(m_record.committedPrefix);
        const std::uint32_t base = m_tree.length(m_record.logAtElection);
        const auto stageOf = [&](NodeId id) {
            if (m_learnedCommitIndex[id] == 0)
                return m_record.after.knownCommittedPrefixes[id] != 0 ? 0 : goal;
            return m_learnedCommitIndex[id] > base ? m_learnedCommitIndex[id] : 0;
        };
        std::vector<NodeId> holders = idsOf(m_situation.all());
        std::erase_if(holders, [&](NodeId id) { return m_sentPrefixLength[id] < goal; });
        std::ranges::stable_sort(holders, std::greater(), [&](NodeId id) {
            return std::pair(stageOf(id), m_sentPrefixLength[id]);
        });
        holders.resize(majorityOf(m_situation.rows.size()) - 1);
        NodeSet counted;
        std::map<std::uint32_t, NodeSet> stages{{0, {}}, {goal, {}}};
        for (const NodeId id : holders) {
            counted.insert(id);
            stages[stageOf(id)].insert(id);
        }
        for (const NodeId id : idsOf(m_situation.all() - only(m_leader)))
            if (stageOf(id) == 0 && m_sentPrefixLength[id] > 0)
                stages[0].insert(id);
        for (auto stage = stages.begin(); stage != stages.end(); ++stage) {
            const auto [index, finished] = *stage;
            if (index > 0) {
                sendPrefix(counted, index, AckHandling::Delivered);
                m_director.deliverHeldAcks(m_leader, index);
            }
            if (index == goal)
                return sendCommitIndex(finished);
            for (auto later = std::next(stage); later != stages.end(); ++later)
                if (!(finished & counted).empty())
                    sendPrefix(finished & counted, later->first, AckHandling::Held);
            sendMissingEntries(finished, AckHandling::Dropped);
            counted = counted - finished;
        }
    }

    /// Makes the leader append entries until its log has at least `length` entries.
    void proposeUpTo(std::uint32_t length)
    {
        for (Index at = m_director[m_leader].log.lastIndex().next(); at.value <= length;
             at = at.next()) {
            std::string command = search::commandText(Term{m_record.term}, at);
            m_situation.holders({at.value, m_record.term}).forEach([&](NodeId id) {
                if (const std::string &given = m_situation[id].log[at.value - 1].command;
                    !given.empty())
                    command = given;
            });
            m_director.perform(act::Propose{m_leader, command});
        }
    }

    void sendPrefix(NodeSet followers, std::uint32_t length, AckHandling acks)
    {
        proposeUpTo(length);
        PerServer<std::uint32_t> upTo;
        followers.forEach([&](NodeId id) { upTo[id] = length; });
        m_director.replicate(m_leader, upTo, acks);
    }

    /// Sends `followers` the entries that they are to receive in this term and still lack.
    void sendMissingEntries(NodeSet followers, AckHandling acks)
    {
        PerServer<std::uint32_t> upTo;
        followers.forEach([&](NodeId id) {
            const Index last{m_sentPrefixLength[id]};
            proposeUpTo(last.value);
            if (m_director[id].log.termAt(last) != m_director[m_leader].log.termAt(last))
                upTo[id] = last.value;
        });
        m_director.replicate(m_leader, upTo, acks);
    }

    /// Tries to bring `followers` to the commitIndex that they are to learn in this term. A
    /// follower whose commitIndex is too high may be rebooted first.
    void sendCommitIndex(NodeSet followers)
    {
        PerServer<std::uint32_t> upTo;
        followers.forEach([&](NodeId id) {
            if (m_learnedCommitIndex[id] == 0)
                return;
            const Index next = m_director[m_leader].status.nextIndex[id.value];
            if (commitIndexOf(id) > m_learnedCommitIndex[id]
                && (next.value <= m_learnedCommitIndex[id]
                    || commitIndexOf(m_leader) == m_learnedCommitIndex[id]))
                m_director.reboot(id);
            if (commitIndexOf(id) < m_learnedCommitIndex[id])
                upTo[id] = m_learnedCommitIndex[id];
        });
        m_director.replicate(m_leader, upTo, AckHandling::Dropped);
    }

    [[nodiscard]] std::uint32_t commitIndexOf(NodeId id) const
    {
        return m_director[id].status.commitIndex.value;
    }
    [[nodiscard]] bool isCommitGiven() const
    {
        return !m_situation.where([](const Row &row) { return row.commitIndex.has_value(); })
                    .empty();
    }

    Director &m_director;
    const Situation &m_situation;
    const LogTree &m_tree;
    const TermRecord &m_record;
    NodeId m_leader;
    /// For each follower, the length of the log prefix that it receives in this term, or 0.
    PerServer<std::uint32_t> m_sentPrefixLength;
    /// For each follower, the commitIndex that the history requires it to learn in this term, or 0.
    PerServer<std::uint32_t> m_learnedCommitIndex;
    /// Pairs of voter and candidate whose RequestVote is held for playLateVote().
    std::vector<std::pair<NodeId, NodeId>> m_lateVotes;
};

/// Plays the last steps to the situation. Of the servers that stay up, it reboots those that still
/// lead but should not, and the followers whose commitIndex has to return to 0. Then crashes the
/// servers that the situation marks as crashed.
void playEnd(Director &director, const Situation &situation)
{
    director.dropHeldMessages();
    const NodeSet crashed = situation.all() - situation.up();
    const NodeSet rebooted = situation.up().where([&](NodeId id) {
        const Row &row = situation[id];
        const bool knowsTooMuch =
            row.commitIndex == 0U && director[id].status.commitIndex.value > 0;
        return !row.leads && (director.leads(id) || knowsTooMuch);
    });
    std::vector<std::string> parts;
    if (!rebooted.empty())
        parts.push_back(phrase("Situation", "A crash and a restart make a follower of %1, with "
                                            "commitIndex 0.")
                            .arg(namesOf(situation, rebooted)));
    if (!crashed.empty())
        parts.push_back(phrase("Situation", "A crash stops %1.").arg(namesOf(situation, crashed)));
    if (!parts.empty())
        director.startPage(joinWithSpaces(parts));
    rebooted.forEach([&](NodeId id) { director.reboot(id); });
    crashed.forEach([&](NodeId id) { director.perform(act::Crash{id}); });
}

} // namespace

void playHistory(Director &director, const Situation &situation, const History &history)
{
    PerServer<LogRank> logs;
    const TermRecord *former = nullptr;
    const auto stepsDown = [](const TermRecord *record) {
        return record && record->leader
               && record->after.knownCommittedPrefixes[*record->leader] != 0
               && !record->serversWithThisFinalTerm.contains(*record->leader);
    };
    for (const TermRecord &record : history.terms) {
        if (stepsDown(former) && former->term + 1 < record.term)
            TermPlayer::depose(director, *former->leader, former->term + 1,
                               former->after.serversReachingNextTerm);
        const bool isNext = stepsDown(former) && former->term + 1 == record.term;
        TermPlayer(director, situation, history.tree, record, logs)
            .play(isNext ? former->leader : std::nullopt);
        former = &record;
    }
    playEnd(director, situation);
}

} // namespace flotilla::situation
