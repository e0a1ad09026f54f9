#pragma once

#include "gui/base/key_claims.h"

#include <QDeadlineTimer>
#include <QObject>
#include <QPointer>

#include <optional>

class QAction;
class QKeySequence;
class QWidget;

namespace flotilla {

class Typing;

/// True if `widget` is an editable line edit, an editable combo box or a spin box. False for
/// nullptr.
[[nodiscard]] bool isTypedIn(const QWidget *widget);

/// Decides where each key press in a window goes: to the focused widget, a command's shortcut, the
/// command field (where the user types client commands) or the presentation. It has the rules for
/// Qt's own widgets. Flotilla's widgets state theirs as a KeyClaimant.
///
/// It also stops the mouse wheel from changing a combo box or an unfocused spin box while the user
/// scrolls past it.
class KeyRouter : public QObject {
    Q_OBJECT

public:
    /// `window` becomes the parent.
    explicit KeyRouter(QWidget *window);

    void setCommandField(Typing *field) { m_commandField = field; }
    /// Sets whether a presentation is running. See presenterKeyPressed() for its keys.
    void setPresenting(bool isPresenting) { m_isPresenting = isPresenting; }
    /// Treats the focused widget from now on as if it had got the focus from the mouse.
    void endFocusByKeyboard() { m_focusedByKeyboard = nullptr; }

    /// True if text that is typed while `focus` has the focus should go to the command field.
    [[nodiscard]] bool forwardsTextToCommandField(const QWidget *focus) const;
    /// True if `focus` is a spin box, but `text` is meant for the command field. That is so if the
    /// text begins with a letter, and the user is not editing the spin box.
    [[nodiscard]] bool beginsMessageInNumberField(const QString &text, const QWidget *focus) const;
    /// Returns the command whose shortcut is `key`, even if it is disabled. Returns nullptr if no
    /// command has that shortcut.
    [[nodiscard]] QAction *commandForKey(const QKeySequence &key) const;
    /// True if a key has been pressed since the last click. Some keys, such as Shift, Space and
    /// Page Down, do not count, because mouse users press them too.
    [[nodiscard]] bool isKeyboardInUse() const { return m_isKeyboardInUse; }

Q_SIGNALS:
    /// Emitted when the user leaves a spin box with Enter or Esc, or another field with a key that
    /// is claimed as KeyClaim::Leave. The receiver should give the focus to the stage.
    void numberLeft();
    /// Emitted in a presentation for a key of a presenter remote: Page Down, Page Up, Right, Left
    /// or Esc, without modifiers. The last three are not always reported. For example, the focused
    /// widget may need them, or the user may have made Right or Left a shortcut.
    void presenterKeyPressed(int key);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    enum class Route {
        Default,     ///< Qt's usual handling: a shortcut, unless the focused widget claims the key.
        FocusWidget, ///< The focused widget, even if the key is a shortcut.
        Command,     ///< A shortcut, even if the focused widget would claim the key.
        /// The command field, whichever widget has the focus.
        CommandField,
        /// Ends the input in the focused field; see numberLeft().
        LeaveField,
        /// The presentation, through presenterKeyPressed().
        PresenterRemote,
    };

    [[nodiscard]] Route routeOf(const QKeyEvent &key, const QWidget *focus) const;
    [[nodiscard]] KeyClaim claimOf(const QKeyEvent &key, const QWidget *focus) const;
    [[nodiscard]] Route routeByClaim(const QKeyEvent &key, const QWidget *focus) const;
    [[nodiscard]] Route routeOfUnclaimedKey(const QKeyEvent &key, const QWidget *focus) const;
    [[nodiscard]] Route routeOfCharacter(const QKeyEvent &key, const QWidget *focus) const;
    [[nodiscard]] Route routeOfPlainKey(int key, const QWidget *focus) const;
    [[nodiscard]] Route routeOfWordDeletion(const QKeyEvent &key, const QWidget *focus) const;
    [[nodiscard]] Route routeToTypedText(int key, const QWidget *focus) const;
    [[nodiscard]] static bool isPresenterRemoteKey(int key, Route usual, const QWidget *focus);
    [[nodiscard]] bool navigatesInWidget(int key, const QWidget *focus) const;
    [[nodiscard]] bool isUntouchedNumberField(const QWidget *widget) const;
    [[nodiscard]] bool hasCommandField() const;
    [[nodiscard]] bool isCommandField(const QWidget *widget) const;

    // These two return true if they consumed the event, so that Qt must not deliver it.
    bool handleKeyEvent(QKeyEvent &key, QWidget *focus);
    bool routeKeyPress(Route route, QKeyEvent &key, QWidget *focus);
    void recordFocusChange(QWidget *focus, Qt::FocusReason reason);
    void recordTypedNumber(const QString &text) { m_typedNumber = text; }

    QWidget *m_window;
    Typing *m_commandField = nullptr;
    /// The widget that last got the focus; null if it got the focus from the mouse, and after
    /// endFocusByKeyboard(). Focus changes caused by a popup or by activating the window do not
    /// count.
    QPointer<QWidget> m_focusedByKeyboard;
    /// The text of the focused spin box after the user's last edit; empty if there was none since
    /// it got the focus. QLineEdit::isModified() forgets an edit when the box adds its suffix.
    std::optional<QString> m_typedNumber;
    /// Runs for a short time after a deleting key was pressed in a line edit with text, and after
    /// each repeat of a held Backspace.
    QDeadlineTimer m_recentDeletion;
    bool m_isKeyboardInUse = false;
    bool m_isPresenting = false;
};

} // namespace flotilla
