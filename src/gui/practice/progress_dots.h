#pragma once

#include <QWidget>

#include <cstddef>
#include <vector>

namespace flotilla {

/// Shows the progress of a quiz as a row of dots, one per question.
class ProgressDots : public QWidget {
public:
    /// The result of the user's first try at a question.
    enum class FirstTryResult { Unanswered, Right, Wrong };

    using QWidget::QWidget;

    void setDots(std::vector<FirstTryResult> dots, std::size_t current);
    [[nodiscard]] QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    std::vector<FirstTryResult> m_dots;
    std::size_t m_currentQuestionIndex = 0;
};

} // namespace flotilla
