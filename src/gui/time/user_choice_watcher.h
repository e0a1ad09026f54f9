#pragma once

#include <QObject>
#include <QSet>

class QWidget;

namespace flotilla {

/// Knows whether the user is choosing: in a menu, in the command search, a partition, or in a dialog
/// with the property holdsTime.
class UserChoiceWatcher : public QObject {
    Q_OBJECT

public:
    /// The window's child.
    explicit UserChoiceWatcher(QWidget *window);

Q_SIGNALS:
    /// Emitted when a choice begins, and after the command that ends it.
    void choosingChanged(bool isChoosing);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void handleChoiceClosed(QObject *choice);

    QSet<const QObject *> m_openChoices;
};

} // namespace flotilla
