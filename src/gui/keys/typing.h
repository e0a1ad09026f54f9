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
/// on, the text of input methods, pasted lines, and earlier commands.
class Typing : public QObject {
public:
    /// The field's child.
    Typing(QLineEdit *field, KeyRouter *keys);

    [[nodiscard]] const QLineEdit *lineEdit() const { return m_field; }
    /// Returns the commands in the field: its text, or each of the lines that were pasted.
    [[nodiscard]] QStringList commands() const;

    /// Handles a character, Paste, Up, Down, Backspace or Enter.
    void handleKey(const QKeyEvent &key);
    /// Empties the field. sent: the commands that Up is to recall.
    void finish(const QStringList &sent);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    // These return true if the widget with the focus is not to get the event.
    bool handleInputMethodEvent(QInputMethodEvent &input);
    bool answerInputMethodQuery(QInputMethodQueryEvent &query, const QWidget &focus);

    /// True if text for this object is for the field.
    [[nodiscard]] bool receivesTextForField(const QObject *receiver) const;
    /// Gives the field the focus, and inserts a text.
    void insertText(const QString &text);
    /// Shows the ends of lines that have come into the field, however they came.
    void showLineBreaksAsSymbols();
    void moveInCommandHistory(int offset);
    void setTouchInUse(bool isInUse);

    QLineEdit *m_field;
    const KeyRouter *m_keyRouter;
    QStringList m_commandHistory{
        QString()};               ///< the unsent text, and then the commands from the latest back
    qsizetype m_historyIndex = 0; ///< the one in the field
    bool m_hasMultipleLines = false; ///< the unsent text has several
    bool m_isComposing = false;      ///< the field shows an input method's text, without the focus
    bool m_isTouchInUse = false;     ///< a finger was used since the last key
};

} // namespace flotilla
