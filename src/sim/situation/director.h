#pragma once

#include "model/setup.h"
#include "model/situation.h"
#include "sim/pure_engine.h"
#include "sim/situation/undo_term.h"

#include <functional>
#include <string>
#include <vector>

namespace flotilla::situation {

/// Makes the servers of the reference simulation do what a search has found, with timeouts, crashes
/// and dropped messages only. It writes every action down as a line of a lesson.
///
/// A message is dropped right after it is sent, unless a function says that it arrives.
class Director {
public:
    /// The options of the set-up have to be those of search::withMoveOptions().
    explicit Director(const RunSetup &setup);

    [[nodiscard]] const ServerView &operator[](NodeId id) const { return m_engine.server(id); }
    [[nodiscard]] std::uint32_t termOf(NodeId id) const;
    [[nodiscard]] bool leads(NodeId id) const;
    [[nodiscard]] const std::vector<ServerView> &servers() const { return m_engine.servers(); }
    [[nodiscard]] const std::string &lessonLines() const { return m_lessonLines; }

    /// Adds a line that changes nothing in the run.
    void addLine(const std::string &line) { m_lessonLines += line + '\n'; }
    /// Begins a page of the lesson.
    void startPage(const std::string &text);
    void perform(const Action &action);
    void reboot(NodeId server);

    /// The servers that get the messages of an election.
    struct ElectionMessageRouting {
        NodeSet requestRecipients = {};     ///< get the RequestVote at once
        NodeSet heldRequestRecipients = {}; ///< get it with deliverHeldRequest()
        NodeSet heartbeatRecipients = {};   ///< get the winner's first heartbeat
        bool deliversReplies = false;
    };
    /// A server times out until it is a candidate in this term; a leader restarts first.
    void startElection(NodeId candidate, std::uint32_t term, const ElectionMessageRouting &routing);
    /// A leader's heartbeats wait for deliverHeldRequest().
    void holdHeartbeats(NodeId leader);
    /// A waiting request arrives.
    void deliverHeldRequest(NodeId from, NodeId to, bool deliversReply);
    /// A leader's heartbeat reaches a server in a higher term, and the reply makes it step down.
    void depose(NodeId leader, NodeId by);

    /// The fate of the replies with which followers accept entries.
    enum class AckHandling { Dropped, Delivered, Held };
    /// Each follower accepts an AppendEntries that ends at the given index; 0: it gets none.
    /// If the leader knows that it has this entry, it gets a message that leaves its log as it is,
    /// or none.
    void replicate(NodeId leader, PerServer<std::uint32_t> upTo, AckHandling acks);
    /// The waiting replies that acknowledge exactly this index reach the leader.
    void deliverHeldAcks(NodeId leader, std::uint32_t index);
    /// Drops all waiting messages.
    void dropHeldMessages();

private:
    using MessageFilter = std::function<bool(const Message &)>;

    /// Lets the new messages that the first filter selects arrive, and those of the second wait.
    void routeNewMessages(const MessageFilter &shouldDeliver, const MessageFilter &shouldHold = {});
    void deliverMatching(const MessageFilter &wanted);
    void stepDown(NodeId leader);
    void runOneMessageDelay();
    /// Returns a selector for these messages: by sender and receivers, or by id if that is ambiguous.
    [[nodiscard]] Match selectorFor(const std::vector<MessageView> &wanted) const;

    PureEngine m_engine;
    std::string m_lessonLines;
    std::vector<std::uint32_t> m_heldMessageIds; ///< ids of messages
};

} // namespace flotilla::situation
