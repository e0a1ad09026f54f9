#include "etcd/recorder/recorder.h"

#include <QRegularExpression>

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

/// A member is expected to save the entries that it receives within this time.
constexpr Duration kDiskSaveTimeout = Duration::millis(200);
/// The usual wait for the answer to a vote request, on top of three heartbeat intervals. It is
/// short, because a member answers such a request at once or not at all.
constexpr Duration kVoteAnswerTimeout = Duration::seconds(2);
/// How long to wait for evidence that a message was handled, on top of three heartbeat intervals.
/// The wait is shorter for a vote request, or if the sender has crashed.
constexpr Duration kMemberAnswerTimeout = Duration::seconds(10);

Index lastAppendedIndex(const WireMessage &append)
{
    return {static_cast<std::uint32_t>(append.index + append.entries.size())};
}

/// Returns true if `log` has all the entries in `append`, or has compacted them.
bool hasEntries(const Log &log, const WireMessage &append)
{
    return std::all_of(append.entries.begin(), append.entries.end(), [&](const WireEntry &entry) {
        return log.isForgotten(toIndex(entry.index))
               || log.termAt(toIndex(entry.index)).value == entry.term;
    });
}

bool asksForVote(WireType type)
{
    return type == WireType::Vote || type == WireType::PreVote;
}

} // namespace

/// Returns true if `wire` has a higher term than the member, and is not a granted pre-vote.
/// Forwarding such a message is not enough to record it as handled. The member may have ignored the
/// message, or never received it.
bool Recorder::bringsNewTerm(NodeId member, const WireMessage &wire) const
{
    const bool isPromise = wire.type == WireType::PreVoteResp && !wire.reject;
    return wire.term > server(member).status.currentTerm.value && !isPromise;
}

/// Called when the member is known to have reached `term`. Records its unconfirmed messages as
/// handled, with two exceptions: messages that expect an answer, and messages that would raise the
/// member's term beyond `term`. Does nothing while the member is paused.
void Recorder::inferHandledUpToTerm(NodeId member, std::uint64_t term)
{
    if (server(member).paused)
        return;
    UnconfirmedDeliveries &pending = m_unconfirmedByReceiver[member.value];
    for (UnconfirmedDelivery &message : std::exchange(pending, {}))
        if (expectsAnswer(message.wire.type)
            || (message.wire.term > term && bringsNewTerm(member, message.wire)))
            pending.push_back(std::move(message));
        else
            recordHandledWithoutAnswer(member, message);
}

bool Recorder::expectsAnswer(WireType type)
{
    return type == WireType::App || type == WireType::Heartbeat || type == WireType::Vote
           || type == WireType::PreVote || type == WireType::TimeoutNow || type == WireType::Snap;
}

void Recorder::recordForwarded(std::uint32_t id)
{
    const auto found = m_notYetForwarded.find(id);
    if (found == m_notYetForwarded.end())
        return;
    const MessagePtr message = m_traceState->message(id);
    const UnconfirmedDelivery passed{id, message->from, std::move(found->second),
                                     m_callbacks.now()};
    m_notYetForwarded.erase(found);
    const ServerView &receiver = server(message->to);
    if (!receiver.up)
        recordDropped(id, DropReason::Crash);
    else if (receiver.paused || expectsAnswer(passed.wire.type)
             || bringsNewTerm(message->to, passed.wire))
        m_unconfirmedByReceiver[message->to.value].push_back(passed);
    else
        recordHandledWithoutAnswer(message->to, passed);
}

void Recorder::recordDropped(std::uint32_t id, DropReason reason)
{
    m_notYetForwarded.erase(id);
    MessagePtr message = m_traceState->message(id);
    if (!message)
        return;
    if (reason == DropReason::Closed && !server(message->to).up)
        reason = DropReason::Crash;
    recordEvent({}, nullptr, what::Drop{id, std::move(message), reason});
}

void Recorder::expireUnconfirmedDeliveries()
{
    const Instant now = m_callbacks.now();
    for (const ServerView &member : m_traceState->servers()) {
        UnconfirmedDeliveries &pending = m_unconfirmedByReceiver[member.id.value];
        for (const UnconfirmedDelivery &message : std::exchange(pending, {})) {
            // If the sender has crashed since it sent the message, do not expect to see an answer.
            const bool isOrphan =
                m_traceState->inFlight().at(message.id).sent < server(message.from).downSince;
            const Duration patience = isOrphan                         ? kDiskSaveTimeout
                                      : asksForVote(message.wire.type) ? kVoteAnswerTimeout
                                                                       : kMemberAnswerTimeout;
            if (member.paused || now - message.since < patience + m_heartbeatInterval * 3) {
                pending.push_back(message);
                continue;
            }
            const auto saved = message.wire.entries.empty() ? std::nullopt : logOnDisk(member.id);
            if (!saved || !recordHandledIfOnDisk(member.id, message, *saved))
                recordDropped(message.id, DropReason::Unanswered);
        }
    }
}

/// Matches the log lines in which etcd's Raft says that it ignored a vote request, and why.
void Recorder::recordOutputLine(NodeId member, const QString &line)
{
    static const QRegularExpression kLease(
        QStringLiteral("ignored (Msg\\w+) from ([0-9a-f]+) .* lease is not expired"));
    static const QRegularExpression kOld(
        QStringLiteral("ignored a (Msg\\w+) message with lower term from ([0-9a-f]+) "));
    const bool hasLease = line.contains(kLease);
    const auto ignored = (hasLease ? kLease : kOld).match(line);
    if (!ignored.hasMatch())
        return;
    const Status status = server(member).status;
    UnconfirmedDeliveries &pending = m_unconfirmedByReceiver[member.value];
    const auto found = std::ranges::find_if(pending, [&](const UnconfirmedDelivery &message) {
        return asksForVote(message.wire.type)
               && ignored.captured(1) == QLatin1StringView(wireTypeName(message.wire.type))
               && ignored.captured(2).toULongLong(nullptr, 16) == message.wire.from
               && (hasLease || message.wire.term < status.currentTerm.value);
    });
    if (found == pending.end())
        return;
    const std::uint32_t id = found->id;
    pending.erase(found);
    recordReceive(member, id, status, hasLease ? Verdict::HearsLeader : Verdict::Plain);
}

void Recorder::recordHandledWithoutAnswer(NodeId member, const UnconfirmedDelivery &message)
{
    Status status = server(member).status;
    const WireMessage &wire = message.wire;
    const bool isPromise = wire.type == WireType::PreVoteResp && !wire.reject;
    if (!isPromise)
        adoptHigherTerm(status, wire.term);
    const bool isOfTerm = wire.term == status.currentTerm.value;
    const bool isVote = wire.type == WireType::VoteResp && !wire.reject && isOfTerm
                        && status.role == Role::Candidate;
    // Do not count votes beyond a majority. The member ends its election at the deciding vote,
    // although the recorder learns of that only later.
    if ((isVote || (isPromise && status.role == Role::PreCandidate))
        && !isMajorityOf(server(member).members, status.votesGranted))
        status.votesGranted.insert(message.from);
    if (wire.type == WireType::AppResp && status.role == Role::Leader && isOfTerm) {
        Index &match = status.matchIndex[message.from.value];
        if (!wire.reject)
            match = std::max(match, lastAppendedIndex(wire));
        const Index hinted = toIndex(wire.reject ? std::min(wire.index, wire.rejectHint + 1) : 0);
        status.nextIndex[message.from.value] = std::max(match.next(), hinted);
    }
    recordReceive(member, message.id, status);
}

/// Looks for the unconfirmed request that `answer` responds to, and records its outcome. Except for
/// vote requests, also resolves earlier unconfirmed requests of the same type from `requester`. A
/// stream delivers its messages in order, so those requests were either handled or lost.
bool Recorder::inferHandledRequests(NodeId member, NodeId requester, const WireMessage &answer)
{
    UnconfirmedDeliveries &pending = m_unconfirmedByReceiver[member.value];
    if (answer.type == WireType::Vote && answer.context == "CampaignTransfer")
        std::erase_if(pending, [&](const UnconfirmedDelivery &message) {
            if (message.wire.type == WireType::TimeoutNow)
                recordHandledWithoutAnswer(member, message);
            return message.wire.type == WireType::TimeoutNow;
        });
    const auto found = findAnsweredRequest(member, requester, answer);
    const bool isSnapshot = found != pending.end() && found->wire.type == WireType::Snap;
    if (found != pending.end()) {
        const auto isOther = [&, id = found->id,
                              type = found->wire.type](const UnconfirmedDelivery &other) {
            // An AppendEntries may never get its own answer, because etcd sends one answer for
            // several that it handles together. So the answer to a heartbeat also resolves an
            // earlier AppendEntries that brings nothing new. That is assumed if the member's entry
            // at the request's last index is from the request's term.
            const Log &log = server(member).log;
            const bool isNoNews =
                type == WireType::Heartbeat && other.wire.type == WireType::App
                && log.termAt(lastAppendedIndex(other.wire)).value == other.wire.term;
            return other.id != id
                   && (other.from != requester || asksForVote(type)
                       || (other.wire.type != type && !isNoNews));
        };
        const auto first = std::stable_partition(pending.begin(), found + 1, isOther);
        const UnconfirmedDeliveries requests(first, found + 1);
        pending.erase(first, found + 1);
        for (const UnconfirmedDelivery &request : requests)
            recordAnsweredRequest(member, request, answer);
    }
    // The member has the entries that it acknowledges, even if no recorded message carried them.
    if (answer.type == WireType::AppResp && !answer.reject)
        inferLogFromLeader(member, toIndex(answer.index), requester, {answer.term});
    return isSnapshot;
}

Recorder::UnconfirmedDeliveries::iterator
Recorder::findAnsweredRequest(NodeId member, NodeId requester, const WireMessage &answer)
{
    UnconfirmedDeliveries &pending = m_unconfirmedByReceiver[member.value];
    auto found = pending.end();
    const auto consider = [&](WireType type, auto fits) {
        if (found == pending.end())
            found = std::ranges::find_if(pending, [&](const UnconfirmedDelivery &request) {
                return request.from == requester && request.wire.type == type && fits(request);
            });
    };
    const auto any = [](const UnconfirmedDelivery &) { return true; };
    const auto ofTerm = [&](const UnconfirmedDelivery &request) {
        return request.wire.term == answer.term;
    };
    const auto older = [&](const UnconfirmedDelivery &request) {
        return request.wire.term < answer.term;
    };
    if (answer.type == WireType::VoteResp) {
        consider(WireType::Vote, ofTerm);
    } else if (answer.type == WireType::PreVoteResp) {
        // A rejection carries the rejecting member's term, so it matches any pre-vote request.
        consider(WireType::PreVote, [&](const UnconfirmedDelivery &request) {
            return answer.reject || ofTerm(request);
        });
    } else if (answer.type == WireType::HeartbeatResp) {
        // Prefer a recent heartbeat, because the answers to old heartbeats were probably lost.
        consider(WireType::Heartbeat, [&](const UnconfirmedDelivery &request) {
            return m_lastEventTime - request.since < m_heartbeatInterval * 2;
        });
        consider(WireType::Heartbeat, any);
    } else if (answer.type == WireType::AppResp) {
        consider(WireType::Snap, [&](const UnconfirmedDelivery &request) {
            return ofTerm(request) && !answer.reject && request.wire.snapshot.index <= answer.index;
        });
        consider(WireType::App, [&](const UnconfirmedDelivery &request) {
            return ofTerm(request)
                   && (answer.reject ? request.wire.index : lastAppendedIndex(request.wire).value)
                          == answer.index;
        });
        // If the prevLogIndex of an AppendEntries is below the member's commit index, etcd answers
        // with the commit index.
        consider(WireType::App, [&](const UnconfirmedDelivery &request) {
            return ofTerm(request) && !answer.reject && request.wire.index < answer.index
                   && toIndex(answer.index) == server(member).status.commitIndex;
        });
        consider(WireType::App, older);
        consider(WireType::Heartbeat, older);
    }
    return found;
}

/// Records how `member` handled `request`, or records `request` as dropped if it seems to have been
/// lost. The outcome is inferred from `answer`, which may be the member's answer to a later
/// request.
void Recorder::recordAnsweredRequest(NodeId member, const UnconfirmedDelivery &request,
                                     const WireMessage &answer)
{
    const WireMessage &wire = request.wire;
    if (wire.type == WireType::Heartbeat && wire.term == answer.term)
        inferLogFromLeader(member, toIndex(wire.commit), request.from, {wire.term});
    Status status = server(member).status;
    if (answer.type != WireType::PreVoteResp || answer.reject)
        adoptHigherTerm(status, answer.term);
    const bool isCurrent = wire.term == status.currentTerm.value;
    if (answer.type == WireType::VoteResp && !answer.reject && isCurrent)
        status.votedFor = request.from;
    if (!isCurrent || asksForVote(wire.type))
        return recordReceive(member, request.id, status);
    status.role = Role::Follower;
    status.votesGranted = {};
    if (wire.type == WireType::Snap)
        return recordSnapshotInstalled(member, request, status);
    const Log &log = server(member).log;
    if (wire.type == WireType::Heartbeat) {
        const Index committed = std::min(toIndex(wire.commit), status.lastLogIndex);
        status.commitIndex = std::max(status.commitIndex, committed);
        return recordReceive(member, request.id, status);
    }
    const bool isIgnored = toIndex(wire.index) < status.commitIndex;
    const bool isRejected = answer.reject && answer.index == wire.index;
    const bool isAcknowledged = !answer.reject && answer.index == lastAppendedIndex(wire).value;
    const bool fits = log.termAt(toIndex(wire.index)).value == wire.logTerm;
    const bool isCovered = !answer.reject && answer.index >= lastAppendedIndex(wire).value;
    if (isRejected || (isIgnored && !isAcknowledged))
        recordReceive(member, request.id, status);
    else if (isAcknowledged || (fits && (isCovered || hasEntries(log, wire))))
        recordEntriesStored(member, request, status);
    else
        recordDropped(request.id, DropReason::Unanswered);
}

/// "4. Append any new entries not already in the log. 5. .. set commitIndex = min(leaderCommit,
/// index of last new entry)" (Figure 2, AppendEntries).
void Recorder::recordEntriesStored(NodeId member, const UnconfirmedDelivery &request, Status status)
{
    const WireMessage &wire = request.wire;
    const Log &log = server(member).log;
    if (log.termAt(toIndex(wire.index)).value != wire.logTerm) {
        inferLogFromLeader(member, toIndex(wire.index), request.from, {wire.term});
        status.mirror(log);
    }
    if (!hasEntries(log, wire)) {
        status.lastLogIndex = lastAppendedIndex(wire);
        status.lastLogTerm = {wire.entries.back().term};
    }
    const Index known =
        std::min({toIndex(wire.commit), lastAppendedIndex(wire), status.lastLogIndex});
    status.commitIndex = std::max(status.commitIndex, known);
    recordReceive(member, request.id, status);
}

/// "If existing log entry has same index and term as snapshot's last included entry, retain log
/// entries following it"; else "discard the entire log" (Figure 13).
void Recorder::recordSnapshotInstalled(NodeId member, const UnconfirmedDelivery &request,
                                       Status status)
{
    const Index last = toIndex(request.wire.snapshot.index);
    const Term term{request.wire.snapshot.term};
    if (last > status.commitIndex) {
        if (server(member).log.termAt(last) != term) {
            status.lastLogIndex = last;
            status.lastLogTerm = term;
        }
        status.commitIndex = status.lastApplied = last;
    }
    recordReceive(member, request.id, status);
}

bool Recorder::recordHandledIfOnDisk(NodeId member, const UnconfirmedDelivery &message,
                                     const Log &saved)
{
    const WireMessage &wire = message.wire;
    Status status = server(member).status;
    const auto hasIt = [&](const Log &log) {
        return wire.type == WireType::Snap
                   ? log.termAt(toIndex(wire.snapshot.index)).value == wire.snapshot.term
                   : hasEntries(log, wire);
    };
    if ((wire.type != WireType::App && wire.type != WireType::Snap)
        || wire.term < status.currentTerm.value || !hasIt(saved) || hasIt(server(member).log))
        return false;
    adoptHigherTerm(status, wire.term);
    status.role = Role::Follower;
    status.votesGranted = {};
    if (wire.type == WireType::Snap)
        recordSnapshotInstalled(member, message, status);
    else
        recordEntriesStored(member, message, status);
    return true;
}

} // namespace flotilla
