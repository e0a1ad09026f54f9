#include "model/text/phrases.h"
#include "own_raft/checks/progress_watch.h"
#include "own_raft/finding_words.h"

#include <algorithm>

namespace flotilla {

namespace {

/// A call that lasts longer than this counts as stuck: the simulated network of the MIT labs fails
/// a call to an unreachable server after at most 7 s.
constexpr std::int64_t kLongestCallMicros = 8'000'000;
constexpr std::size_t kLeastUnansweredCalls = 3;

/// Describes why the holder of `lock` does not release it. Returns "" unless the recorded reason is
/// one of the typical bugs below.
std::string blockedWords(const LongLockHoldReport &lock)
{
    if (lock.blockedOn == "chan send")
        return phrase("Recording", "it waits to send on a channel, such as applyCh");
    if (lock.blockedOn == "call")
        return phrase("Recording", "it waits for the reply to an RPC");
    if (lock.blockedOn == "lock")
        return phrase("Recording", "it locks the same mutex again");
    if (lock.blockedOn == "returned")
        return phrase("Recording", "the function has returned without Unlock");
    return {};
}

} // namespace

/// Checks the `LockHeld` step `held`, and returns true if it reports a finding. `isReleased` is
/// true if the server has released the lock since. A lock that is held for a while is not always a
/// fault, because a busy computer can pause a correct program.
bool ProgressWatch::checkHeldLock(std::size_t held, bool isReleased)
{
    const RecordedStep &line = step(held);
    const LongLockHoldReport &lock = *line.held;
    std::size_t begin = held;
    while (begin > 0 && step(begin).micros > line.micros - lock.micros)
        --begin;
    const bool hasLasted =
        !isReleased
        && m_evidence.runningMicrosBetween(begin, m_evidence.currentStep) >= idleLimitMicros() / 2;
    // A function may return and leave the unlocking to another function. So Unlock counts as
    // missing only if the lock stays held for a long time.
    const std::string why = lock.blockedOn == "returned" && !hasLasted ? "" : blockedWords(lock);
    const bool runs = lock.blockedOn == "running" || lock.blockedOn == "runnable";
    const bool isStuck =
        hasLasted && lock.micros >= idleLimitMicros() && (!runs || m_evidence.hasTestFailed());
    const bool isCertain = isReleased ? lock.blockedOn == "call" : !why.empty() || isStuck;
    if (!isCertain && (!m_evidence.hasTestFailed() || (isReleased && runs)))
        return false;
    const std::string serverName = name(line.server);
    std::vector<FindingDetail> details;
    if (lock.blockedOn != "returned" && !line.place.at.empty())
        details.push_back(
            {held, phrase("Recording", "The holder is at %1")
                       .arg(sourcePlaceWords({line.place.at, {}, lock.holderFunction})
                            + (why.empty() && !lock.blockedOn.empty() ? " (" + lock.blockedOn + ')'
                                                                      : ""))});
    for (const LongLockHoldReport::Waiter &waiting : lock.waiting)
        details.push_back(
            {held, phrase("Recording", "Waiting for the lock: %1 × %2")
                       .arg(integerText(waiting.count), sourcePlaceWords(waiting.place))});
    const std::string text =
        (isReleased ? phrase("Recording", "%1 holds its lock for more than %2")
                    : phrase("Recording", "%1 takes its lock and still holds it %2 later"))
            .arg(serverName, recordedDurationWords(lock.micros));
    m_evidence.report(RuleId::LockHeld, begin, why.empty() ? text : text + ": " + why,
                      {.details = details,
                       .isCertain = isCertain,
                       .place = SourceCodeLocation{line.place.lock, {}, line.place.function},
                       .server = line.server,
                       .fitsUsualCause = lock.blockedOn != "lock",
                       .mayBeCausedByLoad = why.empty()});
    return true;
}

/// Reports a deadlock in which `server` and another server call each other while holding their
/// locks, so that neither handler can run. Returns true if it finds one. Does nothing if the test
/// has passed.
///
/// A new term is recorded only at the unlock. So if a request has a newer term than its sender's
/// recorded state, the sender is assumed to still hold its lock. Only deadlocks between two such
/// requests are found.
bool ProgressWatch::checkRpcDeadlock(std::uint8_t server)
{
    const auto waitsLocked = [this](std::uint8_t caller, std::size_t callee) {
        const RecordedStep &call = step(m_watchedServers[caller].links[callee].lastCallStep);
        return call.kind == Kind::Call && call.server == caller && call.returnStep == kNone
               && call.handlerStep == kNone
               && call.request.term > m_evidence.cluster.at(caller).term
               && m_evidence.recording.endMicros - call.micros >= idleLimitMicros();
    };
    for (std::size_t each = 0; each < m_watchedServers.size() && !m_evidence.hasTestPassed();
         ++each) {
        const auto other = static_cast<std::uint8_t>(each);
        if (!waitsLocked(server, other) || !waitsLocked(other, server))
            continue;
        const std::size_t call = m_watchedServers[server].links[other].lastCallStep;
        m_evidence.report(
            RuleId::LockHeld, call,
            phrase(
                "Recording",
                "%1 and %2 call each other while they hold their locks, and neither call returns")
                .arg(name(server), name(other)),
            {{m_evidence.sentRequestDetail(call),
              m_evidence.sentRequestDetail(m_watchedServers[other].links[server].lastCallStep)}});
        return true;
    }
    return false;
}

/// Checks whether `server` has gone silent: it handles and sends nothing, and several calls to it
/// never return. Returns true if it reports this. Does nothing if the test has passed.
///
/// The calls are probably waiting for the server's lock. A partitioned server would still send
/// requests, and calls to a stopped server would fail.
bool ProgressWatch::checkSilentServer(std::uint8_t server, std::size_t at)
{
    const WatchedServer &watched = m_watchedServers[server];
    const std::int64_t since = step(watched.lastActiveStep).micros;
    std::vector<std::size_t> waiting;
    for (const std::size_t call : watched.incomingCallStepsWhileSilent) {
        if (step(call).returnStep == kNone
            && step(at).micros - step(call).micros >= idleLimitMicros() / 2)
            waiting.push_back(call);
    }
    if (m_evidence.hasTestPassed()
        || m_evidence.runningMicrosBetween(watched.lastActiveStep, at) < idleLimitMicros()
        || waiting.size() < kLeastUnansweredCalls)
        return false;
    const std::int64_t longest = step(at).micros - step(waiting.front()).micros;
    const bool someReturn =
        std::ranges::any_of(watched.incomingCallStepsWhileSilent,
                            [this](std::size_t call) { return step(call).returnStep != kNone; });
    const bool isCertain = longest > kLongestCallMicros;
    // A recorder that writes `Alive` lines also reports locks that are held for long. With such a
    // recorder, silence alone is weak evidence of a stuck lock.
    const bool reportsHeldLocks = step(watched.startStep).writesAliveLines;
    if (!isCertain && (someReturn || reportsHeldLocks))
        return false;
    const RecordedStep &call = step(waiting.front());
    m_evidence.report(
        RuleId::SilentServer, watched.lastActiveStep,
        phrase("Recording", "%1 has been silent since %2: for %3 it handles and sends nothing, and "
                            "%4 calls to it wait")
            .arg(name(server), recordedTimeWords(since),
                 recordedDurationWords(step(at).micros - since), integerText(waiting.size())),
        {.details = {m_evidence.detailAt(
                         watched.lastActiveStep,
                         phrase("Recording", "The last step of %1").arg(name(server))),
                     m_evidence.detailAt(
                         waiting.front(),
                         phrase("Recording", "%1 sends %2 to %3, and the call never returns")
                             .arg(name(call.server), call.request.rpcName, name(server)))},
         .isCertain = isCertain,
         .place = SourceCodeLocation{},
         .mayBeCausedByLoad = !isCertain || reportsHeldLocks});
    return true;
}

} // namespace flotilla
