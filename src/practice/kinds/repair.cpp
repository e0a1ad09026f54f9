#include "practice/kinds/demo.h"
#include "practice/kinds/question_case.h"
#include "practice/kinds/wording.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace flotilla::practice {

namespace {

/// Returns the prevLogIndex of each AppendEntries that the newly elected `leader` sends to
/// `follower`, up to and including the first accepted one. Assumes that no message is lost, and
/// that the leader skips entries after a rejection, as in §5.3.
std::vector<unsigned> prevLogIndexesTried(const MiniServerState &leader,
                                          const MiniServerState &follower)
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

/// Asks how many round trips a new leader needs to repair a follower's log, and which entries the
/// follower deletes (§5.3).
class RepairCase : public MiniClusterCase {
    Q_DECLARE_TR_FUNCTIONS(RepairCase)

    static constexpr unsigned kMostRoundTrips = 5;

public:
    RepairCase(Dice &dice, Grade grade)
    {
        const unsigned trips = grade == Grade::Hard ? dice.between(2, 4) : dice.between(1, 3);
        const bool deletes = trips != 2 || dice.isTrueWithPercentChance(60);
        std::vector<std::pair<NodeId, NodeId>> pairs;
        while (pairs.empty()) {
            m_cluster = generateCluster(dice, valueForDifficulty(grade, 3U, 5U, 5U),
                                        valueForDifficulty(grade, 2U, 3U, 5U));
            for (const NodeId leader : idsOf(m_cluster.electableAmong(m_cluster.all())))
                for (const NodeId follower : idsOf(m_cluster.all())) {
                    const MiniServerState &own = m_cluster[follower];
                    if (deletes == (own.commonPrefixLength(m_cluster[leader]) < own.length())
                        && prevLogIndexesTried(m_cluster[leader], own).size() == trips)
                        pairs.emplace_back(leader, follower);
                }
        }
        const auto [leader, follower] = pairs[dice.randomIndexBelow(pairs.size())];
        m_leader = leader;
        m_follower = follower;
        m_cluster.crashAndRestart(*m_cluster.leader());
        electByBareMajority(m_cluster, dice, m_leader, {});
        m_prevLogIndexes = prevLogIndexesTried(m_cluster[m_leader], m_cluster[m_follower]);
        m_cluster.propose(m_leader);
    }

    void fillQuestion(Question &question) const override
    {
        const QString leader = serverName(m_leader);
        const QString follower = serverName(m_follower);
        question.headline =
            tr("%1 is the new leader. How does it repair the log of %2?").arg(leader, follower);
        question.detail = numberIsTermExplanation();
        question.text = fillPlaceholders(
            tr("%1 has just been elected, and has appended entry %2. Its nextIndex for %3 "
               "is %2. Each AppendEntries carries all entries from nextIndex on. After a "
               "rejection, the leader skips entries as in §5.3:"),
            leader, m_prevLogIndexes.front() + 1, follower);
        question.facts = {
            tr("If the follower's log is too short, nextIndex goes to just after its end."),
            tr("Otherwise nextIndex goes to the follower's first entry of the conflicting term."),
            tr("But if the leader has entries of that term, it goes to just after the last of "
               "them.")};
        question.view = m_cluster.view(false);
        question.parts = {
            {QStringLiteral("roundTrips"), tr("Round trips, including the successful one:"),
             QuestionPart::InputType::Option, consecutiveNumberOptions(1, kMostRoundTrips)},
            {QStringLiteral("deleted"),
             tr("Choose every entry that %1 deletes, if any.").arg(follower),
             QuestionPart::InputType::Entries,
             {},
             m_follower}};
        const Picks deleted =
            logIndexPicksBetween(keptEntryCount() + 1, m_cluster[m_follower].length());
        question.right.parts = {{static_cast<unsigned>(m_prevLogIndexes.size() - 1)}, deleted};
        question.pitfallId =
            static_cast<unsigned>(m_prevLogIndexes.size() * 2) + (deleted.empty() ? 0U : 1U);
        question.factsJson[u"leader"] = leader;
        question.factsJson[u"follower"] = follower;
        question.factsJson[u"nextIndex"] = qint64{m_prevLogIndexes.front() + 1};
    }

    [[nodiscard]] Feedback feedbackFor(const Question &question,
                                       const Answer &answer) const override
    {
        const std::size_t trips = singlePickOf(answer) + 1;
        const Picks &chosen = answer.parts[1];
        const Picks &deleted = question.right.parts[1];
        std::vector<unsigned> differing;
        std::set_symmetric_difference(chosen.begin(), chosen.end(), deleted.begin(), deleted.end(),
                                      std::back_inserter(differing));
        Feedback feedback;
        if (trips != m_prevLogIndexes.size()) {
            feedback.verdict = trips < m_prevLogIndexes.size() ? tr("It takes more round trips.")
                                                               : tr("It takes fewer round trips.");
            feedback.reason = firstRoundTripsWords(std::min(trips, m_prevLogIndexes.size()));
            feedback.retryHint = differing.empty() ? tr("The deleted entries are right.")
                                                   : tr("Check the deleted entries too.");
        } else if (!differing.empty()) {
            feedback.verdict = tr("The round trips are right, but not the deleted entries.");
            feedback.reason = keptOrDeletedWords(differing.front());
            feedback.retryHint =
                tr("Compare the two logs index by index. Only a different term deletes entries.");
        } else {
            feedback.reason = joinSentences({firstRoundTripsWords(trips), deletionWords()});
        }
        feedback.watchButtonLabel = tr("Watch the repair");
        feedback.scenario = repairScenario(question);
        return feedback;
    }

private:
    [[nodiscard]] unsigned keptEntryCount() const
    {
        return m_cluster[m_follower].commonPrefixLength(m_cluster[m_leader]);
    }

    [[nodiscard]] QString roundTripWords(std::size_t trip) const
    {
        const unsigned prev = m_prevLogIndexes[trip];
        const MiniServerState &follower = m_cluster[m_follower];
        const QString text =
            trip + 1 == m_prevLogIndexes.size()
                ? tr("Round trip %1 has prevLogIndex %2, and succeeds (§5.3).")
            : prev > follower.length()
                ? tr("Round trip %1 has prevLogIndex %2, and fails: the log is too short.")
                : tr("Round trip %1 has prevLogIndex %2, and fails: the terms differ there.");
        return text.arg(trip + 1).arg(prev);
    }

    [[nodiscard]] QString firstRoundTripsWords(std::size_t count) const
    {
        QStringList sentences;
        for (std::size_t trip = 0; trip < count; ++trip)
            sentences << roundTripWords(trip);
        if (count < m_prevLogIndexes.size())
            sentences << tr("The leader lowers nextIndex and tries again (§5.3).");
        return joinSentences(sentences);
    }

    [[nodiscard]] QString keptOrDeletedWords(unsigned index) const
    {
        return (index <= keptEntryCount()
                    ? tr("Entry %1 has the same term in both logs, so it stays (§5.3).")
                    : tr("The leader does not have entry %1 of this follower. A follower deletes "
                         "the first conflicting entry and all that follow it (§5.3)."))
            .arg(index);
    }

    [[nodiscard]] QString deletionWords() const
    {
        return keptEntryCount() == m_cluster[m_follower].length()
                   ? tr("No entry conflicts, so none is deleted.")
                   : tr("The follower deletes its entries from index %1 on.")
                         .arg(keptEntryCount() + 1);
    }

    [[nodiscard]] QString repairScenario(const Question &question) const
    {
        // The leader's nextIndex must point at its newest entry. But a scenario's "preset" line
        // sets nextIndex to just after the end of the log. So preset the log without the newest
        // entry, and then append that entry.
        MiniCluster elected = m_cluster;
        elected[m_leader].log.pop_back();
        Demo demo(elected, question.title);
        demo.propose(m_leader);
        demo.addPage(question.headline, m_follower);
        demo.addLine("look log");
        demo.addLine("heartbeat %1", m_leader);
        demo.addDropMessagesExceptTo(m_leader, only(m_follower));
        demo.addLine("run 1us");
        for (std::size_t trip = 0; trip < m_prevLogIndexes.size(); ++trip) {
            const bool isLast = trip + 1 == m_prevLogIndexes.size();
            demo.addLine("run 20ms");
            demo.addLine("expect %1 next.%2=%3", m_leader, m_follower,
                         isLast ? m_prevLogIndexes.front() + 2 : m_prevLogIndexes[trip + 1] + 1);
            demo.addPage(
                joinSentences({roundTripWords(trip), isLast ? deletionWords() : QString()}));
            demo.addLine("look log");
        }
        return demo.scenarioText();
    }

    NodeId m_leader;
    NodeId m_follower;
    std::vector<unsigned> m_prevLogIndexes;
};

} // namespace

std::shared_ptr<const QuestionCase> makeLogRepairCase(Dice &dice, Grade grade)
{
    return std::make_shared<RepairCase>(dice, grade);
}

} // namespace flotilla::practice
