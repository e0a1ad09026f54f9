#pragma once

#include "gui/practice/exercise.h"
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

/// Asks the questions of a quiz, and responds to each answer. Only the first answer counts.
class QuizPane : public Exercise {
    Q_OBJECT

public:
    QuizPane(std::unique_ptr<practice::Quiz> quiz, ClusterCanvas *canvas);
    ~QuizPane() override;

    void begin() override;
    void handleStageClick(const Hit &what) override;
    void handleDigitKey(int number) override;
    [[nodiscard]] QString backButtonText() const override { return tr("Back to the question"); }
    /// Shows a button for logEditorRequested() once a question has been answered.
    void enableLogEditorButton() { m_hasLogEditorButton = true; }

Q_SIGNALS:
    /// Emitted when the user wants to edit the logs on the stage.
    void logEditorRequested();

private:
    enum class Phase {
        AnimatingLeadIn, ///< the cluster runs up to the question
        Asking,
        Wrong,
        AnswerRevealed, ///< the answer was right, or is shown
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
    std::unique_ptr<practice::Quiz> m_nextRound; ///< during the review; null if there is none
    bool m_hasLogEditorButton = false;
    AnswerForm *m_answerForm = nullptr;
    RoundReview *m_roundReview = nullptr;
    practice::Feedback m_feedback;
};

} // namespace flotilla
