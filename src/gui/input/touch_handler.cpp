#include "gui/input/touch_handler.h"

#include "gui/base/application_events.h"
#include "gui/base/keyboard.h"
#include "picture/geometry.h"

#include <QAbstractScrollArea>
#include <QApplication>
#include <QContextMenuEvent>
#include <QMenu>
#include <QMouseEvent>
#include <QNativeGestureEvent>
#include <QScrollBar>
#include <QTouchEvent>

#include <algorithm>
#include <chrono>
#include <cmath>
#include <utility>

namespace flotilla {

namespace {

constexpr std::chrono::milliseconds kLongPressDuration{600};
constexpr QPoint kPointOutsideWidget{-10'000, -10'000};

QWidget *widgetAt(QWidget *window, QPointF at)
{
    QWidget *child = window->childAt(window->mapFromGlobal(at).toPoint());
    return child ? child : window;
}

/// Returns the nearest scroll area that contains `widget` and has something to scroll, or nullptr.
QAbstractScrollArea *enclosingScrollArea(QWidget *widget)
{
    for (QWidget *each = widget; each; each = each->isWindow() ? nullptr : each->parentWidget())
        if (auto *area = qobject_cast<QAbstractScrollArea *>(each))
            if (area->verticalScrollBar()->maximum() > 0
                || area->horizontalScrollBar()->maximum() > 0)
                return area;
    return nullptr;
}

/// Returns `widget` if it is a menu that is too high to show all its entries, or else nullptr.
QMenu *asScrollingMenu(QWidget *widget)
{
    auto *menu = qobject_cast<QMenu *>(widget);
    const auto isOutOfSight = [menu](QAction *entry) {
        const QRect place = menu->actionGeometry(entry);
        return place.top() < 0 || place.bottom() >= menu->height();
    };
    return menu != nullptr && std::ranges::any_of(menu->actions(), isOutOfSight) ? menu : nullptr;
}

bool isByFinger(const QMouseEvent &mouse)
{
    return mouse.pointingDevice()->type() == QInputDevice::DeviceType::TouchScreen;
}

} // namespace

TouchHandler::TouchHandler(QObject *parent) : QObject(parent)
{
    m_longPressTimer.setSingleShot(true);
    connect(&m_longPressTimer, &QTimer::timeout, this, &TouchHandler::openContextMenu);
    ApplicationEvents::instance().addFilter(EventStage::Touch, this);
}

bool TouchHandler::eventFilter(QObject *watched, QEvent *event)
{
    switch (event->type()) {
    case QEvent::TouchBegin:
    case QEvent::TouchUpdate:
    case QEvent::TouchEnd:
    case QEvent::TouchCancel:
        if (watched->isWindowType())
            handleTouchEvent(*static_cast<QTouchEvent *>(event));
        return false;
    case QEvent::MouseButtonPress:
    case QEvent::MouseButtonDblClick:
    case QEvent::MouseMove:
    case QEvent::MouseButtonRelease:
        return watched->isWidgetType()
               && handleMouseEvent(static_cast<QWidget *>(watched),
                                   *static_cast<QMouseEvent *>(event));
    default:
        return false;
    }
}

void TouchHandler::handleTouchEvent(const QTouchEvent &touch)
{
    // Larger controls move, so they must wait until Qt has made a click of this touch.
    if (touch.isEndEvent() && !std::exchange(m_hasSeenTouch, true))
        QMetaObject::invokeMethod(this, &TouchHandler::firstTouchDetected, Qt::QueuedConnection);
    const auto &points = touch.points();
    if (points.size() != 2 || touch.isEndEvent() || touch.type() == QEvent::TouchCancel
        || !m_pressedWidget) {
        m_pinchedWidget.clear();
        return;
    }
    const QPointF one = points[0].globalPosition();
    const QPointF other = points[1].globalPosition();
    const QPointF middle = (one + other) / 2;
    const qreal apart = std::max(1.0, distance(one, other));
    if (!m_pinchedWidget) {
        cancelPress();
        m_pinchedWidget = widgetAt(m_pressedWidget->window(), middle);
        m_lastPinchDistance = apart;
    }
    const qreal growth = apart / std::exchange(m_lastPinchDistance, apart) - 1;
    QNativeGestureEvent pinch(Qt::ZoomNativeGesture, touch.pointingDevice(), 2,
                              m_pinchedWidget->mapFromGlobal(middle),
                              m_pinchedWidget->window()->mapFromGlobal(middle), middle, growth, {});
    QCoreApplication::sendEvent(m_pinchedWidget, &pinch);
}

bool TouchHandler::handleMouseEvent(QWidget *widget, const QMouseEvent &mouse)
{
    if (mouse.type() == QEvent::MouseButtonPress && mouse.spontaneous())
        setTouchInUse(isByFinger(mouse));
    if (!isByFinger(mouse) || !mouse.spontaneous())
        return false;
    if (mouse.type() == QEvent::MouseButtonPress || mouse.type() == QEvent::MouseButtonDblClick) {
        handlePress(widget, mouse);
        return false;
    }
    const bool ends = mouse.type() == QEvent::MouseButtonRelease;
    if (ends)
        m_longPressTimer.stop();
    if (m_isPressCancelled) {
        m_isPressCancelled = !ends;
        if (m_scrollArea)
            scrollWithFinger(mouse.globalPosition());
        if (m_scrolledMenu)
            scrollMenuWithFinger(mouse.globalPosition());
        return true;
    }
    if (!m_longPressTimer.isActive()
        || distance(m_fingerPosition, mouse.globalPosition()) < QApplication::startDragDistance())
        return false;
    m_longPressTimer.stop();
    m_scrolledMenu = asScrollingMenu(m_pressedWidget);
    if (m_scrolledMenu) {
        m_scrolledMenu->setActiveAction(nullptr);
        m_isPressCancelled = true; // The release that cancelPress() sends would close the menu.
        return true;
    }
    m_scrollArea = m_pressedWidget
                       ? enclosingScrollArea(widgetAt(m_pressedWidget->window(), m_fingerPosition))
                       : nullptr;
    if (!m_scrollArea)
        return false;
    cancelPress();
    return true;
}

/// Records a finger press, and starts the long-press timer. Qt passes an ignored press on to the
/// parent, so if a widget accepts the press, the last call is for that widget.
void TouchHandler::handlePress(QWidget *widget, const QMouseEvent &mouse)
{
    m_pressedWidget = widget;
    m_fingerPosition = mouse.globalPosition();
    m_scrollArea.clear();
    m_scrolledMenu.clear();
    m_isPressCancelled = false;
    m_longPressTimer.start(kLongPressDuration);
}

void TouchHandler::scrollWithFinger(QPointF to)
{
    const QPointF by = to - std::exchange(m_fingerPosition, to);
    QScrollBar *down = m_scrollArea->verticalScrollBar();
    down->setValue(down->value() - static_cast<int>(std::lround(by.y())));
    QScrollBar *across = m_scrollArea->horizontalScrollBar();
    across->setValue(across->value() - static_cast<int>(std::lround(by.x())));
}

/// Sends the menu one wheel event for each entry that the finger has passed. QMenu has no other
/// public way to scroll.
void TouchHandler::scrollMenuWithFinger(QPointF to)
{
    const int entryHeight = m_scrolledMenu->fontMetrics().height() * 5 / 2;
    const QPointF centre = m_scrolledMenu->rect().center();
    while (std::abs(to.y() - m_fingerPosition.y()) >= entryHeight) {
        const int direction = to.y() > m_fingerPosition.y() ? 1 : -1;
        m_fingerPosition.ry() += direction * entryHeight;
        QWheelEvent wheel(centre, m_scrolledMenu->mapToGlobal(centre), {},
                          {0, direction * QWheelEvent::DefaultDeltasPerStep}, Qt::NoButton,
                          Qt::NoModifier, Qt::NoScrollPhase, false);
        QCoreApplication::sendEvent(m_scrolledMenu, &wheel);
    }
}

void TouchHandler::openContextMenu()
{
    if (!m_pressedWidget)
        return;
    const QPoint at = m_fingerPosition.toPoint();
    QWidget *widget = widgetAt(m_pressedWidget->window(), m_fingerPosition);
    cancelPress();
    QContextMenuEvent menu(QContextMenuEvent::Mouse, widget->mapFromGlobal(at), at);
    QCoreApplication::sendEvent(widget, &menu); // Qt passes an ignored event on to the parents.
}

void TouchHandler::cancelPress()
{
    m_longPressTimer.stop();
    if (!m_pressedWidget || std::exchange(m_isPressCancelled, true))
        return;
    QMouseEvent release(QEvent::MouseButtonRelease, kPointOutsideWidget,
                        m_pressedWidget->mapToGlobal(kPointOutsideWidget), Qt::LeftButton,
                        Qt::NoButton, Qt::NoModifier);
    QCoreApplication::sendEvent(m_pressedWidget, &release);
}

} // namespace flotilla
