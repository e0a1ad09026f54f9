#pragma once

#include <QObject>
#include <QStringList>

class QInputMethodEvent;
class QInputMethodQueryEvent;
class QKeyEvent;
class QLineEdit;

namespace flotilla {

class KeyRouter;

/// Writes into the field for commands, wherever the focus is: the keys that the KeyRouter passes
/// on, the text of input methods, a pasted line, and earlier commands.
class Typing : public QObject {
public:
    /// The field's child.
    Typing(QLineEdit *field, KeyRouter *keys);

    [[nodiscard]] const QLineEdit *edit() const { return m_field; }
    /// True if the clipboard has one line that is no link.
    [[nodiscard]] static bool canPaste();

    /// Handles a character, Paste, Up, Down, Backspace or Enter.
    void take(const QKeyEvent &key);
    /// Empties the field. sent: a command that Up is to recall, or "".
    void finish(const QString &sent);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    // These return true if the widget with the focus is not to get the event.
    bool takeComposed(QInputMethodEvent &input);
    bool answer(QInputMethodQueryEvent &query, const QWidget &focus);

    /// True if text for this object is for the field.
    [[nodiscard]] bool standsIn(const QObject *receiver) const;
    /// Gives the field the focus, and inserts a text.
    void write(const QString &text);
    void recall(int by);
    void setTouched(bool isTouched);

    QLineEdit *m_field;
    const KeyRouter *m_keys;
    QStringList m_lines{QString()}; ///< the unsent text, and then the commands from the latest back
    qsizetype m_line = 0;           ///< the one in the field
    bool m_isComposing = false;     ///< the field shows an input method's text, without the focus
    bool m_isTouched = false;       ///< a finger was used since the last key
};

} // namespace flotilla
