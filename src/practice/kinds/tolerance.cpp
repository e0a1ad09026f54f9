#include "practice/kinds/case.h"
#include "practice/kinds/demo.h"
#include "practice/kinds/wording.h"

namespace flotilla::practice {

namespace {

/// Does the cluster still commit with these faults, or during this change of members? (§5.2, §6)
class ToleranceCase : public Case {
    Q_DECLARE_TR_FUNCTIONS(ToleranceCase)

    enum Option : unsigned { Robust, Fragile, Stuck };

public:
    ToleranceCase(Dice &dice, Grade grade) : m_right(dice.between(Robust, Stuck))
    {
        const bool hasTrap = dice.percent(grade == Grade::Easy ? 0 : 70);
        do
            draw(dice, grade);
        while (!isFaulty() || outcome() != m_right || (hasTrap && !isTrap()));
    }

    void pose(Question &question) const override
    {
        question.headline = tr("Can this cluster still commit new commands?");
        question.detail = tr("The faults last for ever.");
        question.text = tr("Servers may elect a new leader, and clients reach every running "
                           "server. Can the cluster commit new commands? If so, could it still do "
                           "that if any one more server crashed right now?");
        if (isJoint()) {
            question.facts << tr("The cluster is in joint consensus, and no server leads.")
                           << filled(tr("Old voters: %1"), m_members.voters)
                           << filled(tr("New voters: %1"), m_members.next);
            question.factsJson[u"newVoters"] = serversJson(m_members.next);
        }
        if (!m_down.empty())
            question.facts << filled(tr("Crashed: %1"), m_down);
        if (!m_apart.empty())
            question.facts << tr("The network is split into {%1} and {%2}.")
                                  .arg(serverNames(all() - m_apart).join(u' '),
                                       serverNames(m_apart).join(u' '));
        question.view = viewAfter(history(question));
        question.shown.commits = true;
        question.parts = {{QStringLiteral("commits"),
                           tr("Choose an answer."),
                           QuestionPart::InputType::Option,
                           {{QStringLiteral("robust"), tr("Yes, even after any one more crash")},
                            {QStringLiteral("fragile"), tr("Yes, but one more crash can stop it")},
                            {QStringLiteral("stuck"), tr("No")}}}};
        question.right.parts = {{m_right}};
        question.pitfallId = m_right * 2 + (isTrap() ? 1U : 0U);
        question.factsJson[u"voters"] = serversJson(m_members.voters);
        question.factsJson[u"cutOff"] = serversJson(m_apart);
    }

    [[nodiscard]] Feedback review(const Question &question, const Answer &answer) const override
    {
        const unsigned chosen = pickOf(answer);
        const bool crashesMore = m_right != Stuck && chosen != Stuck;
        const NodeSet victim = !crashesMore ? NodeSet() : only(weakestPoint());
        const NodeSet group = bestGroup() - victim;
        Feedback feedback;
        feedback.verdict = m_right == Stuck    ? tr("It cannot commit.")
                           : chosen == Stuck   ? tr("It can commit.")
                           : m_right == Robust ? tr("One more crash does not stop it.")
                                               : tr("One more crash can stop it.");
        const QString supposed =
            crashesMore ? filled(tr("Suppose that %1 crashes too."), victim) : QString();
        feedback.reason = paragraph({supposed, groupWords(group),
                                     crashesMore && m_right == Robust
                                         ? tr("Any other single crash leaves enough servers too.")
                                         : QString()});
        feedback.retryHint =
            tr("A majority counts all voters, also those that are down or cut off.");
        feedback.watchButtonLabel = tr("Watch a command");

        Demo demo = opening(question.title);
        demo.say(paragraph({question.facts.join(u'\n'), supposed}));
        victim.forEach([&](NodeId id) { demo.add("crash %1", id); });
        tryCommand(demo, group);
        demo.say(paragraph({hasQuorum(group) ? tr("The command is committed.")
                                             : tr("The command is not committed."),
                            groupWords(group)}));
        feedback.scenario = demo.text();
        return feedback;
    }

    [[nodiscard]] QString history(const Question &question) const override
    {
        return opening(question.title).text();
    }

private:
    void draw(Dice &dice, Grade grade)
    {
        m_size = dice.between(byGrade(grade, 3U, 4U, 5U), 7);
        m_members = {all()};
        if (grade == Grade::Hard) {
            m_members.voters = dice.someOf(all(), dice.between(3, m_size - 1));
            const NodeSet staying = dice.someOf(m_members.voters, dice.between(1, 3));
            m_members.next = (all() - m_members.voters) | staying;
        }
        m_leader = dice.oneOf(m_members.voters);
        m_down = dice.someOf(all(), dice.between(0, grade == Grade::Easy ? m_size - 2 : 2));
        const bool isSplit = dice.percent(byGrade(grade, 0U, 100U, 30U));
        m_apart = isSplit ? dice.someOf(all(), dice.between(1, m_size / 2)) : NodeSet();
    }

    [[nodiscard]] NodeSet all() const { return Position(m_size).all(); }
    [[nodiscard]] bool isJoint() const { return m_members.isJoint(); }
    [[nodiscard]] bool isFaulty() const
    {
        return !(m_down | m_apart).empty() && (!isJoint() || m_members.next.size() >= 3);
    }

    [[nodiscard]] bool hasQuorum(NodeSet group) const { return isMajorityOf(m_members, group); }

    /// Returns the running servers on that side of the partition which can commit, or is larger.
    [[nodiscard]] NodeSet bestGroup() const
    {
        const NodeSet one = all() - m_apart - m_down;
        const NodeSet other = m_apart - m_down;
        return hasQuorum(one) || (!hasQuorum(other) && one.size() >= other.size()) ? one : other;
    }

    /// Returns a server whose crash stops the cluster; else the leader, or any server of the group.
    [[nodiscard]] NodeId weakestPoint() const
    {
        const NodeSet group = bestGroup();
        for (const NodeId id : idsOf(group))
            if (!hasQuorum(group - only(id)))
                return id;
        return group.contains(m_leader) ? m_leader : idsOf(group).front();
    }

    [[nodiscard]] unsigned outcome() const
    {
        if (!hasQuorum(bestGroup()))
            return Stuck;
        return hasQuorum(bestGroup() - only(weakestPoint())) ? Robust : Fragile;
    }

    /// True if counting the running servers, or looking at the leader, gives the wrong answer.
    [[nodiscard]] bool isTrap() const
    {
        const NodeSet counted = isJoint() ? bestGroup() : all() - m_down;
        if (m_right == Stuck)
            return isMajorityOf({all()}, counted);
        if (m_right == Fragile)
            return counted.size() - 1 >= majorityOf(m_size);
        return !bestGroup().contains(m_leader);
    }

    [[nodiscard]] QString groupWords(NodeSet group) const
    {
        const QString who = (m_apart.empty() ? tr("Running: %1.")
                                             : tr("Running on the better side of the split: %1."))
                                .arg(serverWords(group));
        if (!isJoint())
            return paragraph({who, filled(tr("That is %1 of %2 servers. Elections and commits need "
                                             "a majority, which is %3 (§5.2, §5.3)."),
                                          group.size(), m_size, majorityOf(m_size))});
        return paragraph({who, filled(tr("That is %1 of %2 old voters, and %3 of %4 new ones. "
                                         "Joint consensus needs more than half of each (§6)."),
                                      (group & m_members.voters).size(), m_members.voters.size(),
                                      (group & m_members.next).size(), m_members.next.size())});
    }

    /// Returns the run up to the question. In a change, the leader crashes as soon as all logs have
    /// the joint configuration.
    [[nodiscard]] Demo opening(const QString &title) const
    {
        Demo demo(Position(m_size), title,
                  QStringLiteral("voters=") + serverNames(m_members.voters).join(u','));
        demo.add("speed max");
        demo.add("timeout %1\nrun until quiet\npropose %1 \"a1\"\nrun until quiet", m_leader);
        if (isJoint()) {
            demo.add("reconfig %1 voters=%2", m_leader, serverNames(m_members.next).join(u','));
            demo.add("heartbeat %1\nrun until %1 joint=on within 1s\nrun 10001us", m_leader);
            demo.add("drop all\ncrash %1\nrestart %1", m_leader);
        }
        m_down.forEach([&](NodeId id) { demo.add("crash %1", id); });
        if (!m_apart.empty())
            demo.add("partition {%1}", serverNames(m_apart).join(u' '));
        demo.add("speed 1/60");
        return demo;
    }

    void tryCommand(Demo &demo, NodeSet group) const
    {
        const bool isLed = !isJoint() && group.contains(m_leader);
        const NodeSet staying = group & m_members.next;
        const NodeId server = isLed ? m_leader : idsOf(staying.empty() ? group : staying).front();
        if (!isLed)
            demo.add("timeout %1\nrun 41ms", server);
        demo.add("client C1\ncall C1 put x 1 at=%1\nrun 61ms", server);
        demo.add(hasQuorum(group) ? "expect client C1 done" : "expect client C1 pending");
    }

    unsigned m_right;
    unsigned m_size = 0;
    Configuration m_members;
    NodeId m_leader; ///< of term 1
    NodeSet m_down;
    NodeSet m_apart; ///< one side of the partition
};

} // namespace

std::shared_ptr<const Case> makeTolerance(Dice &dice, Grade grade)
{
    return std::make_shared<ToleranceCase>(dice, grade);
}

} // namespace flotilla::practice
