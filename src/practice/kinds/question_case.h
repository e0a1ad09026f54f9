#pragma once

#include "practice/kinds/demo.h"
#include "practice/kinds/dice.h"
#include "practice/question.h"

#include <memory>

namespace flotilla::practice {

/// The situation behind one question. Each kind derives a class, whose constructor draws it.
class QuestionCase {
public:
    QuestionCase() = default;
    virtual ~QuestionCase() = default;
    QuestionCase(const QuestionCase &) = delete;
    QuestionCase &operator=(const QuestionCase &) = delete;

    /// Fills in the texts, the picture, the parts and the right answer.
    virtual void fillQuestion(Question &question) const = 0;
    /// Returns the response to a complete answer. judge() sets the verdict of a right one.
    [[nodiscard]] virtual Feedback feedbackFor(const Question &question,
                                               const Answer &answer) const = 0;
    /// As historyOf().
    [[nodiscard]] virtual QString historyScenario(const Question &question) const = 0;
};

/// A case whose logs are those of one position, which also has their history.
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

/// Returns the pick of a part that takes one.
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
