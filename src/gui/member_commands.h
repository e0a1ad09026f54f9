#pragma once

#include "gui/commands.h"
#include "gui/selection.h"
#include "session/session_link.h"

#include <QObject>

#include <set>
#include <string>

namespace flotilla {

/// The commands that change who leads the cluster and who belongs to it. Members change through the log, so a new
/// server waits for a leader.
class MemberCommands : public QObject {
    Q_OBJECT

public:
    MemberCommands(SessionLink *session, Commands *commands, Selection *selection, QObject *parent);

    /// Makes a server of the shown run a voter, and restarts it first if it is down.
    void addToCluster(NodeId id);

Q_SIGNALS:
    /// Emitted before the run has begun: a new run is to have so many servers more.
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
    /// Returns the server that takes over: the selected one; if that leads, the one with the longest log.
    [[nodiscard]] const ServerView *leadershipTransferTarget() const;
    /// Returns the selected member, or the last voter that does not lead.
    [[nodiscard]] const ServerView *serverToRemove() const;
    /// Returns the leader that can change the members, or nullptr.
    [[nodiscard]] const ServerView *leader() const;

    SessionLink *m_session;
    Commands *m_commands;
    Selection *m_selection;
    std::set<std::string>
        m_requestedServerNames; ///< The names of the servers that were requested for this run.
};

} // namespace flotilla
