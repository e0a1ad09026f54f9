#pragma once

#include "practice/question.h"

#include <cstddef>
#include <cstdint>
#include <memory>
#include <vector>

namespace flotilla::practice {

/// A sequence of questions, together with the way their answers are judged and recorded.
class Quiz {
public:
    virtual ~Quiz() = default;

    /// Returns the title of the quiz in the user's language.
    [[nodiscard]] virtual QString title() const = 0;
    [[nodiscard]] virtual std::size_t size() const = 0;
    /// Makes the question at index `place` (from 0) the current question, and returns it. Later
    /// calls, such as leadInViewAt(), refer to the current question.
    [[nodiscard]] virtual Question selectQuestion(std::size_t place) = 0;

    [[nodiscard]] virtual Feedback judge(const Question &question, const Answer &answer) const
    {
        return practice::judge(question, answer);
    }
    [[nodiscard]] virtual Feedback solution(const Question &question) const
    {
        return practice::solution(question);
    }
    /// Computes the script that shows where `answer` leads. Call this if judge() returned a
    /// `watchButtonLabel` but an empty `scenario`. It is a separate call because it can be slow.
    [[nodiscard]] virtual QString computeFeedbackScenario(const Answer & /*answer*/) const
    {
        return {};
    }
    /// Records the user's first answer to the current question.
    virtual void recordAnswer(const Question &question, const Answer &answer, bool isRight) = 0;

    /// Returns the simulated duration of the lead-in, the part of a run that is animated before the
    /// current question is asked. Returns 0 if there is no lead-in.
    [[nodiscard]] virtual Duration simulatedLeadInDuration() const { return {}; }
    /// Returns the cluster state during the lead-in. `share` runs from 0 (start) to 1 (end).
    [[nodiscard]] virtual ClusterView leadInViewAt(double /*share*/) const { return {}; }
    /// Returns a similar quiz with new questions, or nullptr if this quiz has no further rounds.
    [[nodiscard]] virtual std::unique_ptr<Quiz> nextRound() const { return nullptr; }
    /// Returns a quiz for reviewing the questions at the given indexes. Where possible, it asks new
    /// questions that test the same pitfalls (Question::pitfallId). Returns nullptr if this quiz
    /// offers no review.
    [[nodiscard]] virtual std::unique_ptr<Quiz>
    makeReviewRound(const std::vector<std::size_t> & /*places*/) const
    {
        return nullptr;
    }
};

/// Returns the order in which to review the questions whose indexes are `mistakes`. The result is
/// all of `mistakes`, followed by as much of one repetition as fits into a round of eight
/// questions.
[[nodiscard]] std::vector<std::size_t> mistakeReviewOrder(const std::vector<std::size_t> &mistakes);

/// Returns a quiz of eight questions of `kind`. If `kind` is empty, the quiz has one question of
/// each kind instead.
[[nodiscard]] std::unique_ptr<Quiz> makeQuestionRound(const QString &kind, Grade grade,
                                                      std::uint64_t seed);
/// Returns the role-play quiz "You are S2", in which the user makes the decisions of one server.
[[nodiscard]] std::unique_ptr<Quiz> makeRolePlayQuiz(std::uint64_t seed);

} // namespace flotilla::practice
