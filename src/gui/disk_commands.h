#pragma once

#include "gui/commands.h"
#include "gui/selection.h"
#include "session/session_link.h"

#include <QObject>

namespace flotilla {

/// The commands that slow down a server's disk, cut its power, and damage its file.
class DiskCommands : public QObject {
    Q_OBJECT

public:
    DiskCommands(SessionLink *session, Commands *commands, Selection *selection, QObject *parent);

private:
    void updateCommands();
    void openDelayDialog();
    void setDiskDelay(const ServerView &server, Duration delay, bool blocks);
    /// Crashes the selected server first if it is up.
    void damageFile(act::Damage::How how);
    /// Returns the longest election timeout of all servers.
    [[nodiscard]] Duration longestElectionTimeout() const;
    [[nodiscard]] const ServerView *selectedServer() const;
    /// Returns the selected entry if the server's file has it, or else the file's last one; 0 if it has none.
    [[nodiscard]] Index entryToDamage() const;

    SessionLink *m_session;
    Commands *m_commands;
    Selection *m_selection;
};

} // namespace flotilla
