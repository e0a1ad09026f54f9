#pragma once

#include <QPushButton>

class QAction;
class QLabel;

namespace flotilla {

/// A button that triggers an action and shows the action's keyboard shortcut.
class ShortcutButton : public QPushButton {
    Q_OBJECT

public:
    ShortcutButton(const QString &text, QAction *action, QWidget *parent);

    [[nodiscard]] QSize sizeHint() const override;
    [[nodiscard]] QSize minimumSizeHint() const override { return sizeHint(); }

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    void updateShortcutLabel();

    QAction *m_action;
    QLabel *m_shortcutLabel;
};

} // namespace flotilla
