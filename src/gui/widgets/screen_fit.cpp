#include "gui/widgets/screen_fit.h"

#include "gui/widgets/set_up.h"

#include <QComboBox>
#include <QDialogButtonBox>
#include <QFormLayout>
#include <QScreen>
#include <QScrollArea>
#include <QScrollBar>

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

/// The room for a window's frame and title bar. Their real size is unknown until it is shown.
constexpr QMargins kWindowFrameMargins(8, 32, 8, 8);
constexpr QLatin1StringView kOverflowAreaName("overflowArea");

/// Returns the scroll area that moveIntoScrollArea() has given `window`, or nullptr.
const QScrollArea *overflowAreaOf(const QWidget &window)
{
    return window.findChild<QScrollArea *>(kOverflowAreaName, Qt::FindDirectChildrenOnly);
}

int leastHeightOf(const QLayout &layout, int width)
{
    return layout.hasHeightForWidth() ? layout.totalMinimumHeightForWidth(width)
                                      : layout.totalMinimumSize().height();
}

/// Returns the size that shows all content of `window`, and is at least as large as the window is.
/// Its width is limited to `mostWidth`.
QSize unscrolledSizeOf(const QWidget &window, int mostWidth)
{
    const QScrollArea *area = overflowAreaOf(window);
    const QLayout *content = area != nullptr ? area->widget()->layout() : nullptr;
    const int bar = area != nullptr ? area->verticalScrollBar()->sizeHint().width() : 0;
    const int contentWidth = content != nullptr ? content->totalMinimumSize().width() + bar : 0;
    const int width = std::min(std::max(window.width(), contentWidth), mostWidth);
    int height = content != nullptr ? leastHeightOf(*content, width - bar) : 0;
    if (const QLayout *own = window.layout())
        height += std::max(own->totalHeightForWidth(width), leastHeightOf(*own, width));
    return {width, std::max(window.height(), height)};
}

/// Lets the content of `window` get as narrow as `width`, as far as that is possible.
void allowWrapping(const QWidget &window, int width)
{
    QList<QLabel *> labels = window.findChildren<QLabel *>();
    for (QFormLayout *form : window.findChildren<QFormLayout *>()) {
        form->setRowWrapPolicy(QFormLayout::WrapLongRows); // Puts a label above its field.
        for (int row = 0; row < form->rowCount(); ++row)
            if (const QLayoutItem *item = form->itemAt(row, QFormLayout::LabelRole))
                labels.removeOne(item->widget());
    }
    for (QLabel *label : std::as_const(labels))
        label->setWordWrap(true);
    // By default, a combo box is at least as wide as its longest item.
    for (QComboBox *box : window.findChildren<QComboBox *>())
        box->setMinimumWidth(std::min(box->minimumSizeHint().width(), width * 2 / 3));
}

/// Moves the layout of `window` into a scroll area. The buttons and the advice stay below it.
void moveIntoScrollArea(QWidget *window)
{
    QLayout *layout = window->layout();
    auto *foot = new QVBoxLayout;
    foot->setContentsMargins(layout->contentsMargins());
    foot->setSpacing(6);
    for (QWidget *part : window->findChildren<QWidget *>(Qt::FindDirectChildrenOnly)) {
        if (qobject_cast<QDialogButtonBox *>(part) == nullptr && part->objectName() != u"advice")
            continue;
        layout->removeWidget(part);
        foot->addWidget(part);
    }
    auto *area = new QScrollArea(window);
    area->setObjectName(kOverflowAreaName);
    area->setFrameShape(QFrame::NoFrame);
    area->setFocusPolicy(Qt::NoFocus);
    area->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    area->setWidgetResizable(true);
    auto *content = new QWidget(area);
    content->setLayout(layout);
    area->setWidget(content);
    QVBoxLayout *column = columnIn(window);
    column->setSizeConstraint(QLayout::SetNoConstraint);
    column->addWidget(area, 1);
    column->addLayout(foot);
    area->show();
}

/// Makes the content of `window` usable within `size`, which may be less than its minimum size.
void fitContent(QWidget *window, QSize size)
{
    allowWrapping(*window, size.width());
    QLayout *layout = window->layout();
    if (layout == nullptr)
        return;
    layout->setSizeConstraint(QLayout::SetNoConstraint);
    window->setMinimumSize(window->minimumSize().boundedTo(size / 2));
    window->setMaximumHeight(QWIDGETSIZE_MAX);
    const bool overflows = layout->totalMinimumSize().width() > size.width()
                           || leastHeightOf(*layout, size.width()) > size.height();
    if (!overflows || overflowAreaOf(*window) != nullptr)
        return;
    // Moving the fields would pass the focus through them while the window has no layout. A field
    // that loses the focus may change the advice, and thereby call fitToScreen() again.
    QWidget *focused = window->focusWidget();
    if (focused != nullptr)
        focused->clearFocus();
    if (overflowAreaOf(*window) == nullptr)
        moveIntoScrollArea(window);
    if (focused != nullptr)
        focused->setFocus();
}

} // namespace

void fitToScreen(QWidget *window)
{
    if (window->isMaximized() || window->isFullScreen())
        return;
    // Qt has yet to place a window that is just being shown. It will do so over the parent.
    const bool isPlaced =
        window->testAttribute(Qt::WA_Mapped) || window->testAttribute(Qt::WA_Moved);
    const QWidget *onScreen =
        isPlaced || window->parentWidget() == nullptr ? window : window->parentWidget();
    if (window->screen() != onScreen->screen()) {
        // Qt 6.12 resets a hidden window to its minimum size when it changes the screen.
        const QSize size = window->size();
        window->setScreen(onScreen->screen());
        window->resize(size);
    }
    const QRect room = onScreen->screen()->availableGeometry() - kWindowFrameMargins;
    const QSize wanted = unscrolledSizeOf(*window, room.width());
    if (window->width() > room.width() || wanted.height() > room.height())
        fitContent(window, {wanted.width(), room.height()});
    window->resize(unscrolledSizeOf(*window, room.width()).boundedTo(room.size()));
    if (!isPlaced)
        return;
    QRect place = window->geometry();
    place.moveTo(std::max(room.left(), std::min(place.left(), room.right() + 1 - place.width())),
                 std::max(room.top(), std::min(place.top(), room.bottom() + 1 - place.height())));
    if (place != window->geometry())
        window->setGeometry(place);
}

} // namespace flotilla
