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
    [[nodiscard]] const std::string &lines() const { return m_lines; }

    /// Adds a line that changes nothing in the run.
    void add(const std::string &line) { m_lines += line + '\n'; }
    /// Begins a page of the lesson.
    void say(const std::string &text);
    void perform(const Action &action);
    void reboot(NodeId server);

    /// The servers that get the messages of an election.
    struct Canvass {
        NodeSet asked = {};   ///< get the RequestVote at once
        NodeSet later = {};   ///< get it with deliverLate()
        NodeSet greeted = {}; ///< get the winner's first heartbeat
        bool hearsReplies = false;
    };
    /// A server times out until it is a candidate in this term; a leader restarts first.
    void stand(NodeId candidate, std::uint32_t term, const Canvass &canvass);
    /// A leader's heartbeats wait for deliverLate().
    void holdHeartbeats(NodeId leader);
    /// A waiting request arrives.
    void deliverLate(NodeId from, NodeId to, bool hearsReply);
    /// A leader's heartbeat reaches a server in a higher term, and the reply makes it step down.
    void depose(NodeId leader, NodeId by);

    /// The fate of the replies with which followers accept entries.
    enum class Acks { Dropped, Delivered, Waiting };
    /// Each follower accepts an AppendEntries that ends at the given index; 0: it gets none.
    /// If the leader knows that it has this entry, it gets a message that leaves its log as it is,
    /// or none.
    void replicate(NodeId leader, PerServer<std::uint32_t> upTo, Acks acks);
    /// The waiting replies that acknowledge exactly this index reach the leader.
    void acknowledge(NodeId leader, std::uint32_t index);
    /// Drops all waiting messages.
    void clear();

private:
    using Filter = std::function<bool(const Message &)>;

    /// Lets the new messages that the first filter selects arrive, and those of the second wait.
    void route(const Filter &arrives, const Filter &waits = {});
    void release(const Filter &wanted);
    void stepDown(NodeId leader);
    void hop();
    /// Returns a selector for these messages: by sender and receivers, or by id if that is ambiguous.
    [[nodiscard]] Match matchOf(const std::vector<MessageView> &wanted) const;

    PureEngine m_engine;
    std::string m_lines;
    std::vector<std::uint32_t> m_waiting; ///< ids of messages
};

} // namespace flotilla::situation
