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
    // Also fit on Show, because a hidden widget gets no LayoutRequest when its content changes.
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

/// Limits the height to that of the content. The change is deferred to the event loop, because a
/// layout may be resizing this widget right now.
void FittedArea::scheduleFitToContent()
{
    const auto fit = [this] {
        const int needed = contentHeight(width());
        setMaximumHeight(needed);
        // Turn the scroll bar off if the content fits without it. A visible bar narrows the text
        // and makes it taller, so the content might overflow only because of the bar.
        setVerticalScrollBarPolicy(height() >= needed ? Qt::ScrollBarAlwaysOff
                                                      : Qt::ScrollBarAsNeeded);
    };
    QMetaObject::invokeMethod(this, fit, Qt::QueuedConnection);
}

} // namespace flotilla
