#include "model/text/phrases.h"
#include "own_raft/finding_words.h"
#include "own_raft/progress_watch.h"

#include <algorithm>

namespace flotilla {

namespace {

/// The network of the labs gives up a call after 7 s at the latest.
constexpr std::int64_t kLongestCallMicros = 8'000'000;
constexpr std::size_t kLeastUnanswered = 3;

/// Returns what the holder of a lock does; "" if that is not known to be a fault.
std::string blockedWords(const HeldLock &lock)
{
    if (lock.blocked == "chan send")
        return phrase("Recording", "it waits to send on a channel, such as applyCh");
    if (lock.blocked == "call")
        return phrase("Recording", "it waits for the reply to an RPC");
    if (lock.blocked == "lock")
        return phrase("Recording", "it locks the same mutex again");
    if (lock.blocked == "returned")
        return phrase("Recording", "the function has returned without Unlock");
    return {};
}

} // namespace

/// Returns true if it is reported. A busy computer may hold up a right program for a while.
bool ProgressWatch::checkHeld(std::size_t held, bool isReleased)
{
    const RecordedStep &line = step(held);
    const HeldLock &lock = *line.held;
    std::size_t begin = held;
    while (begin > 0 && step(begin).micros > line.micros - lock.micros)
        --begin;
    const bool hasLasted =
        !isReleased && m_evidence.runningTime(begin, m_evidence.now) >= patience() / 2;
    // Another function may unlock, so only time shows that an Unlock is missing.
    const std::string why = lock.blocked == "returned" && !hasLasted ? "" : blockedWords(lock);
    const bool runs = lock.blocked == "running" || lock.blocked == "runnable";
    const bool isStuck =
        hasLasted && lock.micros >= patience() && (!runs || m_evidence.hasFailed());
    const bool isCertain = isReleased ? lock.blocked == "call" : !why.empty() || isStuck;
    if (!isCertain && (!m_evidence.hasFailed() || (isReleased && runs)))
        return false;
    const std::string who = name(line.server);
    std::vector<FindingDetail> details;
    if (lock.blocked != "returned" && !line.place.at.empty())
        details.push_back(
            {held,
             phrase("Recording", "The holder is at %1")
                 .arg(placeWords({line.place.at, {}, lock.inFunction})
                      + (why.empty() && !lock.blocked.empty() ? " (" + lock.blocked + ')' : ""))});
    for (const HeldLock::Waiting &waiting : lock.waiting)
        details.push_back({held, phrase("Recording", "Waiting for the lock: %1 × %2")
                                     .arg(ruleText(waiting.count), placeWords(waiting.place))});
    const std::string text =
        (isReleased ? phrase("Recording", "%1 holds its lock for more than %2")
                    : phrase("Recording", "%1 takes its lock and still holds it %2 later"))
            .arg(who, spanWords(lock.micros));
    m_evidence.report(RuleId::LockHeld, begin, why.empty() ? text : text + ": " + why,
                      {.details = details,
                       .isCertain = isCertain,
                       .place = SourceCodeLocation{line.place.lock, {}, line.place.function},
                       .server = line.server,
                       .isUsual = lock.blocked != "lock",
                       .restsOnTime = why.empty()});
    return true;
}

/// A request whose term is not recorded yet was sent from a section that has not ended. If two servers
/// wait for each other like that, neither handler gets the lock. Returns true if it is reported.
bool ProgressWatch::checkMutualWait(std::uint8_t server)
{
    const auto waitsLocked = [this](std::uint8_t caller, std::size_t callee) {
        const RecordedStep &call = step(m_watched[caller].links[callee].lastCall);
        return call.kind == Kind::Call && call.server == caller && call.backStep == kNone
               && call.gotStep == kNone && call.request.term > m_evidence.cluster.at(caller).term
               && m_evidence.recording.endMicros - call.micros >= patience();
    };
    for (std::size_t each = 0; each < m_watched.size() && !m_evidence.hasPassed(); ++each) {
        const auto other = static_cast<std::uint8_t>(each);
        if (!waitsLocked(server, other) || !waitsLocked(other, server))
            continue;
        const std::size_t call = m_watched[server].links[other].lastCall;
        m_evidence.report(
            RuleId::LockHeld, call,
            phrase(
                "Recording",
                "%1 and %2 call each other while they hold their locks, and neither call returns")
                .arg(name(server), name(other)),
            {{m_evidence.sending(call),
              m_evidence.sending(m_watched[other].links[server].lastCall)}});
        return true;
    }
    return false;
}

/// A server that is cut off still sends, and calls to one that is gone fail. Calls that never return
/// wait for its lock. Returns true if it is reported.
bool ProgressWatch::checkSilent(std::uint8_t server, std::size_t at)
{
    const Watched &watched = m_watched[server];
    const std::int64_t since = step(watched.lastActive).micros;
    std::vector<std::size_t> waiting;
    for (const std::size_t call : watched.unanswered) {
        if (step(call).backStep == kNone && step(at).micros - step(call).micros >= patience() / 2)
            waiting.push_back(call);
    }
    if (m_evidence.hasPassed() || m_evidence.runningTime(watched.lastActive, at) < patience()
        || waiting.size() < kLeastUnanswered)
        return false;
    const std::int64_t longest = step(at).micros - step(waiting.front()).micros;
    const bool someReturn = std::ranges::any_of(
        watched.unanswered, [this](std::size_t call) { return step(call).backStep != kNone; });
    const bool isCertain = longest > kLongestCallMicros;
    // A recorder that knows the process would have told of a held lock.
    const bool tellsLocks = step(watched.made).hasProcess;
    if (!isCertain && (someReturn || tellsLocks))
        return false;
    const RecordedStep &call = step(waiting.front());
    m_evidence.report(
        RuleId::Silent, watched.lastActive,
        phrase("Recording", "%1 has been silent since %2: for %3 it handles and sends nothing, and "
                            "%4 calls to it wait")
            .arg(name(server), recordedTimeWords(since), spanWords(step(at).micros - since),
                 ruleText(waiting.size())),
        {.details =
             {m_evidence.detail(watched.lastActive,
                                phrase("Recording", "The last step of %1").arg(name(server))),
              m_evidence.detail(waiting.front(),
                                phrase("Recording", "%1 sends %2 to %3, and the call never returns")
                                    .arg(name(call.server), call.request.type, name(server)))},
         .isCertain = isCertain,
         .place = SourceCodeLocation{},
         .restsOnTime = !isCertain || tellsLocks});
    return true;
}

} // namespace flotilla
