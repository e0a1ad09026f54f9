#pragma once

#include "gui/exercise/exercise.h"
#include "gui/practice/progress_dots.h"
#include "gui/practice/round_review.h"
#include "practice/quiz.h"

#include <memory>
#include <vector>

namespace flotilla {

class AnswerForm;
namespace Ui {
class QuizPane;
}

/// Asks the questions of a quiz, and gives feedback on each answer. The user may try a question
/// again, but only the first answer to it is recorded.
class QuizPane : public Exercise {
    Q_OBJECT

public:
    QuizPane(std::unique_ptr<practice::Quiz> quiz, ClusterCanvas *canvas);
    ~QuizPane() override;

    void begin() override;
    void handleStageClick(const Hit &what) override;
    void handleDigitKey(int number) override;
    [[nodiscard]] QString backButtonText() const override { return tr("Back to the question"); }
    /// Enables the button that emits logEditorRequested(). The button appears once the question has
    /// been answered, and in the review.
    void enableLogEditorButton() { m_hasLogEditorButton = true; }

Q_SIGNALS:
    /// Emitted when the user wants to edit the logs on the stage.
    void logEditorRequested();

private:
    enum class Phase {
        AnimatingLeadIn, ///< The stage animates the run up to the question.
        Asking,
        Wrong,
        AnswerRevealed, ///< The user answered correctly, or asked for the solution.
        Reviewing,
    };

    void goToQuestion(std::size_t index);
    void ask(practice::Question question);
    void checkAnswer();
    void showSolution();
    void showRoundReview();
    void reviewQuestion(std::size_t index);
    void showQuestion(const practice::Question &question);
    void requestDemonstration(const practice::Answer &answer);
    [[nodiscard]] std::vector<std::size_t> wrongOrSkippedIndexes() const;
    void beginRound(std::unique_ptr<practice::Quiz> quiz);
    void showFeedback(const practice::Feedback &feedback, Phase phase);
    void setPhase(Phase phase);
    void handleMainButton();
    void handleSkipButton();

    std::unique_ptr<Ui::QuizPane> m_ui;
    std::unique_ptr<practice::Quiz> m_quiz;
    std::size_t m_questionIndex = 0;
    Phase m_phase = Phase::Asking;
    std::vector<ProgressDots::FirstTryResult> m_progressDots;
    std::vector<FirstTry> m_firstTries;
    /// The next round of questions, which is created when the review of a round opens. During the
    /// review, it is null if the quiz has no further round.
    std::unique_ptr<practice::Quiz> m_nextRound;
    bool m_hasLogEditorButton = false;
    AnswerForm *m_answerForm = nullptr;
    RoundReview *m_roundReview = nullptr;
    practice::Feedback m_feedback;
};

} // namespace flotilla
