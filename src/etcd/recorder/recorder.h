#pragma once

#include "etcd/member_requests.h"
#include "etcd/member_status.h"
#include "etcd/proxy/wire_message.h"
#include "etcd/recorder/disk_state.h"
#include "etcd/recorder/entry_catalog.h"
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

/// Records what real etcd members do as the events of a trace.
///
/// Members do not report their steps, so the recorder infers the steps from their messages. An
/// answer shows that a request was handled, and how. An AppendEntries shows part of the leader's
/// log, and its commit index. A request therefore usually stays in flight in the trace until it is
/// answered.
class Recorder {
public:
    /// The first id for messages that are left out of the trace.
    static constexpr std::uint32_t kFirstUntracedMessageId = 1U << 31U;

    struct Callbacks {
        std::function<Instant()> now;
        std::function<Result<DiskState>(NodeId)> disk;
        std::function<void()> onEventRecorded; ///< Called after each recorded event.
        /// Finds the server for a newly added member. It may call recordCreated().
        EntryCatalog::NewMemberResolver resolveServer = {};
    };

    explicit Recorder(Callbacks callbacks) : m_callbacks(std::move(callbacks)) {}

    /// Adds a receiver of the trace, which must outlive the recorder.
    void addSink(TraceSink *sink) { m_sinks.push_back(sink); }
    /// Begins a new trace. `header.servers` must be empty; it is filled from `disks`, which holds
    /// each server's initial state in the order of the server names.
    void begin(TraceHeader header, EntryCatalog catalog, const std::vector<DiskState> &disks);
    void setHeartbeatInterval(Duration interval) { m_heartbeatInterval = interval; }
    [[nodiscard]] const EntryCatalog &catalog() const { return m_catalog; }

    /// Returns the recorder's latest timestamp. No event of the current trace is later.
    [[nodiscard]] Instant now() const { return m_lastEventTime; }
    /// Returns the state of the run so far.
    [[nodiscard]] const TraceFold &state() const { return *m_traceState; }
    /// Returns the server that has or had this etcd member id, or nothing if the id is unknown.
    [[nodiscard]] std::optional<NodeId> serverOfMemberId(std::uint64_t memberId) const;
    [[nodiscard]] std::uint32_t sentCount() const { return m_traceState->lastId(); }
    /// Describes the first inferred event that contradicted the trace. Such events are left out of
    /// the trace. Returns nothing if there was no contradiction. begin() does not reset this.
    [[nodiscard]] const std::optional<std::string> &firstInconsistency() const
    {
        return m_firstInconsistency;
    }

    /// Records that a member has sent a message, and the state changes that the message reveals.
    /// Returns the message's id, which is at least kFirstUntracedMessageId if the trace omits the
    /// message.
    std::uint32_t recordSent(const WireMessage &wire);
    /// Notes that message `id` has been forwarded to its receiver.
    void recordForwarded(std::uint32_t id);
    void recordDropped(std::uint32_t id, DropReason reason);

    /// Adds a server that is down, and returns its id. Returns nothing if the trace cannot take
    /// another server.
    std::optional<NodeId> recordCreated(const std::string &name);
    /// Records that the member is down, with the state that is on its disk. The member keeps its
    /// last known state instead if the disk has been emptied, or if its log cannot be
    /// reconstructed.
    void recordCrash(NodeId member);
    /// True if the member's disk is behind the trace: its log ends before the member's commit
    /// index, or its term is lower. False if the disk cannot be read. Call this while the member is
    /// down.
    [[nodiscard]] bool hasLostData(NodeId member) const;
    /// Records that a member is running although Flotilla has not started it. Such a member is
    /// called external. The recorder cannot read its disk, and the trace omits its messages. Does
    /// nothing if the trace already shows the member as up.
    void recordExternalStart(NodeId member);
    [[nodiscard]] bool isExternal(NodeId member) const
    {
        return m_externalMembers.contains(member);
    }
    void recordRestart(NodeId member);
    void recordPause(NodeId member);
    void recordResume(NodeId member);
    void recordAction(const Action &action);
    void recordNote(const std::string &text);
    /// Infers changes from a polled status. A change may need several polls to be recorded.
    /// `requestedAt` is when the status request was sent.
    void recordStatus(NodeId member, const MemberStatus &status, Instant requestedAt);
    /// Records that the member has applied the entries up to `upTo`, but not beyond its commit
    /// index in the trace. Records nothing if the member is down.
    void recordApplied(NodeId member, Index upTo);
    /// Examines a line of the member's log output. If the line says that the member ignored a vote
    /// request, records the matching unanswered request as received, if there is one.
    void recordOutputLine(NodeId member, const QString &line);
    /// Resolves forwarded messages that have been unanswered for too long. Such a message is
    /// recorded as dropped, unless the receiver's disk shows that it was an AppendEntries that
    /// brought new entries. Messages to a paused member keep waiting. Call this several times per
    /// second.
    void expireUnconfirmedDeliveries();

    /// Returns the id of the client `name`, and adds the client if it is new. If there are too many
    /// clients, isClient() is false for the returned id.
    NodeId addClient(const std::string &name) { return m_traceState->client(name); }
    /// Records that `client` sends `command` to `member`.
    void recordClientRequest(NodeId client, const CommandPtr &command, NodeId member);
    void recordClientResult(NodeId client, const CallResult &result);

private:
    /// A message that was forwarded, without any evidence yet that its receiver has handled it.
    struct UnconfirmedDelivery {
        std::uint32_t id = 0;
        NodeId from;
        WireMessage wire;
        Instant since;
    };
    using UnconfirmedDeliveries = std::vector<UnconfirmedDelivery>;
    /// A client's request that has not been answered yet.
    struct OpenClientRequest {
        std::uint32_t id = 0; ///< The id of the request's message in the trace.
        NodeId member;
        /// The command as it appears in a log entry; kReadIndexCommand for a read.
        std::string words;
        /// The highest commit index of any server when the request was sent.
        Index commitIndexAtSend;
    };

    /// One round of pre-vote requests, in which a pre-candidate sends one request to each other
    /// voter.
    struct PreVoteRound {
        std::uint64_t term = 0;
        Instant since;
        NodeSet recipients;
    };

    static void adoptHigherTerm(Status &status, std::uint64_t term);

    [[nodiscard]] static bool expectsAnswer(WireType type);
    /// Returns a scope guard. All events recorded during its lifetime get the same timestamp,
    /// because they belong to one step of a member.
    [[nodiscard]] QScopedValueRollback<bool> sameTimestampScope();
    bool recordEvent(NodeId node, const Status *status, EventBody body);
    [[nodiscard]] const ServerView &server(NodeId id) const
    {
        return m_traceState->servers()[id.value];
    }
    [[nodiscard]] std::optional<Message> toTraceMessage(const WireMessage &wire, NodeId from,
                                                        NodeId to) const;

    // These functions infer the sender's state from a message.
    void inferSenderState(NodeId from, const WireMessage &wire);
    /// Adds `preVote` to the sender's current PreVoteRound, or begins a new round with it. Returns
    /// true if it begins a new round. Only such a request shows a new election timeout; the other
    /// requests may be intercepted after their round has ended.
    bool beginsPreVoteRound(NodeId from, const WireMessage &preVote);
    void inferLeader(NodeId leader, std::uint64_t term, Index knownCommit);
    void recordElectionStart(NodeId member, Status &status, std::uint64_t term);
    void inferSentEntries(NodeId leader, const WireMessage &wire);
    void commit(NodeId leader, Index upTo);
    void updateLeaderPeers(NodeId leader, Status &status) const;

    // recorder_answers.cpp: infers from an answer how the request was handled.
    /// Uses `answer`, which `member` has sent to `requester`, to record which unconfirmed requests
    /// `member` has handled. Returns true if `answer` matches an unconfirmed snapshot message.
    bool inferHandledRequests(NodeId member, NodeId requester, const WireMessage &answer);
    [[nodiscard]] UnconfirmedDeliveries::iterator
    findAnsweredRequest(NodeId member, NodeId requester, const WireMessage &answer);
    void recordAnsweredRequest(NodeId member, const UnconfirmedDelivery &request,
                               const WireMessage &answer);
    void recordEntriesStored(NodeId member, const UnconfirmedDelivery &request, Status status);
    void recordSnapshotInstalled(NodeId member, const UnconfirmedDelivery &request, Status status);
    void recordHandledWithoutAnswer(NodeId member, const UnconfirmedDelivery &message);
    /// Records `message` as handled if its entries or its snapshot are in `saved`, the log on the
    /// member's disk, but not yet in the trace. A message from an earlier term than the member's
    /// does not count. Returns true if the message was recorded.
    bool recordHandledIfOnDisk(NodeId member, const UnconfirmedDelivery &message, const Log &saved);
    [[nodiscard]] bool bringsNewTerm(NodeId member, const WireMessage &wire) const;
    void inferHandledUpToTerm(NodeId member, std::uint64_t term);

    // recorder_logs.cpp: infers log entries that no message has shown.
    [[nodiscard]] std::optional<Log> logOf(const DiskState &disk);
    /// Returns the log on the member's disk, or nothing if that log is not known. If Flotilla has
    /// not started the member, the log is estimated from the member's last status.
    [[nodiscard]] std::optional<Log> logOnDisk(NodeId member);
    void recordProposal(NodeId leader, const Entry &entry);
    void inferLeaderEntries(NodeId leader, Index upTo);
    void inferLogFromLeader(NodeId member, Index upTo, NodeId leader, Term term);
    void inferCandidateLog(NodeId member, const WireMessage &request);
    void inferEntriesFromDisk(NodeId member, const Log &saved);
    void injectMissingEntries(NodeId member, Index upTo, const Log &source, NodeId from, Term term);
    /// Infers which external members must have the entries of `log` up to the index `committed`.
    /// Returns false if the commit depends on external members, and the trace cannot show which of
    /// them have these entries.
    bool inferExternalMembersEntries(const Log &log, Index committed, Term term);

    // recorder_status.cpp: infers changes from a polled status.
    void inferRoleFromStatus(NodeId member, const MemberStatus &status);
    void inferLeaderProgress(NodeId leader, const MemberStatus &status,
                             const MemberStatus &earlier);
    void inferFollowerProgress(NodeId member, const MemberStatus &status,
                               const MemberStatus &earlier);

    // recorder_clients.cpp
    /// Looks for a client's request with the command `words` that is in flight to `member`, and
    /// records it as received. Called when the member acts on that command.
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
    /// The unanswered request of each client that has one.
    std::map<NodeId, OpenClientRequest> m_openRequestByClient;
    /// Each member's last polled status since its latest start.
    std::array<MemberStatus, kMaxServers> m_lastPolledStatus;
    /// The traced messages between members that were sent, and are neither forwarded nor dropped
    /// yet, by id.
    std::map<std::uint32_t, WireMessage> m_notYetForwarded;
    std::vector<UnconfirmedDeliveries> m_unconfirmedByReceiver;
    std::vector<Instant> m_lastEventTimeByMember;
    std::array<PreVoteRound, kMaxServers> m_preVoteRounds;
    std::uint64_t m_eventCount = 0;
    std::uint32_t m_nextUntracedMessageId = kFirstUntracedMessageId;
    Instant m_lastEventTime;
    Duration m_heartbeatInterval;
    bool m_isInSameTimestampScope = false;
    std::optional<std::string> m_firstInconsistency;
};

} // namespace flotilla
