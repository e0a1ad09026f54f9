#pragma once

#include "model/setup.h"
#include "model/situation.h"
#include "sim/pure_engine.h"
#include "sim/situation/undo_term.h"

#include <functional>
#include <string>
#include <vector>

namespace flotilla::situation {

/// Drives the reference simulation through a run that a search has found, using ordinary actions
/// such as timeouts, crashes and dropped messages. It records each action as a line of a lesson.
///
/// The functions for elections and replication drop the messages that they neither deliver nor
/// hold. A held message stays in flight until a later call delivers or drops it, or crashes its
/// receiver.
class Director {
public:
    /// Starts a run from `setup`, whose options must come from search::optionsDrivenOnlyByMoves().
    explicit Director(const RunSetup &setup);

    [[nodiscard]] const ServerView &operator[](NodeId id) const { return m_engine.server(id); }
    [[nodiscard]] std::uint32_t termOf(NodeId id) const;
    [[nodiscard]] bool leads(NodeId id) const;
    [[nodiscard]] const std::vector<ServerView> &servers() const { return m_engine.servers(); }
    [[nodiscard]] const std::string &lessonLines() const { return m_lessonLines; }

    /// Appends `line` to the lesson, without executing it.
    void addLine(const std::string &line) { m_lessonLines += line + '\n'; }
    /// Starts a new page of the lesson, which shows `text`.
    void startPage(const std::string &text);
    void perform(const Action &action);
    void reboot(NodeId server);

    /// Specifies which messages of an election are delivered.
    struct ElectionMessageRouting {
        NodeSet requestRecipients = {}; ///< These servers get the RequestVote at once.
        /// The RequestVote to these servers is held for deliverHeldRequest(), unless they are also
        /// in `requestRecipients`.
        NodeSet heldRequestRecipients = {};
        NodeSet heartbeatRecipients = {}; ///< These servers get the winner's first heartbeat.
        bool deliversReplies = false;
    };
    /// Lets `candidate` time out until it reaches `term`, then routes the election's messages as
    /// `routing` specifies. If `candidate` leads an earlier term, it steps down first.
    void startElection(NodeId candidate, std::uint32_t term, const ElectionMessageRouting &routing);
    /// Makes `leader` send heartbeats, and holds them for deliverHeldRequest().
    void holdHeartbeats(NodeId leader);
    /// Delivers the held messages from `from` to `to`. The reply arrives if `deliversReply` is
    /// true.
    void deliverHeldRequest(NodeId from, NodeId to, bool deliversReply);
    /// Makes `leader` step down: its heartbeat reaches the server `by`, which must be in a higher
    /// term, and the reply comes back.
    void depose(NodeId leader, NodeId by);

    /// How the followers' successful AppendEntries replies are routed.
    enum class AckHandling { Dropped, Delivered, Held };
    /// Makes `leader` send AppendEntries until each follower has the leader's log up to the
    /// follower's index in `upTo`. Index 0 means that the follower gets no message. A follower that
    /// already has these entries may still get a message, but its log stays unchanged. Stops early
    /// if the leader steps down.
    void replicate(NodeId leader, PerServer<std::uint32_t> upTo, AckHandling acks);
    /// Delivers to `leader` the held replies that acknowledge exactly `index`.
    void deliverHeldAcks(NodeId leader, std::uint32_t index);
    void dropHeldMessages();

private:
    using MessageFilter = std::function<bool(const Message &)>;

    /// Routes the messages in flight that are not held yet. Delivers those that `shouldDeliver`
    /// selects. Of the others, it holds those that `shouldHold` selects, and drops the rest.
    void routeNewMessages(const MessageFilter &shouldDeliver, const MessageFilter &shouldHold = {});
    void deliverMatching(const MessageFilter &wanted);
    void stepDown(NodeId leader);
    void runOneMessageDelay();
    /// Returns a selector for exactly the `wanted` messages. It names their senders and receivers.
    /// If that would match other messages in flight too, it names the message ids instead.
    [[nodiscard]] Match selectorFor(const std::vector<MessageView> &wanted) const;

    PureEngine m_engine;
    std::string m_lessonLines;
    std::vector<std::uint32_t> m_heldMessageIds;
};

} // namespace flotilla::situation
