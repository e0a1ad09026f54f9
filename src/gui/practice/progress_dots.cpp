#include "gui/practice/progress_dots.h"

#include "picture/marks.h"

#include <QCoreApplication>
#include <QPainter>

#include <algorithm>
#include <utility>

namespace flotilla {

void ProgressDots::setDots(std::vector<FirstTryResult> dots, std::size_t current)
{
    m_dots = std::move(dots);
    m_currentQuestionIndex = current;
    setAccessibleName(QCoreApplication::translate("flotilla::QuizPane", "%1 of %2 right")
                          .arg(std::count(m_dots.begin(), m_dots.end(), FirstTryResult::Right))
                          .arg(m_dots.size()));
    update();
}

QSize ProgressDots::sizeHint() const
{
    return {0, fontMetrics().height() + 2};
}

void ProgressDots::paintEvent(QPaintEvent * /*event*/)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    const auto count = static_cast<qreal>(std::max<std::size_t>(m_dots.size(), 1));
    const qreal pitch = std::min(height() * 1.25, width() / count);
    const qreal radius = pitch * 0.33;
    const QColor accent = palette().color(QPalette::Highlight);
    const QColor quiet = palette().color(QPalette::Dark);
    for (std::size_t i = 0; i < m_dots.size(); ++i) {
        const QPointF centre(radius + 1 + pitch * static_cast<qreal>(i), height() / 2.0);
        const bool isRight = m_dots[i] == FirstTryResult::Right;
        painter.setPen(QPen(
            isRight || i == m_currentQuestionIndex ? accent : palette().color(QPalette::Mid), 2));
        painter.setBrush(isRight ? QBrush(accent) : QBrush());
        painter.drawEllipse(centre, radius, radius);
        if (isRight)
            drawTick(painter, centre, radius * 0.62, palette().color(QPalette::HighlightedText));
        else if (m_dots[i] == FirstTryResult::Wrong)
            drawCross(painter, centre, radius * 0.5, quiet);
    }
}

} // namespace flotilla
