#pragma once

#include <QKeySequence>
#include <QStringList>

class QKeyEvent;

namespace flotilla {

/// The systems differ in their usual keys, and in what is printed on them.
enum class Keyboard { Linux, Windows, Mac };

/// Returns that of this system, unless another was set.
[[nodiscard]] Keyboard keyboard();
/// For a page in a browser, which can run on any system. To be called before the window is made.
void setKeyboard(Keyboard kind);

/// Returns the caps to press: "Ctrl" and "Z", or "⌘" and "Z". Empty for an empty sequence.
[[nodiscard]] QStringList keyCaps(const QKeySequence &keys);
/// Returns "Ctrl+Z" or "⌘Z". A key that a MacBook lacks is named by its substitute, such as "fn ↓".
[[nodiscard]] QString keyText(const QKeySequence &keys);

/// True for the keys that open a context menu.
[[nodiscard]] bool isMenuKey(const QKeyEvent &event);

} // namespace flotilla
