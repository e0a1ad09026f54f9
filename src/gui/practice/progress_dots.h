#pragma once

#include <QWidget>

#include <cstddef>
#include <vector>

namespace flotilla {

/// One dot for each question of a round.
class ProgressDots : public QWidget {
public:
    /// By the first try.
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
