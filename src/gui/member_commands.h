#pragma once

#include "gui/commands.h"
#include "gui/selection.h"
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

    /// Makes a server of the shown run a voter, and restarts it first if it is down.
    void addToCluster(NodeId id);

Q_SIGNALS:
    /// Emitted instead of a membership change if the run has not begun yet. Requests a new run with
    /// `serverCountChange` more servers (1 or -1).
    void resizeRequested(int serverCountChange);

private:
    void updateCommands();
    void transferLeadership();
    void addServer();
    void removeServer();
    void requestChangeAtLeader(const MemberChange &change);
    /// Returns nullptr if there is no run.
    [[nodiscard]] const ClusterView *view() const { return m_session->shown().view.get(); }
    [[nodiscard]] bool hasRunBegun() const;
    [[nodiscard]] const ServerView *selectedServer() const { return m_selection->serverIn(view()); }
    /// Returns the server that should become leader: the selected server, or nullptr without one.
    /// If the leader itself is selected, returns the other running voter with the longest log, or
    /// the leader if there is no such voter.
    [[nodiscard]] const ServerView *leadershipTransferTarget() const;
    /// Returns the selected member, or else the last voter that is not the leader. Returns nullptr
    /// if there is no such server or no leader.
    [[nodiscard]] const ServerView *serverToRemove() const;
    /// Returns the current leader, or nullptr if there is no leader or the run has not begun.
    [[nodiscard]] const ServerView *leader() const;

    SessionLink *m_session;
    Commands *m_commands;
    Selection *m_selection;
    /// The names of the servers that were requested for this run. The view may not have them yet.
    std::set<std::string> m_requestedServerNames;
};

} // namespace flotilla
