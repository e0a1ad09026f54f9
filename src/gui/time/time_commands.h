#pragma once

#include "gui/input/commands.h"
#include "picture/theme.h"
#include "session/session_link.h"

#include <QObject>
#include <QStringList>

namespace flotilla {

class Selection;
class TimeCursor;

/// The commands that let time pass and go back: over what was recorded, and behind its end on the
/// servers.
class TimeCommands : public QObject {
    Q_OBJECT

public:
    /// The cursor's child.
    TimeCommands(SessionLink *session, const Commands *commands, const Selection *selection,
                 TimeCursor *cursor);

    void setTheme(const Theme &theme);
    /// All that the command to play can be called.
    [[nodiscard]] static QStringList playWords();

private:
    void update();
    void followRunAhead(const Snapshot &live, const Snapshot &before);
    void playPause();
    /// marks: of what is meant; none: whatever happens at the chosen server.
    void runTo(StopCondition::Kind kind, Marks marks);
    void backTo(Marks marks);
    [[nodiscard]] QAction &on(CommandId command) const { return *(*m_commands)[command]; }

    SessionLink *m_session;
    const Commands *m_commands;
    const Selection *m_selection;
    TimeCursor *m_cursor;
    Theme m_theme;
};

} // namespace flotilla
