#pragma once

#include <QKeyEvent>

class QWidget;

namespace flotilla {

/// A widget's answer to the question where a key should go.
enum class KeyClaim {
    /// The widget has no rule for the key.
    Usual,
    /// The focused widget gets the key, even if it is a shortcut.
    Take,
    /// The key goes to the commands, even if the focused widget would use it. A yielded Enter sends
    /// the text of the command field, if there is one.
    Yield,
    /// The key ends the input in the focused field, and the stage gets the focus. A line edit is
    /// cleared.
    Leave,
};

/// The circumstances of a key press.
struct KeyContext {
    /// The focused widget: the claimant itself, or a widget inside it.
    const QWidget *focus = nullptr;
    /// False if `focus` got the focus from the mouse.
    bool isFocusByKeyboard = false;
    bool isPresenting = false;
    /// True if the user has made the key the shortcut of a command.
    bool isAssignedByUser = false;
};

/// The interface of a widget that has its own rules for keys. For each key, the KeyRouter asks the
/// focused widget and then its ancestors, until one of them answers other than KeyClaim::Usual. A
/// claim only routes the key; the widget handles it in keyPressEvent().
class KeyClaimant {
public:
    virtual ~KeyClaimant() = default;

    [[nodiscard]] virtual KeyClaim claimOf(const QKeyEvent &key,
                                           const KeyContext &context) const = 0;
};

/// Returns the Qt::Key of `key`, or 0 if a modifier is held. The keypad counts as no modifier.
[[nodiscard]] inline int plainKeyOf(const QKeyEvent &key)
{
    return (key.modifiers() & ~Qt::KeypadModifier) == Qt::NoModifier ? key.key() : 0;
}

[[nodiscard]] inline bool isLeftOrRight(int key)
{
    return key == Qt::Key_Left || key == Qt::Key_Right;
}

[[nodiscard]] inline bool isUpOrDown(int key)
{
    return key == Qt::Key_Up || key == Qt::Key_Down;
}

[[nodiscard]] inline bool isArrowKey(int key)
{
    return isLeftOrRight(key) || isUpOrDown(key);
}

[[nodiscard]] inline bool isEnterKey(int key)
{
    return key == Qt::Key_Return || key == Qt::Key_Enter;
}

/// True if the key produces a printable character, and no modifier is held except Shift or AltGr.
/// AltGr arrives as Ctrl+Alt on Windows, and as Alt on macOS.
[[nodiscard]] inline bool producesCharacter(const QKeyEvent &key)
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

} // namespace flotilla
