#pragma once

#include "gui/input/commands.h"

#include <QObject>

#include <optional>

class QMainWindow;

namespace flotilla {

class Appearance;
class SidePanel;
class TalkRemote;

/// The presentation mode, for showing the cluster to an audience: large fonts, full screen, no menu
/// bar, and support for a presenter remote.
///
/// Page Down advances through the open lesson, the pages of a talk, or else the steps of the run.
/// Page Up goes back. When the presentation ends, the previous font size, choice of panel and
/// full-screen state are restored.
class Presentation : public QObject {
    Q_OBJECT

public:
    /// `window` becomes the parent.
    Presentation(Commands *commands, Appearance *appearance, SidePanel *side, TalkRemote *talk,
                 QMainWindow *window);

    void end();

Q_SIGNALS:
    /// Emitted when the presentation begins or ends.
    void activeChanged(bool isOn);

private:
    void begin();
    void fitFontToScreen();
    void handleRemoteKey(int key);

    Commands *m_commands;
    Appearance *m_appearance;
    QMainWindow *m_window;
    SidePanel *m_sidePanel;
    TalkRemote *m_talk;
    /// The panel that was chosen before the presentation; empty if the user had chosen to hide the
    /// side panel.
    std::optional<CommandId> m_previousPanel;
    int m_usualFontPercent = 100; ///< The font size before the presentation.
    /// True if another panel covered an open lesson before the presentation.
    bool m_wasLessonHidden = false;
    bool m_wasFullScreen = false;
    bool m_isActive = false;
};

} // namespace flotilla
