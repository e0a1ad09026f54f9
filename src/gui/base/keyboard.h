#pragma once

#include <QKeySequence>
#include <QStringList>

class QKeyEvent;

namespace flotilla {

/// The platform's keyboard, which determines the default shortcuts and the labels of the keys.
enum class Keyboard { Linux, Windows, Mac };

/// Returns the keyboard of the platform that the program was built for, unless setKeyboard() has
/// overridden it.
[[nodiscard]] Keyboard keyboard();
/// Overrides the keyboard. The browser build needs this, because it can run on any platform. Call
/// it before the window is created.
void setKeyboard(Keyboard kind);

/// True if the user points with a finger. Hints should then name neither keys nor mouse buttons.
[[nodiscard]] bool isTouchInUse();
/// Sets the value of isTouchInUse(). Call this on each touch or mouse press, and at startup if the
/// device has no mouse.
void setTouchInUse(bool isInUse);

/// Returns the labels of the keys in the first combination of `keys`, such as "Ctrl" and "Z", or
/// "⌘" and "Z". Returns an empty list for an empty sequence.
[[nodiscard]] QStringList keyCaps(const QKeySequence &keys);
/// Returns a shortcut as text, such as "Ctrl+Z" or "⌘Z". On a Mac, Page Down and similar keys are
/// named as they are pressed on a MacBook, such as "fn ↓".
[[nodiscard]] QString keyText(const QKeySequence &keys);

/// True for the keys that open a context menu.
[[nodiscard]] bool isMenuKey(const QKeyEvent &event);

} // namespace flotilla
