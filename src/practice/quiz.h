#pragma once

#include "practice/question.h"

#include <cstddef>
#include <cstdint>
#include <memory>
#include <vector>

namespace flotilla::practice {

/// Questions that are asked one after another.
class Quiz {
public:
    virtual ~Quiz() = default;

    /// Returns what the questions belong to, in the user's language.
    [[nodiscard]] virtual QString title() const = 0;
    [[nodiscard]] virtual std::size_t size() const = 0;
    /// Returns the question at a place, from 0. The functions below are about this one.
    [[nodiscard]] virtual Question selectQuestion(std::size_t place) = 0;

    [[nodiscard]] virtual Feedback judge(const Question &question, const Answer &answer) const
    {
        return practice::judge(question, answer);
    }
    [[nodiscard]] virtual Feedback solution(const Question &question) const
    {
        return practice::solution(question);
    }
    /// Returns the run for a Feedback that has a watchLabel but no scenario.
    [[nodiscard]] virtual QString computeFeedbackScenario(const Answer & /*answer*/) const
    {
        return {};
    }
    /// Keeps the first answer to a question.
    virtual void recordAnswer(const Question &question, const Answer &answer, bool isRight) = 0;

    /// Returns the time in which the cluster has run since the question before; 0 for still pictures.
    [[nodiscard]] virtual Duration simulatedLeadInDuration() const { return {}; }
    /// Returns the cluster at a share of that time.
    [[nodiscard]] virtual ClusterView leadInViewAt(double /*share*/) const { return {}; }
    /// Returns a new round of the same sort, or nullptr if there is only this one.
    [[nodiscard]] virtual std::unique_ptr<Quiz> nextRound() const { return nullptr; }
    /// Returns a round of new cases with the traps of the questions at these places, or nullptr.
    [[nodiscard]] virtual std::unique_ptr<Quiz>
    makeReviewRound(const std::vector<std::size_t> & /*places*/) const
    {
        return nullptr;
    }
};

/// Returns the places of mistakes in the order in which they are practised: twice each, as far as
/// the length of a round allows.
[[nodiscard]] std::vector<std::size_t> mistakeReviewOrder(const std::vector<std::size_t> &mistakes);

/// Returns eight questions of a kind. With kind "", it has one question of each kind.
[[nodiscard]] std::unique_ptr<Quiz> makeQuestionRound(const QString &kind, Grade grade,
                                                      std::uint64_t seed);
/// Returns the decisions of "You are S2".
[[nodiscard]] std::unique_ptr<Quiz> makeRolePlayQuiz(std::uint64_t seed);

} // namespace flotilla::practice
