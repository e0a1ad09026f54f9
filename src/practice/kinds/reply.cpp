#include "practice/kinds/reply.h"

#include "practice/kinds/demo.h"
#include "practice/kinds/wording.h"

#include <algorithm>

namespace flotilla::practice {

unsigned ReplyCase::randomLowestOptionValue(Dice &dice, unsigned right, unsigned least)
{
    return right - dice.between(0, std::min(right - least, kNumericOptionCount - 1));
}

void ReplyCase::fillQuestion(Question &question) const
{
    const MessagePtr message =
        makeMessage(m_sender, m_receiver, Term{m_messageTerm}, messageBody());
    const QString type = QLatin1StringView(typeName(*message));
    const QString name = serverName(m_receiver);
    question.headline = tr("What does %1 do with this %2?").arg(name, type);
    question.detail = numberIsTermExplanation();
    question.text =
        fillPlaceholders(tr("A message from %1 arrives at %2. It may have been delayed for any "
                            "time. What does %2 reply, and what is its state afterwards?"),
                         m_sender, name);
    question.parts = {{QStringLiteral("reply"),
                       tr("The reply of %1:").arg(name),
                       QuestionPart::InputType::Option,
                       {{QStringLiteral("yes"), QStringLiteral("true")},
                        {QStringLiteral("no"), QStringLiteral("false")}}},
                      {QStringLiteral("currentTerm"), tr("Its currentTerm afterwards:"),
                       QuestionPart::InputType::Option,
                       consecutiveNumberOptions(m_lowestOfferedTerm, kNumericOptionCount)}};
    question.right.parts = {{m_isMessageAccepted ? 0U : 1U},
                            {m_receiverAfter.term - m_lowestOfferedTerm}};
    QJsonObject json{{QStringLiteral("type"), type},
                     {QStringLiteral("from"), serverName(m_sender)},
                     {QStringLiteral("to"), name},
                     {QStringLiteral("term"), qint64{m_messageTerm}}};
    fillMessageDetails(question, json);
    question.factsJson[u"message"] = json;
    question.view = m_cluster.view(question.shown.commits);
    question.view.now = Instant{} + Duration::millis(6);
    question.view.inFlight = {{1, message, Instant{}, Instant{} + Duration::millis(10)}};
}

QString ReplyCase::reasonForQuestionPart(std::size_t part) const
{
    const QString name = serverName(m_receiver);
    if (hasStaleTerm())
        return fillPlaceholders(
            tr("The message is of term %1, and %2 is in term %3 already. It replies "
               "false and changes nothing (§5.1)."),
            m_messageTerm, name, receiverBefore().term);
    if (part != 1)
        return part == 0 ? reasonForReply() : reasonForStateChange(part);
    if (m_messageTerm == receiverBefore().term)
        return tr("The message has the term that %1 is in, so currentTerm stays (§5.1).").arg(name);
    return fillPlaceholders(
        tr("Term %1 is new to %2. A server adopts a higher term first, whatever it "
           "replies (§5.1)."),
        m_messageTerm, name);
}

Feedback ReplyCase::feedbackFor(const Question &question, const Answer &answer) const
{
    QStringList all;
    std::vector<std::size_t> wrong;
    for (std::size_t part = 0; part < answer.parts.size(); ++part) {
        all << reasonForQuestionPart(part);
        if (answer.parts[part] != question.right.parts[part])
            wrong.push_back(part);
    }
    all.removeDuplicates();
    Feedback feedback;
    feedback.reason = wrong.empty() ? joinSentences(all) : reasonForQuestionPart(wrong.front());
    if (!wrong.empty() && wrong.front() == 0)
        feedback.verdict = tr("The reply is wrong.");
    else if (!wrong.empty())
        feedback.verdict =
            tr("The reply is right, but not %1.").arg(question.parts[wrong.front()].id);
    feedback.retryHint =
        wrong.size() > 1 ? tr("Another part is wrong too. Apply the rules of Figure 2 in order.")
                         : tr("The other parts are right.");
    feedback.watchButtonLabel = fillPlaceholders(tr("Watch %1 reply"), m_receiver);

    Demo demo(m_cluster, question.title);
    demo.addPage(question.facts.join(u'\n'), m_receiver);
    demo.addLine(injectMessageLine());
    demo.addLine("expect %1 currentTerm=%2 log=%3 commitIndex=%4", m_receiver, m_receiverAfter.term,
                 termsText(m_receiverAfter.log, u','), m_receiverAfter.commitIndex);
    demo.addLine("run 5ms");
    demo.addPage(joinSentences(all), m_receiver);
    feedback.scenario = demo.scenarioText();
    return feedback;
}

std::shared_ptr<const QuestionCase> makeReplyCase(Dice &dice, Grade grade)
{
    return dice.isTrueWithPercentChance(valueForDifficulty(grade, 50U, 40U, 20U))
               ? makeVoteReplyCase(dice, grade)
               : makeAppendReplyCase(dice, grade);
}

} // namespace flotilla::practice
