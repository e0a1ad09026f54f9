#include "practice/kinds/reply.h"

#include "practice/kinds/demo.h"
#include "practice/kinds/wording.h"

#include <algorithm>

namespace flotilla::practice {

unsigned ReplyCase::firstNumber(Dice &dice, unsigned right, unsigned least)
{
    return right - dice.between(0, std::min(right - least, kNumbers - 1));
}

void ReplyCase::pose(Question &question) const
{
    const MessagePtr message = makeMessage(m_from, m_to, Term{m_term}, body());
    const QString type = QLatin1StringView(typeName(*message));
    const QString name = serverName(m_to);
    question.headline = tr("What does %1 do with this %2?").arg(name, type);
    question.detail = termsHint();
    question.text = filled(tr("A message from %1 arrives at %2. It may have been delayed for any "
                              "time. What does %2 reply, and what is its state afterwards?"),
                           m_from, name);
    question.parts = {{QStringLiteral("reply"),
                       tr("The reply of %1:").arg(name),
                       QuestionPart::InputType::Option,
                       {{QStringLiteral("yes"), QStringLiteral("true")},
                        {QStringLiteral("no"), QStringLiteral("false")}}},
                      {QStringLiteral("currentTerm"), tr("Its currentTerm afterwards:"),
                       QuestionPart::InputType::Option, numberOptions(m_firstTerm, kNumbers)}};
    question.right.parts = {{m_isAccepted ? 0U : 1U}, {m_after.term - m_firstTerm}};
    QJsonObject json{{QStringLiteral("type"), type},
                     {QStringLiteral("from"), serverName(m_from)},
                     {QStringLiteral("to"), name},
                     {QStringLiteral("term"), qint64{m_term}}};
    poseMore(question, json);
    question.factsJson[u"message"] = json;
    question.view = m_position.view(question.shown.commits);
    question.view.now = Instant{} + Duration::millis(6);
    question.view.inFlight = {{1, message, Instant{}, Instant{} + Duration::millis(10)}};
}

QString ReplyCase::why(std::size_t part) const
{
    const QString name = serverName(m_to);
    if (isStale())
        return filled(tr("The message is of term %1, and %2 is in term %3 already. It replies "
                         "false and changes nothing (§5.1)."),
                      m_term, name, before().term);
    if (part != 1)
        return part == 0 ? whyReplied() : whyChanged(part);
    if (m_term == before().term)
        return tr("The message has the term that %1 is in, so currentTerm stays (§5.1).").arg(name);
    return filled(tr("Term %1 is new to %2. A server adopts a higher term first, whatever it "
                     "replies (§5.1)."),
                  m_term, name);
}

Feedback ReplyCase::review(const Question &question, const Answer &answer) const
{
    QStringList all;
    std::vector<std::size_t> wrong;
    for (std::size_t part = 0; part < answer.parts.size(); ++part) {
        all << why(part);
        if (answer.parts[part] != question.right.parts[part])
            wrong.push_back(part);
    }
    all.removeDuplicates();
    Feedback feedback;
    feedback.reason = wrong.empty() ? paragraph(all) : why(wrong.front());
    if (!wrong.empty() && wrong.front() == 0)
        feedback.verdict = tr("The reply is wrong.");
    else if (!wrong.empty())
        feedback.verdict =
            tr("The reply is right, but not %1.").arg(question.parts[wrong.front()].id);
    feedback.retryHint =
        wrong.size() > 1 ? tr("Another part is wrong too. Apply the rules of Figure 2 in order.")
                         : tr("The other parts are right.");
    feedback.watchButtonLabel = filled(tr("Watch %1 reply"), m_to);

    Demo demo(m_position, question.title);
    demo.say(question.facts.join(u'\n'), m_to);
    demo.add(injection());
    demo.add("expect %1 currentTerm=%2 log=%3 commitIndex=%4", m_to, m_after.term,
             termsText(m_after.log, u','), m_after.commitIndex);
    demo.add("run 5ms");
    demo.say(paragraph(all), m_to);
    feedback.scenario = demo.text();
    return feedback;
}

std::shared_ptr<const Case> makeReply(Dice &dice, Grade grade)
{
    return dice.percent(byGrade(grade, 50U, 40U, 20U)) ? makeVoteReply(dice, grade)
                                                       : makeAppendReply(dice, grade);
}

} // namespace flotilla::practice
