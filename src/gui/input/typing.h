#pragma once

#include <QObject>
#include <QStringList>

class QInputMethodEvent;
class QInputMethodQueryEvent;
class QKeyEvent;
class QLineEdit;

namespace flotilla {

class KeyRouter;

/// Feeds input to the command field, where the user types client commands, even while another
/// widget has the focus. It handles the keys that the KeyRouter forwards, text from input methods,
/// pasted lines, and the history of sent commands.
class Typing : public QObject {
public:
    /// `field` becomes the parent.
    Typing(QLineEdit *field, KeyRouter *keys);

    [[nodiscard]] const QLineEdit *lineEdit() const { return m_field; }
    /// Returns the commands in the field: one per non-blank line if several lines were pasted, or
    /// else the whole text as one command. Returns an empty list if the field is empty.
    [[nodiscard]] QStringList commands() const;

    /// Adds to the field's text the word that an input method is still composing, if there is one.
    void commitComposedWord();
    /// Handles a character, Paste, Up, Down, Backspace or Enter.
    void handleKey(const QKeyEvent &key);
    /// Clears the field, and adds the commands in `sent` to the history that the Up key recalls. A
    /// command that repeats the previous one is not added again. When the history is full, the
    /// oldest commands are dropped.
    void finish(const QStringList &sent);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    // These two return true if they consumed the event, so that the focused widget must not get it.
    bool handleInputMethodEvent(QInputMethodEvent &input);
    bool answerInputMethodQuery(QInputMethodQueryEvent &query, const QWidget &focus);

    /// True if `receiver` is the focused widget, and text typed there should go to the command
    /// field. In a spin box, that depends on the `text`.
    [[nodiscard]] bool receivesTextForField(const QObject *receiver,
                                            const QString &text = {}) const;
    /// Gives the field the focus, and inserts `text`.
    void insertText(const QString &text);
    /// Joins the lines that the user has pasted or dropped into the field with a visible "↵", and
    /// removes blank lines. If several lines remain, a tooltip explains that Return sends them in
    /// order.
    void showLineBreaksAsSymbols();
    void moveInCommandHistory(int offset);
    void noteTouch(bool isInUse);

    QLineEdit *m_field;
    const KeyRouter *m_keyRouter;
    /// Index 0 keeps the unsent text while the field shows an earlier command. The sent commands
    /// follow, newest first.
    QStringList m_commandHistory{QString()};
    /// The index of the item in m_commandHistory that the field shows.
    qsizetype m_historyIndex = 0;
    bool m_hasMultipleLines = false; ///< True if several lines were pasted since finish().
    QString m_composedWord; ///< The input method's unfinished text that the field shows, or "".
    /// True while the field shows an input method's unfinished text without having the focus.
    bool m_isComposing = false;
    /// True while the user works with the touch screen. A key press or a touch event from a
    /// touchpad resets it.
    bool m_isTouchInUse = false;
};

} // namespace flotilla
