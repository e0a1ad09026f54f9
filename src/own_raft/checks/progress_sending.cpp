#include "model/text/phrases.h"
#include "own_raft/checks/progress_watch.h"
#include "own_raft/finding_words.h"

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

/// A gap between two heartbeats is tolerated if the program ran for less than this time during the
/// gap. A busy computer may delay a heartbeat.
constexpr std::int64_t kLeastHeartbeatGapMicros = 500'000;
/// The longest expected time from the end of one round of heartbeats to the next round.
constexpr std::int64_t kHeartbeatRoundMicros = 250'000;
/// The calls of one round of heartbeats are expected to be sent within this time.
constexpr std::int64_t kSendBurstMicros = 50'000;
/// A process that records `Alive` lines writes some line more often than this, unless it is paused.
constexpr std::int64_t kLongestAliveGapMicros = 450'000;
/// If this many heartbeats are sent while a call of an earlier round is unanswered, the program
/// evidently does not wait for replies between rounds.
constexpr int kManyOverlappingHeartbeats = 12;

} // namespace

void ProgressWatch::trackOutgoingRequest(const StepWithServerStates &call)
{
    const RecordedStep &line = call.step;
    const RecordedRequest &request = line.request;
    WatchedServer &watched = m_watchedServers[line.server];
    ReplicationToPeer &link = watched.links[line.to];
    if (request.kind == RequestKind::Vote)
        watched.timerResetStep = call.stepIndex;
    if (request.kind == RequestKind::Vote || call.after.role != Role::Leader)
        return;
    checkHeartbeatGap(line.server, line.to, false);
    link.lastLeaderRequestStep = call.stepIndex;
    if (request.entryCount == 0 && m_overlappingHeartbeatCount < kManyOverlappingHeartbeats
        && std::ranges::any_of(watched.lateOrUnansweredCallSteps, [&](std::size_t slow) {
               return step(slow).returnStep > call.stepIndex
                      && line.micros - step(slow).micros > kHeartbeatRoundMicros;
           }))
        ++m_overlappingHeartbeatCount;
    if (line.returnStep == kNone
        || step(line.returnStep).micros - line.micros > kHeartbeatRoundMicros)
        watched.lateOrUnansweredCallSteps.push_back(call.stepIndex);
    if (!request.hasPrevEntryAndEntryCount() || request.lastNewIndex() > link.acknowledgedIndex)
        link.unsentEntryStreak = {};
    if (request.kind == RequestKind::Append
        && request.prevIndex >= link.repeatedSnapshotStreak.stuckValue)
        link.repeatedSnapshotStreak = {};
}

/// Looks for a slow call that may have kept `leader` from sending between step `begin` and the
/// current step. The call must stay open from about step `begin` until about now, and the leader
/// must send nothing in the middle of that period. Returns the call's step, or kNone.
std::size_t ProgressWatch::findBlockingCall(std::uint8_t leader, std::size_t begin) const
{
    const std::int64_t from = step(begin).micros;
    const std::int64_t to = step(m_evidence.currentStep).micros;
    for (std::size_t next = begin; next < m_evidence.currentStep;
         next = step(next).nextStepOfSameServer)
        if (const RecordedStep &own = step(next); own.kind == Kind::Call
                                                  && own.micros > from + kHeartbeatRoundMicros
                                                  && own.micros < to - kSendBurstMicros)
            return kNone;
    const std::vector<std::size_t> &calls = m_watchedServers[leader].lateOrUnansweredCallSteps;
    const auto call = std::find_if(calls.rbegin(), calls.rend(), [&](std::size_t each) {
        const RecordedStep &slow = step(each);
        return slow.micros >= from - kSendBurstMicros && slow.micros <= from + kHeartbeatRoundMicros
               && (slow.returnStep == kNone
                   || step(slow.returnStep).micros >= to - kHeartbeatRoundMicros);
    });
    return call == calls.rend() ? kNone : *call;
}

/// Returns for how long a server's process has been paused between step `begin` and the current
/// step. The server is the one that recorded step `begin`. Each gap between its lines that exceeds
/// kLongestAliveGapMicros counts as a pause.
std::int64_t ProgressWatch::processPauseMicros(std::size_t begin) const
{
    std::int64_t micros = 0;
    for (std::size_t at = begin; at < m_evidence.currentStep; at = step(at).nextStepOfSameServer) {
        const std::int64_t gap =
            step(std::min(step(at).nextStepOfSameServer, m_evidence.currentStep)).micros
            - step(at).micros;
        micros += gap > kLongestAliveGapMicros ? gap : 0;
    }
    return micros;
}

/// "Send initial empty AppendEntries RPCs (heartbeat) to each server; repeat during idle periods to
/// prevent election timeouts" (Figure 2).
///
/// Checks for how long `leader` has sent no request to `peer` in its term, up to the current step.
/// `startsElection` is true if `peer` starts an election at this step.
void ProgressWatch::checkHeartbeatGap(std::uint8_t leader, std::uint8_t peer, bool startsElection)
{
    const WatchedServer &watched = m_watchedServers[leader];
    const std::size_t last = watched.links[peer].lastLeaderRequestStep;
    const std::size_t begin = last == kNone ? watched.termOrRoleChangeStep : last;
    const std::int64_t end = step(m_evidence.currentStep).micros;
    const std::int64_t pause = end - step(begin).micros;
    const std::int64_t timeout = m_evidence.medianElectionTimeout() > 0
                                     ? m_evidence.medianElectionTimeout()
                                     : idleLimitMicros();
    if (!m_hasLeaderRequests && m_evidence.hasTestFailed() && pause > kSendBurstMicros)
        return m_evidence.report(
            RuleId::LeaderSendsHeartbeats, begin,
            phrase("Recording",
                   "%1 leads for %2, and no leader ever sends a heartbeat to another server")
                .arg(name(leader), recordedDurationWords(pause)),
            {.peer = peer, .fitsUsualCause = false});
    if (m_evidence.runningMicrosBetween(begin, m_evidence.currentStep) < kLeastHeartbeatGapMicros)
        return;
    // Do not blame a leader whose process was paused for half of the gap or more. Without `Alive`
    // lines, the leader may have been stopped unnoticed, so blame it only if the test has failed.
    const bool runs = step(watched.startStep).writesAliveLines
                          ? 2 * processPauseMicros(begin) < pause
                          : m_evidence.hasTestFailed();
    const std::size_t lastReturn = last == kNone ? kNone : step(last).returnStep;
    const bool waits =
        last != kNone
        && (lastReturn == kNone || step(lastReturn).micros >= end - kHeartbeatRoundMicros);
    const bool hasArrived = last != kNone && step(last).handlerStep != kNone;
    // The gap does harm if the follower starts an election, although the last request has arrived
    // and the leader is not waiting for its reply. But if that took twice the usual election
    // timeout or more, assume that a busy computer has paused both servers.
    const bool doesHarm = startsElection && hasArrived && !waits && pause < 2 * timeout;
    if (!runs || (!doesHarm && (!m_evidence.hasTestFailed() || pause < timeout)))
        return;
    if (watched.held != kNone && m_evidence.hasTestFailed())
        return; // Leave this to checkHeldLock(), because the held lock explains the gap.
    const std::string serverName = name(leader);
    const std::size_t awaited = waits || m_overlappingHeartbeatCount == kManyOverlappingHeartbeats
                                    ? kNone
                                    : findBlockingCall(leader, begin);
    const bool waitsForOther = awaited != kNone && step(awaited).to != peer;
    FindingOptions extras{.peer = peer,
                          .fitsUsualCause = waitsForOther && watched.lastLockHeldStep < begin};
    extras.mayBeCausedByLoad = !waits && !waitsForOther;
    // A leader is allowed to wait for a peer's reply before it calls the same peer again. So the
    // finding is only a hint if the leader was waiting for `peer`.
    extras.isCertain = !waits && (m_hasKillSteps || doesHarm || waitsForOther)
                       && pause >= kLeastHeartbeatGapMicros + m_evidence.longestProcessPause();
    if (last != kNone)
        extras.details.push_back(m_evidence.sentRequestDetail(last));
    if (waitsForOther)
        extras.details.push_back(m_evidence.sentRequestDetail(awaited));
    if (startsElection)
        extras.details.push_back(m_evidence.detailAt(
            m_evidence.currentStep, phrase("Recording", "%1 starts an election").arg(name(peer))));
    m_evidence.report(
        RuleId::LeaderSendsHeartbeats, begin,
        (waits ? phrase("Recording", "%1 leads, and sends no heartbeat to %2 for %3 while its last "
                                     "call to %2 is unanswered")
         : waitsForOther ? phrase(
               "Recording",
               "%1 leads, and sends no heartbeat to %2 for %3 while a call to %4 is unanswered")
                         : phrase("Recording", "%1 leads, and sends no heartbeat to %2 for %3"))
            .arg(serverName, name(peer), recordedDurationWords(pause),
                 waitsForOther ? name(step(awaited).to) : serverName),
        std::move(extras));
}

/// "If last log index ≥ nextIndex for a follower: send AppendEntries RPC with log entries starting
/// at nextIndex" (Figure 2).
void ProgressWatch::checkReplicationProgress(std::uint8_t leader, std::uint8_t peer,
                                             const RecordedServer &state)
{
    checkHeartbeatGap(leader, peer, false);
    const ReplicationToPeer &link = m_watchedServers[leader].links[peer];
    const RecordedServer &follower = m_evidence.cluster.at(peer);
    if (m_evidence.hasTestPassed() || !follower.hasStarted)
        return;
    if (const std::int64_t next = state.next[peer];
        m_evidence.hasTestFailed() && link.nextIndexChangeStep != kNone
        && m_evidence.trustsPremises(premise::kLog) && (next < 1 || next > state.lastIndex() + 1))
        m_evidence.report(
            RuleId::NextIndexRange, link.nextIndexChangeStep,
            phrase("Recording", "%1 sets nextIndex of %2 to %3, and its log ends at %4")
                .arg(name(leader), name(peer), m_evidence.programIndexText(next),
                     m_evidence.programIndexText(state.lastIndex())),
            {.peer = peer});
    if (const MissedProgressStreak &streak = link.unsentEntryStreak;
        isStreakLongEnoughToReport(streak)
        && !follower.mayHaveEntryOf(state, streak.stuckValue + 1)) {
        std::vector<FindingDetail> details{
            m_evidence.sentRequestDetail(step(streak.lastStep).callStep)};
        if (state.next[peer] > 0)
            details.push_back(
                {streak.lastStep, phrase("Recording", "nextIndex of %1 is %2")
                                      .arg(name(peer), integerText(state.next[peer]))});
        m_evidence.report(
            RuleId::EntriesSent, streak.firstStep,
            phrase("Recording",
                   "%1 does not send entry %3 to %2 for %4, although %2 accepts its requests")
                .arg(name(leader), name(peer), integerText(streak.stuckValue + 1),
                     streakDurationWords(streak)),
            {details});
    }
    const MissedProgressStreak &streak = link.repeatedSnapshotStreak;
    if (!isStreakLongEnoughToReport(streak))
        return;
    const std::size_t call = step(streak.lastStep).callStep;
    const bool isInstalled =
        follower.mayHaveEntryOf(state, streak.stuckValue) || step(call).handlerStep == kNone;
    m_evidence.report(
        RuleId::SnapshotInstalled, isInstalled ? call : step(call).handlerStep,
        (isInstalled
             ? phrase("Recording", "%1 sends the snapshot up to %3 again and again for %4, and "
                                   "does not go on although %2 answers")
             : phrase(
                 "Recording",
                 "%2 gets the snapshot up to %3 again and again for %4, and does not install it"))
            .arg(name(leader), name(peer), integerText(streak.stuckValue),
                 streakDurationWords(streak)),
        {{m_evidence.sentRequestDetail(call)}});
}

} // namespace flotilla
