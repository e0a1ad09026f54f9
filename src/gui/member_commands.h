#pragma once

#include "gui/commands.h"
#include "gui/selection.h"
#include "session/session_link.h"

#include <QObject>

#include <map>
#include <optional>
#include <string>

namespace flotilla {

/// The commands that change who leads the cluster and who belongs to it. Members change through the log, so a new
/// server waits for a leader.
class MemberCommands : public QObject {
    Q_OBJECT

public:
    MemberCommands(SessionLink *session, Commands *commands, Selection *selection, QObject *parent);

Q_SIGNALS:
    /// Emitted before the run has begun: a new run is to have so many servers more.
    void resizeRequested(int by);

private:
    /// The wish that a server becomes a voter as soon as a leader can do that. It outlasts an Undo,
    /// since Redo and other branches bring the server back.
    struct Join {
        bool isCreated = false; ///< for this; otherwise the run had the server before
        bool hasActed = false;  ///< it was created or restarted, so the change ends that click
        bool isOpen = true;
        std::optional<std::uint64_t> actsBefore = {}; ///< of the run, when a leader was asked
    };

    void reopenJoins(const Snapshot &next, bool isOtherRun);
    void update();
    void transfer();
    void add();
    void remove();
    void joinWaiting();
    /// endsClick: it is undone with the action before it.
    void changeVoters(NodeSet voters, bool endsClick);
    /// Returns nullptr if there is no run.
    [[nodiscard]] const ClusterView *view() const { return m_session->shown().view.get(); }
    [[nodiscard]] bool hasBegun() const;
    [[nodiscard]] const ServerView *chosen() const { return m_selection->serverIn(view()); }
    /// Returns the server that takes over: the selected one; if that leads, the one with the longest log.
    [[nodiscard]] const ServerView *successor() const;
    /// Returns the selected member, or the last voter that does not lead.
    [[nodiscard]] const ServerView *leaving() const;
    /// Returns the leader that can change the members, or nullptr.
    [[nodiscard]] const ServerView *leader() const;

    SessionLink *m_session;
    Commands *m_commands;
    Selection *m_selection;
    std::map<std::string, Join> m_joins; ///< by the server's name
};

} // namespace flotilla
