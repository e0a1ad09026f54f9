#include "practice/kinds/demo.h"
#include "practice/kinds/question_case.h"
#include "practice/kinds/wording.h"

namespace flotilla::practice {

namespace {

/// Asks whether a leader may answer a read-only request now (§8).
class StaleReadCase : public QuestionCase {
    Q_DECLARE_TR_FUNCTIONS(StaleReadCase)

    /// The two precautions that §8 requires before a read, as bit flags. The index of an answer
    /// option is a mask of these flags. For example, option 0 says that no precaution is missing,
    /// and option 3 that both are.
    enum Precaution : unsigned { ConfirmLeadership = 1, CommitInOwnTerm = 2 };

public:
    StaleReadCase(Dice &dice, Grade grade)
        : m_grade(grade), m_emptyCluster(valueForDifficulty(grade, 3U, 5U, 7U)),
          m_missingPrecautions(dice.between(0, ConfirmLeadership | CommitInOwnTerm))
    {
        const auto needed = static_cast<unsigned>(m_emptyCluster.majority() - 1);
        m_formerLeader = dice.randomServerOf(m_emptyCluster.all());
        m_leader = dice.randomServerOf(m_emptyCluster.all() - only(m_formerLeader));
        const unsigned replies = lacks(ConfirmLeadership) ? dice.between(0, needed - 1) : needed;
        m_repliedToNewHeartbeat =
            dice.randomSubsetOf(m_emptyCluster.all() - only(m_leader), replies);
        const unsigned earlier =
            dice.between(lacks(ConfirmLeadership) ? needed - replies : 1, needed);
        if (grade != Grade::Easy)
            m_repliedToOldHeartbeat = dice.randomSubsetOf(
                m_emptyCluster.all() - only(m_leader) - m_repliedToNewHeartbeat, earlier);
        dice.shuffle(m_valuesToWrite);
        m_writeCount = dice.between(2, 4);
    }

    void fillQuestion(Question &question) const override
    {
        const QString name = serverName(m_leader);
        question.headline = tr("C2 asks %1 for x. May %1 answer now?").arg(name);
        question.detail = tr("The mark in a log is that server's commitIndex.");
        question.text = tr("%1 was elected in term 2, and adds no no-op. It answers reads without "
                           "a log entry and without a lease. It knows only its own state and these "
                           "messages. May it answer the read now?")
                            .arg(name);
        question.facts = {
            m_repliedToNewHeartbeat.empty()
                ? tr("After the read arrived, it sent heartbeats. None is answered yet.")
                : fillPlaceholders(
                    tr("After the read arrived, it sent heartbeats. It has replies to them "
                       "from %1."),
                    m_repliedToNewHeartbeat)};
        if (!m_repliedToOldHeartbeat.empty())
            question.facts << (m_grade == Grade::Hard
                                   ? tr(
                                       "After the read, it also got replies from %1, to heartbeats "
                                       "that it had sent before the read.")
                                   : tr("Just before the read, it got replies from %1."))
                                  .arg(serverListWords(m_repliedToOldHeartbeat));
        question.view = viewAfterScenario(historyScenario(question));
        question.shown = {true, true, false};
        question.parts = {
            {QStringLiteral("answers"),
             tr("Choose an answer."),
             QuestionPart::InputType::Option,
             {{QStringLiteral("yes"), tr("Yes")},
              {QStringLiteral("unconfirmed"), tr("No: it may have been deposed")},
              {QStringLiteral("uncommitted"), tr("No: it may not know all committed entries")},
              {QStringLiteral("both"), tr("No, for both reasons")}}}};
        question.right.parts = {{m_missingPrecautions}};
        question.pitfallId = m_missingPrecautions;
        question.factsJson[u"leader"] = name;
        question.factsJson[u"repliedAfter"] = serversJson(m_repliedToNewHeartbeat);
        question.factsJson[u"repliedBefore"] = serversJson(m_repliedToOldHeartbeat);
    }

    [[nodiscard]] Feedback feedbackFor(const Question &question,
                                       const Answer &answer) const override
    {
        const unsigned chosen = singlePickOf(answer);
        const unsigned overlooked = m_missingPrecautions & ~chosen;
        Feedback feedback;
        feedback.retryHint = tr("Check two things: the replies since the read, and the term of the "
                                "entry at the leader's commitIndex.");
        if (overlooked != 0) {
            const bool isDeposed = (overlooked & ConfirmLeadership) != 0;
            feedback.verdict =
                chosen == 0 ? tr("The value could be stale.") : tr("You have missed a reason.");
            feedback.reason = isDeposed ? confirmationWords() : commitWords();
            feedback.watchButtonLabel = tr("Watch a stale read");
            feedback.scenario = isDeposed ? deposedLeaderScenario(question.title)
                                          : outdatedCommitScenario(question.title);
            return feedback;
        }
        const unsigned invented = chosen & ~m_missingPrecautions;
        feedback.verdict = tr("A reason that you chose does not apply.");
        feedback.reason =
            joinSentences({invented != CommitInOwnTerm ? confirmationWords() : QString(),
                           invented != ConfirmLeadership ? commitWords() : QString()});
        feedback.watchButtonLabel = tr("Watch the read");
        feedback.scenario = correctReadScenario(question.title);
        return feedback;
    }

    [[nodiscard]] QString historyScenario(const Question &question) const override
    {
        Demo demo = demoUpToRead(question.title);
        addRead(demo);
        return demo.scenarioText();
    }

private:
    [[nodiscard]] bool lacks(Precaution what) const { return (m_missingPrecautions & what) != 0; }

    [[nodiscard]] QString confirmationWords() const
    {
        const QString count = fillPlaceholders(
            tr("Including itself, %1 of %2 servers confirmed after the read that %3 leads."),
            m_repliedToNewHeartbeat.size() + 1, m_emptyCluster.size(), m_leader);
        if (!lacks(ConfirmLeadership))
            return joinSentences({count, tr("That is a majority, so no later leader was elected "
                                            "before the read (§8).")});
        return joinSentences(
            {count,
             m_repliedToOldHeartbeat.empty() ? QString()
                                             : tr("Replies to earlier heartbeats do not count."),
             tr("The others may have elected a new leader, which has changed x (§8).")});
    }

    [[nodiscard]] QString commitWords() const
    {
        return (lacks(CommitInOwnTerm)
                    ? tr("%1 has committed no entry of its own term. So it cannot know that entry "
                         "%2 is committed, and its state machine still has the older x (§8).")
                    : tr("%1 has committed an entry of its own term. So entry %2 and all before it "
                         "are committed and applied (§8)."))
            .arg(serverName(m_leader))
            .arg(m_writeCount);
    }

    static void addPut(Demo &demo, NodeId at, QChar key, unsigned value)
    {
        demo.addLine("call C1 put %1 %2 at=%3", key, value, at);
        demo.addLine("run until client C1 done within 100ms");
    }

    /// Returns a Demo that plays up to just before the read. In this run, followers learn of a
    /// commit only when they receive the next entry. So the new leader does not know at first that
    /// the last write of x is committed. It learns this when it commits an entry of its own.
    [[nodiscard]] Demo demoUpToRead(const QString &title, const QString &options = {}) const
    {
        Demo demo(m_emptyCluster, title, QStringLiteral("read=index ") + options);
        demo.addLine("client C1 retry=next\nclient C2 retry=next\nspeed max");
        demo.addLine("timeout %1\nrun until quiet", m_formerLeader);
        for (unsigned write = 0; write < m_writeCount; ++write)
            addPut(demo, m_formerLeader, u'x', m_valuesToWrite[write]);
        demo.addLine("timeout %1\nrun until quiet", m_leader);
        if (!lacks(CommitInOwnTerm))
            addPut(demo, m_leader, u'y', m_valuesToWrite[m_writeCount]);
        demo.addLine("speed 1/60");
        demo.addPage(
            fillPlaceholders(
                tr("In term 1, C1 has set x to %1, and has its reply. Now %2 leads term 2."),
                m_valuesToWrite[m_writeCount - 1], m_leader),
            m_leader);
        return demo;
    }

    void addRead(Demo &demo) const { demo.addLine("call C2 get x at=%1\nrun 10001us", m_leader); }

    [[nodiscard]] QString correctReadScenario(const QString &title) const
    {
        Demo demo = demoUpToRead(title);
        addRead(demo);
        if (lacks(CommitInOwnTerm))
            demo.addLine("heartbeat %1", m_leader);
        demo.addDropMessagesExceptTo(m_leader, m_repliedToNewHeartbeat);
        demo.addLine("run 20ms");
        demo.addPage(joinSentences({confirmationWords(), commitWords()}), m_leader);
        demo.addLine("run 11ms");
        demo.addLine(m_missingPrecautions == 0 ? "expect client C2 done"
                                               : "expect client C2 pending");
        if (lacks(CommitInOwnTerm))
            addPut(demo, m_leader, u'y', m_valuesToWrite[m_writeCount]);
        else if (lacks(ConfirmLeadership))
            demo.addLine("heartbeat %1", m_leader);
        demo.addLine("run until client C2 done within 100ms");
        demo.addPage(fillPlaceholders(
            tr("With a majority of replies and a committed entry of its term, %1 has "
               "answered: x is %2."),
            m_leader, m_valuesToWrite[m_writeCount - 1]));
        return demo.scenarioText();
    }

    [[nodiscard]] QString finishWithStaleRead(Demo &demo, unsigned returned, unsigned written) const
    {
        demo.addLine("call C2 get x at=%1\nrun until violation within 100ms", m_leader);
        demo.addPage(fillPlaceholders(
                         tr("%1 has answered at once that x is %2. But x was set to %3 before the "
                            "read began. The read is stale (§8)."),
                         m_leader, returned, written),
                     m_leader);
        return demo.scenarioText();
    }

    [[nodiscard]] QString deposedLeaderScenario(const QString &title) const
    {
        const NodeSet rest = m_emptyCluster.all() - m_repliedToNewHeartbeat - only(m_leader);
        const NodeId successor = idsOf(rest).front();
        Demo demo = demoUpToRead(title, QStringLiteral("rule.readAfterCommit=off"));
        demo.addLine("partition {%1}", serverNames(rest).join(u' '));
        demo.addLine("timeout %1\nrun until quiet", successor);
        addPut(demo, successor, u'x', m_valuesToWrite.back());
        demo.addPage(
            fillPlaceholders(
                tr("%1 cannot reach %2. They have elected %3 and set x to %4. In this run, "
                   "a leader answers a read at once."),
                m_leader, rest, successor, m_valuesToWrite.back()),
            successor);
        return finishWithStaleRead(demo,
                                   m_valuesToWrite[m_writeCount - (lacks(CommitInOwnTerm) ? 2 : 1)],
                                   m_valuesToWrite.back());
    }

    [[nodiscard]] QString outdatedCommitScenario(const QString &title) const
    {
        Demo demo = demoUpToRead(title, QStringLiteral("rule.readAfterCommit=off"));
        demo.addPage(joinSentences({commitWords(), tr("In this run, it answers all the same.")}),
                     m_leader);
        return finishWithStaleRead(demo, m_valuesToWrite[m_writeCount - 2],
                                   m_valuesToWrite[m_writeCount - 1]);
    }

    Grade m_grade;
    MiniCluster m_emptyCluster;
    unsigned m_missingPrecautions;
    NodeId m_formerLeader; ///< The leader of term 1.
    NodeId m_leader;
    /// The followers that replied to a heartbeat that was sent after the read arrived.
    NodeSet m_repliedToNewHeartbeat;
    /// The followers that replied only to a heartbeat that was sent before the read arrived.
    NodeSet m_repliedToOldHeartbeat;
    std::vector<unsigned> m_valuesToWrite{1, 2, 3, 4, 5, 6, 7, 8, 9};
    unsigned m_writeCount = 0; ///< The number of writes to x in term 1.
};

} // namespace

std::shared_ptr<const QuestionCase> makeStaleReadCase(Dice &dice, Grade grade)
{
    return std::make_shared<StaleReadCase>(dice, grade);
}

} // namespace flotilla::practice
