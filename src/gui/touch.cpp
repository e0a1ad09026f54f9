#include "gui/touch.h"

#include "picture/geometry.h"

#include <QAbstractScrollArea>
#include <QApplication>
#include <QContextMenuEvent>
#include <QMouseEvent>
#include <QNativeGestureEvent>
#include <QScrollBar>
#include <QTouchEvent>

#include <chrono>
#include <cmath>
#include <utility>

namespace flotilla {

namespace {

constexpr std::chrono::milliseconds kTouchHold{600};
constexpr QPoint kOutside{-10'000, -10'000};

QWidget *widgetAt(QWidget *window, QPointF at)
{
    QWidget *child = window->childAt(window->mapFromGlobal(at).toPoint());
    return child ? child : window;
}

/// The list or text that a finger scrolls there; nullptr if it has nothing to scroll.
QAbstractScrollArea *scrolledBy(QWidget *widget)
{
    for (QWidget *each = widget; each; each = each->isWindow() ? nullptr : each->parentWidget())
        if (auto *area = qobject_cast<QAbstractScrollArea *>(each))
            if (area->verticalScrollBar()->maximum() > 0
                || area->horizontalScrollBar()->maximum() > 0)
                return area;
    return nullptr;
}

bool isByFinger(const QMouseEvent &mouse)
{
    return mouse.pointingDevice()->type() == QInputDevice::DeviceType::TouchScreen;
}

} // namespace

Touch::Touch(QObject *parent) : QObject(parent)
{
    m_hold.setSingleShot(true);
    connect(&m_hold, &QTimer::timeout, this, &Touch::openMenu);
    qApp->installEventFilter(this);
}

bool Touch::eventFilter(QObject *watched, QEvent *event)
{
    switch (event->type()) {
    case QEvent::TouchBegin:
    case QEvent::TouchUpdate:
    case QEvent::TouchEnd:
    case QEvent::TouchCancel:
        if (watched->isWindowType())
            follow(*static_cast<QTouchEvent *>(event));
        return false;
    case QEvent::MouseButtonPress:
    case QEvent::MouseButtonDblClick:
    case QEvent::MouseMove:
    case QEvent::MouseButtonRelease:
        return watched->isWidgetType()
               && follow(static_cast<QWidget *>(watched), *static_cast<QMouseEvent *>(event));
    default:
        return false;
    }
}

void Touch::follow(const QTouchEvent &touch)
{
    if (!std::exchange(m_hasBegun, true))
        Q_EMIT begun();
    const auto &points = touch.points();
    if (points.size() != 2 || touch.isEndEvent() || touch.type() == QEvent::TouchCancel
        || !m_pressed) {
        m_zoomed.clear();
        return;
    }
    const QPointF one = points[0].globalPosition();
    const QPointF other = points[1].globalPosition();
    const QPointF middle = (one + other) / 2;
    const qreal apart = std::max(1.0, distance(one, other));
    if (!m_zoomed) {
        callOff();
        m_zoomed = widgetAt(m_pressed->window(), middle);
        m_apart = apart;
    }
    const qreal growth = apart / std::exchange(m_apart, apart) - 1;
    QNativeGestureEvent pinch(Qt::ZoomNativeGesture, touch.pointingDevice(), 2,
                              m_zoomed->mapFromGlobal(middle),
                              m_zoomed->window()->mapFromGlobal(middle), middle, growth, {});
    QCoreApplication::sendEvent(m_zoomed, &pinch);
}

bool Touch::follow(QWidget *widget, const QMouseEvent &mouse)
{
    if (!isByFinger(mouse) || !mouse.spontaneous())
        return false;
    if (mouse.type() == QEvent::MouseButtonPress || mouse.type() == QEvent::MouseButtonDblClick) {
        press(widget, mouse);
        return false;
    }
    const bool ends = mouse.type() == QEvent::MouseButtonRelease;
    if (ends)
        m_hold.stop();
    if (m_isCalledOff) {
        m_isCalledOff = !ends;
        if (m_scrolled)
            scroll(mouse.globalPosition());
        return true;
    }
    if (!m_hold.isActive()
        || distance(m_at, mouse.globalPosition()) < QApplication::startDragDistance())
        return false;
    m_hold.stop();
    m_scrolled = m_pressed ? scrolledBy(widgetAt(m_pressed->window(), m_at)) : nullptr;
    if (!m_scrolled)
        return false;
    callOff();
    return true;
}

/// Called for each widget that ignores the press, and last for the one that takes it.
void Touch::press(QWidget *widget, const QMouseEvent &mouse)
{
    m_pressed = widget;
    m_at = mouse.globalPosition();
    m_scrolled.clear();
    m_isCalledOff = false;
    m_hold.start(kTouchHold);
}

void Touch::scroll(QPointF to)
{
    const QPointF by = to - std::exchange(m_at, to);
    QScrollBar *down = m_scrolled->verticalScrollBar();
    down->setValue(down->value() - static_cast<int>(std::lround(by.y())));
    QScrollBar *across = m_scrolled->horizontalScrollBar();
    across->setValue(across->value() - static_cast<int>(std::lround(by.x())));
}

void Touch::openMenu()
{
    if (!m_pressed)
        return;
    const QPoint at = m_at.toPoint();
    QWidget *widget = widgetAt(m_pressed->window(), m_at);
    callOff();
    QContextMenuEvent menu(QContextMenuEvent::Mouse, widget->mapFromGlobal(at), at);
    QCoreApplication::sendEvent(widget, &menu); // and to its parents, until one takes it
}

void Touch::callOff()
{
    m_hold.stop();
    if (!m_pressed || std::exchange(m_isCalledOff, true))
        return;
    QMouseEvent release(QEvent::MouseButtonRelease, kOutside, m_pressed->mapToGlobal(kOutside),
                        Qt::LeftButton, Qt::NoButton, Qt::NoModifier);
    QCoreApplication::sendEvent(m_pressed, &release);
}

} // namespace flotilla
