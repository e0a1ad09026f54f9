#pragma once

#include <QObject>
#include <QPointer>

class QMainWindow;

namespace flotilla {

class Appearance;
class Commands;
class PreferencesDialog;

/// The commands that choose how the program looks: its theme, the colours of the terms, the size of type.
class LookCommands : public QObject {
    Q_OBJECT

public:
    LookCommands(Commands *commands, Appearance *appearance, QMainWindow *window);

protected:
    /// Follows the window's state and the system's theme.
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    /// Which are ticked, and which can go no further.
    void showChoice();
    void showPreferences();

    Commands *m_commands;
    Appearance *m_appearance;
    QMainWindow *m_window;
    QPointer<PreferencesDialog> m_preferences; ///< while it is open
};

} // namespace flotilla
