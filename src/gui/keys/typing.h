#pragma once

#include <QObject>

class QInputMethodEvent;
class QInputMethodQueryEvent;
class QKeyEvent;
class QLineEdit;

namespace flotilla {

/// Sends typed text to a field, unless the widget with the focus has a use for letters. The keys
/// of commands, such as Space, begin no text. Once the field has the focus, it gets every character.
class Typing : public QObject {
public:
    /// The field's child.
    explicit Typing(QLineEdit *field);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    // These return true if the widget with the focus is not to get the event.
    bool takeKey(QKeyEvent &key);
    bool takeComposed(QInputMethodEvent &input);
    bool answer(QInputMethodQueryEvent &query, const QWidget &focus);

    /// True if text for this object is for the field.
    [[nodiscard]] bool standsIn(const QObject *receiver) const;
    void setTouched(bool isTouched);

    QLineEdit *m_field;
    bool m_isComposing = false; ///< the field shows an input method's text, without the focus
    bool m_isTouched = false;   ///< a finger was used since the last key
};

} // namespace flotilla
