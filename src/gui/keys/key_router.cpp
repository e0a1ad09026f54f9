#include "gui/keys/key_router.h"

#include "gui/canvas/cluster_canvas.h"
#include "gui/canvas/cut_tool.h"
#include "gui/keys/key_bindings.h"
#include "gui/keys/pasted_lines.h"
#include "gui/keys/typing.h"
#include "gui/panels/feed_panel.h"
#include "gui/panels/prediction_box.h"
#include "gui/practice/practice_room.h"
#include "gui/time/tape_view.h"

#include <QAbstractButton>
#include <QAbstractItemView>
#include <QAbstractSpinBox>
#include <QApplication>
#include <QClipboard>
#include <QComboBox>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QMenuBar>
#include <QPlainTextEdit>
#include <QScrollArea>
#include <QScrollBar>
#include <QTableView>
#include <QTextEdit>

namespace flotilla {

namespace {

template <typename... Widgets>
bool isWidgetOf(const QWidget *widget)
{
    return ((qobject_cast<const Widgets *>(widget) != nullptr) || ...);
}

bool isSideways(int key)
{
    return key == Qt::Key_Left || key == Qt::Key_Right;
}

bool isUpOrDown(int key)
{
    return key == Qt::Key_Up || key == Qt::Key_Down;
}

bool isPageKey(int key)
{
    return key == Qt::Key_PageUp || key == Qt::Key_PageDown;
}

bool movesTime(int key)
{
    return key == Qt::Key_Space || key == Qt::Key_Period || key == Qt::Key_Comma
           || key == Qt::Key_F5 || key == Qt::Key_Shift || isPageKey(key) || isSideways(key);
}

/// True for a printable character; also with AltGr, which is Ctrl and Alt on Windows and Alt on macOS.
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

/// True for a button, a question, and a switch in a list.
bool takesSpace(const QWidget *widget)
{
    const auto *view = qobject_cast<const QAbstractItemView *>(widget);
    return isWidgetOf<QAbstractButton, PredictionBox>(widget)
           || (view != nullptr && view->currentIndex().data(Qt::CheckStateRole).isValid());
}

/// True for the stage outside of its keyboard navigation, the timeline and texts. The window gets
/// the keys after a panel with the focus was disabled, as for a new branch.
bool ignoresEnter(const QWidget *widget)
{
    const auto *stage = qobject_cast<const ClusterCanvas *>(widget);
    return stage != nullptr
               ? !stage->isNavigated()
               : widget->isWindow()
                     || isWidgetOf<TapeView, QScrollArea, QLabel, PredictionBox>(widget);
}

bool isListOfEvents(const QWidget *widget)
{
    return isWidgetOf<QTableView>(widget) && isWidgetOf<FeedPanel>(widget->parentWidget());
}

template <typename Panel>
bool isInPanel(const QWidget *widget)
{
    while (widget != nullptr && !isWidgetOf<Panel>(widget))
        widget = widget->parentWidget();
    return widget != nullptr;
}

} // namespace

bool isTypedIn(const QWidget *widget)
{
    if (const auto *edit = qobject_cast<const QLineEdit *>(widget))
        return !edit->isReadOnly();
    if (const auto *choice = qobject_cast<const QComboBox *>(widget))
        return choice->isEditable();
    return isWidgetOf<QAbstractSpinBox>(widget);
}

KeyRouter::KeyRouter(QWidget *window) : QObject(window), m_window(window)
{
    QCoreApplication::instance()->installEventFilter(this);
}

KeyRouter::Route KeyRouter::routeOf(const QKeyEvent &key, const QWidget *focus) const
{
    const bool isPlain = (key.modifiers() & ~Qt::KeypadModifier) == Qt::NoModifier;
    if (m_isPresenting && isPlain && isOfRemote(key.key(), focus))
        return Route::Remote;
    if (key.matches(QKeySequence::Paste)) {
        if ((!passesTextOn(focus) && !isField(focus))
            || KeyBindings().isOfUser(key.keyCombination()))
            return Route::Usual;
        const Pasted pasted = kindOfPasted(QGuiApplication::clipboard()->text());
        return pasted == Pasted::Commands || (pasted == Pasted::Logs && isField(focus))
                   ? Route::Field
                   : Route::Usual;
    }
    if (key.keyCombination() == QKeyCombination(Qt::ControlModifier, Qt::Key_Backspace))
        return routeOfWordDeletion(key, focus);
    if (writesCharacter(key) && key.key() != Qt::Key_Space)
        return routeOfCharacter(key, focus);
    if (isSideways(key.key()) && (key.modifiers() & ~Qt::KeypadModifier) == Qt::ShiftModifier) {
        if (isField(focus))
            return routeOfPlainKey(key.key(), focus);
        return isWidgetOf<QLineEdit, QTextEdit, QPlainTextEdit>(focus) ? Route::Focus
                                                                       : Route::Usual;
    }
    return isPlain ? routeOfPlainKey(key.key(), focus) : Route::Usual;
}

KeyRouter::Route KeyRouter::routeOfCharacter(const QKeyEvent &key, const QWidget *focus) const
{
    const bool isLetter = key.text().front().isLetter();
    const bool beginsNoNumber =
        isLetter && !m_hasTyped && hasField() && isWidgetOf<QAbstractSpinBox>(focus);
    const bool isOfCommand = commandWith(key.keyCombination()) != nullptr
                             || (!isLetter && commandWith(key.key()) != nullptr); // ">" needs Shift
    if ((passesTextOn(focus) || beginsNoNumber) && !isOfCommand)
        return Route::Field;
    return isTypedIn(focus) ? Route::Focus : Route::Usual;
}

KeyRouter::Route KeyRouter::routeOfPlainKey(int key, const QWidget *focus) const
{
    const bool isEnter = key == Qt::Key_Return || key == Qt::Key_Enter;
    const bool hasText = hasField() && !m_field->edit()->text().isEmpty();
    if (isField(focus) && !hasText
        && (key == Qt::Key_Space || key == Qt::Key_End || isSideways(key)))
        return Route::Command;
    if (isField(focus))
        return isUpOrDown(key) ? Route::Field : Route::Usual;
    if (key == Qt::Key_Space)
        return focus == m_byKeyboard && takesSpace(focus) ? Route::Focus : Route::Usual;
    if ((isEnter || key == Qt::Key_Escape) && isWidgetOf<QAbstractSpinBox, CutTool>(focus))
        return isWidgetOf<CutTool>(focus) ? Route::Focus : Route::NumberEnd;
    if (key == Qt::Key_Escape && isWidgetOf<QLineEdit>(focus) && isInPanel<FeedPanel>(focus))
        return Route::NumberEnd; // it is left as a number field is
    if ((key == Qt::Key_End || isSideways(key)) && isListOfEvents(focus) && focus != m_byKeyboard)
        return Route::Command;
    if (movesWithin(key, focus))
        return Route::Focus;
    if (!passesTextOn(focus) || commandWith(key) != nullptr)
        return Route::Usual;
    const bool isForText = key == Qt::Key_Backspace || (isEnter && ignoresEnter(focus));
    return isUpOrDown(key) || (hasText && isForText) ? Route::Field : Route::Usual;
}

/// A key that is held down until the field is empty must not go on to switch the branch.
KeyRouter::Route KeyRouter::routeOfWordDeletion(const QKeyEvent &key, const QWidget *focus) const
{
    if (!isTypedIn(focus) || KeyBindings().isOfUser(key.keyCombination()))
        return Route::Usual;
    const auto *edit = qobject_cast<const QLineEdit *>(focus);
    const bool isEmpty = edit != nullptr && edit->text().isEmpty();
    return isEmpty && !key.isAutoRepeat() ? Route::Command : Route::Focus;
}

/// Some remotes send Right and Left in place of the page keys.
bool KeyRouter::isOfRemote(int key, const QWidget *focus) const
{
    if (key == Qt::Key_Escape)
        return !isTypedIn(focus) && !isWidgetOf<CutTool>(focus);
    if (!isSideways(key))
        return isPageKey(key);
    if (KeyBindings().isOfUser(key) || isInPanel<PracticeRoom>(focus))
        return false;
    const Route usual = routeOfPlainKey(key, focus);
    return usual == Route::Command || (usual == Route::Usual && !isTypedIn(focus))
           || isWidgetOf<PredictionBox>(focus);
}

/// True if an arrow, a page key, Home or End moves something in the widget.
bool KeyRouter::movesWithin(int key, const QWidget *focus) const
{
    if (isSideways(key) || isUpOrDown(key)) {
        if (const auto *stage = qobject_cast<const ClusterCanvas *>(focus))
            return (stage->isNavigated() || (stage->diagram() != nullptr && isSideways(key)))
                   && !KeyBindings().isOfUser(key);
        if (const auto *button = qobject_cast<const QAbstractButton *>(focus)) // answers and tabs
            return focus == m_byKeyboard && button->isCheckable();
        if (const auto *area = qobject_cast<const QScrollArea *>(focus))
            return (isSideways(key) ? area->horizontalScrollBar() : area->verticalScrollBar())
                ->isVisible();
        if (isWidgetOf<CutTool, QMenuBar, PredictionBox>(focus)
            || (isWidgetOf<TapeView>(focus) && focus == m_byKeyboard))
            return true;
    }
    return key >= Qt::Key_Home && key <= Qt::Key_PageDown
           && isWidgetOf<QAbstractScrollArea, QAbstractSlider, QAbstractSpinBox, QComboBox>(focus);
}

bool KeyRouter::hasField() const
{
    return m_field != nullptr && m_field->edit()->isVisible() && m_field->edit()->isEnabled();
}

bool KeyRouter::isField(const QWidget *widget) const
{
    return hasField() && widget == m_field->edit();
}

bool KeyRouter::passesTextOn(const QWidget *focus) const
{
    if (!hasField() || isTypedIn(focus) || isWidgetOf<QMenuBar>(focus))
        return false;
    return isWidgetOf<QComboBox>(focus) ? focus != m_byKeyboard
                                        : !focus->testAttribute(Qt::WA_InputMethodEnabled);
}

QAction *KeyRouter::commandWith(const QKeySequence &key) const
{
    for (QAction *command : m_window->actions())
        if (command->shortcuts().contains(key))
            return command;
    return nullptr;
}

bool KeyRouter::eventFilter(QObject *watched, QEvent *event)
{
    const auto widget = [&]() -> QWidget * {
        auto *one = qobject_cast<QWidget *>(watched);
        return one != nullptr && m_window->isAncestorOf(one) ? one : nullptr;
    };
    switch (event->type()) {
    case QEvent::ShortcutOverride:
    case QEvent::KeyPress: { // they come again for each parent of the widget that ignores them
        QWidget *receiver = widget();
        const QWidget *focus = m_window->focusWidget();
        return receiver != nullptr && (receiver == focus || !receiver->isAncestorOf(focus))
               && takeKey(*static_cast<QKeyEvent *>(event), receiver);
    }
    case QEvent::MouseButtonPress:
        m_isKeyboardInUse = false;
        if (isListOfEvents(m_byKeyboard) && watched->parent() == m_byKeyboard)
            m_byKeyboard = nullptr;
        return false;
    case QEvent::FocusIn:
        if (widget() != nullptr)
            noteFocus(widget(), static_cast<QFocusEvent *>(event)->reason());
        return false;
    case QEvent::Polish:
        if (widget() != nullptr && widget()->focusPolicy() == Qt::WheelFocus)
            widget()->setFocusPolicy(Qt::StrongFocus);
        return false;
    case QEvent::Wheel:
        if (!isWidgetOf<QComboBox>(widget())
            && (!isWidgetOf<QAbstractSpinBox>(widget()) || widget()->hasFocus()))
            return false;
        event->ignore(); // so the panel scrolls
        return true;
    default:
        return false;
    }
}

void KeyRouter::noteFocus(QWidget *focus, Qt::FocusReason reason)
{
    if (reason == Qt::ActiveWindowFocusReason || reason == Qt::PopupFocusReason)
        return;
    m_byKeyboard = reason == Qt::MouseFocusReason ? nullptr : focus;
    m_hasTyped = false;
}

/// Qt looks for a command unless the ShortcutOverride is accepted. A KeyPress follows if it finds none.
bool KeyRouter::takeKey(QKeyEvent &key, QWidget *focus)
{
    m_isKeyboardInUse = m_isKeyboardInUse || !movesTime(key.key());
    const Route route = routeOf(key, focus);
    if (route == Route::Usual)
        return false;
    if (key.type() == QEvent::KeyPress)
        return press(route, key, focus);
    key.setAccepted(route != Route::Command);
    return true;
}

bool KeyRouter::press(Route route, QKeyEvent &key, QWidget *focus)
{
    switch (route) {
    case Route::Usual:
    case Route::Command:
    case Route::Focus:
        m_hasTyped = m_hasTyped || writesCharacter(key);
        return false;
    case Route::Field:
        m_field->take(key);
        break;
    case Route::NumberEnd:
        if (auto *find = qobject_cast<QLineEdit *>(focus))
            find->clear();
        else if (key.key() == Qt::Key_Escape) // drops what was typed
            focus->setProperty("value", focus->property("value"));
        focus->clearFocus(); // which applies the number
        Q_EMIT numberLeft();
        break;
    case Route::Remote:
        Q_EMIT remotePressed(key.key());
        break;
    }
    key.accept();
    return true;
}

} // namespace flotilla
