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
    if (watched == widget() && event->type() == QEvent::LayoutRequest)
        setMaximumHeight(contentHeight(width()));
    return QScrollArea::eventFilter(watched, event);
}

void FittedArea::resizeEvent(QResizeEvent *event)
{
    QScrollArea::resizeEvent(event);
    setMaximumHeight(contentHeight(width()));
}

} // namespace flotilla
