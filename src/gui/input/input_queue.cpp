#include "gui/input/input_queue.h"

#include "gui/base/application_events.h"
#include "gui/input/key_router.h"
#include "session/session_link.h"

#include <QApplication>
#include <QKeyEvent>
#include <QPointer>
#include <QScopedValueRollback>
#include <QWidget>
#include <QWindow>

#include <utility>

namespace flotilla {

namespace {

constexpr int kMostStepEndRequests = 2;

} // namespace

InputQueue::InputQueue(SessionLink *session, const KeyRouter *keys, QWidget *window)
    : QObject(session), m_session(session), m_keyRouter(keys), m_window(window)
{
    connect(&m_deliveryTimer, &QTimer::timeout, this, &InputQueue::deliverNext);
    connect(session, &SessionLink::caughtUp, &m_deliveryTimer, qOverload<>(&QTimer::start));
    ApplicationEvents::instance().addFilter(EventStage::Queue, this);
}

/// Intercepts key and mouse events at the QWindow, before Qt matches them to a shortcut or a
/// widget.
bool InputQueue::eventFilter(QObject *watched, QEvent *event)
{
    if (m_beingDelivered != nullptr)
        return m_beingDelivered->precedesDoubleClick && event->type() == QEvent::MouseButtonPress
               && watched->isWidgetType();
    if (m_queue.empty() && !m_session->isBehind())
        return false;
    // Keys for the main window are queued here. Keys for a modal dialog or a menu are queued only
    // if other input is already waiting, so that they cannot overtake it.
    const auto takesKeys = [&] {
        return watched == m_window->windowHandle()
               || (!m_queue.empty() && watched == keyReceiver()->window()->windowHandle());
    };
    switch (event->type()) {
    case QEvent::InputMethod:
        return (watched == m_window->focusWidget() || watched == keyReceiver())
               && enqueue(*static_cast<QInputMethodEvent *>(event));
    case QEvent::ShortcutOverride: // Accept it, so that Qt sends a KeyPress instead.
        if (!takesKeys())
            return false;
        event->accept();
        return true;
    case QEvent::KeyPress:
    case QEvent::KeyRelease:
        return takesKeys() && enqueue(*static_cast<QKeyEvent *>(event));
    case QEvent::MouseButtonPress:
    case QEvent::MouseButtonRelease:
    case QEvent::MouseButtonDblClick:
    case QEvent::MouseMove:
        return watched == m_window->windowHandle() && enqueue(*static_cast<QMouseEvent *>(event));
    default:
        return false;
    }
}

/// Queues a key event, unless it is an auto-repeat that has to be dropped.
///
/// A symbol such as ">" is typed with Shift. When the event is resent later, Qt no longer knows the
/// keyboard layout, and would look for the shortcut Shift+">". So Shift is removed if the symbol is
/// a command's shortcut without Shift, but not with it.
bool InputQueue::enqueue(QKeyEvent &key)
{
    if (key.isAutoRepeat() && (!m_queue.empty() || key.type() == QEvent::KeyRelease))
        return true; // Drop the auto-repeat, so that it cannot continue after the key's release.
    Qt::KeyboardModifiers modifiers = key.modifiers();
    const QKeyCombination unshifted(modifiers & ~Qt::ShiftModifier, Qt::Key(key.key()));
    const bool isSign = key.key() > Qt::Key_Space && key.key() < Qt::Key_Escape
                        && !QChar::isLetter(static_cast<char32_t>(key.key()));
    if (isSign && m_keyRouter->commandForKey(key.keyCombination()) == nullptr
        && m_keyRouter->commandForKey(unshifted) != nullptr)
        modifiers = unshifted.keyboardModifiers();
    m_queue.push_back({[this, modifiers, type = key.type(), code = key.key(), text = key.text(),
                        repeats = key.isAutoRepeat()] {
                           QKeyEvent again(type, code, modifiers, text, repeats);
                           QCoreApplication::sendEvent(keyReceiver(), &again);
                       },
                       key.type() == QEvent::KeyPress ? kMostStepEndRequests : 0});
    return true;
}

bool InputQueue::enqueue(const QMouseEvent &mouse)
{
    const QEvent::Type type = mouse.type();
    if (m_queue.empty() && type == QEvent::MouseMove)
        return false;
    if (type == QEvent::MouseButtonDblClick && !m_queue.empty())
        m_queue.back().precedesDoubleClick = true;
    m_queue.push_back({[this, type, at = mouse.position(), onScreen = mouse.globalPosition(),
                        button = mouse.button(), buttons = mouse.buttons(),
                        modifiers = mouse.modifiers(), device = QPointer(mouse.pointingDevice())] {
                           QMouseEvent again(type, at, at, onScreen, button, buttons, modifiers,
                                             device.isNull()
                                                 ? QPointingDevice::primaryPointingDevice()
                                                 : device.data());
                           QCoreApplication::sendEvent(m_window->windowHandle(), &again);
                       },
                       type == QEvent::MouseButtonPress ? kMostStepEndRequests : 0});
    return true;
}

bool InputQueue::enqueue(const QInputMethodEvent &input)
{
    if (m_queue.empty())
        return false;
    m_queue.push_back({[this, composed = input.preeditString(), attributes = input.attributes(),
                        text = input.commitString(), from = input.replacementStart(),
                        length = input.replacementLength()] {
        QInputMethodEvent again(composed, attributes);
        again.setCommitString(text, from, length);
        QCoreApplication::sendEvent(keyReceiver(), &again);
    }});
    return true;
}

/// Returns the widget that should receive keys now. It may be in a menu or a dialog that an earlier
/// key has opened.
QWidget *InputQueue::keyReceiver() const
{
    QWidget *top = QApplication::activePopupWidget();
    if (top == nullptr)
        top = QApplication::activeModalWidget();
    if (top == nullptr)
        top = m_window;
    return top->focusWidget() != nullptr ? top->focusWidget() : top;
}

void InputQueue::deliverNext()
{
    if (m_queue.empty() || m_session->isBehind())
        return m_deliveryTimer.stop();
    if (m_session->shown().isStepping && m_queue.front().finishStepRequestsLeft-- > 0)
        return Q_EMIT stepEndRequested();
    const QueuedInput next = std::move(m_queue.front());
    m_queue.pop_front();
    const QScopedValueRollback delivering(m_beingDelivered, &next);
    next.deliver();
}

} // namespace flotilla
