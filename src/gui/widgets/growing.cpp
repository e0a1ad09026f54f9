#include "gui/widgets/growing.h"

#include <QApplication>
#include <QDialog>
#include <QLayout>
#include <QScreen>
#include <QWidget>

#include <algorithm>

namespace flotilla {

void growToText(QWidget *window)
{
    const int needed = std::min(window->layout()->totalHeightForWidth(window->width()),
                                window->screen()->availableSize().height());
    if (window->isVisible() && needed > window->height())
        window->resize(window->width(), needed);
}

DialogGrower::DialogGrower(QObject *parent) : QObject(parent)
{
    qApp->installEventFilter(this);
}

bool DialogGrower::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() != QEvent::Show || event->spontaneous())
        return false;
    if (auto *dialog = qobject_cast<QDialog *>(watched); dialog && dialog->layout())
        growToText(dialog);
    return false;
}

} // namespace flotilla
