#pragma once

#include <QObject>
#include <QSet>

class QWidget;

namespace flotilla {

/// Detects when the user is making a choice, so that the run's time can be paused meanwhile. A
/// choice is in progress while a menu is open, or a widget with the property `holdsTime`, such as
/// the command search.
class UserChoiceWatcher : public QObject {
    Q_OBJECT

public:
    /// Creates a watcher for the widgets of `window`, as a child of `window`.
    explicit UserChoiceWatcher(QWidget *window);

Q_SIGNALS:
    /// Emitted when a menu or another choice widget opens or closes. `isChoosing` is true while at
    /// least one is open. After a close, the signal is deferred so that the chosen command is
    /// triggered first.
    void choosingChanged(bool isChoosing);

private:
    void handleWidgetShown(const QWidget *widget);
    void handleChoiceClosed(QObject *choice);

    QSet<const QObject *> m_openChoices;
};

} // namespace flotilla
