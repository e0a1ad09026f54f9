#include "etcd/recorder.h"

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

/// A vote is answered at once, or not at all while a leader is heard.
constexpr Duration kVotePatience = Duration::millis(200);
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
        return log.termAt({static_cast<std::uint32_t>(entry.index)}).value == entry.term;
    });
}

/// "If RPC request or response contains term T > currentTerm: set currentTerm = T, convert to follower" (Figure 2).
void learnTerm(Status &status, std::uint64_t term)
{
    if (term <= status.currentTerm.value)
        return;
    status.currentTerm = {term};
    status.role = Role::Follower;
    status.votedFor.reset();
    status.votesGranted = {};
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
           || type == WireType::PreVote || type == WireType::TimeoutNow;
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
    if (MessagePtr message = m_fold->message(id))
        tell({}, nullptr, what::Drop{id, std::move(message), reason});
}

void Recorder::tick()
{
    const Instant now = m_sources.now();
    for (const ServerView &member : m_fold->servers()) {
        PendingList &pending = m_pending[member.id.value];
        for (const Pending &message : std::exchange(pending, {})) {
            const bool isVote =
                message.wire.type == WireType::Vote || message.wire.type == WireType::PreVote;
            const Duration age = now - message.since;
            const Status status = member.status;
            // An answer to a member that has ended never shows.
            const bool isOrphan =
                m_fold->inFlight().at(message.id).sent < server(message.from).downSince;
            if (member.paused
                || age < (isVote || isOrphan ? kVotePatience + m_heartbeat * 3 : kAnswerPatience))
                pending.push_back(message);
            else if (isOrphan && !bringsNewTerm(member.id, message.wire))
                handledSilently(member.id, message);
            else if (isVote)
                receive(member.id, message.id, status, Verdict::HearsLeader);
            else
                dropped(message.id, DropReason::Loss);
        }
    }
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
    if (isVote || (isPromise && status.role == Role::PreCandidate))
        status.votesGranted.insert(message.from);
    if (wire.type == WireType::AppResp && status.role == Role::Leader && isOfTerm) {
        Index &match = status.matchIndex[message.from.value];
        if (!wire.reject)
            match = std::max(match, lastIn(wire));
        status.nextIndex[message.from.value] = std::max(
            match.next(),
            wire.reject ? Index{static_cast<std::uint32_t>(wire.rejectHint)}.next() : match.next());
    }
    receive(member, message.id, status);
}

/// Messages of a link are handled in their order, so those before it have been handled too.
void Recorder::showHandled(NodeId member, NodeId asker, const WireMessage &answer)
{
    const bool isAnswer = answer.type == WireType::AppResp || answer.type == WireType::HeartbeatResp
                          || answer.type == WireType::VoteResp
                          || answer.type == WireType::PreVoteResp;
    PendingList &pending = m_pending[member.value];
    if (answer.type == WireType::Vote && answer.context == "CampaignTransfer")
        std::erase_if(pending, [&](const Pending &message) {
            if (message.wire.type == WireType::TimeoutNow)
                handledSilently(member, message);
            return message.wire.type == WireType::TimeoutNow;
        });
    if (!isAnswer)
        return;
    const auto found = answeredBy(pending, asker, answer);
    if (found != pending.end()) {
        const auto isOther = [&, type = found->wire.type](const Pending &other) {
            // etcd sends one answer to AppendEntries that it handles together, so one without news may get none.
            const Log &log = server(member).log;
            const bool isNoNews = type == WireType::Heartbeat && other.wire.type == WireType::App
                                  && log.termAt(lastIn(other.wire)).value == other.wire.term;
            return other.from != asker || (other.wire.type != type && !isNoNews);
        };
        const auto first = std::stable_partition(pending.begin(), found + 1, isOther);
        const PendingList requests(first, found + 1);
        pending.erase(first, found + 1);
        for (const Pending &request : requests)
            handled(member, request, answer);
    }
    // Entries that it acknowledges it has, however they came.
    if (answer.type == WireType::AppResp && !answer.reject)
        showLog(member, {static_cast<std::uint32_t>(answer.index)}, asker, {answer.term});
}

Recorder::PendingList::iterator Recorder::answeredBy(PendingList &pending, NodeId asker,
                                                     const WireMessage &answer) const
{
    const auto first = [&](auto fits) {
        return std::find_if(pending.begin(), pending.end(), [&](const Pending &request) {
            return request.from == asker && fits(request.wire);
        });
    };
    const auto ofType = [&](WireType type) {
        return first([&](const WireMessage &wire) { return wire.type == type; });
    };
    switch (answer.type) {
    case WireType::VoteResp:
        return ofType(WireType::Vote);
    case WireType::PreVoteResp:
        return ofType(WireType::PreVote);
    case WireType::HeartbeatResp: { // it names none; the answers to old ones were lost
        const auto recent =
            std::find_if(pending.begin(), pending.end(), [&](const Pending &request) {
                return request.from == asker && request.wire.type == WireType::Heartbeat
                       && m_now - request.since < m_heartbeat * 2;
            });
        return recent != pending.end() ? recent : ofType(WireType::Heartbeat);
    }
    default:
        break;
    }
    const auto exact = first([&](const WireMessage &wire) {
        return wire.type == WireType::App
               && (answer.reject ? wire.index : lastIn(wire).value) == answer.index;
    });
    if (exact != pending.end())
        return exact;
    return first([&](const WireMessage &wire) { // one of an earlier term is answered with this one
        return wire.term < answer.term
               && (wire.type == WireType::App || wire.type == WireType::Heartbeat);
    });
}

/// The answer shows the member's term, and whether it agreed.
void Recorder::handled(NodeId member, const Pending &request, const WireMessage &answer)
{
    Status status = server(member).status;
    const bool isPromise = answer.type == WireType::PreVoteResp && !answer.reject;
    if (!isPromise)
        learnTerm(status, answer.term);
    const bool isCurrent = request.wire.term == status.currentTerm.value;
    if (answer.type == WireType::VoteResp && !answer.reject && isCurrent)
        status.votedFor = request.from;
    if (!isCurrent || request.wire.type == WireType::Vote || request.wire.type == WireType::PreVote)
        return receive(member, request.id, status);
    status.role = Role::Follower;
    status.votesGranted = {};
    // The answer may be to a later request: this one was then stored only if it fitted the log.
    const Index previous{static_cast<std::uint32_t>(request.wire.index)};
    const bool fits = server(member).log.termAt(previous).value == request.wire.logTerm;
    const bool isAcknowledged = !answer.reject && answer.index == lastIn(request.wire).value;
    if (request.wire.type == WireType::App && (isAcknowledged || (fits && !answer.reject)))
        return stored(member, request, status);
    if (request.wire.type == WireType::Heartbeat)
        status.commitIndex = std::max(
            status.commitIndex,
            std::min(Index{static_cast<std::uint32_t>(request.wire.commit)}, status.lastLogIndex));
    receive(member, request.id, status);
    apply(member);
}

/// "4. Append any new entries not already in the log. 5. .. set commitIndex = min(leaderCommit, index of last new
/// entry)" (Figure 2, AppendEntries).
void Recorder::stored(NodeId member, const Pending &request, Status status)
{
    const WireMessage &wire = request.wire;
    const Index previous{static_cast<std::uint32_t>(wire.index)};
    if (server(member).log.termAt(previous).value != wire.logTerm) {
        showLog(member, previous, request.from, {wire.term});
        status.lastLogIndex = server(member).log.lastIndex();
        status.lastLogTerm = server(member).log.lastTerm();
    }
    if (!hasEntries(server(member).log, wire)) {
        status.lastLogIndex = lastIn(wire);
        status.lastLogTerm = {wire.entries.back().term};
    }
    const Index known = std::min(Index{static_cast<std::uint32_t>(wire.commit)}, lastIn(wire));
    status.commitIndex = std::max(status.commitIndex, std::min(known, status.lastLogIndex));
    receive(member, request.id, status);
    apply(member);
}

/// The member's log equals that of a term's leader up to an entry. One that leads no more may have lost entries since.
void Recorder::showLog(NodeId member, Index upTo, NodeId leader, Term term)
{
    const ServerView &source = server(leader);
    if (upTo <= server(member).status.commitIndex || term < server(member).status.currentTerm
        || server(member).log.termAt(upTo) == term)
        return;
    if (source.status.role == Role::Leader && source.status.currentTerm == term)
        catchUp(member, upTo, source.log, leader, term);
    else if (const auto disk = m_sources.disk(member))
        catchUp(member, upTo, logOf(*disk), leader, term);
}

/// A request for votes names its sender's last entry.
void Recorder::showLastEntry(NodeId member, const WireMessage &request)
{
    const Index last{static_cast<std::uint32_t>(request.index)};
    if (server(member).log.termAt(last).value != request.logTerm)
        if (const auto disk = m_sources.disk(member))
            if (const Log saved = logOf(*disk); saved.has(last))
                showSaved(member, saved.prefix(last));
}

/// Entries on a member's disk that no message has shown: a leader's own, or those of a sender that is not known.
void Recorder::showSaved(NodeId member, const Log &saved)
{
    const ServerView &known = server(member);
    if (known.status.role != Role::Leader || saved.lastTerm() > known.status.currentTerm)
        return catchUp(member, saved.lastIndex(), saved,
                       Names::serverId((member.value + 1U) % m_memberIds.size()), saved.lastTerm());
    for (Index next = known.log.lastIndex().next(); saved.has(next); next = next.next())
        propose(member, saved.at(next));
}

/// Entries whose way was not seen: they came with a snapshot, or were on the disk. The trace has a made-up message for
/// them.
void Recorder::catchUp(NodeId member, Index upTo, const Log &source, NodeId from, Term term)
{
    const Log &log = server(member).log;
    Index same = std::min(log.lastIndex(), source.lastIndex());
    while (same.value > 0 && log.hashAt(same) != source.hashAt(same))
        same = same.previous();
    if (upTo <= same || !source.has(upTo))
        return;
    Status status = server(member).status;
    AppendEntries append{same, source.termAt(same),
                         source.slice(same.next(), upTo.value - same.value), status.commitIndex};
    learnTerm(status, term.value);
    status.role = Role::Follower;
    status.votesGranted = {};
    status.lastLogIndex = upTo;
    status.lastLogTerm = source.termAt(upTo);
    const std::uint32_t id = m_fold->lastId() + 1;
    const auto message = std::make_shared<const Message>(
        Message{from, member, status.currentTerm, std::move(append)});
    const auto step = oneStep(); // it is received when it is made up
    if (tell(member, nullptr, what::Inject{id, message}))
        receive(member, id, status);
}

/// What was on its way when it went down has been handled if it is on the disk.
void Recorder::matchDisk(NodeId member, const DiskState &disk)
{
    const Log saved = logOf(disk);
    for (const Pending &message : std::exchange(m_pending[member.value], {})) {
        const bool isStored = message.wire.type == WireType::App && message.wire.term <= disk.term
                              && message.wire.term >= server(member).status.currentTerm.value
                              && !message.wire.entries.empty() && hasEntries(saved, message.wire)
                              && !hasEntries(server(member).log, message.wire);
        Status status = server(member).status;
        learnTerm(status, message.wire.term);
        status.role = Role::Follower;
        if (isStored)
            stored(member, message, status);
        else
            dropped(message.id, DropReason::Crash);
    }
    showSaved(member, saved);
}

void Recorder::crashed(NodeId member, const DiskState &disk)
{
    if (!disk.entries.empty()) // a member begins with some
        matchDisk(member, disk);
    Status status;
    const Log &log = server(member).log;
    const Index last{static_cast<std::uint32_t>(disk.entries.size())};
    status.currentTerm = {disk.term};
    status.votedFor = memberOf(disk.vote);
    status.lastLogIndex = std::min(last, log.lastIndex());
    status.lastLogTerm = log.termAt(status.lastLogIndex);
    status.commitIndex =
        std::min(Index{static_cast<std::uint32_t>(disk.commit)}, status.lastLogIndex);
    status.lastApplied = status.commitIndex;
    tell(member, &status, what::Crash{});
}

} // namespace flotilla
