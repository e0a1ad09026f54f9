#include "practice/kinds/case.h"
#include "practice/kinds/demo.h"
#include "practice/kinds/wording.h"

namespace flotilla::practice {

namespace {

/// May this leader answer this read? (§8)
class StaleReadCase : public Case {
    Q_DECLARE_TR_FUNCTIONS(StaleReadCase)

    /// An option is the set of the precautions that are still missing.
    enum Missing : unsigned { Confirmation = 1, OwnCommit = 2 };

public:
    StaleReadCase(Dice &dice, Grade grade)
        : m_grade(grade), m_empty(byGrade(grade, 3U, 5U, 7U)),
          m_missing(dice.between(0, Confirmation | OwnCommit))
    {
        const auto needed = static_cast<unsigned>(m_empty.majority() - 1);
        m_former = dice.oneOf(m_empty.all());
        m_leader = dice.oneOf(m_empty.all() - only(m_former));
        const unsigned replies = lacks(Confirmation) ? dice.between(0, needed - 1) : needed;
        m_confirmed = dice.someOf(m_empty.all() - only(m_leader), replies);
        const unsigned earlier = dice.between(lacks(Confirmation) ? needed - replies : 1, needed);
        if (grade != Grade::Easy)
            m_earlier = dice.someOf(m_empty.all() - only(m_leader) - m_confirmed, earlier);
        dice.shuffle(m_values);
        m_writes = dice.between(2, 4);
    }

    void pose(Question &question) const override
    {
        const QString name = serverName(m_leader);
        question.headline = tr("C2 asks %1 for x. May %1 answer now?").arg(name);
        question.detail = tr("The mark in a log is that server's commitIndex.");
        question.text = tr("%1 was elected in term 2, and adds no no-op. It answers reads without "
                           "a log entry and without a lease. It knows only its own state and these "
                           "messages. May it answer the read now?")
                            .arg(name);
        question.facts = {
            m_confirmed.empty()
                ? tr("After the read arrived, it sent heartbeats. None is answered yet.")
                : filled(tr("After the read arrived, it sent heartbeats. It has replies to them "
                            "from %1."),
                         m_confirmed)};
        if (!m_earlier.empty())
            question.facts << (m_grade == Grade::Hard
                                   ? tr(
                                       "After the read, it also got replies from %1, to heartbeats "
                                       "that it had sent before the read.")
                                   : tr("Just before the read, it got replies from %1."))
                                  .arg(serverWords(m_earlier));
        question.view = viewAfter(history(question));
        question.shown = {true, true, false};
        question.parts = {
            {QStringLiteral("answers"),
             tr("Choose an answer."),
             QuestionPart::InputType::Option,
             {{QStringLiteral("yes"), tr("Yes")},
              {QStringLiteral("unconfirmed"), tr("No: it may have been deposed")},
              {QStringLiteral("uncommitted"), tr("No: it may not know all committed entries")},
              {QStringLiteral("both"), tr("No, for both reasons")}}}};
        question.right.parts = {{m_missing}};
        question.pitfallId = m_missing;
        question.factsJson[u"leader"] = name;
        question.factsJson[u"repliedAfter"] = serversJson(m_confirmed);
        question.factsJson[u"repliedBefore"] = serversJson(m_earlier);
    }

    [[nodiscard]] Feedback review(const Question &question, const Answer &answer) const override
    {
        const unsigned chosen = pickOf(answer);
        const unsigned overlooked = m_missing & ~chosen;
        Feedback feedback;
        feedback.retryHint = tr("Check two things: the replies since the read, and the term of the "
                                "entry at the leader's commitIndex.");
        if (overlooked != 0) {
            const bool isDeposed = (overlooked & Confirmation) != 0;
            feedback.verdict =
                chosen == 0 ? tr("The value could be stale.") : tr("You have missed a reason.");
            feedback.reason = isDeposed ? confirmationWords() : commitWords();
            feedback.watchButtonLabel = tr("Watch a stale read");
            feedback.scenario = isDeposed ? deposedRun(question.title) : behindRun(question.title);
            return feedback;
        }
        const unsigned invented = chosen & ~m_missing;
        feedback.verdict = tr("A reason that you chose does not apply.");
        feedback.reason = paragraph({invented != OwnCommit ? confirmationWords() : QString(),
                                     invented != Confirmation ? commitWords() : QString()});
        feedback.watchButtonLabel = tr("Watch the read");
        feedback.scenario = correctRun(question.title);
        return feedback;
    }

    [[nodiscard]] QString history(const Question &question) const override
    {
        Demo demo = opening(question.title);
        read(demo);
        return demo.text();
    }

private:
    [[nodiscard]] bool lacks(Missing what) const { return (m_missing & what) != 0; }

    [[nodiscard]] QString confirmationWords() const
    {
        const QString count =
            filled(tr("Including itself, %1 of %2 servers confirmed after the read that %3 leads."),
                   m_confirmed.size() + 1, m_empty.size(), m_leader);
        if (!lacks(Confirmation))
            return paragraph({count, tr("That is a majority, so no later leader was elected "
                                        "before the read (§8).")});
        return paragraph(
            {count,
             m_earlier.empty() ? QString() : tr("Replies to earlier heartbeats do not count."),
             tr("The others may have elected a new leader, which has changed x (§8).")});
    }

    [[nodiscard]] QString commitWords() const
    {
        return (lacks(OwnCommit)
                    ? tr("%1 has committed no entry of its own term. So it cannot know that entry "
                         "%2 is committed, and its state machine still has the older x (§8).")
                    : tr("%1 has committed an entry of its own term. So entry %2 and all before it "
                         "are committed and applied (§8)."))
            .arg(serverName(m_leader))
            .arg(m_writes);
    }

    static void put(Demo &demo, NodeId at, QChar key, unsigned value)
    {
        demo.add("call C1 put %1 %2 at=%3", key, value, at);
        demo.add("run until client C1 done within 100ms");
    }

    /// Returns the run up to the read. Followers learn of a commit with the next entry only.
    [[nodiscard]] Demo opening(const QString &title, const QString &options = {}) const
    {
        Demo demo(m_empty, title, QStringLiteral("read=index ") + options);
        demo.add("client C1\nclient C2\nspeed max");
        demo.add("timeout %1\nrun until quiet", m_former);
        for (unsigned write = 0; write < m_writes; ++write)
            put(demo, m_former, u'x', m_values[write]);
        demo.add("timeout %1\nrun until quiet", m_leader);
        if (!lacks(OwnCommit))
            put(demo, m_leader, u'y', m_values[m_writes]);
        demo.add("speed 1/60");
        demo.say(
            filled(tr("In term 1, C1 has set x to %1, and has its reply. Now %2 leads term 2."),
                   m_values[m_writes - 1], m_leader),
            m_leader);
        return demo;
    }

    void read(Demo &demo) const { demo.add("call C2 get x at=%1\nrun 10001us", m_leader); }

    [[nodiscard]] QString correctRun(const QString &title) const
    {
        Demo demo = opening(title);
        read(demo);
        if (lacks(OwnCommit))
            demo.add("heartbeat %1", m_leader);
        demo.reachOnly(m_leader, m_confirmed);
        demo.add("run 20ms");
        demo.say(paragraph({confirmationWords(), commitWords()}), m_leader);
        demo.add("run 11ms");
        demo.add(m_missing == 0 ? "expect client C2 done" : "expect client C2 pending");
        if (lacks(OwnCommit))
            put(demo, m_leader, u'y', m_values[m_writes]);
        else if (lacks(Confirmation))
            demo.add("heartbeat %1", m_leader);
        demo.add("run until client C2 done within 100ms");
        demo.say(filled(tr("With a majority of replies and a committed entry of its term, %1 has "
                           "answered: x is %2."),
                        m_leader, m_values[m_writes - 1]));
        return demo.text();
    }

    [[nodiscard]] QString staleEnding(Demo &demo, unsigned returned, unsigned written) const
    {
        demo.add("call C2 get x at=%1\nrun until violation within 100ms", m_leader);
        demo.say(filled(tr("%1 has answered at once that x is %2. But x was set to %3 before the "
                           "read began. The read is stale (§8)."),
                        m_leader, returned, written),
                 m_leader);
        return demo.text();
    }

    [[nodiscard]] QString deposedRun(const QString &title) const
    {
        const NodeSet rest = m_empty.all() - m_confirmed - only(m_leader);
        const NodeId successor = idsOf(rest).front();
        Demo demo = opening(title, QStringLiteral("rule.readAfterCommit=off"));
        demo.add("partition {%1}", serverNames(rest).join(u' '));
        demo.add("timeout %1\nrun until quiet", successor);
        put(demo, successor, u'x', m_values.back());
        demo.say(filled(tr("%1 cannot reach %2. They have elected %3 and set x to %4. In this run, "
                           "a leader answers a read at once."),
                        m_leader, rest, successor, m_values.back()),
                 successor);
        return staleEnding(demo, m_values[m_writes - (lacks(OwnCommit) ? 2 : 1)], m_values.back());
    }

    [[nodiscard]] QString behindRun(const QString &title) const
    {
        Demo demo = opening(title, QStringLiteral("rule.readAfterCommit=off"));
        demo.say(paragraph({commitWords(), tr("In this run, it answers all the same.")}), m_leader);
        return staleEnding(demo, m_values[m_writes - 2], m_values[m_writes - 1]);
    }

    Grade m_grade;
    Position m_empty;
    unsigned m_missing;
    NodeId m_former; ///< the leader of term 1
    NodeId m_leader;
    NodeSet m_confirmed; ///< answered a heartbeat that was sent after the read
    NodeSet m_earlier;   ///< answered only one that was sent before
    std::vector<unsigned> m_values{1, 2, 3, 4, 5, 6, 7, 8, 9};
    unsigned m_writes = 0; ///< of x, in term 1
};

} // namespace

std::shared_ptr<const Case> makeStaleRead(Dice &dice, Grade grade)
{
    return std::make_shared<StaleReadCase>(dice, grade);
}

} // namespace flotilla::practice
