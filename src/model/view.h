#pragma once

#include "core/client_status.h"
#include "core/message.h"
#include "core/status.h"
#include "model/disk_view.h"
#include "model/link_table.h"
#include "model/names.h"
#include "model/raft_facts.h"
#include "model/view_history.h"

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace flotilla {

/// A timer as it is drawn: when it was set and when it runs out, both in the run's time.
struct TimerView {
    Instant set;
    Instant due = Instant::never(); ///< never: there is none
    bool operator==(const TimerView &) const = default;
};

/// The variables of a server that the timeline records. A new one also goes into forEachVariable.
struct ServerVariables {
    bool up = true;
    bool paused = false;
    /// Of a leader: a change of members is under way. New voters are learners until they have caught up.
    bool changesMembers = false;
    Status status;   ///< of a crashed one: what its disk holds
    TimerView timer; ///< election timer; of a leader, its next heartbeat
    /// Of a leader that answers reads by lease (read=lease): since when it may, and until when.
    TimerView lease;
    std::optional<NodeId> leader; ///< whom it takes for the leader
    Instant downSince;            ///< where it is down
    Duration clockOffset;         ///< its own clock less the run's time
    DiskRef disk;                 ///< empty: it is sound, and saves take no time

    [[nodiscard]] bool leads() const { return up && status.role == Role::Leader; }
    /// True while it handles no event, since it waits for its disk (blocking=on).
    [[nodiscard]] bool isBlocked() const { return disk && disk->isBlocked(); }
    [[nodiscard]] bool isDamaged() const { return disk && disk->damage.any(); }
    bool operator==(const ServerVariables &) const = default;
};

/// Calls visit with the same variable of each server, for all variables; the most changeable first.
/// The timeline handles lastLogTerm, nextIndex and matchIndex itself.
template <typename Visit, typename... Server>
void forEachVariable(const Visit &visit, Server &...server)
{
    visit(server.lease...);
    visit(server.timer...);
    visit(server.status.role...);
    visit(server.status.currentTerm...);
    visit(server.status.votedFor...);
    visit(server.status.votesGranted...);
    visit(server.status.peers...);
    visit(server.status.commitIndex...);
    visit(server.status.lastApplied...);
    visit(server.status.lastLogIndex...);
    visit(server.status.firstLogIndex...);
    visit(server.status.snapshotIndex...);
    visit(server.leader...);
    visit(server.up...);
    visit(server.paused...);
    visit(server.changesMembers...);
    visit(server.downSince...);
    visit(server.clockOffset...);
    visit(server.disk...);
}

/// How a server differs from the built-in ones, and what can be observed of it.
struct ServerTraits {
    bool showsLog = true;      ///< false: only its status is known, and its log is left empty
    bool showsMessages = true; ///< false: the causes of its changes are unknown
    bool showsCrashes = true;  ///< false: "down" means that it does not reply
    /// It acts on a configuration only once that is committed.
    bool actsOnCommittedMembers = false;
    /// It forwards a client's request to its leader, and does not redirect the client.
    bool forwardsRequests = false;
    /// A new or rebuilt one is down until it has been added, and then gets its log by messages.
    bool startsAfterAdding = false;
    /// false: its messages only resemble what it has sent. `Diagnosis::messages` has their fields.
    bool showsFields = true;
    bool showsTerm = true; ///< false: a question does not give its currentTerm
    /// Mark::Violation stands for any rule that it breaks, also for one of progress.
    bool marksFindings = false;

    bool operator==(const ServerTraits &) const = default;
};
/// A real etcd member. Its lastApplied is the highest that was observed.
inline constexpr ServerTraits kEtcdTraits{
    .actsOnCommittedMembers = true, .forwardsRequests = true, .startsAfterAdding = true};
/// A server whose status is polled.
inline constexpr ServerTraits kPolledTraits{
    .showsLog = false, .showsMessages = false, .showsCrashes = false};

struct ServerView : ServerVariables {
    NodeId id;
    std::string name;
    ServerTraits traits;
    bool voter = true;     ///< in the cluster's configuration, ClusterView::members
    Configuration members; ///< that it acts on: the latest in its log, committed or not (§6)
    /// Its entries from log.firstIndex() on. What a snapshot replaced (up to status.snapshotIndex) is folded.
    Log log;

    /// Returns currentTerm for people; "?" if it is not given.
    [[nodiscard]] std::string termText() const
    {
        return traits.showsTerm ? std::to_string(status.currentTerm.value) : "?";
    }
    bool operator==(const ServerView &) const = default;
};

struct MessageView {
    std::uint32_t id = 0; ///< as in the trace
    MessagePtr message;
    Instant sent;
    /// None: it waits until told to be delivered.
    std::optional<Instant> arrives;
    bool doomed = false; ///< its receiver was down when it was sent: it will be lost
    // Only views from a Timeline have these three.
    Duration delay = {}; ///< by which actions have put off its arrival
    Duration flown = {}; ///< the part of its flight that was over by then
    /// Of an AppendEntries: the number of its first entries that only repeat an earlier copy. Of its
    /// reply: 1 if an earlier reply under way confirms as much. See timeline::RepeatFinder.
    std::uint32_t repeated = 0;

    /// True for an AppendEntries all of whose entries are repeated, and for a repeated reply.
    [[nodiscard]] bool isRepeat() const;
    /// True if it is held, or has reached a receiver that does not handle it yet.
    [[nodiscard]] bool waitsAt(Instant now) const { return !arrives || *arrives < now; }
    /// Compares all but delay, flown and repeated, whoever holds the message.
    bool operator==(const MessageView &other) const;
};

/// The waiting messages that a view only counts, so that its size does not grow with a queue. It
/// lists the oldest and the newest messages, all that move, and the first of each sort on a link.
class BuriedMessages {
public:
    static constexpr std::size_t kOldestListed = 128;
    static constexpr std::size_t kNewestListed = 64;
    using Counts = std::map<std::pair<NodeId, NodeId>, std::size_t>; ///< by sender and receiver

    virtual ~BuriedMessages() = default;
    [[nodiscard]] virtual const Counts &counts() const = 0;
    /// Returns those of all messages, buried or not, in order.
    [[nodiscard]] virtual std::vector<std::uint32_t> idsInFlight() const = 0;
    /// Returns nullptr if no message with this id is in flight.
    [[nodiscard]] virtual const MessageView *find(std::uint32_t id) const = 0;
};

struct ClientView {
    NodeId id;
    std::string name;
    ClientStatus status;
    std::string command; ///< the open one's text
    TimerView timer = {}; ///< when it tries another server; never if that is not known

    bool operator==(const ClientView &) const = default;
};

/// Whom a server's network lets it talk to, both ways; who is down doesn't count.
enum class Reach {
    Majority,   ///< of the voters, with itself; or it is no voter and needs none
    NoMajority, ///< whatever it does, it can get no majority
    CutOff      ///< every link to the other voters is cut
};

/// The server in role Leader that is up and has the highest term; null: there is none.
[[nodiscard]] const ServerView *leaderAmong(const std::vector<ServerView> &servers);

[[nodiscard]] Term highestTermOf(const std::vector<ServerView> &servers);
[[nodiscard]] Index highestCommitOf(const std::vector<ServerView> &servers);

/// Fills in members and voter of each server, by the logs, and returns the cluster's configuration. first: the
/// voters that the run began with.
Configuration readMembers(std::vector<ServerView> &servers, NodeSet first);

/// All that a picture needs, at one instant.
struct ClusterView {
    Instant now;
    Configuration members; ///< the leader's; where nobody leads, that of the newest log
    NodeSet voters;        ///< all of them: in joint consensus the old and the new ones
    std::vector<ServerView> servers;
    std::vector<ClientView> clients;
    std::vector<MessageView> inFlight; ///< by id, without the buried ones
    LinkTable links;
    ViewHistory history;
    /// Null if inFlight is complete, as it is unless the view comes from a Timeline.
    std::shared_ptr<const BuriedMessages> buried = {};

    [[nodiscard]] const ServerView *server(NodeId id) const
    {
        return id.value < servers.size() ? &servers[id.value] : nullptr;
    }
    /// Like server(), these return nullptr if there is none with this id.
    [[nodiscard]] const ClientView *client(NodeId id) const;
    [[nodiscard]] const MessageView *message(std::uint32_t id) const;
    [[nodiscard]] std::size_t buriedOn(NodeId from, NodeId to) const;
    /// Returns the number of messages in flight, with the buried ones.
    [[nodiscard]] std::size_t inFlightCount() const;
    [[nodiscard]] const ServerView *leader() const { return leaderAmong(servers); }
    /// Returns the answer to a client's last command; nullptr if it has none.
    [[nodiscard]] const ClientAnswer *lastAnswer(const ClientView &client) const
    {
        const std::size_t place = client.id.clientPlace();
        const ClientAnswer *last = place < history.answers.size() ? &history.answers[place] : nullptr;
        return last && last->command && last->command->op == client.status.op ? last : nullptr;
    }
    [[nodiscard]] Reach reach(NodeId server) const;
    /// True if these are a majority of the voters; in joint consensus of the old and of the new ones.
    [[nodiscard]] bool isMajority(NodeSet some) const;

    /// Compares the state of the cluster, without the history.
    bool operator==(const ClusterView &other) const;
};

/// Which servers are otherwise than in a view before, and in what.
struct Changes {
    NodeSet state; ///< up or down, paused, the term, the role, the vote
    NodeSet log;
    NodeSet commit; ///< commitIndex or lastApplied

    [[nodiscard]] bool empty() const { return state.empty() && log.empty() && commit.empty(); }
    void join(const Changes &more)
    {
        *this = {state | more.state, log | more.log, commit | more.commit};
    }
    bool operator==(const Changes &) const = default;
};

/// Both views show the same servers; its cost does not grow with their logs.
[[nodiscard]] Changes changesBetween(const ClusterView &before, const ClusterView &after);

} // namespace flotilla
