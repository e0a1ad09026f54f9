#pragma once

#include "gui/commands.h"
#include "session/snapshot.h"

#include <QObject>
#include <QStringList>

namespace flotilla {

class Selection;
class TimeCursor;
struct Theme;

/// The commands that let time pass and go back: over what was recorded, and behind its end on the
/// servers.
class TimeCommands : public QObject {
    Q_OBJECT

public:
    /// The cursor's child.
    TimeCommands(const Commands *commands, const Selection *selection, TimeCursor *cursor);

    /// What the window shows by now; which of them can be carried out follows from it.
    void show(const Snapshot &seen, const Theme &theme);
    /// All that the command to play can be called.
    [[nodiscard]] static QStringList playWords();

Q_SIGNALS:
    // Of the servers:
    void playRequested();
    void pauseRequested();
    void stepRequested();
    void runToRequested(const flotilla::StopCondition &goal);

private:
    void playPause();
    /// marks: of what is meant; none: whatever happens at the chosen server.
    void runTo(StopCondition::Kind kind, Marks marks);
    void backTo(Marks marks);
    [[nodiscard]] QAction &on(CommandId command) const { return *(*m_commands)[command]; }

    const Commands *m_commands;
    const Selection *m_selection;
    TimeCursor *m_cursor;
    bool m_isPlaying = false;
};

} // namespace flotilla
