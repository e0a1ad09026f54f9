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
#include "gui/widgets/figure_box.h"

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

#include <chrono>

namespace flotilla {

namespace {

constexpr std::chrono::seconds kGuardAfterDeletion{1};

template <typename... Widgets>
bool isInstanceOfAny(const QWidget *widget)
{
    return ((qobject_cast<const Widgets *>(widget) != nullptr) || ...);
}

bool isLeftOrRight(int key)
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

bool isTimeControlKey(int key)
{
    return key == Qt::Key_Space || key == Qt::Key_Period || key == Qt::Key_Comma
           || key == Qt::Key_F5 || key == Qt::Key_Shift || isPageKey(key) || isLeftOrRight(key);
}

/// True if the key produces a printable character, and no modifier is held except Shift or AltGr.
/// AltGr arrives as Ctrl+Alt on Windows, and as Alt on macOS.
bool producesCharacter(const QKeyEvent &key)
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

bool isUndoOrRedo(const QKeyEvent &key)
{
    return key.matches(QKeySequence::Undo) || key.matches(QKeySequence::Redo);
}

bool deletesText(const QKeyEvent &key, const QWidget *focus)
{
    const auto *edit = qobject_cast<const QLineEdit *>(focus);
    return edit != nullptr && !edit->text().isEmpty()
           && (key.key() == Qt::Key_Backspace || key.key() == Qt::Key_Delete
               || key.matches(QKeySequence::Cut) || key.matches(QKeySequence::DeleteCompleteLine));
}

/// True for widgets that use Space themselves: a button, a PredictionBox, and a list whose current
/// item has a check box.
bool usesSpaceKey(const QWidget *widget)
{
    const auto *view = qobject_cast<const QAbstractItemView *>(widget);
    return isInstanceOfAny<QAbstractButton, PredictionBox>(widget)
           || (view != nullptr && view->currentIndex().data(Qt::CheckStateRole).isValid());
}

/// True for widgets that leave Enter to the command field while that field has text: the canvas
/// while it is not navigated by keyboard, the timeline, scroll areas, labels, a PredictionBox, and
/// the window itself. The window receives the keys after a focused panel has been disabled, which
/// happens when another run opens.
bool ignoresEnter(const QWidget *widget)
{
    const auto *stage = qobject_cast<const ClusterCanvas *>(widget);
    return stage != nullptr
               ? !stage->isNavigated()
               : widget->isWindow()
                     || isInstanceOfAny<TapeView, QScrollArea, QLabel, PredictionBox>(widget);
}

bool isListOfEvents(const QWidget *widget)
{
    return isInstanceOfAny<QTableView>(widget)
           && isInstanceOfAny<FeedPanel>(widget->parentWidget());
}

template <typename Panel>
bool isInPanel(const QWidget *widget)
{
    while (widget != nullptr && !isInstanceOfAny<Panel>(widget))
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
    return isInstanceOfAny<QAbstractSpinBox>(widget);
}

KeyRouter::KeyRouter(QWidget *window) : QObject(window), m_window(window)
{
    QCoreApplication::instance()->installEventFilter(this);
}

KeyRouter::Route KeyRouter::routeOf(const QKeyEvent &key, const QWidget *focus) const
{
    const bool isPlain = (key.modifiers() & ~Qt::KeypadModifier) == Qt::NoModifier;
    if (m_isPresenting && isPlain && isPresenterRemoteKey(key.key(), focus))
        return Route::PresenterRemote;
    if (key.matches(QKeySequence::Paste)) {
        if ((!forwardsTextToCommandField(focus) && !isCommandField(focus))
            || KeyBindings().isAssignedByUser(key.keyCombination()))
            return Route::Default;
        const PastedKind pasted = kindOfPasted(QGuiApplication::clipboard()->text());
        return pasted == PastedKind::Commands
                       || (pasted == PastedKind::TableOfLogs && isCommandField(focus))
                   ? Route::CommandField
                   : Route::Default;
    }
    if (key.keyCombination() == QKeyCombination(Qt::ControlModifier, Qt::Key_Backspace))
        return routeOfWordDeletion(key, focus);
    if (isUntouchedNumberField(focus)
        && (isUndoOrRedo(key) || (isPlain && key.key() == Qt::Key_Space)))
        return Route::Command;
    if (producesCharacter(key) && key.key() != Qt::Key_Space)
        return routeOfCharacter(key, focus);
    if (isLeftOrRight(key.key()) && (key.modifiers() & ~Qt::KeypadModifier) == Qt::ShiftModifier) {
        if (isCommandField(focus))
            return routeOfPlainKey(key.key(), focus);
        return isInstanceOfAny<QLineEdit, QTextEdit, QPlainTextEdit>(focus) ? Route::FocusWidget
                                                                            : Route::Default;
    }
    return isPlain ? routeOfPlainKey(key.key(), focus) : Route::Default;
}

KeyRouter::Route KeyRouter::routeOfCharacter(const QKeyEvent &key, const QWidget *focus) const
{
    const bool isLetter = key.text().front().isLetter();
    // A symbol such as ">" needs Shift, so also look it up without modifiers.
    const bool isOfCommand = commandForKey(key.keyCombination()) != nullptr
                             || (!isLetter && commandForKey(key.key()) != nullptr);
    if (beginsMessageInNumberField(key.text(), focus))
        return isOfCommand ? Route::Command : Route::CommandField;
    if (forwardsTextToCommandField(focus) && !isOfCommand)
        return Route::CommandField;
    return isTypedIn(focus) ? Route::FocusWidget : Route::Default;
}

KeyRouter::Route KeyRouter::routeOfPlainKey(int key, const QWidget *focus) const
{
    const bool isEnter = key == Qt::Key_Return || key == Qt::Key_Enter;
    const bool hasText = hasCommandField() && !m_commandField->lineEdit()->text().isEmpty();
    if (isCommandField(focus) && !hasText
        && (key == Qt::Key_Space || key == Qt::Key_End || isLeftOrRight(key)))
        return Route::Command;
    if (isCommandField(focus))
        return isUpOrDown(key) ? Route::CommandField : Route::Default;
    if (key == Qt::Key_Space)
        return focus == m_focusedByKeyboard && usesSpaceKey(focus) ? Route::FocusWidget
                                                                   : Route::Default;
    if ((isEnter || key == Qt::Key_Escape) && isInstanceOfAny<QAbstractSpinBox, CutTool>(focus))
        return isInstanceOfAny<CutTool>(focus) ? Route::FocusWidget : Route::LeaveField;
    if (key == Qt::Key_Escape && isInstanceOfAny<QLineEdit>(focus) && isInPanel<FeedPanel>(focus))
        return Route::LeaveField; // Esc leaves the search field, as it leaves a spin box.
    if ((key == Qt::Key_End || isLeftOrRight(key)) && isListOfEvents(focus)
        && focus != m_focusedByKeyboard)
        return Route::Command;
    if (navigatesInWidget(key, focus))
        return Route::FocusWidget;
    if (!forwardsTextToCommandField(focus) || commandForKey(key) != nullptr)
        return Route::Default;
    const bool isForText = key == Qt::Key_Backspace || (isEnter && ignoresEnter(focus));
    return isUpOrDown(key) || (hasText && isForText) ? Route::CommandField : Route::Default;
}

/// Routes Ctrl+Backspace, which has two meanings. It deletes a word on Linux and Windows, and it is
/// the default shortcut for CommandId::PreviousRun. An editable field gets the keys, but a fresh
/// press in an empty line edit triggers the command. An auto-repeat or a press soon after a
/// deletion does not, so clearing the field does not switch the branch.
///
/// If the user has assigned the keys to a command, they get no special treatment.
KeyRouter::Route KeyRouter::routeOfWordDeletion(const QKeyEvent &key, const QWidget *focus) const
{
    const auto *editor = qobject_cast<const QPlainTextEdit *>(focus);
    const bool isEditable = isTypedIn(focus) || (editor != nullptr && !editor->isReadOnly());
    if (!isEditable || KeyBindings().isAssignedByUser(key.keyCombination()))
        return Route::Default;
    const auto *edit = qobject_cast<const QLineEdit *>(focus);
    const bool isEmpty = edit != nullptr && edit->text().isEmpty();
    return isEmpty && !key.isAutoRepeat() && m_recentDeletion.hasExpired() ? Route::Command
                                                                           : Route::FocusWidget;
}

/// True if a presentation should treat `key` as coming from a presenter remote. Some remotes send
/// Right and Left instead of the page keys.
bool KeyRouter::isPresenterRemoteKey(int key, const QWidget *focus) const
{
    if (key == Qt::Key_Escape)
        return !isTypedIn(focus) && !isInstanceOfAny<CutTool>(focus);
    if (!isLeftOrRight(key))
        return isPageKey(key);
    if (KeyBindings().isAssignedByUser(key) || isInPanel<PracticeRoom>(focus))
        return false;
    const Route usual = routeOfPlainKey(key, focus);
    return usual == Route::Command || (usual == Route::Default && !isTypedIn(focus))
           || isInstanceOfAny<PredictionBox>(focus);
}

/// True if `key` must be reserved for navigation in the focused widget, even if it is a shortcut.
/// Only the arrow keys, the page keys, Home and End can be reserved.
bool KeyRouter::navigatesInWidget(int key, const QWidget *focus) const
{
    if (isLeftOrRight(key) || isUpOrDown(key)) {
        if (const auto *stage = qobject_cast<const ClusterCanvas *>(focus))
            return (stage->isNavigated() || (stage->diagram() != nullptr && isLeftOrRight(key)))
                   && !KeyBindings().isAssignedByUser(key);
        // The arrow keys move between checkable buttons, such as answers and tabs.
        if (const auto *button = qobject_cast<const QAbstractButton *>(focus))
            return focus == m_focusedByKeyboard && button->isCheckable();
        if (const auto *area = qobject_cast<const QScrollArea *>(focus))
            return (isLeftOrRight(key) ? area->horizontalScrollBar() : area->verticalScrollBar())
                ->isVisible();
        if (isInstanceOfAny<CutTool, QMenuBar, PredictionBox>(focus)
            || (isInstanceOfAny<TapeView>(focus) && focus == m_focusedByKeyboard))
            return true;
    }
    return key >= Qt::Key_Home && key <= Qt::Key_PageDown
           && isInstanceOfAny<QAbstractScrollArea, QAbstractSlider, QAbstractSpinBox, QComboBox>(
               focus);
}

/// True if `widget` is a spin box whose text is not one that the user has typed.
bool KeyRouter::isUntouchedNumberField(const QWidget *widget) const
{
    const auto *box = qobject_cast<const QAbstractSpinBox *>(widget);
    return box != nullptr && m_typedNumber != box->text();
}

bool KeyRouter::hasCommandField() const
{
    return m_commandField != nullptr && m_commandField->lineEdit()->isVisible()
           && m_commandField->lineEdit()->isEnabled();
}

bool KeyRouter::isCommandField(const QWidget *widget) const
{
    return hasCommandField() && widget == m_commandField->lineEdit();
}

bool KeyRouter::forwardsTextToCommandField(const QWidget *focus) const
{
    if (!hasCommandField() || isTypedIn(focus) || isInstanceOfAny<QMenuBar>(focus))
        return false;
    return isInstanceOfAny<QComboBox>(focus) ? focus != m_focusedByKeyboard
                                             : !focus->testAttribute(Qt::WA_InputMethodEnabled);
}

bool KeyRouter::beginsMessageInNumberField(const QString &text, const QWidget *focus) const
{
    const auto *box = qobject_cast<const FigureBox *>(focus);
    return !text.isEmpty() && text.front().isLetter() && hasCommandField()
           && isUntouchedNumberField(focus) && (box == nullptr || !box->hasOnlyUnitSelected());
}

QAction *KeyRouter::commandForKey(const QKeySequence &key) const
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
    // Qt resends an ignored key event to each ancestor of the focused widget. Handle the event only
    // once, and skip the copies for the ancestors.
    case QEvent::KeyPress: {
        QWidget *receiver = widget();
        const QWidget *focus = m_window->focusWidget();
        return receiver != nullptr && (receiver == focus || !receiver->isAncestorOf(focus))
               && handleKeyEvent(*static_cast<QKeyEvent *>(event), receiver);
    }
    case QEvent::MouseButtonPress:
        m_isKeyboardInUse = false;
        if (isListOfEvents(m_focusedByKeyboard) && watched->parent() == m_focusedByKeyboard)
            m_focusedByKeyboard = nullptr;
        return false;
    case QEvent::FocusIn:
        if (widget() != nullptr)
            recordFocusChange(widget(), static_cast<QFocusEvent *>(event)->reason());
        return false;
    case QEvent::Polish:
        if (widget() != nullptr && widget()->focusPolicy() == Qt::WheelFocus)
            widget()->setFocusPolicy(Qt::StrongFocus);
        return false;
    case QEvent::Wheel:
        if (!isInstanceOfAny<QComboBox>(widget())
            && (!isInstanceOfAny<QAbstractSpinBox>(widget()) || widget()->hasFocus()))
            return false;
        event->ignore(); // Pass the event on to the parent, so that the panel scrolls.
        return true;
    default:
        return false;
    }
}

void KeyRouter::recordFocusChange(QWidget *focus, Qt::FocusReason reason)
{
    if (reason == Qt::ActiveWindowFocusReason || reason == Qt::PopupFocusReason)
        return;
    m_focusedByKeyboard = reason == Qt::MouseFocusReason ? nullptr : focus;
    m_typedNumber.reset();
    if (isInstanceOfAny<QAbstractSpinBox>(focus))
        connect(focus->findChild<QLineEdit *>(), &QLineEdit::textEdited, this,
                &KeyRouter::recordTypedNumber, Qt::UniqueConnection);
}

/// Routes a ShortcutOverride or KeyPress event. For each key, Qt first sends a ShortcutOverride. If
/// nobody accepts that event, Qt looks for a shortcut. If no shortcut is triggered, Qt then sends
/// the KeyPress.
bool KeyRouter::handleKeyEvent(QKeyEvent &key, QWidget *focus)
{
    m_isKeyboardInUse = m_isKeyboardInUse || !isTimeControlKey(key.key());
    const Route route = routeOf(key, focus);
    // On a busy computer, Qt for X11 reports some repeats of a held key as fresh presses.
    const bool holdsBackspace = key.key() == Qt::Key_Backspace && key.isAutoRepeat();
    if (key.type() == QEvent::KeyPress
        && (holdsBackspace
            || deletesText(key, route == Route::CommandField ? m_commandField->lineEdit() : focus)))
        m_recentDeletion.setRemainingTime(kGuardAfterDeletion, Qt::PreciseTimer);
    if (route == Route::Default)
        return false;
    if (key.type() == QEvent::KeyPress)
        return routeKeyPress(route, key, focus);
    // A panel applies a step of the arrows after a delay. Undo has to find that change in the run.
    if (auto *box = qobject_cast<QAbstractSpinBox *>(focus); box && route == Route::Command)
        Q_EMIT box->editingFinished();
    key.setAccepted(route != Route::Command);
    return true;
}

bool KeyRouter::routeKeyPress(Route route, QKeyEvent &key, QWidget *focus)
{
    switch (route) {
    case Route::Default:
    case Route::Command:
    case Route::FocusWidget:
        return false;
    case Route::CommandField:
        m_commandField->handleKey(key);
        break;
    case Route::LeaveField:
        if (auto *find = qobject_cast<QLineEdit *>(focus))
            find->clear();
        else if (key.key() == Qt::Key_Escape) // Esc discards the typed text.
            focus->setProperty("value", focus->property("value"));
        else if (auto *box = qobject_cast<FigureBox *>(focus); box != nullptr && !box->applyText())
            break;
        focus->clearFocus(); // Losing the focus makes a spin box apply its number.
        Q_EMIT numberLeft();
        break;
    case Route::PresenterRemote:
        Q_EMIT presenterKeyPressed(key.key());
        break;
    }
    key.accept();
    return true;
}

} // namespace flotilla
