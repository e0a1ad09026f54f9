#include "practice/kinds/case.h"
#include "practice/kinds/demo.h"
#include "practice/kinds/wording.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace flotilla::practice {

namespace {

/// Returns prevLogIndex of each AppendEntries of a new leader, up to the first that is accepted.
std::vector<unsigned> probesOf(const Replica &leader, const Replica &follower)
{
    std::vector<unsigned> probes{leader.length()};
    while (!follower.has(leader.entry(probes.back()))) {
        unsigned prev = probes.back();
        const unsigned term = follower.termAt(prev);
        if (prev > follower.length())
            prev = follower.length();
        else
            while (follower.termAt(prev) == term && leader.termAt(prev) != term)
                --prev;
        probes.push_back(prev);
    }
    return probes;
}

/// How many round trips until this log is repaired, and what is deleted? (§5.3)
class RepairCase : public PositionCase {
    Q_DECLARE_TR_FUNCTIONS(RepairCase)

    static constexpr unsigned kMostTrips = 5;

public:
    RepairCase(Dice &dice, Grade grade)
    {
        const unsigned trips = grade == Grade::Hard ? dice.between(2, 4) : dice.between(1, 3);
        const bool deletes = trips != 2 || dice.percent(60);
        std::vector<std::pair<NodeId, NodeId>> pairs;
        while (pairs.empty()) {
            m_position = drawPosition(dice, byGrade(grade, 3U, 5U, 5U), byGrade(grade, 2U, 3U, 5U));
            for (const NodeId leader : idsOf(m_position.electable(m_position.all())))
                for (const NodeId follower : idsOf(m_position.all())) {
                    const Replica &own = m_position[follower];
                    if (deletes == (own.sharedWith(m_position[leader]) < own.length())
                        && probesOf(m_position[leader], own).size() == trips)
                        pairs.emplace_back(leader, follower);
                }
        }
        const auto [leader, follower] = pairs[dice.below(pairs.size())];
        m_leader = leader;
        m_follower = follower;
        m_position.reboot(*m_position.leader());
        elect(m_position, dice, m_leader, {});
        m_probes = probesOf(m_position[m_leader], m_position[m_follower]);
        m_position.propose(m_leader);
    }

    void pose(Question &question) const override
    {
        const QString leader = serverName(m_leader);
        const QString follower = serverName(m_follower);
        question.headline =
            tr("%1 is the new leader. How does it repair the log of %2?").arg(leader, follower);
        question.detail = termsHint();
        question.text =
            filled(tr("%1 has just been elected, and has appended entry %2. Its nextIndex for %3 "
                      "is %2. Each AppendEntries carries all entries from nextIndex on. After a "
                      "rejection, the leader skips entries as in §5.3:"),
                   leader, m_probes.front() + 1, follower);
        question.facts = {
            tr("If the follower's log is too short, nextIndex goes to just after its end."),
            tr("Otherwise nextIndex goes to the follower's first entry of the conflicting term."),
            tr("But if the leader has entries of that term, it goes to just after the last of "
               "them.")};
        question.view = m_position.view(false);
        question.parts = {{QStringLiteral("roundTrips"),
                           tr("Round trips, including the successful one:"),
                           QuestionPart::InputType::Option, numberOptions(1, kMostTrips)},
                          {QStringLiteral("deleted"),
                           tr("Choose every entry that %1 deletes, if any.").arg(follower),
                           QuestionPart::InputType::Entries,
                           {},
                           m_follower}};
        const Picks deleted = picksBetween(kept() + 1, m_position[m_follower].length());
        question.right.parts = {{static_cast<unsigned>(m_probes.size() - 1)}, deleted};
        question.pitfallId =
            static_cast<unsigned>(m_probes.size() * 2) + (deleted.empty() ? 0U : 1U);
        question.factsJson[u"leader"] = leader;
        question.factsJson[u"follower"] = follower;
        question.factsJson[u"nextIndex"] = qint64{m_probes.front() + 1};
    }

    [[nodiscard]] Feedback review(const Question &question, const Answer &answer) const override
    {
        const std::size_t trips = pickOf(answer) + 1;
        const Picks &chosen = answer.parts[1];
        const Picks &deleted = question.right.parts[1];
        std::vector<unsigned> differing;
        std::set_symmetric_difference(chosen.begin(), chosen.end(), deleted.begin(), deleted.end(),
                                      std::back_inserter(differing));
        Feedback feedback;
        if (trips != m_probes.size()) {
            feedback.verdict = trips < m_probes.size() ? tr("It takes more round trips.")
                                                       : tr("It takes fewer round trips.");
            feedback.reason = tripsWords(std::min(trips, m_probes.size()));
            feedback.retryHint = differing.empty() ? tr("The deleted entries are right.")
                                                   : tr("Check the deleted entries too.");
        } else if (!differing.empty()) {
            feedback.verdict = tr("The round trips are right, but not the deleted entries.");
            feedback.reason = entryWords(differing.front());
            feedback.retryHint =
                tr("Compare the two logs index by index. Only a different term deletes entries.");
        } else {
            feedback.reason = paragraph({tripsWords(trips), deletionWords()});
        }
        feedback.watchButtonLabel = tr("Watch the repair");
        feedback.scenario = run(question);
        return feedback;
    }

private:
    [[nodiscard]] unsigned kept() const
    {
        return m_position[m_follower].sharedWith(m_position[m_leader]);
    }

    [[nodiscard]] QString tripWords(std::size_t trip) const
    {
        const unsigned prev = m_probes[trip];
        const Replica &follower = m_position[m_follower];
        const QString text =
            trip + 1 == m_probes.size()
                ? tr("Round trip %1 has prevLogIndex %2, and succeeds (§5.3).")
            : prev > follower.length()
                ? tr("Round trip %1 has prevLogIndex %2, and fails: the log is too short.")
                : tr("Round trip %1 has prevLogIndex %2, and fails: the terms differ there.");
        return text.arg(trip + 1).arg(prev);
    }

    [[nodiscard]] QString tripsWords(std::size_t count) const
    {
        QStringList sentences;
        for (std::size_t trip = 0; trip < count; ++trip)
            sentences << tripWords(trip);
        if (count < m_probes.size())
            sentences << tr("The leader lowers nextIndex and tries again (§5.3).");
        return paragraph(sentences);
    }

    [[nodiscard]] QString entryWords(unsigned index) const
    {
        return (index <= kept()
                    ? tr("Entry %1 has the same term in both logs, so it stays (§5.3).")
                    : tr("The leader does not have entry %1 of this follower. A follower deletes "
                         "the first conflicting entry and all that follow it (§5.3)."))
            .arg(index);
    }

    [[nodiscard]] QString deletionWords() const
    {
        return kept() == m_position[m_follower].length()
                   ? tr("No entry conflicts, so none is deleted.")
                   : tr("The follower deletes its entries from index %1 on.").arg(kept() + 1);
    }

    [[nodiscard]] QString run(const Question &question) const
    {
        Position elected = m_position; // a preset leader's nextIndex is just after its log
        elected[m_leader].log.pop_back();
        Demo demo(elected, question.title);
        demo.propose(m_leader);
        demo.say(question.headline, m_follower);
        demo.add("look log");
        demo.add("heartbeat %1", m_leader);
        demo.reachOnly(m_leader, only(m_follower));
        demo.add("run 1us");
        for (std::size_t trip = 0; trip < m_probes.size(); ++trip) {
            const bool isLast = trip + 1 == m_probes.size();
            demo.add("run 20ms");
            demo.add("expect %1 next.%2=%3", m_leader, m_follower,
                     isLast ? m_probes.front() + 2 : m_probes[trip + 1] + 1);
            demo.say(paragraph({tripWords(trip), isLast ? deletionWords() : QString()}));
            demo.add("look log");
        }
        return demo.text();
    }

    NodeId m_leader;
    NodeId m_follower;
    std::vector<unsigned> m_probes;
};

} // namespace

std::shared_ptr<const Case> makeRepair(Dice &dice, Grade grade)
{
    return std::make_shared<RepairCase>(dice, grade);
}

} // namespace flotilla::practice
