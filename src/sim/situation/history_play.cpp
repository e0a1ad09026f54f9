#include "sim/situation/history_play.h"

#include "model/text/phrases.h"
#include "sim/exhaustive/move.h"
#include "sim/situation/flaws.h"

#include <algorithm>
#include <map>
#include <utility>

namespace flotilla::situation {

namespace {

using Acks = Director::Acks;

/// Plays one term of a history.
class TermPlay {
public:
    /// logs: those before the term; they become those after it.
    TermPlay(Director &director, const Situation &situation, const LogTree &tree,
             const UndoneTerm &way, PerServer<Twig> &logs)
        : m_director(director), m_situation(situation), m_tree(tree), m_way(way),
          m_leader(way.leader.value_or(kVotedForNobody))
    {
        way.before.present.forEach([&](NodeId id) {
            const Twigs wanted = way.after.logs[id];
            const Twigs offered = wanted & tree.prefixes(way.log) & ~tree.prefixes(logs[id]);
            // Entries that a follower keeps to the end come as early as they can.
            const Twigs lasting = isCommitGiven() ? 0 : tree.prefixes(tree.twigOf(situation[id]));
            const Twigs gifts = (wanted & twigBit(logs[id])) == 0 ? offered : offered & lasting;
            if (id != m_leader && gifts != 0)
                m_gifts[id] = tree.length(logs[id] = highestOf(gifts));
            if (id != m_leader && way.after.known[id] != 0 && way.before.known[id] == 0)
                m_learns[id] = tree.length(way.after.known[id]);
        });
        if (way.leader)
            logs[m_leader] = way.log;
    }

    /// formerLeader: of the term before, if it has to step down without a restart.
    void play(std::optional<NodeId> formerLeader)
    {
        const NodeSet askers = m_way.after.asking - m_way.before.asking;
        if (const std::string text = words(askers); !text.empty())
            m_director.say(text);
        (m_way.losers | (askers - m_way.voters)).forEach([&](NodeId id) { campaign(id); });
        if (m_way.leader)
            campaign(m_leader);
        for (const auto &[voter, candidate] : m_lateVotes)
            voteLate(voter, candidate);
        (m_way.before.asking & m_way.ending).forEach([&](NodeId id) {
            m_director.deliverLate(id, m_way.heralds[id], true);
        });
        if (m_way.leader)
            lead();
        if (formerLeader)
            depose(m_director, *formerLeader, m_way.term, m_way.before.present);
        if (askers.contains(m_leader))
            m_director.holdHeartbeats(m_leader);
        m_way.ending.forEach([&](NodeId id) { m_director.stand(id, m_way.term, {}); });
    }

    /// Another server tells a leader of the next term.
    static void depose(Director &director, NodeId leader, std::uint32_t term, NodeSet present)
    {
        if (!director.leads(leader))
            return;
        const NodeId by = std::ranges::max(idsOf(present - only(leader)), {},
                                           [&](NodeId id) { return director.termOf(id); });
        director.stand(by, term, {});
        director.depose(leader, by);
    }

private:
    [[nodiscard]] std::string words(NodeSet askers) const
    {
        const std::string term = numeral(m_way.term);
        NodeSet losers = m_way.losers | askers;
        if (!m_way.leader)
            losers =
                losers
                | (m_way.ending & m_situation.where([](const Row &row) { return !row.votedFor; }));
        else
            losers.erase(m_leader);
        std::vector<std::string> parts;
        if (!losers.empty())
            parts.push_back(phrase("Situation", "Term %1: the election of %2 fails.")
                                .arg(term, namesOf(m_situation, losers)));
        if (!m_way.leader)
            return sentences(parts);
        parts.push_back(
            phrase("Situation", "Term %1: %2 is elected by %3.")
                .arg(term, m_situation[m_leader].name, namesOf(m_situation, m_way.voters)));
        const std::uint32_t first = m_tree.length(m_way.base) + 1;
        const std::uint32_t last = m_tree.length(m_way.log);
        if (first <= last)
            parts.push_back((first == last ? phrase("Situation", "It appends entry %1.")
                                           : phrase("Situation", "It appends entries %1 to %2."))
                                .arg(numeral(first), numeral(last)));
        std::map<std::uint32_t, NodeSet> receivers;
        for (const NodeId id : idsOf(m_situation.all()))
            if (m_gifts[id] > 0)
                receivers[m_gifts[id]].insert(id);
        for (const auto &[length, servers] : receivers)
            parts.push_back(phrase("Situation", "Its log up to index %1 reaches %2.")
                                .arg(numeral(length), namesOf(m_situation, servers)));
        if (m_way.committed > m_way.base)
            parts.push_back(phrase("Situation", "It commits entry %1.")
                                .arg(numeral(m_tree.length(m_way.committed))));
        return sentences(parts);
    }

    void campaign(NodeId candidate)
    {
        Director::Canvass canvass;
        canvass.hearsReplies = candidate == m_leader;
        if (candidate == m_leader)
            canvass.asked = m_way.voters;
        (m_way.ending - only(candidate)).forEach([&](NodeId id) {
            const std::optional<NodeId> vote = m_situation[id].votedFor;
            const bool isBehind = endOf(m_director[candidate].log) < endOf(m_director[id].log);
            if (vote == candidate && isBehind) {
                canvass.later.insert(id);
                m_lateVotes.emplace_back(id, candidate);
            } else if (vote == candidate
                       || (m_way.heralds[id] == candidate && !m_way.before.asking.contains(id))) {
                canvass.asked.insert(id);
            } else if (candidate == m_leader && !m_way.losers.contains(id)) {
                canvass.greeted.insert(id);
            }
        });
        canvass.greeted = canvass.greeted - canvass.asked;
        if (candidate != m_leader && (m_way.after.asking - m_way.before.asking).contains(candidate))
            canvass.later = m_situation.all();
        if (candidate == m_leader && isCommitGiven() && m_way.before.known[candidate] == 0
            && !m_director.leads(candidate) && commitOf(candidate) > 0)
            m_director.reboot(candidate); // or its followers would learn more than is given
        m_director.stand(candidate, m_way.term, canvass);
    }

    /// The leader first cuts the voter's log, to its longest prefix that the candidate's is not behind.
    void voteLate(NodeId voter, NodeId candidate)
    {
        const Twig theirs = highestOf(m_way.before.logs[candidate]);
        const Twigs prefixes = m_tree.prefixes(highestOf(m_way.after.logs[voter]));
        send(only(voter), m_tree.length(highestOf(prefixes & notAbove(theirs))), Acks::Dropped);
        m_director.deliverLate(candidate, voter, false);
    }

    void lead()
    {
        if (m_way.committed > m_way.base) {
            commit();
        } else if (m_way.committed != 0) {
            PerServer<std::uint32_t> old;
            for (const NodeId id : idsOf(m_situation.all()))
                old[id] = m_learns[id] > 0 ? std::min(m_gifts[id], m_tree.length(m_way.base)) : 0;
            m_director.replicate(m_leader, old, Acks::Dropped);
            tell(m_situation.all());
        }
        propose(m_tree.length(m_way.log));
        give(m_situation.all(), isCommitGiven() ? Acks::Dropped : Acks::Delivered);
        tell(m_situation.all());
    }

    /// Commits in stages. A follower that has to end with a lower commitIndex than the leader gets
    /// all its entries at that stage, and its replies wait for the later stages.
    void commit()
    {
        const std::uint32_t goal = m_tree.length(m_way.committed);
        const std::uint32_t base = m_tree.length(m_way.base);
        const auto stageOf = [&](NodeId id) {
            if (m_learns[id] == 0)
                return m_way.after.known[id] != 0 ? 0 : goal;
            return m_learns[id] > base ? m_learns[id] : 0;
        };
        std::vector<NodeId> holders = idsOf(m_situation.all());
        std::erase_if(holders, [&](NodeId id) { return m_gifts[id] < goal; });
        std::ranges::stable_sort(holders, std::greater(),
                                 [&](NodeId id) { return std::pair(stageOf(id), m_gifts[id]); });
        holders.resize(majorityOf(m_situation.rows.size()) - 1);
        NodeSet counted;
        std::map<std::uint32_t, NodeSet> stages{{0, {}}, {goal, {}}};
        for (const NodeId id : holders) {
            counted.insert(id);
            stages[stageOf(id)].insert(id);
        }
        for (const NodeId id : idsOf(m_situation.all() - only(m_leader)))
            if (stageOf(id) == 0 && m_gifts[id] > 0)
                stages[0].insert(id);
        for (auto stage = stages.begin(); stage != stages.end(); ++stage) {
            const auto [index, finished] = *stage;
            if (index > 0) {
                send(counted, index, Acks::Delivered);
                m_director.acknowledge(m_leader, index);
            }
            if (index == goal)
                return tell(finished);
            for (auto later = std::next(stage); later != stages.end(); ++later)
                if (!(finished & counted).empty())
                    send(finished & counted, later->first, Acks::Waiting);
            give(finished, Acks::Dropped);
            counted = counted - finished;
        }
    }

    /// Appends entries until the leader's log has this length.
    void propose(std::uint32_t length)
    {
        for (Index at = m_director[m_leader].log.lastIndex().next(); at.value <= length;
             at = at.next()) {
            std::string command = search::commandText(Term{m_way.term}, at);
            m_situation.holders({at.value, m_way.term}).forEach([&](NodeId id) {
                if (const std::string &given = m_situation[id].log[at.value - 1].command;
                    !given.empty())
                    command = given;
            });
            m_director.perform(act::Propose{m_leader, command});
        }
    }

    void send(NodeSet followers, std::uint32_t length, Acks acks)
    {
        propose(length);
        PerServer<std::uint32_t> upTo;
        followers.forEach([&](NodeId id) { upTo[id] = length; });
        m_director.replicate(m_leader, upTo, acks);
    }

    /// Sends some followers the entries of this term's history that they still lack.
    void give(NodeSet followers, Acks acks)
    {
        PerServer<std::uint32_t> upTo;
        followers.forEach([&](NodeId id) {
            const Index last{m_gifts[id]};
            propose(last.value);
            if (m_director[id].log.termAt(last) != m_director[m_leader].log.termAt(last))
                upTo[id] = last.value;
        });
        m_director.replicate(m_leader, upTo, acks);
    }

    /// Sends some followers the commitIndex that they learn in this term.
    void tell(NodeSet followers)
    {
        PerServer<std::uint32_t> upTo;
        followers.forEach([&](NodeId id) {
            if (m_learns[id] == 0)
                return;
            const Index next = m_director[m_leader].status.nextIndex[id.value];
            if (commitOf(id) > m_learns[id]
                && (next.value <= m_learns[id] || commitOf(m_leader) == m_learns[id]))
                m_director.reboot(id);
            if (commitOf(id) < m_learns[id])
                upTo[id] = m_learns[id];
        });
        m_director.replicate(m_leader, upTo, Acks::Dropped);
    }

    [[nodiscard]] std::uint32_t commitOf(NodeId id) const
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
    const UndoneTerm &m_way;
    NodeId m_leader;
    PerServer<std::uint32_t> m_gifts;  ///< the length of the prefix that a follower gets, or 0
    PerServer<std::uint32_t> m_learns; ///< the commitIndex that a follower learns, or 0
    std::vector<std::pair<NodeId, NodeId>> m_lateVotes; ///< voter and candidate
};

/// Ends the leaderships that the situation does not have, and crashes its crashed servers.
void playEnd(Director &director, const Situation &situation)
{
    director.clear();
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
        director.say(sentences(parts));
    rebooted.forEach([&](NodeId id) { director.reboot(id); });
    crashed.forEach([&](NodeId id) { director.perform(act::Crash{id}); });
}

} // namespace

void playHistory(Director &director, const Situation &situation, const History &history)
{
    PerServer<Twig> logs;
    const UndoneTerm *former = nullptr;
    const auto stepsDown = [](const UndoneTerm *way) {
        return way && way->leader && way->after.known[*way->leader] != 0
               && !way->ending.contains(*way->leader);
    };
    for (const UndoneTerm &way : history.terms) {
        if (stepsDown(former) && former->term + 1 < way.term)
            TermPlay::depose(director, *former->leader, former->term + 1, former->after.present);
        const bool isNext = stepsDown(former) && former->term + 1 == way.term;
        TermPlay(director, situation, history.tree, way, logs)
            .play(isNext ? former->leader : std::nullopt);
        former = &way;
    }
    playEnd(director, situation);
}

} // namespace flotilla::situation
