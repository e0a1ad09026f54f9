#include "gui/widgets/fitted_area.h"

#include <QEvent>
#include <QLayout>

namespace flotilla {

FittedArea::FittedArea(QWidget *parent) : QScrollArea(parent)
{
    setFrameShape(QFrame::NoFrame);
    setFocusPolicy(Qt::NoFocus);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setWidgetResizable(true);
}

int FittedArea::contentHeight(int width) const
{
    const QLayout *column = widget()->layout();
    if (column->isEmpty())
        return 0;
    return column->hasHeightForWidth() ? column->totalHeightForWidth(width)
                                       : column->totalSizeHint().height();
}

bool FittedArea::eventFilter(QObject *watched, QEvent *event)
{
    // Hidden widgets get no request when their content changes.
    if (watched == widget()
        && (event->type() == QEvent::LayoutRequest || event->type() == QEvent::Show))
        scheduleFitToContent();
    return QScrollArea::eventFilter(watched, event);
}

void FittedArea::resizeEvent(QResizeEvent *event)
{
    QScrollArea::resizeEvent(event);
    scheduleFitToContent();
}

/// Not at once, since a layout may be at work on this widget.
void FittedArea::scheduleFitToContent()
{
    const auto fit = [this] {
        const int needed = contentHeight(width());
        setMaximumHeight(needed);
        // A bar that is there makes the text longer, and would stay for that reason alone.
        setVerticalScrollBarPolicy(height() >= needed ? Qt::ScrollBarAlwaysOff
                                                      : Qt::ScrollBarAsNeeded);
    };
    QMetaObject::invokeMethod(this, fit, Qt::QueuedConnection);
}

} // namespace flotilla
