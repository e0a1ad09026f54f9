#include "gui/widgets/shortcut_button.h"

#include "gui/base/keyboard.h"
#include "gui/widgets/reader_name.h"

#include <QAction>
#include <QLabel>

namespace flotilla {

ShortcutButton::ShortcutButton(const QString &text, QAction *action, QWidget *parent)
    : QPushButton(text, parent), m_action(action), m_shortcutLabel(new QLabel(this))
{
    m_shortcutLabel->setObjectName(QStringLiteral("buttonKey"));
    m_shortcutLabel->setTextFormat(Qt::PlainText);
    m_shortcutLabel->setAttribute(Qt::WA_TransparentForMouseEvents);
    connect(this, &QPushButton::clicked, action, &QAction::trigger);
    connect(action, &QAction::changed, this, &ShortcutButton::updateShortcutLabel);
    updateShortcutLabel();
}

void ShortcutButton::updateShortcutLabel()
{
    const QString key = isTouchInUse() ? QString() : keyText(m_action->shortcut());
    setReaderName(this, key.isEmpty() ? text() : QStringLiteral("%1 (%2)").arg(text(), key));
    setToolTip(m_action->toolTip());
    m_shortcutLabel->setVisible(!key.isEmpty());
    if (m_shortcutLabel->text() == key)
        return;
    m_shortcutLabel->setText(key);
    updateGeometry();
}

QSize ShortcutButton::sizeHint() const
{
    QSize size = QPushButton::sizeHint();
    if (!m_shortcutLabel->isHidden())
        size.rwidth() += m_shortcutLabel->sizeHint().width() + fontMetrics().height() / 2;
    return size;
}

void ShortcutButton::resizeEvent(QResizeEvent *event)
{
    QPushButton::resizeEvent(event);
    const QSize size = m_shortcutLabel->sizeHint();
    const int margin = (height() - size.height()) / 2;
    m_shortcutLabel->setGeometry(QRect(QPoint(width() - size.width() - margin, margin), size));
}

} // namespace flotilla
