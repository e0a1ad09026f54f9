#pragma once

#include "gui/base/selection.h"
#include "gui/input/commands.h"
#include "session/session_link.h"

#include <QObject>

#include <set>
#include <string>

namespace flotilla {

/// Implements the commands that transfer leadership and that add or remove servers. Membership
/// changes go through the log, so a new server can join only when there is a leader.
class MemberCommands : public QObject {
    Q_OBJECT

public:
    MemberCommands(SessionLink *session, Commands *commands, Selection *selection, QObject *parent);

    /// Requests that the server `id` of the shown run becomes a voter. If the server is down, its
    /// restart is requested first. For a server that is up, nothing happens while the window shows
    /// a past time without a leader.
    void addToCluster(NodeId id);

Q_SIGNALS:
    /// Emitted by the commands that add or remove a server, if the run has not begun yet. Requests
    /// a new run with `serverCountChange` more servers (1 or -1).
    void resizeRequested(int serverCountChange);

private:
    void updateCommands();
    void transferLeadership();
    void addServer();
    void removeServer();
    void requestChangeAtLeader(const MemberChange &change);
    /// Returns the cluster state that is shown, or nullptr while none is shown.
    [[nodiscard]] const ClusterView *view() const { return m_session->shown().view.get(); }
    [[nodiscard]] bool hasRunBegun() const;
    [[nodiscard]] const ServerView *selectedServer() const { return m_selection->serverIn(view()); }
    /// Returns the server that should become leader. Normally that is the selected server, or
    /// nullptr if none is selected. If the leader itself is selected, the other voters that are up
    /// are compared, and the longest log wins. If there is no such voter, the leader is returned.
    [[nodiscard]] const ServerView *leadershipTransferTarget() const;
    /// Returns the selected member, or else the last voter that is not the leader. Returns nullptr
    /// if there is no such server, or if leader() is null.
    [[nodiscard]] const ServerView *serverToRemove() const;
    /// Returns the leader at the shown time, or nullptr if there is none or the run has not begun.
    [[nodiscard]] const ServerView *leader() const;

    SessionLink *m_session;
    Commands *m_commands;
    Selection *m_selection;
    /// The names of the new servers that addServer() has requested in this run. A name is kept here
    /// so that it is not used twice before its server appears in the view.
    std::set<std::string> m_requestedServerNames;
};

} // namespace flotilla
