#include "etcd/recorder.h"

#include <QRegularExpression>

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

/// A member has saved what it got within this time.
constexpr Duration kSavePatience = Duration::millis(200);
/// A request for a vote is answered at once, or not at all.
constexpr Duration kVotePatience = Duration::seconds(2);
/// A member that runs answers within this time, or its connection has lost the message.
constexpr Duration kAnswerPatience = Duration::seconds(10);

Index lastIn(const WireMessage &append)
{
    return {static_cast<std::uint32_t>(append.index + append.entries.size())};
}

/// Whether a log has all entries that a message brings.
bool hasEntries(const Log &log, const WireMessage &append)
{
    return std::all_of(append.entries.begin(), append.entries.end(), [&](const WireEntry &entry) {
        return log.isForgotten(indexOf(entry.index))
               || log.termAt(indexOf(entry.index)).value == entry.term;
    });
}

bool asksForVote(WireType type)
{
    return type == WireType::Vote || type == WireType::PreVote;
}

} // namespace

/// A term is never guessed: the member may have ignored the message, or its connection lost it.
bool Recorder::bringsNewTerm(NodeId member, const WireMessage &wire) const
{
    const bool isPromise = wire.type == WireType::PreVoteResp && !wire.reject;
    return wire.term > server(member).status.currentTerm.value && !isPromise;
}

/// The member has reached a term, so it has handled the answers that told it of that term.
void Recorder::showTerm(NodeId member, std::uint64_t term)
{
    if (server(member).paused)
        return;
    PendingList &pending = m_pending[member.value];
    for (Pending &message : std::exchange(pending, {}))
        if (isAnswered(message.wire.type)
            || (message.wire.term > term && bringsNewTerm(member, message.wire)))
            pending.push_back(std::move(message));
        else
            handledSilently(member, message);
}

bool Recorder::isAnswered(WireType type)
{
    return type == WireType::App || type == WireType::Heartbeat || type == WireType::Vote
           || type == WireType::PreVote || type == WireType::TimeoutNow || type == WireType::Snap;
}

void Recorder::passed(std::uint32_t id)
{
    const auto found = m_onTheWay.find(id);
    if (found == m_onTheWay.end())
        return;
    const MessagePtr message = m_fold->message(id);
    const Pending passed{id, message->from, std::move(found->second), m_sources.now()};
    m_onTheWay.erase(found);
    const ServerView &receiver = server(message->to);
    if (!receiver.up)
        dropped(id, DropReason::Crash);
    else if (receiver.paused || isAnswered(passed.wire.type)
             || bringsNewTerm(message->to, passed.wire))
        m_pending[message->to.value].push_back(passed);
    else
        handledSilently(message->to, passed);
}

void Recorder::dropped(std::uint32_t id, DropReason reason)
{
    m_onTheWay.erase(id);
    MessagePtr message = m_fold->message(id);
    if (!message)
        return;
    if (reason == DropReason::Closed && !server(message->to).up)
        reason = DropReason::Crash;
    tell({}, nullptr, what::Drop{id, std::move(message), reason});
}

void Recorder::tick()
{
    const Instant now = m_sources.now();
    for (const ServerView &member : m_fold->servers()) {
        PendingList &pending = m_pending[member.id.value];
        for (const Pending &message : std::exchange(pending, {})) {
            // An answer to a member that has ended never shows.
            const bool isOrphan =
                m_fold->inFlight().at(message.id).sent < server(message.from).downSince;
            const Duration patience = isOrphan                         ? kSavePatience
                                      : asksForVote(message.wire.type) ? kVotePatience
                                                                       : kAnswerPatience;
            if (member.paused || now - message.since < patience + m_heartbeat * 3) {
                pending.push_back(message);
                continue;
            }
            const auto saved = message.wire.entries.empty() ? std::nullopt : savedLog(member.id);
            if (!saved || !showIfSaved(member.id, message, *saved))
                dropped(message.id, DropReason::Unanswered);
        }
    }
}

/// etcd's Raft says in its log when it ignores a request for a vote, and why.
void Recorder::wrote(NodeId member, const QString &line)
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
    PendingList &pending = m_pending[member.value];
    const auto found = std::ranges::find_if(pending, [&](const Pending &message) {
        return asksForVote(message.wire.type)
               && ignored.captured(1) == QLatin1StringView(wireTypeName(message.wire.type))
               && ignored.captured(2).toULongLong(nullptr, 16) == message.wire.from
               && (hasLease || message.wire.term < status.currentTerm.value);
    });
    if (found == pending.end())
        return;
    const std::uint32_t id = found->id;
    pending.erase(found);
    receive(member, id, status, hasLease ? Verdict::HearsLeader : Verdict::Plain);
}

void Recorder::handledSilently(NodeId member, const Pending &message)
{
    Status status = server(member).status;
    const WireMessage &wire = message.wire;
    const bool isPromise = wire.type == WireType::PreVoteResp && !wire.reject;
    if (!isPromise)
        learnTerm(status, wire.term);
    const bool isOfTerm = wire.term == status.currentTerm.value;
    const bool isVote = wire.type == WireType::VoteResp && !wire.reject && isOfTerm
                        && status.role == Role::Candidate;
    // The vote that completes a majority ends the election, although that shows only later.
    if ((isVote || (isPromise && status.role == Role::PreCandidate))
        && !isMajorityOf(server(member).members, status.votesGranted))
        status.votesGranted.insert(message.from);
    if (wire.type == WireType::AppResp && status.role == Role::Leader && isOfTerm) {
        Index &match = status.matchIndex[message.from.value];
        if (!wire.reject)
            match = std::max(match, lastIn(wire));
        const Index hinted = indexOf(wire.reject ? std::min(wire.index, wire.rejectHint + 1) : 0);
        status.nextIndex[message.from.value] = std::max(match.next(), hinted);
    }
    receive(member, message.id, status);
}

/// Messages of a stream are handled in their order, so those before it have been handled too, or were lost.
bool Recorder::showHandled(NodeId member, NodeId asker, const WireMessage &answer)
{
    PendingList &pending = m_pending[member.value];
    if (answer.type == WireType::Vote && answer.context == "CampaignTransfer")
        std::erase_if(pending, [&](const Pending &message) {
            if (message.wire.type == WireType::TimeoutNow)
                handledSilently(member, message);
            return message.wire.type == WireType::TimeoutNow;
        });
    const auto found = answeredBy(member, asker, answer);
    const bool isSnapshot = found != pending.end() && found->wire.type == WireType::Snap;
    if (found != pending.end()) {
        const auto isOther = [&, id = found->id, type = found->wire.type](const Pending &other) {
            // etcd sends one answer to AppendEntries that it handles together, so one without news may get none.
            const Log &log = server(member).log;
            const bool isNoNews = type == WireType::Heartbeat && other.wire.type == WireType::App
                                  && log.termAt(lastIn(other.wire)).value == other.wire.term;
            return other.id != id
                   && (other.from != asker || asksForVote(type)
                       || (other.wire.type != type && !isNoNews));
        };
        const auto first = std::stable_partition(pending.begin(), found + 1, isOther);
        const PendingList requests(first, found + 1);
        pending.erase(first, found + 1);
        for (const Pending &request : requests)
            handled(member, request, answer);
    }
    // Entries that it acknowledges it has, however they came.
    if (answer.type == WireType::AppResp && !answer.reject)
        showLog(member, indexOf(answer.index), asker, {answer.term});
    return isSnapshot;
}

Recorder::PendingList::iterator Recorder::answeredBy(NodeId member, NodeId asker,
                                                     const WireMessage &answer)
{
    PendingList &pending = m_pending[member.value];
    auto found = pending.end();
    const auto consider = [&](WireType type, auto fits) {
        if (found == pending.end())
            found = std::ranges::find_if(pending, [&](const Pending &request) {
                return request.from == asker && request.wire.type == type && fits(request);
            });
    };
    const auto any = [](const Pending &) { return true; };
    const auto ofTerm = [&](const Pending &request) { return request.wire.term == answer.term; };
    const auto older = [&](const Pending &request) { return request.wire.term < answer.term; };
    if (answer.type == WireType::VoteResp) {
        consider(WireType::Vote, ofTerm);
    } else if (answer.type == WireType::PreVoteResp) { // a rejection has its sender's term
        consider(WireType::PreVote,
                 [&](const Pending &request) { return answer.reject || ofTerm(request); });
    } else if (answer.type == WireType::HeartbeatResp) { // the answers to old ones were lost
        consider(WireType::Heartbeat,
                 [&](const Pending &request) { return m_now - request.since < m_heartbeat * 2; });
        consider(WireType::Heartbeat, any);
    } else if (answer.type == WireType::AppResp) {
        consider(WireType::Snap, [&](const Pending &request) {
            return ofTerm(request) && !answer.reject && request.wire.snapshot.index <= answer.index;
        });
        consider(WireType::App, [&](const Pending &request) {
            return ofTerm(request)
                   && (answer.reject ? request.wire.index : lastIn(request.wire).value)
                          == answer.index;
        });
        consider(WireType::App, [&](const Pending &request) { // it begins before the commit index
            return ofTerm(request) && !answer.reject && request.wire.index < answer.index
                   && indexOf(answer.index) == server(member).status.commitIndex;
        });
        consider(WireType::App, older);
        consider(WireType::Heartbeat, older);
    }
    return found;
}

/// The answer shows the member's term, and whether it agreed. It may be the answer to a later request.
void Recorder::handled(NodeId member, const Pending &request, const WireMessage &answer)
{
    const WireMessage &wire = request.wire;
    if (wire.type == WireType::Heartbeat && wire.term == answer.term)
        showLog(member, indexOf(wire.commit), request.from, {wire.term});
    Status status = server(member).status;
    if (answer.type != WireType::PreVoteResp || answer.reject)
        learnTerm(status, answer.term);
    const bool isCurrent = wire.term == status.currentTerm.value;
    if (answer.type == WireType::VoteResp && !answer.reject && isCurrent)
        status.votedFor = request.from;
    if (!isCurrent || asksForVote(wire.type))
        return receive(member, request.id, status);
    status.role = Role::Follower;
    status.votesGranted = {};
    if (wire.type == WireType::Snap)
        return installed(member, request, status);
    const Log &log = server(member).log;
    if (wire.type == WireType::Heartbeat) {
        const Index committed = std::min(indexOf(wire.commit), status.lastLogIndex);
        status.commitIndex = std::max(status.commitIndex, committed);
        return receive(member, request.id, status);
    }
    const bool isIgnored = indexOf(wire.index) < status.commitIndex;
    const bool isRejected = answer.reject && answer.index == wire.index;
    const bool isAcknowledged = !answer.reject && answer.index == lastIn(wire).value;
    const bool fits = log.termAt(indexOf(wire.index)).value == wire.logTerm;
    const bool isCovered = !answer.reject && answer.index >= lastIn(wire).value;
    if (isRejected || (isIgnored && !isAcknowledged))
        receive(member, request.id, status);
    else if (isAcknowledged || (fits && (isCovered || hasEntries(log, wire))))
        stored(member, request, status);
    else
        dropped(request.id, DropReason::Unanswered);
}

/// "4. Append any new entries not already in the log. 5. .. set commitIndex = min(leaderCommit, index of last new
/// entry)" (Figure 2, AppendEntries).
void Recorder::stored(NodeId member, const Pending &request, Status status)
{
    const WireMessage &wire = request.wire;
    const Log &log = server(member).log;
    if (log.termAt(indexOf(wire.index)).value != wire.logTerm) {
        showLog(member, indexOf(wire.index), request.from, {wire.term});
        status.mirror(log);
    }
    if (!hasEntries(log, wire)) {
        status.lastLogIndex = lastIn(wire);
        status.lastLogTerm = {wire.entries.back().term};
    }
    const Index known = std::min({indexOf(wire.commit), lastIn(wire), status.lastLogIndex});
    status.commitIndex = std::max(status.commitIndex, known);
    receive(member, request.id, status);
}

/// "If existing log entry has same index and term as snapshot's last included entry, retain log entries following it";
/// else "discard the entire log" (Figure 13).
void Recorder::installed(NodeId member, const Pending &request, Status status)
{
    const Index last = indexOf(request.wire.snapshot.index);
    const Term term{request.wire.snapshot.term};
    if (last > status.commitIndex) {
        if (server(member).log.termAt(last) != term) {
            status.lastLogIndex = last;
            status.lastLogTerm = term;
        }
        status.commitIndex = status.lastApplied = last;
    }
    receive(member, request.id, status);
}

bool Recorder::showIfSaved(NodeId member, const Pending &message, const Log &saved)
{
    const WireMessage &wire = message.wire;
    Status status = server(member).status;
    const auto hasIt = [&](const Log &log) {
        return wire.type == WireType::Snap
                   ? log.termAt(indexOf(wire.snapshot.index)).value == wire.snapshot.term
                   : hasEntries(log, wire);
    };
    if ((wire.type != WireType::App && wire.type != WireType::Snap)
        || wire.term < status.currentTerm.value || !hasIt(saved) || hasIt(server(member).log))
        return false;
    learnTerm(status, wire.term);
    status.role = Role::Follower;
    status.votesGranted = {};
    if (wire.type == WireType::Snap)
        installed(member, message, status);
    else
        stored(member, message, status);
    return true;
}

} // namespace flotilla
