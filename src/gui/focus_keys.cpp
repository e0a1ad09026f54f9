#include "gui/focus_keys.h"

#include <QAbstractButton>
#include <QAbstractItemView>
#include <QAbstractScrollArea>
#include <QAbstractSlider>
#include <QAbstractSpinBox>
#include <QApplication>
#include <QComboBox>
#include <QKeyEvent>
#include <QLineEdit>

namespace flotilla {

namespace {

bool isMove(int key)
{
    return key >= Qt::Key_Home && key <= Qt::Key_PageDown;
}

bool movesTime(int key)
{
    return key == Qt::Key_Space || key == Qt::Key_Period || key == Qt::Key_Comma
           || key == Qt::Key_PageUp || key == Qt::Key_PageDown || key == Qt::Key_F5;
}

bool hasMoves(const QWidget *widget)
{
    return qobject_cast<const QAbstractScrollArea *>(widget)
           || qobject_cast<const QAbstractSlider *>(widget)
           || qobject_cast<const QAbstractSpinBox *>(widget)
           || qobject_cast<const QComboBox *>(widget);
}

/// Something that Space does itself: a button, a switch in a list.
bool takesSpace(const QWidget *widget)
{
    const auto *view = qobject_cast<const QAbstractItemView *>(widget);
    return qobject_cast<const QAbstractButton *>(widget)
           || (view && view->currentIndex().data(Qt::CheckStateRole).isValid());
}

} // namespace

bool writesCharacter(const QKeyEvent &key)
{
    const Qt::KeyboardModifiers held =
        key.modifiers() & ~(Qt::ShiftModifier | Qt::KeypadModifier | Qt::GroupSwitchModifier);
#ifdef Q_OS_MACOS
    const Qt::KeyboardModifiers altGr = Qt::AltModifier;
#else
    const Qt::KeyboardModifiers altGr = Qt::ControlModifier | Qt::AltModifier;
#endif
    return (held == Qt::NoModifier || held == altGr) && !key.text().isEmpty()
           && key.text().at(0).isPrint();
}

bool isTypedIn(const QWidget *widget)
{
    if (const auto *edit = qobject_cast<const QLineEdit *>(widget))
        return !edit->isReadOnly();
    if (const auto *choice = qobject_cast<const QComboBox *>(widget))
        return choice->isEditable();
    return qobject_cast<const QAbstractSpinBox *>(widget);
}

FocusKeys::FocusKeys(QWidget *window) : QObject(window)
{
    qApp->installEventFilter(this);
}

bool FocusKeys::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::MouseButtonPress)
        m_isKeyboardInUse = false;
    else if (event->type() == QEvent::ShortcutOverride)
        m_isKeyboardInUse = m_isKeyboardInUse || !movesTime(static_cast<QKeyEvent *>(event)->key());
    if (event->type() != QEvent::ShortcutOverride && event->type() != QEvent::FocusIn)
        return false;
    auto *widget = qobject_cast<QWidget *>(watched);
    if (!widget || !static_cast<QWidget *>(parent())->isAncestorOf(widget))
        return false;
    if (event->type() == QEvent::FocusIn) {
        const Qt::FocusReason reason = static_cast<QFocusEvent *>(event)->reason();
        if (reason == Qt::MouseFocusReason)
            m_byKeyboard.clear();
        else if (reason != Qt::ActiveWindowFocusReason && reason != Qt::PopupFocusReason)
            m_byKeyboard = widget;
        return false;
    }
    if (!isFor(widget, *static_cast<QKeyEvent *>(event)))
        return false;
    event->accept();
    return true;
}

bool FocusKeys::isFor(const QWidget *widget, const QKeyEvent &key) const
{
    if (isTypedIn(widget) && writesCharacter(key))
        return true;
    if (key.modifiers() & ~Qt::KeypadModifier)
        return false;
    if (key.key() == Qt::Key_Space)
        return widget == m_byKeyboard && takesSpace(widget);
    return isMove(key.key()) && hasMoves(widget);
}

} // namespace flotilla
