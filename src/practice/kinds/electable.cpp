#include "practice/kinds/case.h"
#include "practice/kinds/demo.h"
#include "practice/kinds/wording.h"

#include <algorithm>

namespace flotilla::practice {

namespace {

/// Which servers can win the next election? (§5.4.1)
class ElectableCase : public PositionCase {
    Q_DECLARE_TR_FUNCTIONS(ElectableCase)

public:
    ElectableCase(Dice &dice, Grade grade)
    {
        const bool hasTrap = grade != Grade::Easy || dice.percent(50);
        const unsigned servers = grade == Grade::Hard && dice.percent(50) ? 7 : 5;
        const unsigned crashed =
            grade == Grade::Hard ? dice.between(1, 2) : byGrade(grade, 0U, 1U, 0U);
        do {
            m_position = drawPosition(dice, servers, byGrade(grade, 2U, 3U, 4U));
            m_former = *m_position.leader();
            m_position.crash(m_former);
            if (crashed == 0)
                m_position.restart(m_former);
            if (crashed == 2)
                m_position.crash(dice.oneOf(m_position.up()));
            m_right = m_position.electable(m_position.up());
        } while (m_right == m_position.up() || !winAtOnce()
                 || hasTrap == (m_right == electableByLength()));
    }

    void pose(Question &question) const override
    {
        const NodeSet down = m_position.all() - m_position.up();
        question.headline =
            down.empty()
                ? filled(tr("%1 was the leader, and has restarted. Who can lead next?"), m_former)
                : filled(tr("The leader %1 has crashed. Who can lead next?"), m_former);
        question.detail = termsHint();
        question.text = paragraph({tr("No server leads, and any timer may expire first."),
                                   down.empty() ? QString() : tr("Crashed servers stay down."),
                                   tr("Which servers can win the next election?")});
        question.view = m_position.view(false);
        question.parts = {{QStringLiteral("servers"),
                           tr("Choose every server that can win the next election."),
                           QuestionPart::InputType::Servers}};
        question.right.parts = {picksOf(m_right)};
        question.pitfallId = m_right == electableByLength() ? 0 : 1;
    }

    [[nodiscard]] Feedback review(const Question &question, const Answer &answer) const override
    {
        const NodeSet chosen = serversOf(answer.parts[0]);
        const NodeSet wrong = chosen - m_right;
        const NodeSet missing = m_right - chosen;
        const NodeSet running = wrong & m_position.up();
        const NodeId shown = wrong.empty() ? leastTempting(missing.empty() ? m_right : missing)
                                           : mostTempting(running.empty() ? wrong : running);
        Feedback feedback;
        feedback.verdict = setVerdict(serverWords(wrong), missing.size());
        feedback.retryHint =
            tr("For each server, count the running servers whose logs are not more up "
               "to date than its own.");
        Demo demo(m_position, question.title);
        if (!m_position[shown].up) {
            const NodeId other = leastTempting(m_right);
            feedback.reason = filled(tr("%1 is down. It cannot start an election or vote, but a "
                                        "majority is still %2 of %3 servers (§5.2)."),
                                     shown, m_position.majority(), m_position.size());
            feedback.watchButtonLabel = filled(tr("Watch an election without %1"), shown);
            demo.say(feedback.reason, shown);
            demo.campaign(other);
            demo.say(ballotWords(m_position, other, m_position.up()), other);
        } else {
            feedback.reason = ballotWords(m_position, shown, m_position.up());
            feedback.watchButtonLabel = watchTry(shown);
            demo.say(filled(tr("Suppose that the election timer of %1 expires first."), shown),
                     shown);
            demo.campaign(shown);
            demo.say(feedback.reason, shown);
            if (wrong.empty())
                feedback.reason = paragraph({tr("A leader's log has to be as up to date as those "
                                                "of a majority, not of all."),
                                             feedback.reason});
        }
        feedback.scenario = demo.text();
        return feedback;
    }

private:
    /// True if the terms change nothing: those who can win at all win their first election.
    [[nodiscard]] bool winAtOnce() const
    {
        const unsigned highest = m_position.highestTerm(m_position.up());
        return (m_right & m_position.where([&](const Replica &r) { return r.term < highest; }))
            .empty();
    }

    /// Returns the answer of a student who compares lengths only.
    [[nodiscard]] NodeSet electableByLength() const
    {
        return m_position.where([&](const Replica &candidate) {
            const NodeSet votes = m_position.where([&](const Replica &voter) {
                return voter.up && voter.length() <= candidate.length();
            });
            return candidate.up && votes.size() >= m_position.majority();
        });
    }

    /// Returns the server with the longest log.
    [[nodiscard]] NodeId mostTempting(NodeSet among) const
    {
        return std::ranges::max(idsOf(among), {},
                                [this](NodeId id) { return m_position[id].length(); });
    }

    /// Returns the server with the least up-to-date log.
    [[nodiscard]] NodeId leastTempting(NodeSet among) const
    {
        while (among.size() > 1)
            among.erase(m_position.newest(among));
        return idsOf(among).front();
    }

    NodeId m_former; ///< the last leader
    NodeSet m_right;
};

} // namespace

std::shared_ptr<const Case> makeElectable(Dice &dice, Grade grade)
{
    return std::make_shared<ElectableCase>(dice, grade);
}

} // namespace flotilla::practice
