#include "gui/widgets/histogram_view.h"

#include "gui/widgets/plain_tip.h"

#include <QMouseEvent>
#include <QPainter>
#include <QToolTip>

#include <cmath>

namespace flotilla {

HistogramView::HistogramView(QWidget *parent) : QWidget(parent)
{
    setMouseTracking(true);
}

void HistogramView::setRows(std::vector<Histograms::Row> rows, qreal barHeight)
{
    if (rows.size() != m_rows.size())
        m_hoveredBar.reset();
    m_rows = std::move(rows);
    m_barHeight = barHeight;
    layOut();
}

void HistogramView::setBarAction(std::function<void(Histograms::Bar)> action)
{
    m_barAction = std::move(action);
}

void HistogramView::setTheme(const Theme &theme)
{
    m_theme = theme;
    layOut();
}

void HistogramView::layOut()
{
    m_histograms = {m_rows, static_cast<qreal>(width()), m_barHeight, m_theme};
    setFixedHeight(static_cast<int>(std::ceil(m_histograms.height())));
    setAccessibleDescription(m_histograms.words());
    update();
}

void HistogramView::paintEvent(QPaintEvent * /*event*/)
{
    QPainter painter(this);
    m_histograms.paint(painter, m_barAction ? m_hoveredBar : std::nullopt);
}

void HistogramView::resizeEvent(QResizeEvent *event)
{
    if (event->size().width() != event->oldSize().width())
        layOut();
}

bool HistogramView::event(QEvent *event)
{
    const QEvent::Type type = event->type();
    const auto *mouse = dynamic_cast<QMouseEvent *>(event);
    if (mouse == nullptr && type != QEvent::Leave)
        return QWidget::event(event);
    const auto bar = mouse != nullptr ? m_histograms.barAt(mouse->position()) : std::nullopt;
    if (std::exchange(m_hoveredBar, bar) != bar) {
        setCursor(bar && m_barAction ? Qt::PointingHandCursor : Qt::ArrowCursor);
        QToolTip::showText(QCursor::pos(), bar ? plainTip(m_histograms.wordsOf(*bar)) : QString(),
                           this);
        update();
    }
    if (bar && m_barAction && type == QEvent::MouseButtonPress && mouse->button() == Qt::LeftButton)
        m_barAction(*bar);
    return true;
}

} // namespace flotilla
