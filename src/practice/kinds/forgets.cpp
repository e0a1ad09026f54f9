#include "practice/kinds/demo.h"
#include "practice/kinds/loss.h"
#include "practice/kinds/question_case.h"
#include "practice/kinds/wording.h"

namespace flotilla::practice {

namespace {

/// Asks whether the cluster stays safe if a server loses a variable of Figure 2 in a crash.
class ForgetsCase : public QuestionCase {
    Q_DECLARE_TR_FUNCTIONS(ForgetsCase)

    using Variable = Loss::Variable;
    enum Option : unsigned { AlwaysSafe, SafeInThisState, Unsafe };

public:
    ForgetsCase(Dice &dice, Grade grade)
        : m_rightOption(dice.between(AlwaysSafe, Unsafe)),
          m_lostVariable(randomVariable(dice, grade)),
          m_loss(dice, grade, m_lostVariable, m_rightOption == Unsafe)
    {
        if (m_rightOption == SafeInThisState)
            m_unsafeExample.emplace(dice, Grade::Easy, m_lostVariable, true);
    }

    void fillQuestion(Question &question) const override
    {
        const MiniCluster &cluster = m_loss.cluster();
        const NodeId leader = *cluster.leader();
        const unsigned term = cluster[leader].term;
        question.headline = fillPlaceholders(tr("%1 loses its %2 in a crash. Is that safe?"),
                                             m_loss.crashingServer(), m_loss.lostVariableName());
        question.detail = tr("The mark in a log is that server's commitIndex.");
        question.text =
            joinSentences({m_loss.crashAndRestartWords(),
                           tr("No message is in flight. Otherwise, all servers follow Raft's "
                              "rules. Does the cluster stay safe, whatever happens next?")});
        const NodeSet voters = cluster.where(
            [&](const MiniServerState &voter) { return voter.term == term && voter.votedFor; });
        question.facts << fillPlaceholders(tr("Votes for %1 in term %2: %3."), leader, term,
                                           voters);
        if (voters != cluster.all())
            question.facts << tr("The others have not voted in that term.");
        question.view = cluster.view(true);
        question.shown.commits = true;
        question.parts = {
            {QStringLiteral("safe"),
             tr("Choose an answer."),
             QuestionPart::InputType::Option,
             {{QStringLiteral("always"), tr("Safe in every state: it need not be on the disk")},
              {QStringLiteral("here"), tr("Safe in this state, but not in all")},
              {QStringLiteral("unsafe"), tr("Unsafe in this state")}}}};
        question.right.parts = {{m_rightOption}};
        question.pitfallId = static_cast<unsigned>(m_lostVariable) * 3 + m_rightOption;
        question.factsJson[u"server"] = serverName(m_loss.crashingServer());
        question.factsJson[u"variable"] = m_loss.lostVariableName();
    }

    [[nodiscard]] Feedback feedbackFor(const Question &question,
                                       const Answer &answer) const override
    {
        const bool isLucky = m_rightOption == SafeInThisState && singlePickOf(answer) == AlwaysSafe;
        Feedback feedback =
            isLucky ? m_unsafeExample->explainOutcome(
                question.title, tr("This is another state than that of the question."))
                    : m_loss.explainOutcome(question.title);
        feedback.verdict = m_rightOption == Unsafe ? tr("Safety can be violated.")
                           : m_rightOption == AlwaysSafe
                               ? tr("This loss is harmless.")
                               : tr("Nothing can go wrong in this state.");
        if (isLucky) {
            feedback.verdict = tr("It has to be on the disk.");
            feedback.reason = tr("%1 is persistent state (Figure 2). Other servers rely on it when "
                                 "they count a majority.")
                                  .arg(m_loss.lostVariableName());
            feedback.watchButtonLabel = tr("Watch it fail in another state");
        }
        feedback.retryHint = tr("Has another server counted on this variable? If so, count that "
                                "majority again without it.");
        return feedback;
    }

    [[nodiscard]] QString historyScenario(const Question &question) const override
    {
        return Demo::historyScenarioOf(m_loss.cluster(), question.title);
    }

private:
    [[nodiscard]] Variable randomVariable(Dice &dice, Grade grade) const
    {
        const std::vector variables =
            m_rightOption == AlwaysSafe
                ? std::vector{Variable::CommitIndex, Variable::LastApplied, Variable::MatchIndex}
                : std::vector{Variable::VotedFor, Variable::Log, Variable::CurrentTerm};
        return variables[dice.between(0, grade == Grade::Easy ? 1 : 2)];
    }

    unsigned m_rightOption;
    Variable m_lostVariable;
    Loss m_loss;
    /// Another cluster state, in which losing m_lostVariable does violate safety. It is set only if
    /// the right answer is SafeInThisState.
    std::optional<Loss> m_unsafeExample;
};

} // namespace

std::shared_ptr<const QuestionCase> makeLostVariableCase(Dice &dice, Grade grade)
{
    return std::make_shared<ForgetsCase>(dice, grade);
}

} // namespace flotilla::practice
