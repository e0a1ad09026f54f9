#include "gui/widgets/count_box.h"

#include <QLineEdit>

namespace flotilla {

void CountBox::stepBy(int steps)
{
    m_isStepped = true;
    QSpinBox::stepBy(steps);
}

/// Takes the word's first letter if the user has selected the value. The arrows select it too, but
/// a letter after them begins a client's command.
KeyClaim CountBox::claimOf(const QKeyEvent &key, const KeyContext & /*context*/) const
{
    return !m_isStepped && lineEdit()->hasSelectedText() && producesCharacter(key)
                   && specialValueText().startsWith(key.text(), Qt::CaseInsensitive)
               ? KeyClaim::Take
               : KeyClaim::Usual;
}

QValidator::State CountBox::validate(QString &text, int &position) const
{
    const QString typed = withoutSuffix(text);
    if (typed.isEmpty() || !specialValueText().startsWith(typed, Qt::CaseInsensitive))
        return QSpinBox::validate(text, position);
    return typed.size() == specialValueText().size() ? QValidator::Acceptable
                                                     : QValidator::Intermediate;
}

int CountBox::valueFromText(const QString &text) const
{
    return withoutSuffix(text).compare(specialValueText(), Qt::CaseInsensitive) == 0
               ? minimum()
               : QSpinBox::valueFromText(text);
}

void CountBox::focusInEvent(QFocusEvent *event)
{
    m_isStepped = false;
    QSpinBox::focusInEvent(event);
}

QString CountBox::withoutSuffix(const QString &text) const
{
    return text.endsWith(suffix()) ? text.chopped(suffix().size()) : text;
}

} // namespace flotilla
