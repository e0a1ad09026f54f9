#pragma once

#include "gui/commands.h"

#include <QObject>

#include <optional>

class QMainWindow;

namespace flotilla {

class Appearance;
class SidePanel;

/// Shows the cluster to a class: large type, full screen, no menus, and the keys of a presenter's remote.
///
/// Page Down goes on by one step or page, and Page Up goes back. Whatever was open before comes back at
/// the end.
class Presentation : public QObject {
    Q_OBJECT

public:
    /// The window's child.
    Presentation(Commands *commands, Appearance *appearance, SidePanel *side, QMainWindow *window);

    void end();

Q_SIGNALS:
    /// Emitted when it has begun or ended.
    void activeChanged(bool isOn);

private:
    void begin();
    void handleRemoteKey(int key);

    Commands *m_commands;
    Appearance *m_appearance;
    QMainWindow *m_window;
    SidePanel *m_sidePanel;
    std::optional<CommandId> m_previousPanel; ///< that was chosen before
    bool m_wasFullScreen = false;
    bool m_isActive = false;
};

} // namespace flotilla
