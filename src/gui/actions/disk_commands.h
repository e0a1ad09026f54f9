#pragma once

#include "gui/base/selection.h"
#include "gui/input/commands.h"
#include "session/session_link.h"

#include <QObject>

namespace flotilla {

/// Implements the commands that slow down a server's disk, cut its power, or damage its file.
class DiskCommands : public QObject {
    Q_OBJECT

public:
    DiskCommands(SessionLink *session, Commands *commands, Selection *selection, QObject *parent);

private:
    void updateCommands();
    void openDelayDialog();
    void setDiskDelay(const ServerView &server, Duration delay, bool blocks);
    /// Damages the selected server's file. If the server is up, it is crashed first.
    void damageFile(act::Damage::How how);
    /// Returns the longest election timeout of all servers.
    [[nodiscard]] Duration longestElectionTimeout() const;
    [[nodiscard]] const ServerView *selectedServer() const;
    /// Returns the index of the entry to damage in the selected server's file. That is the selected
    /// entry if it is saved and comes after the server's snapshot, and otherwise the file's last
    /// entry. Returns 0 if the file has no entries after that snapshot.
    [[nodiscard]] Index entryToDamage() const;

    SessionLink *m_session;
    Commands *m_commands;
    Selection *m_selection;
};

} // namespace flotilla
