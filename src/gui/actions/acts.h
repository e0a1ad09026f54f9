#pragma once

#include "gui/base/selection.h"
#include "gui/input/commands.h"
#include "session/session_link.h"

#include <QObject>

#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace flotilla {

class MemberCommands;

/// What the commands do to a run: turns each, with the selection, into actions, and offers only those
/// that can be done now.
class Acts : public QObject {
    Q_OBJECT

public:
    Acts(SessionLink *session, Commands *commands, Selection *selection, QObject *parent);

    /// What Enter on it does: a server crashes, restarts or resumes; a message arrives; a link is
    /// cut, or joined.
    void activate(const Hit &what);
    /// Rebuilds a server that is down from the leader, as soon as there is one.
    void rebuild(NodeId server);
    [[nodiscard]] MemberCommands &members() const { return *m_members; }
    /// Lets a leader append a command such as x=1 at once, without a client.
    void giveCommand(NodeId leader);

Q_SIGNALS:
    /// A new run is to have so many servers more.
    void resizeRequested(int by);
    /// Someone wants to type a command for that server.
    void submitHereRequested(flotilla::NodeId server);
    /// Emitted when a command has done more than its name and the headline say.
    void noticeRequested(const QString &text);

private:
    void showFrame(const Snapshot &snapshot);
    void connectCluster();
    void connectServer();
    void connectMessage();
    void connectLink();
    void update();
    void updateLink();

    [[nodiscard]] const ClusterView *view() const { return m_session->shown().view.get(); }
    [[nodiscard]] const ServerView *server() const { return m_selection->serverIn(view()); }
    [[nodiscard]] const MessageView *message() const;
    void crashRandom();
    void bringAllBack();
    void refuseSplitVote(const std::string &reason);
    void crashOrRestart(const ServerView &server);
    void crash(NodeId server);
    [[nodiscard]] std::string exampleCommand() const;
    [[nodiscard]] Action slowed(const LinkHit &link, bool slow) const;
    void act(const Action &action) { m_session->act(action); }
    [[nodiscard]] QAction &on(CommandId command) const { return *(*m_commands)[command]; }

    SessionLink *m_session;
    Commands *m_commands;
    Selection *m_selection;
    MemberCommands *m_members = nullptr;
    std::optional<NodeId> m_toRebuild; ///< waits for a leader
    std::uint64_t m_givenCommands = 0; ///< in this run
    std::pair<NodeId, Instant> m_lastGiven; ///< to whom, and when
};

} // namespace flotilla
