#pragma once

#include <QObject>
#include <QPointer>

class QAction;
class QKeyEvent;
class QKeySequence;
class QWidget;

namespace flotilla {

class Typing;

/// True for a field that takes characters; false for nullptr.
[[nodiscard]] bool isTypedIn(const QWidget *widget);

/// Decides who gets a key in a window: the widget with the focus, a command, the field for commands
/// or the presentation. It also keeps the wheel from changing a setting that it passes over.
class KeyRouter : public QObject {
    Q_OBJECT

public:
    /// The window's child.
    explicit KeyRouter(QWidget *window);

    void setCommandField(Typing *field) { m_commandField = field; }
    /// While it is set, the keys of a presenter's remote come first.
    void setPresenting(bool isPresenting) { m_isPresenting = isPresenting; }

    /// True if text that is typed at this widget belongs in the field for commands.
    [[nodiscard]] bool forwardsTextToCommandField(const QWidget *focus) const;
    /// Returns the command that has this key, even if it is disabled; or nullptr.
    [[nodiscard]] QAction *commandForKey(const QKeySequence &key) const;
    /// True if a key has been pressed since the last click. The keys that move time do not count,
    /// since they go along with a mouse.
    [[nodiscard]] bool isKeyboardInUse() const { return m_isKeyboardInUse; }

Q_SIGNALS:
    /// Emitted after Enter or Esc in a number field. The stage is to get the focus.
    void numberLeft();
    /// Emitted for Page Down, Page Up, Right, Left and Esc in a presentation.
    void presenterKeyPressed(int key);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    enum class Route {
        Default,     ///< a command, unless the widget with the focus claims the key
        FocusWidget, ///< the widget with the focus, even if a command has the key
        Command,     ///< a command, even if that widget would claim the key
        CommandField,
        LeaveField,
        PresenterRemote,
    };

    [[nodiscard]] Route routeOf(const QKeyEvent &key, const QWidget *focus) const;
    [[nodiscard]] Route routeOfCharacter(const QKeyEvent &key, const QWidget *focus) const;
    [[nodiscard]] Route routeOfPlainKey(int key, const QWidget *focus) const;
    [[nodiscard]] Route routeOfWordDeletion(const QKeyEvent &key, const QWidget *focus) const;
    [[nodiscard]] bool isPresenterRemoteKey(int key, const QWidget *focus) const;
    [[nodiscard]] bool navigatesInWidget(int key, const QWidget *focus) const;
    [[nodiscard]] bool hasCommandField() const;
    [[nodiscard]] bool isCommandField(const QWidget *widget) const;

    // These return true if Qt is not to deliver the event.
    bool handleKeyEvent(QKeyEvent &key, QWidget *focus);
    bool routeKeyPress(Route route, QKeyEvent &key, QWidget *focus);
    void recordFocusChange(QWidget *focus, Qt::FocusReason reason);

    QWidget *m_window;
    Typing *m_commandField = nullptr;
    QPointer<QWidget> m_focusedByKeyboard; ///< was given the focus by a key
    bool m_hasTypedSinceFocus = false;     ///< in the widget with the focus
    bool m_isKeyboardInUse = false;
    bool m_isPresenting = false;
};

} // namespace flotilla
