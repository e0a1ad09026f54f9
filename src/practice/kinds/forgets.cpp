#include "practice/kinds/case.h"
#include "practice/kinds/demo.h"
#include "practice/kinds/loss.h"
#include "practice/kinds/wording.h"

namespace flotilla::practice {

namespace {

/// This variable is lost in a crash. Is that safe? (Figure 2)
class ForgetsCase : public Case {
    Q_DECLARE_TR_FUNCTIONS(ForgetsCase)

    using Variable = Loss::Variable;
    enum Option : unsigned { Always, Here, Unsafe };

public:
    ForgetsCase(Dice &dice, Grade grade)
        : m_right(dice.between(Always, Unsafe)), m_variable(drawVariable(dice, grade)),
          m_loss(dice, grade, m_variable, m_right == Unsafe)
    {
        if (m_right == Here)
            m_elsewhere.emplace(dice, Grade::Easy, m_variable, true);
    }

    void pose(Question &question) const override
    {
        const Position &position = m_loss.position();
        const NodeId leader = *position.leader();
        const unsigned term = position[leader].term;
        question.headline =
            filled(tr("%1 loses its %2 in a crash. Is that safe?"), m_loss.server(), m_loss.name());
        question.detail = tr("The mark in a log is that server's commitIndex.");
        question.text = paragraph(
            {m_loss.words(), tr("No message is in flight. Otherwise, all servers follow Raft's "
                                "rules. Does the cluster stay safe, whatever happens next?")});
        const NodeSet voters = position.where(
            [&](const Replica &voter) { return voter.term == term && voter.votedFor; });
        question.facts << filled(tr("Votes for %1 in term %2: %3."), leader, term, voters);
        if (voters != position.all())
            question.facts << tr("The others have not voted in that term.");
        question.view = position.view(true);
        question.shown.commits = true;
        question.parts = {
            {QStringLiteral("safe"),
             tr("Choose an answer."),
             QuestionPart::InputType::Option,
             {{QStringLiteral("always"), tr("Safe in every state: it need not be on the disk")},
              {QStringLiteral("here"), tr("Safe in this state, but not in all")},
              {QStringLiteral("unsafe"), tr("Unsafe in this state")}}}};
        question.right.parts = {{m_right}};
        question.pitfallId = static_cast<unsigned>(m_variable) * 3 + m_right;
        question.factsJson[u"server"] = serverName(m_loss.server());
        question.factsJson[u"variable"] = m_loss.name();
    }

    [[nodiscard]] Feedback review(const Question &question, const Answer &answer) const override
    {
        const bool isLucky = m_right == Here && pickOf(answer) == Always;
        Feedback feedback =
            isLucky ? m_elsewhere->show(question.title,
                                        tr("This is another state than that of the question."))
                    : m_loss.show(question.title);
        feedback.verdict = m_right == Unsafe   ? tr("Safety can be violated.")
                           : m_right == Always ? tr("This loss is harmless.")
                                               : tr("Nothing can go wrong in this state.");
        if (isLucky) {
            feedback.verdict = tr("It has to be on the disk.");
            feedback.reason = tr("%1 is persistent state (Figure 2). Other servers rely on it when "
                                 "they count a majority.")
                                  .arg(m_loss.name());
            feedback.watchButtonLabel = tr("Watch it fail in another state");
        }
        feedback.retryHint = tr("Has another server counted on this variable? If so, count that "
                                "majority again without it.");
        return feedback;
    }

    [[nodiscard]] QString history(const Question &question) const override
    {
        return Demo::historyOf(m_loss.position(), question.title);
    }

private:
    [[nodiscard]] Variable drawVariable(Dice &dice, Grade grade) const
    {
        const std::vector variables =
            m_right == Always
                ? std::vector{Variable::CommitIndex, Variable::LastApplied, Variable::MatchIndex}
                : std::vector{Variable::VotedFor, Variable::Log, Variable::CurrentTerm};
        return variables[dice.between(0, grade == Grade::Easy ? 1 : 2)];
    }

    unsigned m_right;
    Variable m_variable;
    Loss m_loss;
    std::optional<Loss> m_elsewhere; ///< the same loss in a state where it is unsafe
};

} // namespace

std::shared_ptr<const Case> makeForgets(Dice &dice, Grade grade)
{
    return std::make_shared<ForgetsCase>(dice, grade);
}

} // namespace flotilla::practice
