#pragma once

#include "etcd/disk_state.h"
#include "etcd/entry_catalog.h"
#include "etcd/member_requests.h"
#include "etcd/member_status.h"
#include "etcd/wire_message.h"
#include "formats/trace/trace_fold.h"
#include "model/action.h"
#include "model/event.h"

#include <QScopedValueRollback>

#include <array>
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
    static constexpr std::uint32_t kFirstUntracedMessageId = 1U << 31U;

    struct Callbacks {
        std::function<Instant()> now;
        std::function<Result<DiskState>(NodeId)> disk;
        std::function<void()> onEventRecorded;              ///< is called after each event
        EntryCatalog::NewMemberResolver resolveServer = {}; ///< may call created()
    };

    explicit Recorder(Callbacks callbacks) : m_callbacks(std::move(callbacks)) {}

    /// It must outlive the recorder.
    void addSink(TraceSink *sink) { m_sinks.push_back(sink); }
    /// header: without servers. disks: the state in which the servers begin, in the order of their names.
    void begin(TraceHeader header, EntryCatalog catalog, const std::vector<DiskState> &disks);
    void setHeartbeatInterval(Duration interval) { m_heartbeatInterval = interval; }
    [[nodiscard]] const EntryCatalog &catalog() const { return m_catalog; }

    /// Returns the time of the last event.
    [[nodiscard]] Instant now() const { return m_lastEventTime; }
    /// The run so far.
    [[nodiscard]] const TraceFold &state() const { return *m_traceState; }
    /// Returns nothing for an id that no member of this cluster has.
    [[nodiscard]] std::optional<NodeId> serverOfMemberId(std::uint64_t memberId) const;
    [[nodiscard]] std::uint32_t sentCount() const { return m_traceState->lastId(); }
    /// Returns an event that did not fit those before it, and was left out; nothing if all fitted.
    [[nodiscard]] const std::optional<std::string> &firstInconsistency() const
    {
        return m_firstInconsistency;
    }

    /// A member has sent a message. Returns the message's id.
    std::uint32_t recordSent(const WireMessage &wire);
    /// The message has been passed on to its receiver.
    void recordForwarded(std::uint32_t id);
    void recordDropped(std::uint32_t id, DropReason reason);

    /// Adds a server that is down. Returns nothing if there is no room.
    std::optional<NodeId> recordCreated(const std::string &name);
    /// The member has ended. If its disk cannot be read, it keeps the state that was known.
    void recordCrash(NodeId member);
    /// True if a member that is down has less on its disk than when it ended.
    [[nodiscard]] bool hasLostData(NodeId member) const;
    /// A member runs that Flotilla has not started: its disk and the messages that it sends are not known.
    void recordExternalStart(NodeId member);
    [[nodiscard]] bool isExternal(NodeId member) const
    {
        return m_externalMembers.contains(member);
    }
    void recordRestart(NodeId member);
    void recordPause(NodeId member);
    void recordResume(NodeId member);
    /// text: the action in the scenario language.
    void recordAction(const Action &action);
    void recordNote(const std::string &text);
    /// asked: when the member was asked.
    void recordStatus(NodeId member, const MemberStatus &status, Instant requestedAt);
    /// The member has said that it has applied all entries up to one.
    void recordApplied(NodeId member, Index upTo);
    /// The member has written a line of output, which may say that it ignored a message.
    void recordOutputLine(NodeId member, const QString &line);
    /// Tells of messages that their receivers have passed over in silence. To be called several times a second.
    void expireUnconfirmedDeliveries();

    /// Returns a client's id; it is none if there are too many.
    NodeId addClient(const std::string &name) { return m_traceState->client(name); }
    /// A client sends a command to a member.
    void recordClientRequest(NodeId client, const CommandPtr &command, NodeId member);
    void recordClientResult(NodeId client, const CallResult &result);

private:
    /// A message that was passed on, and whose handling does not show yet.
    struct UnconfirmedDelivery {
        std::uint32_t id = 0;
        NodeId from;
        WireMessage wire;
        Instant since;
    };
    using UnconfirmedDeliveries = std::vector<UnconfirmedDelivery>;
    /// A client's command without an answer.
    struct OpenClientRequest {
        std::uint32_t id = 0; ///< of its message
        NodeId member;
        std::string words;       ///< as its entry has them; kReadIndexCommand for a read
        Index commitIndexAtSend; ///< when it was sent
    };

    /// The requests of a pre-candidate, one to each other member.
    struct PreVoteRound {
        std::uint64_t term = 0;
        Instant since;
        NodeSet recipients;
    };

    static void adoptHigherTerm(Status &status, std::uint64_t term);

    [[nodiscard]] static bool expectsAnswer(WireType type);
    /// While the result lives, events get the same time: they are one step of a member.
    [[nodiscard]] QScopedValueRollback<bool> sameTimestampScope();
    bool recordEvent(NodeId node, const Status *status, EventBody body);
    [[nodiscard]] const ServerView &server(NodeId id) const
    {
        return m_traceState->servers()[id.value];
    }
    [[nodiscard]] std::optional<Message> toTraceMessage(const WireMessage &wire, NodeId from,
                                                        NodeId to) const;

    // What a message shows of its sender.
    void inferSenderState(NodeId from, const WireMessage &wire);
    /// Returns false for a request of the round before, which may come out after the round has ended.
    bool beginsPreVoteRound(NodeId from, const WireMessage &preVote);
    void inferLeader(NodeId leader, std::uint64_t term, Index knownCommit);
    void recordElectionStart(NodeId member, Status &status, std::uint64_t term);
    void inferSentEntries(NodeId leader, const WireMessage &wire);
    void commit(NodeId leader, Index upTo);
    void updateLeaderPeers(NodeId leader, Status &status) const;

    // recorder_answers.cpp: what an answer shows of the message that it answers.
    /// Returns true if it answers a snapshot.
    bool inferHandledRequests(NodeId member, NodeId requester, const WireMessage &answer);
    [[nodiscard]] UnconfirmedDeliveries::iterator
    findAnsweredRequest(NodeId member, NodeId requester, const WireMessage &answer);
    void recordAnsweredRequest(NodeId member, const UnconfirmedDelivery &request,
                               const WireMessage &answer);
    void recordEntriesStored(NodeId member, const UnconfirmedDelivery &request, Status status);
    void recordSnapshotInstalled(NodeId member, const UnconfirmedDelivery &request, Status status);
    void recordHandledWithoutAnswer(NodeId member, const UnconfirmedDelivery &message);
    /// Tells a message as handled if its entries are in the log on the member's disk. Returns false otherwise.
    bool recordHandledIfOnDisk(NodeId member, const UnconfirmedDelivery &message, const Log &saved);
    [[nodiscard]] bool bringsNewTerm(NodeId member, const WireMessage &wire) const;
    void inferHandledUpToTerm(NodeId member, std::uint64_t term);

    // recorder_logs.cpp: what a disk shows.
    [[nodiscard]] std::optional<Log> logOf(const DiskState &disk);
    /// Returns nothing if the member's log is not known.
    [[nodiscard]] std::optional<Log> logOnDisk(NodeId member);
    void recordProposal(NodeId leader, const Entry &entry);
    void inferLeaderEntries(NodeId leader, Index upTo);
    void inferLogFromLeader(NodeId member, Index upTo, NodeId leader, Term term);
    void inferCandidateLog(NodeId member, const WireMessage &request);
    void inferEntriesFromDisk(NodeId member, const Log &saved);
    void injectMissingEntries(NodeId member, Index upTo, const Log &source, NodeId from, Term term);
    /// Returns false if it is not known which majority has these committed entries.
    bool inferExternalMembersEntries(const Log &log, Index committed, Term term);

    // recorder_status.cpp: what a status shows.
    void inferRoleFromStatus(NodeId member, const MemberStatus &status);
    void inferLeaderProgress(NodeId leader, const MemberStatus &status,
                             const MemberStatus &earlier);
    void inferFollowerProgress(NodeId member, const MemberStatus &status,
                               const MemberStatus &earlier);

    // recorder_clients.cpp
    /// The member does something that a request with these words asks for, so it has received that.
    void inferRequestReceived(NodeId member, std::string_view words);
    void inferWriteApplied(const OpenClientRequest &request);

    void recordReceive(NodeId member, std::uint32_t id, const Status &status,
                       Verdict verdict = Verdict::Plain);

    Callbacks m_callbacks;
    std::vector<TraceSink *> m_sinks;
    std::optional<TraceFold> m_traceState;
    EntryCatalog m_catalog;
    std::map<Term, NodeId> m_leaderByTerm;
    NodeSet m_founders;
    NodeSet m_externalMembers;
    std::map<NodeId, OpenClientRequest> m_openRequestByClient; ///< by client
    std::array<MemberStatus, kMaxServers>
        m_lastPolledStatus; ///< the last of each member since its start
    std::map<std::uint32_t, WireMessage> m_notYetForwarded;     ///< sent and not passed on yet
    std::vector<UnconfirmedDeliveries> m_unconfirmedByReceiver; ///< by receiver
    std::vector<Instant> m_lastEventTimeByMember;               ///< by member: its last event
    std::array<PreVoteRound, kMaxServers> m_preVoteRounds;
    std::uint64_t m_eventCount = 0;
    std::uint32_t m_nextUntracedMessageId = kFirstUntracedMessageId;
    Instant m_lastEventTime;
    Duration m_heartbeatInterval;
    bool m_isInSameTimestampScope = false;
    std::optional<std::string> m_firstInconsistency;
};

} // namespace flotilla
