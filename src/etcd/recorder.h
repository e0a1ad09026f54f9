#pragma once

#include "etcd/disk_state.h"
#include "etcd/member_status.h"
#include "etcd/wire_message.h"
#include "model/event.h"
#include "trace/trace_fold.h"

#include <QScopedValueRollback>

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace flotilla {

/// Tells what real etcd members do as events of a trace.
///
/// Members do not report their steps. What they send shows them: an answer shows that a message was handled and
/// how, an AppendEntries shows its leader's log and commit index. So a message stays in flight until it is answered.
class Recorder {
public:
    /// Messages that a trace cannot show get ids from here on.
    static constexpr std::uint32_t kUntold = 1U << 31U;

    struct Sources {
        std::function<Instant()> now;
        std::function<Result<DiskState>(NodeId)> disk;
        std::function<void()> told; ///< is called after each event
    };

    explicit Recorder(Sources sources) : m_sources(std::move(sources)) {}

    /// It must outlive the recorder.
    void addSink(TraceSink *sink) { m_sinks.push_back(sink); }
    /// memberIds: as etcd has them, in the order of the names. disks: the state in which the members begin.
    void begin(Names names, std::vector<std::uint64_t> memberIds, const RaftOptions &options,
               const std::vector<DiskState> &disks);

    /// Returns the time of the last event.
    [[nodiscard]] Instant now() const { return m_now; }
    /// The run so far.
    [[nodiscard]] const TraceFold &state() const { return *m_fold; }
    /// Returns nothing for an id that no member of this cluster has.
    [[nodiscard]] std::optional<NodeId> memberOf(std::uint64_t memberId) const;
    [[nodiscard]] std::uint32_t sentCount() const { return m_fold->lastId(); }
    /// Returns an event that did not fit those before it, and was left out; nothing if all fitted.
    [[nodiscard]] const std::optional<std::string> &contradiction() const
    {
        return m_contradiction;
    }

    /// A member has sent a message. Returns the message's id.
    std::uint32_t sent(const WireMessage &wire);
    /// The message has been passed on to its receiver.
    void passed(std::uint32_t id);
    void dropped(std::uint32_t id, DropReason reason);

    void crashed(NodeId member, const DiskState &disk);
    void restarted(NodeId member);
    void paused(NodeId member);
    void resumed(NodeId member);
    /// text: the action in the scenario language.
    void acted(const std::string &text);
    void noted(const std::string &text);
    /// asked: when the member was asked.
    void observed(NodeId member, const MemberStatus &status, Instant asked);
    /// Tells of messages that their receivers have passed over in silence. To be called several times a second.
    void tick();

    /// Returns a client's id; it is none if there are too many.
    NodeId addClient(const std::string &name) { return m_fold->client(name); }
    /// A client sends a command to a member. Returns the id of its message.
    std::uint32_t asked(NodeId client, const CommandPtr &command, NodeId member);
    void answered(NodeId client, const CommandPtr &command, std::uint32_t request, Outcome outcome,
                  const std::string &value);

private:
    /// A message that was passed on, and whose handling does not show yet.
    struct Pending {
        std::uint32_t id = 0;
        NodeId from;
        WireMessage wire;
        Instant since;
    };
    using PendingList = std::vector<Pending>;

    [[nodiscard]] static bool isAnswered(WireType type);
    [[nodiscard]] static Log logOf(const DiskState &disk);
    /// While the result lives, events get the same time: they are one step of a member.
    [[nodiscard]] QScopedValueRollback<bool> oneStep();
    bool tell(NodeId node, const Status *status, EventBody body);
    [[nodiscard]] const ServerView &server(NodeId id) const { return m_fold->servers()[id.value]; }
    [[nodiscard]] std::optional<Message> messageOf(const WireMessage &wire, NodeId from,
                                                   NodeId to) const;

    // What a message shows of its sender.
    void showSender(NodeId from, const WireMessage &wire);
    void showLeader(NodeId leader, std::uint64_t term, Index known);
    void showEntries(NodeId leader, const WireMessage &wire);
    void showDisk(NodeId leader, Index upTo);
    void propose(NodeId leader, const Entry &entry);
    void commit(NodeId member, Index upTo);
    void apply(NodeId member);

    // What an answer shows of the message that it answers.
    void showHandled(NodeId member, NodeId asker, const WireMessage &answer);
    [[nodiscard]] PendingList::iterator answeredBy(PendingList &pending, NodeId asker,
                                                   const WireMessage &answer) const;
    void handled(NodeId member, const Pending &request, const WireMessage &answer);
    void stored(NodeId member, const Pending &request, Status status);
    void handledSilently(NodeId member, const Pending &message);
    [[nodiscard]] bool bringsNewTerm(NodeId member, const WireMessage &wire) const;
    void showTerm(NodeId member, std::uint64_t term);
    void showLog(NodeId member, Index upTo, NodeId leader, Term term);
    void showLastEntry(NodeId member, const WireMessage &request);
    void showSaved(NodeId member, const Log &saved);
    void catchUp(NodeId member, Index upTo, const Log &source, NodeId from, Term term);
    void matchDisk(NodeId member, const DiskState &disk);
    void receive(NodeId member, std::uint32_t id, const Status &status,
                 Verdict verdict = Verdict::Plain);

    Sources m_sources;
    std::vector<TraceSink *> m_sinks;
    std::optional<TraceFold> m_fold;
    std::vector<std::uint64_t> m_memberIds;
    std::map<std::uint32_t, WireMessage> m_onTheWay; ///< sent and not passed on yet
    std::vector<PendingList> m_pending;              ///< by receiver
    std::vector<Instant> m_changed;                  ///< by member: its last event
    std::uint64_t m_seq = 0;
    std::uint32_t m_untold = kUntold;
    Instant m_now;
    Duration m_heartbeat;
    bool m_isOneStep = false;
    std::optional<std::string> m_contradiction;
};

} // namespace flotilla
