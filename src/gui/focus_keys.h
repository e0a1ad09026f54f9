#pragma once

#include <QObject>
#include <QPointer>

class QKeyEvent;
class QWidget;

namespace flotilla {

/// True for a printable character; also with AltGr, which is Ctrl and Alt on Windows and Alt on macOS.
[[nodiscard]] bool writesCharacter(const QKeyEvent &key);
/// True for a field that takes characters; false for nullptr.
[[nodiscard]] bool isTypedIn(const QWidget *widget);

/// Commands have keys without Ctrl; some of them also write, move in a list or press a button. The
/// widget with the focus comes first: a field takes every character, with AltGr too. Home and End, the
/// page keys and the arrows move where there is something to move in. Space presses the button that was
/// gone to by keyboard (a click leaves Space to the clock).
class FocusKeys : public QObject {
    Q_OBJECT

public:
    /// For all that stands in this window.
    explicit FocusKeys(QWidget *window);

    /// True if a key has been pressed since the last click. The keys that move time do not count,
    /// since they go along with a mouse.
    [[nodiscard]] bool isKeyboardInUse() const { return m_isKeyboardInUse; }

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    [[nodiscard]] bool isFor(const QWidget *widget, const QKeyEvent &key) const;

    QPointer<QWidget> m_byKeyboard; ///< was given the focus by a key
    bool m_isKeyboardInUse = false;
};

} // namespace flotilla
