#pragma once

#include "practice/kinds/demo.h"
#include "practice/kinds/dice.h"
#include "practice/question.h"

#include <memory>

namespace flotilla::practice {

/// The Raft situation that one question asks about. Each kind of question derives a class, whose
/// constructor usually generates a random situation.
class QuestionCase {
public:
    QuestionCase() = default;
    virtual ~QuestionCase() = default;
    QuestionCase(const QuestionCase &) = delete;
    QuestionCase &operator=(const QuestionCase &) = delete;

    /// Fills in the texts, the picture, the parts and the right answer of `question`.
    virtual void fillQuestion(Question &question) const = 0;
    /// Returns the feedback for `answer`, which must be complete. For a right answer, the returned
    /// verdict is ignored: judge() replaces it with "Right."
    [[nodiscard]] virtual Feedback feedbackFor(const Question &question,
                                               const Answer &answer) const = 0;
    /// Returns a scenario that leads from empty logs to the state in the question, or "" if no such
    /// scenario is known.
    [[nodiscard]] virtual QString historyScenario(const Question &question) const = 0;
};

/// A case whose state is one MiniCluster. The steps that the cluster has recorded become the
/// history scenario.
class MiniClusterCase : public QuestionCase {
public:
    [[nodiscard]] QString historyScenario(const Question &question) const final
    {
        return Demo::historyScenarioOf(m_cluster, question.title);
    }

protected:
    MiniCluster m_cluster;
};

template <typename Value>
[[nodiscard]] constexpr Value valueForDifficulty(Grade grade, Value easy, Value medium, Value hard)
{
    return grade == Grade::Easy ? easy : grade == Grade::Medium ? medium : hard;
}

/// Returns the user's choice in a part of the question that takes exactly one choice.
[[nodiscard]] inline unsigned singlePickOf(const Answer &answer, std::size_t part = 0)
{
    return *answer.parts[part].begin();
}

[[nodiscard]] std::shared_ptr<const QuestionCase> makeCanBeLostCase(Dice &dice, Grade grade);
[[nodiscard]] std::shared_ptr<const QuestionCase> makeCommittedEntriesCase(Dice &dice, Grade grade);
[[nodiscard]] std::shared_ptr<const QuestionCase> makeElectableCase(Dice &dice, Grade grade);
[[nodiscard]] std::shared_ptr<const QuestionCase> makeLostVariableCase(Dice &dice, Grade grade);
[[nodiscard]] std::shared_ptr<const QuestionCase> makeLogPossibleCase(Dice &dice, Grade grade);
[[nodiscard]] std::shared_ptr<const QuestionCase> makeLogRepairCase(Dice &dice, Grade grade);
[[nodiscard]] std::shared_ptr<const QuestionCase> makeReplyCase(Dice &dice, Grade grade);
[[nodiscard]] std::shared_ptr<const QuestionCase> makeStaleReadCase(Dice &dice, Grade grade);
[[nodiscard]] std::shared_ptr<const QuestionCase> makeFaultToleranceCase(Dice &dice, Grade grade);
[[nodiscard]] std::shared_ptr<const QuestionCase> makeElectionRaceCase(Dice &dice, Grade grade);

} // namespace flotilla::practice
