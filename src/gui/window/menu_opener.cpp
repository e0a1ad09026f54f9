#include "gui/window/menu_opener.h"

#include "gui/base/application_events.h"

#include <QAbstractScrollArea>
#include <QGuiApplication>
#include <QMenu>
#include <QPushButton>
#include <QScreen>
#include <QToolButton>

#include <algorithm>

namespace flotilla {

namespace {

/// The name of a dynamic property that marks the buttons which takeOverButton() has handled.
constexpr const char *kIsTakenOverProperty = "opensMenuWithoutLoop";

/// Returns the menu of `widget`, or nullptr if `widget` is not a button with a menu.
QMenu *menuOfButton(const QWidget *widget)
{
    if (const auto *tool = qobject_cast<const QToolButton *>(widget))
        return tool->menu();
    const auto *push = qobject_cast<const QPushButton *>(widget);
    return push != nullptr ? push->menu() : nullptr;
}

/// Opens the menu of `button` below the button, or above it if the screen has no room below.
void popUpMenuOf(QAbstractButton *button)
{
    QMenu *menu = menuOfButton(button);
    const QRect place(button->mapToGlobal(QPoint()), button->size());
    // QWidget::screen() is that of the whole window, which may span several screens.
    const QScreen *ofButton = QGuiApplication::screenAt(place.center());
    const QRect screen = (ofButton != nullptr ? ofButton : button->screen())->availableGeometry();
    const QSize size = menu->sizeHint();
    const bool fitsBelow = place.bottom() + size.height() <= screen.bottom();
    QObject::connect(
        menu, &QMenu::aboutToHide, button, [button] { button->setDown(false); },
        Qt::SingleShotConnection);
    menu->setNoReplayFor(button); // A second click on the button only closes the menu.
    menu->popup({std::min(place.left(), screen.right() + 1 - size.width()),
                 fitsBelow ? place.bottom() + 1 : place.top() - size.height()});
}

/// Makes a press on `button` call popUpMenuOf() instead of Qt's own handler. The menu stays set on
/// the button, so that the button keeps its arrow and its role for screen readers.
void takeOverButton(QAbstractButton *button)
{
    if (button->property(kIsTakenOverProperty).toBool())
        return;
    button->setProperty(kIsTakenOverProperty, true);
    QObject::disconnect(button, &QAbstractButton::pressed, button, nullptr);
    QObject::connect(button, &QAbstractButton::pressed, button, [button] { popUpMenuOf(button); });
}

void takeOverContextMenu(QWidget *widget)
{
    widget->setContextMenuPolicy(Qt::CustomContextMenu);
    QObject::connect(widget, &QWidget::customContextMenuRequested, widget, [widget](QPoint at) {
        const auto *area = qobject_cast<QAbstractScrollArea *>(widget);
        auto *menu = new QMenu(widget);
        menu->setAttribute(Qt::WA_DeleteOnClose);
        menu->addActions(widget->actions());
        menu->popup((area != nullptr ? area->viewport() : widget)->mapToGlobal(at));
    });
}

void takeOverMenusOf(QWidget *shown)
{
    if (menuOfButton(shown) != nullptr)
        takeOverButton(qobject_cast<QAbstractButton *>(shown));
    if (shown->contextMenuPolicy() == Qt::ActionsContextMenu)
        takeOverContextMenu(shown);
}

} // namespace

MenuOpener::MenuOpener(QObject *parent) : QObject(parent)
{
    connect(&ApplicationEvents::instance(), &ApplicationEvents::shown, this, takeOverMenusOf);
}

} // namespace flotilla
