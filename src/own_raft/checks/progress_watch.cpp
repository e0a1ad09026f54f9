#include "own_raft/checks/progress_watch.h"

#include "model/text/phrases.h"
#include "own_raft/finding_words.h"

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

constexpr std::int64_t kLeastIdleLimitMicros = 2'000'000;
constexpr int kIgnoredRepliesPerReport = 5;
constexpr int kLeastIgnoredScore = 3;

} // namespace

void ProgressWatch::MissedProgressStreak::add(std::size_t begin, std::size_t end,
                                              std::int64_t stuck, std::int64_t wanted)
{
    if (missCount == 0 || stuck != stuckValue)
        *this = {stuck, wanted, 0, begin, 0};
    else if (begin < lastStep)
        return;
    ++missCount;
    lastStep = end;
}

ProgressWatch::ProgressWatch(Evidence &evidence)
    : m_evidence(evidence), m_watchedServers(evidence.recording.servers())
{
    for (const RecordedStep &each : evidence.recording.steps) {
        m_isLastAppliedEverAboveZero =
            m_isLastAppliedEverAboveZero || (each.isLockedSection() && each.applied > 0);
        m_isCommitIndexEverAboveZero = m_isCommitIndexEverAboveZero || each.commit > 0;
        m_isMatchIndexRecorded = m_isMatchIndexRecorded || !each.match.empty();
        m_hasLeaderRequests = m_hasLeaderRequests
                              || (each.kind == Kind::Call && each.request.kind != RequestKind::Vote
                                  && each.to != each.server);
        m_hasKillSteps = m_hasKillSteps || each.kind == Kind::Kill;
        if (each.kind == Kind::Apply
            || (each.kind == Kind::State && each.applied && !each.snapshotIndex
                && m_applySourcePlace.at.empty()))
            m_applySourcePlace = m_applySourcePlace.lock.empty() ? each.place : m_applySourcePlace;
        if (each.kind == Kind::State && each.role == Role::Candidate)
            m_electionStartSourcePlace = each.place;
    }
}

std::int64_t ProgressWatch::idleLimitMicros() const
{
    return std::max(kLeastIdleLimitMicros, 4 * m_evidence.medianElectionTimeout());
}

void ProgressWatch::checkStep(const StepWithServerStates &judged)
{
    const auto &[at, line, before, after, serverName] = judged;
    WatchedServer &watched = m_watchedServers[line.server];
    if (line.kind == Kind::Kill || line.kind == Kind::Start) {
        if (before.isUp)
            checkAtServerStop(line.server, before,
                              line.kind == Kind::Kill ? at : watched.latestStep,
                              line.kind == Kind::Kill);
        watched = {};
        watched.startStep = watched.electionStartStep = watched.lastActiveStep =
            watched.commitChangeStep = at;
        watched.termOrRoleChangeStep = watched.timerResetStep = at;
    }
    if (line.kind == Kind::Handler
        && (line.hasResetElectionTimer
            || (line.request.term >= before.term
                && (line.request.kind != RequestKind::Vote || line.accepted() != false
                    || line.term))))
        watched.timerResetStep = at;
    if (line.isLockedSection() || line.kind == Kind::Call) {
        watched.lastActiveStep = at;
        watched.incomingCallStepsWhileSilent.clear();
    }
    if (line.kind == Kind::Apply)
        watched.lastAppliedIndex = line.index;
    if (line.kind == Kind::LockHeld)
        watched.held = watched.lastLockHeldStep = at;
    else if (line.kind == Kind::Call)
        handleOutgoingCall(judged);
    else if (line.kind == Kind::Return && line.callStep != kNone && line.reply)
        handleReply(judged);
    else if (line.kind == Kind::Apply && !line.isSnapshot && line.index > 0)
        handleApply(at, line.index);
    if (line.isLockedSection()) {
        if (watched.held != kNone
            && (line.endsLongLockHold || !step(watched.held).held->isReadLock))
            (void)checkHeldLock(std::exchange(watched.held, kNone), true);
        if (after.term != before.term || after.role != before.role) {
            checkAtRoleEnd(line.server, before);
            watched.termOrRoleChangeStep = watched.timerResetStep = at;
        }
        if (after.role == Role::Candidate && before.role == Role::Follower)
            for (std::size_t other = 0; other < m_watchedServers.size(); ++other)
                if (const RecordedServer &leader = m_evidence.cluster.at(other);
                    leader.isUp && leader.role == Role::Leader && leader.term == before.term)
                    checkHeartbeatGap(static_cast<std::uint8_t>(other), line.server, true);
        if (after.role == Role::Candidate
            && (after.term > before.term || before.role != after.role)) {
            m_hasRetriedElection =
                m_hasRetriedElection
                || (before.role == Role::Candidate && before.vote == line.server
                    && line.micros - step(watched.electionStartStep).micros > 1000);
            watched.electionStartStep = at;
        }
        handleSection(judged);
    }
    watched.latestStep = at;
    const std::int64_t applicable = std::min(after.commit, after.lastIndex());
    if (std::max(after.applied, watched.lastAppliedIndex) >= applicable)
        watched.unappliedStreak = {};
    else if (line.isLockedSection() || line.kind == Kind::Return)
        watched.unappliedStreak.add(at, at, after.applied);
}

/// "If RPC request or response contains term T > currentTerm: set currentTerm = T, convert to
/// follower" (Figure 2).
void ProgressWatch::handleNewerTermReply(const StepWithServerStates &callReturn,
                                         const RecordedStep &call)
{
    const std::int64_t term = callReturn.step.reply->term.value_or(0);
    NewerTermReplies &replies = m_newerTermReplies[call.request.kind];
    std::size_t section = kNone;
    int calls = 0;
    for (std::size_t next = callReturn.step.nextStepOfSameServer; next != kNone;
         next = step(next).nextStepOfSameServer) {
        const RecordedStep &later = step(next);
        if (later.term || later.role || later.kind == Kind::Kill) {
            replies.hasAdoptedTerm = replies.hasAdoptedTerm
                                     || (later.kind == Kind::State && later.handlerStep == kNone
                                         && later.term >= term && later.role != Role::Candidate);
            // The server changes its term or role here, or stops. That may be its reaction to the
            // reply. So the reply counts as ignored only if two things hold: an earlier locked
            // section has already handled it, and it arrived at least 20 ms ago.
            if (section == kNone || later.micros - callReturn.step.micros < 20'000)
                return;
            break;
        }
        if (later.kind == Kind::State && later.callStep == callReturn.step.callStep)
            section = next;
        if (later.kind == Kind::Call && later.to == call.to
            && later.request.term == call.request.term && ++calls == 2)
            break;
    }
    if (calls < 2 && section == kNone)
        return;
    if (replies.firstStep == kNone || (replies.section == kNone && section != kNone)) {
        replies.firstStep = callReturn.stepIndex;
        replies.section = section;
    }
    MissedProgressStreak &streak = m_watchedServers[callReturn.step.server].ignoredNewerTermStreak;
    const int before = streak.missCount;
    streak.add(callReturn.step.callStep, callReturn.stepIndex, callReturn.after.term);
    replies.ignoredReplyScore += section != kNone ? 2 : streak.missCount - before;
    if (streak.missCount % kIgnoredRepliesPerReport == 0 && streak.missCount > before)
        reportIgnoredNewerTerm(callReturn.stepIndex, section, streak.missCount);
}

void ProgressWatch::reportIgnoredNewerTerm(std::size_t callReturn, std::size_t section, int times)
{
    const RecordedStep &reply = step(callReturn);
    const RecordedStep &call = step(reply.callStep);
    const std::string serverName = name(reply.server);
    std::vector<FindingDetail> details{m_evidence.sentRequestDetail(reply.callStep)};
    if (times > 1)
        details.push_back(
            {callReturn, phrase("Recording", "%1 has ignored %2 such replies in a row")
                             .arg(serverName, integerText(times))});
    m_evidence.report(
        RuleId::NewerTerm, section == kNone ? callReturn : section,
        phrase("Recording", "%1 gets a reply of term %2 from %3, and goes on in term %4")
            .arg(serverName, integerText(reply.reply->term.value_or(0)), name(call.to),
                 integerText(call.request.term.value_or(0))),
        {.details = details, .place = section == kNone ? call.place : step(section).place});
}

void ProgressWatch::checkAtServerStop(std::uint8_t server, const RecordedServer &state,
                                      std::size_t at, bool isKilled)
{
    const bool isDeadlocked = m_watchedServers[server].held == kNone && checkRpcDeadlock(server);
    checkAtRoleEnd(server, state);
    const std::size_t held = m_watchedServers[server].held;
    if ((held != kNone && checkHeldLock(held, false)) || isDeadlocked
        || checkSilentServer(server, at))
        return;
    checkApplyProgress(server, state, isKilled);
    checkCandidateTimeout(server, state, at, isKilled);
    checkFollowerTimeout(server, state, at);
}

void ProgressWatch::handleApply(std::size_t at, std::int64_t index)
{
    const std::uint8_t server = step(at).server;
    WatchedServer &watched = m_watchedServers[server];
    const RecordedStep &start = step(watched.startStep);
    const std::int64_t snapshotIndex = start.snapshotIndex.value_or(0);
    watched.unappliedStreak = {};
    if (index > snapshotIndex)
        return;
    m_evidence.report(
        RuleId::AppliedAfterRestart, watched.startStep,
        phrase("Recording", "%1 restarts with lastApplied %2 and a snapshot up to %3, and applies "
                            "entries that the snapshot has replaced")
            .arg(name(server), integerText(start.applied.value_or(0)), integerText(snapshotIndex)),
        {.details = {m_evidence.detailAt(
             at, phrase("Recording", "%1 applies entry %2").arg(name(server), integerText(index)))},
         .isCertain = !m_evidence.hasTestPassed(),
         .entries = {1, snapshotIndex}});
}

/// "If commitIndex > lastApplied: increment lastApplied, apply log[lastApplied] to state machine"
/// (Figure 2).
void ProgressWatch::checkApplyProgress(std::uint8_t server, const RecordedServer &state,
                                       bool isKilled)
{
    const WatchedServer &watched = m_watchedServers[server];
    const RecordedStep &start = step(watched.startStep);
    const std::int64_t snapshotIndex = start.snapshotIndex.value_or(0);
    const std::string serverName = name(server);
    if (m_evidence.hasTestPassed())
        return;
    if (m_evidence.complaint.kind == TestComplaint::Kind::ApplyOutOfOrder
        && start.applied > snapshotIndex)
        return m_evidence.report(
            RuleId::AppliedAfterRestart, watched.startStep,
            phrase("Recording", "%1 restarts with lastApplied %2, and its snapshot ends at %3")
                .arg(serverName, integerText(start.applied.value_or(0)),
                     integerText(snapshotIndex)));
    if (m_isLastAppliedEverAboveZero && !m_evidence.hasFinding(RuleId::AppliedAfterRestart)
        && start.applied == state.applied && state.applied < start.snapshotIndex
        && state.commit > state.applied && state.commit > start.commit
        && (!isKilled || m_evidence.hasTestFailed()
            || isStreakLongEnoughToReport(watched.unappliedStreak)))
        return m_evidence.report(
            RuleId::AppliedAfterRestart, watched.startStep,
            phrase("Recording", "%1 restarts with lastApplied %2 and a snapshot up to %3, and "
                                "applies nothing after that")
                .arg(serverName, integerText(state.applied), integerText(snapshotIndex)),
            {.details = {m_evidence.detailAt(watched.commitChangeStep,
                                             phrase("Recording", "%1 commits entry %2")
                                                 .arg(serverName, integerText(state.commit)))},
             .isCertain = m_evidence.hasFailedAndPrinted("panic")
                          || isStreakLongEnoughToReport(watched.unappliedStreak),
             .entries = {1, snapshotIndex}});
    const MissedProgressStreak &streak = watched.unappliedStreak;
    if (!isStreakLongEnoughToReport(streak))
        return;
    std::vector<FindingDetail> details;
    if (!m_isLastAppliedEverAboveZero)
        details.push_back(
            {streak.firstStep,
             phrase("Recording",
                    "lastApplied never changes on any server; perhaps Watch is not given it")});
    m_evidence.report(
        RuleId::ApplyProgress, streak.firstStep,
        phrase("Recording",
               "%1 does not apply entry %2 for %3: commitIndex is %4, and lastApplied stays %5")
            .arg(serverName, integerText(state.applied + 1), streakDurationWords(streak),
                 integerText(state.commit), integerText(state.applied)),
        {.details = details,
         .isCertain = m_isLastAppliedEverAboveZero,
         .place = m_applySourcePlace,
         .fitsUsualCause = m_isLastAppliedEverAboveZero});
}

/// "If election timeout elapses: start new election" (Figure 2).
void ProgressWatch::checkCandidateTimeout(std::uint8_t server, const RecordedServer &state,
                                          std::size_t at, bool isKilled)
{
    const WatchedServer &watched = m_watchedServers[server];
    // Measure the wait from the start of the election, or from a later reason to reset the timer. A
    // server that wrongly stays candidate may still reset its timer when a leader's request
    // arrives.
    const std::int64_t since =
        step(std::max(watched.electionStartStep, watched.timerResetStep)).micros;
    const std::int64_t end =
        isKilled ? step(at).micros : std::max(step(at).micros, m_evidence.recording.endMicros);
    const bool isAlive = isKilled || m_evidence.hasTestFailed()
                         || step(watched.latestStep).micros - since > idleLimitMicros() / 2;
    if (state.role != Role::Candidate || (m_hasRetriedElection && !m_evidence.hasTestFailed())
        || watched.lastPreVoteStep > watched.electionStartStep || end - since < idleLimitMicros()
        || !isAlive
        || (m_evidence.runningMicrosBetween(watched.electionStartStep, at) < idleLimitMicros() / 2
            && !m_evidence.hasTestFailed()))
        return;
    const bool waits = std::ranges::any_of(watched.links, [&](const ReplicationToPeer &link) {
        return link.lastCallStep > watched.electionStartStep
               && step(link.lastCallStep).returnStep > at;
    });
    m_evidence.report(
        RuleId::CandidateRestarts, watched.electionStartStep,
        phrase("Recording", "%1 stays candidate in term %2 for %3, and starts no new election")
            .arg(name(server), integerText(state.term), recordedDurationWords(end - since)),
        {.mayBeCausedByLoad = m_hasRetriedElection && !waits});
}

/// "If election timeout elapses without receiving AppendEntries RPC from current leader or granting
/// vote to candidate: convert to candidate" (Figure 2).
void ProgressWatch::checkFollowerTimeout(std::uint8_t server, const RecordedServer &state,
                                         std::size_t at)
{
    const WatchedServer &watched = m_watchedServers[server];
    const std::int64_t waited = step(at).micros - step(watched.timerResetStep).micros;
    if (!m_evidence.hasTestFailed() || state.role != Role::Follower
        || watched.lastPreVoteStep > watched.timerResetStep
        || waited < std::max(kLeastIdleLimitMicros, 3 * m_evidence.medianElectionTimeout())
        || m_evidence.runningMicrosBetween(watched.timerResetStep, at) < waited / 2)
        return;
    m_evidence.report(
        RuleId::ElectionStarts, watched.timerResetStep,
        phrase("Recording", "%1 gets no request of a leader for %2, and starts no election")
            .arg(name(server), recordedDurationWords(waited)),
        {.place = m_electionStartSourcePlace, .mayBeCausedByLoad = true});
}

void ProgressWatch::finish(std::size_t at, bool isStopped)
{
    for (std::size_t server = 0; server < m_watchedServers.size(); ++server)
        if (const RecordedServer &state = m_evidence.cluster.at(server); state.isUp)
            checkAtServerStop(static_cast<std::uint8_t>(server), state, at, isStopped);
    // A program may drop some replies with a newer term, but must not ignore all of them.
    for (const auto &[kind, replies] : m_newerTermReplies)
        if (!replies.hasAdoptedTerm && replies.ignoredReplyScore >= kLeastIgnoredScore
            && !m_evidence.hasFinding(RuleId::NewerTerm))
            reportIgnoredNewerTerm(replies.firstStep, replies.section, 1);
}

} // namespace flotilla
