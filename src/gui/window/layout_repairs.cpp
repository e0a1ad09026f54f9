#include "gui/window/layout_repairs.h"

#include "gui/base/application_events.h"
#include "gui/widgets/screen_fit.h"

#include <QAbstractSpinBox>
#include <QApplication>
#include <QLineEdit>
#include <QMenu>
#include <QMessageBox>
#include <QScreen>

#include <algorithm>

namespace flotilla {

namespace {

constexpr int kSpinBoxInset = 5; ///< Left border plus padding in pixels; must match window.qss.

/// True for dialogs and tool windows. A message box is left out, because it sets its own size.
bool isSecondaryWindow(const QWidget &widget)
{
    const Qt::WindowType type = widget.windowType();
    return (type == Qt::Dialog || type == Qt::Sheet || type == Qt::Tool || type == Qt::Window)
           && widget.parentWidget() != nullptr && !widget.testAttribute(Qt::WA_DontShowOnScreen)
           && qobject_cast<const QMessageBox *>(&widget) == nullptr;
}

void fitOpenWindows()
{
    for (QWidget *window : QApplication::topLevelWidgets())
        if (window->isVisible() && isSecondaryWindow(*window))
            fitToScreen(window);
}

void narrowMenu(QMenu *menu)
{
    // QWidget::screen() follows the menu's position only after it is shown.
    const QScreen *screen = QGuiApplication::screenAt(menu->pos());
    if (screen != nullptr && menu->width() > screen->availableSize().width())
        menu->resize(screen->availableSize().width(), menu->height());
}

void repairLayoutOf(QWidget *shown, bool isSpontaneous)
{
    if (isSpontaneous)
        return;
    if (isSecondaryWindow(*shown))
        fitToScreen(shown);
    if (auto *menu = qobject_cast<QMenu *>(shown))
        narrowMenu(menu);
    if (auto *edit = qobject_cast<QLineEdit *>(shown);
        edit && qobject_cast<QAbstractSpinBox *>(edit->parent()))
        edit->setTextMargins(std::max(0, kSpinBoxInset - edit->x()), 0, 0, 0);
}

} // namespace

LayoutRepairs::LayoutRepairs(QObject *parent) : QObject(parent)
{
    connect(&ApplicationEvents::instance(), &ApplicationEvents::shown, this, repairLayoutOf);
    for (const QScreen *screen : QGuiApplication::screens())
        connect(screen, &QScreen::availableGeometryChanged, this, fitOpenWindows);
}

} // namespace flotilla
