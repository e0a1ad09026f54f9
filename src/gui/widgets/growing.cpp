#include "gui/widgets/growing.h"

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

} // namespace flotilla
