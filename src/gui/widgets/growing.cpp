#include "gui/widgets/growing.h"

#include "gui/widgets/screen_fit.h"

#include <QLayout>
#include <QWidget>

namespace flotilla {

void growToText(QWidget *window)
{
    const int needed = window->layout()->totalHeightForWidth(window->width());
    if (window->isVisible() && needed > window->height())
        fitToScreen(window);
}

} // namespace flotilla
