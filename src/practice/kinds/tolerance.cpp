#include "practice/kinds/demo.h"
#include "practice/kinds/question_case.h"
#include "practice/kinds/wording.h"

namespace flotilla::practice {

namespace {

/// Asks whether the cluster can still commit despite crashes and a partition, possibly during a
/// membership change (§5.2, §6).
class ToleranceCase : public QuestionCase {
    Q_DECLARE_TR_FUNCTIONS(ToleranceCase)

    enum Option : unsigned { SurvivesAnotherCrash, AnotherCrashCanStop, CannotCommit };

public:
    ToleranceCase(Dice &dice, Grade grade)
        : m_rightOption(dice.between(SurvivesAnotherCrash, CannotCommit))
    {
        const bool hasTrap = dice.isTrueWithPercentChance(grade == Grade::Easy ? 0 : 70);
        do
            generateClusterAndFaults(dice, grade);
        while (!isSuitableState() || computeRightOption() != m_rightOption
               || (hasTrap && !isMisleading()));
    }

    void fillQuestion(Question &question) const override
    {
        question.headline = tr("Can this cluster still commit new commands?");
        question.detail = tr("The faults last for ever.");
        question.text = tr("Servers may elect a new leader, and clients reach every running "
                           "server. Can the cluster commit new commands? If so, could it still do "
                           "that if any one more server crashed right now?");
        if (isJoint()) {
            question.facts << tr("The cluster is in joint consensus, and no server leads.")
                           << fillPlaceholders(tr("Old voters: %1"), m_members.voters)
                           << fillPlaceholders(tr("New voters: %1"), m_members.next);
            question.factsJson[u"newVoters"] = serversJson(m_members.next);
        }
        if (!m_crashedServers.empty())
            question.facts << fillPlaceholders(tr("Crashed: %1"), m_crashedServers);
        if (!m_cutOffServers.empty())
            question.facts << tr("The network is split into {%1} and {%2}.")
                                  .arg(serverNames(all() - m_cutOffServers).join(u' '),
                                       serverNames(m_cutOffServers).join(u' '));
        question.view = viewAfterScenario(historyScenario(question));
        question.shown.commits = true;
        question.parts = {{QStringLiteral("commits"),
                           tr("Choose an answer."),
                           QuestionPart::InputType::Option,
                           {{QStringLiteral("robust"), tr("Yes, even after any one more crash")},
                            {QStringLiteral("fragile"), tr("Yes, but one more crash can stop it")},
                            {QStringLiteral("stuck"), tr("No")}}}};
        question.right.parts = {{m_rightOption}};
        question.pitfallId = m_rightOption * 2 + (isMisleading() ? 1U : 0U);
        question.factsJson[u"voters"] = serversJson(m_members.voters);
        question.factsJson[u"cutOff"] = serversJson(m_cutOffServers);
    }

    [[nodiscard]] Feedback feedbackFor(const Question &question,
                                       const Answer &answer) const override
    {
        const unsigned chosen = singlePickOf(answer);
        const bool crashesMore = m_rightOption != CannotCommit && chosen != CannotCommit;
        const NodeSet victim = !crashesMore ? NodeSet() : only(mostCriticalServer());
        const NodeSet group = bestPartitionSide() - victim;
        Feedback feedback;
        feedback.verdict = m_rightOption == CannotCommit ? tr("It cannot commit.")
                           : chosen == CannotCommit      ? tr("It can commit.")
                           : m_rightOption == SurvivesAnotherCrash
                               ? tr("One more crash does not stop it.")
                               : tr("One more crash can stop it.");
        const QString supposed =
            crashesMore ? fillPlaceholders(tr("Suppose that %1 crashes too."), victim) : QString();
        feedback.reason =
            joinSentences({supposed, quorumWords(group),
                           crashesMore && m_rightOption == SurvivesAnotherCrash
                               ? tr("Any other single crash leaves enough servers too.")
                               : QString()});
        feedback.retryHint =
            tr("A majority counts all voters, also those that are down or cut off.");
        feedback.watchButtonLabel = tr("Watch a command");

        Demo demo = demoUpToQuestion(question.title);
        demo.addPage(joinSentences({question.facts.join(u'\n'), supposed}));
        victim.forEach([&](NodeId id) { demo.addLine("crash %1", id); });
        addTestCommand(demo, group);
        demo.addPage(joinSentences({hasQuorum(group) ? tr("The command is committed.")
                                                     : tr("The command is not committed."),
                                    quorumWords(group)}));
        feedback.scenario = demo.scenarioText();
        return feedback;
    }

    [[nodiscard]] QString historyScenario(const Question &question) const override
    {
        return demoUpToQuestion(question.title).scenarioText();
    }

private:
    void generateClusterAndFaults(Dice &dice, Grade grade)
    {
        m_serverCount = dice.between(valueForDifficulty(grade, 3U, 4U, 5U), 7);
        m_members = {all()};
        if (grade == Grade::Hard) {
            m_members.voters = dice.randomSubsetOf(all(), dice.between(3, m_serverCount - 1));
            const NodeSet staying = dice.randomSubsetOf(m_members.voters, dice.between(1, 3));
            m_members.next = (all() - m_members.voters) | staying;
        }
        m_firstLeader = dice.randomServerOf(m_members.voters);
        m_crashedServers = dice.randomSubsetOf(
            all(), dice.between(0, grade == Grade::Easy ? m_serverCount - 2 : 2));
        const bool isSplit = dice.isTrueWithPercentChance(valueForDifficulty(grade, 0U, 100U, 30U));
        m_cutOffServers =
            isSplit ? dice.randomSubsetOf(all(), dice.between(1, m_serverCount / 2)) : NodeSet();
    }

    [[nodiscard]] NodeSet all() const { return MiniCluster(m_serverCount).all(); }
    [[nodiscard]] bool isJoint() const { return m_members.isJoint(); }
    [[nodiscard]] bool isSuitableState() const
    {
        return !(m_crashedServers | m_cutOffServers).empty()
               && (!isJoint() || m_members.next.size() >= 3);
    }

    [[nodiscard]] bool hasQuorum(NodeSet group) const { return isMajorityOf(m_members, group); }

    /// Returns the running servers on the side of the partition that has a quorum. If neither side
    /// has one, returns the side with more running servers.
    [[nodiscard]] NodeSet bestPartitionSide() const
    {
        const NodeSet one = all() - m_cutOffServers - m_crashedServers;
        const NodeSet other = m_cutOffServers - m_crashedServers;
        return hasQuorum(one) || (!hasQuorum(other) && one.size() >= other.size()) ? one : other;
    }

    /// Returns a server whose crash would leave bestPartitionSide() without a quorum. If there is
    /// no such server, returns m_firstLeader, provided that it is running on that side. Otherwise
    /// returns the side's first running server.
    [[nodiscard]] NodeId mostCriticalServer() const
    {
        const NodeSet group = bestPartitionSide();
        for (const NodeId id : idsOf(group))
            if (!hasQuorum(group - only(id)))
                return id;
        return group.contains(m_firstLeader) ? m_firstLeader : idsOf(group).front();
    }

    [[nodiscard]] unsigned computeRightOption() const
    {
        if (!hasQuorum(bestPartitionSide()))
            return CannotCommit;
        return hasQuorum(bestPartitionSide() - only(mostCriticalServer())) ? SurvivesAnotherCrash
                                                                           : AnotherCrashCanStop;
    }

    /// True if a careless student is likely to answer wrongly. For CannotCommit and
    /// AnotherCrashCanStop, simply counting servers makes the cluster look healthier than it is.
    /// For SurvivesAnotherCrash, the leader of term 1 has crashed or is cut off, which makes the
    /// cluster look worse.
    [[nodiscard]] bool isMisleading() const
    {
        const NodeSet counted = isJoint() ? bestPartitionSide() : all() - m_crashedServers;
        if (m_rightOption == CannotCommit)
            return isMajorityOf({all()}, counted);
        if (m_rightOption == AnotherCrashCanStop)
            return counted.size() - 1 >= majorityOf(m_serverCount);
        return !bestPartitionSide().contains(m_firstLeader);
    }

    [[nodiscard]] QString quorumWords(NodeSet group) const
    {
        const QString who =
            (m_cutOffServers.empty() ? tr("Running: %1.")
                                     : tr("Running on the better side of the split: %1."))
                .arg(serverListWords(group));
        if (!isJoint())
            return joinSentences(
                {who, fillPlaceholders(tr("That is %1 of %2 servers. Elections and commits need "
                                          "a majority, which is %3 (§5.2, §5.3)."),
                                       group.size(), m_serverCount, majorityOf(m_serverCount))});
        return joinSentences(
            {who, fillPlaceholders(tr("That is %1 of %2 old voters, and %3 of %4 new ones. "
                                      "Joint consensus needs more than half of each (§6)."),
                                   (group & m_members.voters).size(), m_members.voters.size(),
                                   (group & m_members.next).size(), m_members.next.size())});
    }

    /// Returns a Demo that plays up to the state in the question. In a membership change, the
    /// leader crashes and restarts as soon as all logs have the joint configuration.
    [[nodiscard]] Demo demoUpToQuestion(const QString &title) const
    {
        Demo demo(MiniCluster(m_serverCount), title,
                  QStringLiteral("voters=") + serverNames(m_members.voters).join(u','));
        demo.addLine("speed max");
        demo.addLine("timeout %1\nrun until quiet\npropose %1 \"a1\"\nrun until quiet",
                     m_firstLeader);
        if (isJoint()) {
            demo.addLine("reconfig %1 voters=%2", m_firstLeader,
                         serverNames(m_members.next).join(u','));
            demo.addLine("heartbeat %1\nrun until %1 joint=on within 1s\nrun 10001us",
                         m_firstLeader);
            demo.addLine("drop all\ncrash %1\nrestart %1", m_firstLeader);
        }
        m_crashedServers.forEach([&](NodeId id) { demo.addLine("crash %1", id); });
        if (!m_cutOffServers.empty())
            demo.addLine("partition {%1}", serverNames(m_cutOffServers).join(u' '));
        demo.addLine("speed 1/60");
        return demo;
    }

    void addTestCommand(Demo &demo, NodeSet group) const
    {
        const bool isLed = !isJoint() && group.contains(m_firstLeader);
        const NodeSet staying = group & m_members.next;
        const NodeId server =
            isLed ? m_firstLeader : idsOf(staying.empty() ? group : staying).front();
        if (!isLed)
            demo.addLine("timeout %1\nrun 41ms", server);
        demo.addLine("client C1 retry=next\ncall C1 put x 1 at=%1\nrun 61ms", server);
        demo.addLine(hasQuorum(group) ? "expect client C1 done" : "expect client C1 pending");
    }

    unsigned m_rightOption;
    unsigned m_serverCount = 0;
    Configuration m_members;
    NodeId m_firstLeader; ///< The leader of term 1.
    NodeSet m_crashedServers;
    /// The servers on one side of the partition; empty if the network is not split.
    NodeSet m_cutOffServers;
};

} // namespace

std::shared_ptr<const QuestionCase> makeFaultToleranceCase(Dice &dice, Grade grade)
{
    return std::make_shared<ToleranceCase>(dice, grade);
}

} // namespace flotilla::practice
