#include "model/text/phrases.h"
#include "own_raft/checks/progress_watch.h"
#include "own_raft/finding_words.h"

#include <algorithm>
#include <functional>
#include <utility>

namespace flotilla {

namespace {

/// A reply is prompt if it arrives within this time. A program may stop waiting for slower replies.
constexpr std::int64_t kPromptReplyMicros = 30'000;
constexpr int kLongStreakMisses = 8;
constexpr std::int64_t kLongStreakMicros = 700'000;
/// If a leader lowers prevLogIndex by more than this at once, it is assumed to skip entries on the
/// follower's advice (§5.3). A leader that goes back one entry at a time can seem to make smaller
/// jumps when replies are lost.
constexpr std::int64_t kMostBacktrackEntries = 3;

} // namespace

bool ProgressWatch::isStreakLongEnoughToReport(const MissedProgressStreak &streak) const
{
    return streak.missCount >= kLongStreakMisses
           && m_evidence.runningMicrosBetween(streak.firstStep, streak.lastStep)
                  >= kLongStreakMicros / (m_evidence.hasTestFailed() ? 2 : 1);
}

std::string ProgressWatch::streakDurationWords(const MissedProgressStreak &streak) const
{
    return recordedDurationWords(step(streak.lastStep).micros - step(streak.firstStep).micros);
}

void ProgressWatch::handleOutgoingCall(const StepWithServerStates &call)
{
    const RecordedRequest &request = call.step.request;
    WatchedServer &watched = m_watchedServers[call.step.server];
    ReplicationToPeer &link = watched.links[call.step.to];
    trackOutgoingRequest(call);
    link.lastCallStep = call.stepIndex;
    m_watchedServers[call.step.to].incomingCallStepsWhileSilent.push_back(call.stepIndex);
    if (request.kind == RequestKind::Other)
        watched.lastPreVoteStep = call.stepIndex;
    const bool isAppend = request.kind == RequestKind::Append;
    if (request.kind == RequestKind::Snapshot
        || (isAppend && request.prevIndex < link.refusedAppendStreak.stuckValue))
        link.refusedAppendStreak = {};
    if (isAppend && request.commit > link.staleLeaderCommitStreak.stuckValue)
        link.staleLeaderCommitStreak = {};
}

void ProgressWatch::handleReply(const StepWithServerStates &callReturn)
{
    const RecordedStep &call = step(callReturn.step.callStep);
    const RecordedRequest &request = call.request;
    const RecordedServer &server = callReturn.after;
    const Role asking = request.kind == RequestKind::Vote ? Role::Candidate : Role::Leader;
    if (request.kind == RequestKind::Other || request.term != server.term || server.role != asking)
        return;
    const bool isPrompt =
        callReturn.step.micros - call.micros <= kPromptReplyMicros
        && m_watchedServers[call.server].links[call.to].lastCallStep == callReturn.step.callStep;
    if (callReturn.step.reply->term > server.term) {
        if (isPrompt)
            handleNewerTermReply(callReturn, call);
    } else if (request.kind == RequestKind::Snapshot && request.hasLastOrPrevIndex && isPrompt) {
        m_watchedServers[call.server].links[call.to].repeatedSnapshotStreak.add(
            callReturn.step.callStep, callReturn.stepIndex, request.lastIndex);
    } else if (request.kind != RequestKind::Append || !request.hasPrevEntryAndEntryCount()) {
        return;
    } else if (callReturn.step.accepted() == true) {
        ReplicationToPeer &link = m_watchedServers[call.server].links[call.to];
        checkSlowBacktracking(call.server, call.to, true);
        link.refusedAppendStreak = {};
        if (isPrompt)
            handleSuccessReply(callReturn, call);
    } else if (callReturn.step.accepted() == false) {
        handleRefusalReply(callReturn, call, isPrompt);
    }
}

void ProgressWatch::handleSuccessReply(const StepWithServerStates &callReturn,
                                       const RecordedStep &call)
{
    const RecordedServer &leader = callReturn.after;
    const RecordedRequest &request = call.request;
    WatchedServer &watched = m_watchedServers[call.server];
    ReplicationToPeer &link = watched.links[call.to];
    link.acknowledgedIndex = std::max(link.acknowledgedIndex, request.lastNewIndex());
    if (request.commit && *request.commit < std::min(leader.commit, request.lastNewIndex()))
        link.staleLeaderCommitStreak.add(callReturn.step.callStep, callReturn.stepIndex,
                                         *request.commit, leader.commit);
    if (link.acknowledgedIndex < leader.lastIndex())
        link.unsentEntryStreak.add(callReturn.step.callStep, callReturn.stepIndex,
                                   link.acknowledgedIndex);
    std::vector<std::int64_t> copies;
    copies.reserve(m_watchedServers.size());
    for (std::size_t peer = 0; peer < m_watchedServers.size(); ++peer)
        copies.push_back(peer == call.server ? leader.lastIndex()
                                             : watched.links[peer].acknowledgedIndex);
    std::ranges::sort(copies, std::greater{});
    const std::int64_t onMajority = copies[m_evidence.cluster.majority() - 1];
    if (onMajority > leader.commit && leader.termAt(onMajority) == leader.term)
        watched.uncommittedStreak.add(callReturn.step.callStep, callReturn.stepIndex, leader.commit,
                                      onMajority);
}

void ProgressWatch::handleRefusalReply(const StepWithServerStates &callReturn,
                                       const RecordedStep &call, bool isPrompt)
{
    ReplicationToPeer &link = m_watchedServers[call.server].links[call.to];
    const std::int64_t prev = call.request.prevIndex;
    const std::size_t sending = callReturn.step.callStep;
    if (isPrompt) {
        link.refusedAppendStreak.add(
            sending, callReturn.stepIndex,
            link.refusedAppendStreak.missCount > 0 ? link.refusedAppendStreak.stuckValue : prev);
        link.lastRefusedCallStep = sending;
    }
    // Count this refusal as a backtracking step only if it goes further back than the previous one.
    // The first refusal must be below nextIndex, if that is recorded. This skips late replies, and
    // heartbeats whose prevLogIndex is the end of the leader's log.
    MissedProgressStreak &backtrackingStreak = link.backtrackingStreak;
    const std::int64_t next = callReturn.after.next[call.to];
    if (backtrackingStreak.missCount > 0 ? prev >= backtrackingStreak.expectedValue
                                         : next > 0 && prev >= next)
        return;
    if (prev < backtrackingStreak.expectedValue - kMostBacktrackEntries)
        checkSlowBacktracking(call.server, call.to, true);
    if (backtrackingStreak.missCount++ == 0)
        backtrackingStreak = {prev, prev, 1, sending};
    backtrackingStreak.expectedValue = prev;
    backtrackingStreak.lastStep = callReturn.stepIndex;
}

void ProgressWatch::handleSection(const StepWithServerStates &section)
{
    const auto &[at, line, before, after, serverName] = section;
    WatchedServer &watched = m_watchedServers[line.server];
    const RecordedRequest &request = line.request;
    if (after.commit != before.commit) {
        watched.uncommittedStreak = {};
        watched.commitChangeStep = at;
        m_lastLeaderCommitStep = after.role == Role::Leader ? at : m_lastLeaderCommitStep;
    }
    for (const auto &[peer, index] : line.next) {
        watched.links[peer].nextIndexChangeStep = at;
        if (index <= watched.links[peer].refusedAppendStreak.stuckValue)
            watched.links[peer].refusedAppendStreak = {};
    }
    if (after.applied > before.applied && after.applied != after.snapshotIndex)
        handleApply(at, after.applied);
    if (line.kind != Kind::Handler || request.kind != RequestKind::Append
        || !request.hasPrevEntryAndEntryCount() || line.accepted() != true)
        return;
    const std::int64_t due = std::min(request.commit.value_or(0), request.lastNewIndex());
    if (due > std::max(after.commit, after.snapshotIndex) && after.termAt(due) == after.term)
        watched.uncommittedStreak.add(at, at, after.commit, due);
}

/// Returns a detail that quotes the recorded reply to `call`, including its extra fields, because
/// these may tell the leader which nextIndex to try.
FindingDetail ProgressWatch::refusalDetail(const RecordedStep &call) const
{
    const RecordedStep &callReturn = step(call.returnStep);
    const std::string text =
        phrase("Recording", "%1 replies (%2)")
            .arg(name(call.to),
                 joinedWords(messageFieldWords(callReturn.reply.value_or(RecordedReply{}),
                                               call.request.kind)));
    return {
        call.returnStep,
        joinedWords(
            {text, call.handlerStep == kNone ? "" : sourcePlaceWords(step(call.handlerStep).place)},
            " · ")};
}

/// "If AppendEntries fails because of log inconsistency: decrement nextIndex and retry" (Figure 2).
void ProgressWatch::checkRepeatedRefusals(std::uint8_t server, std::uint8_t peer)
{
    const ReplicationToPeer &link = m_watchedServers[server].links[peer];
    const MissedProgressStreak &streak = link.refusedAppendStreak;
    if (!isStreakLongEnoughToReport(streak))
        return;
    const RecordedServer &follower = m_evidence.cluster.at(peer);
    const RecordedStep &call = step(link.lastRefusedCallStep);
    const std::int64_t prev = call.request.prevIndex;
    const bool isKnown = m_evidence.trustsPremises(premise::kLog) && follower.hasStarted
                         && call.handlerStep != kNone;
    const RecordedServer &leader = m_evidence.cluster.at(server);
    if (isKnown && prev >= follower.snapshotIndex && follower.mayHavePrevEntry(call.request))
        return m_evidence.report(
            RuleId::AppendAccepted, call.handlerStep,
            phrase(
                "Recording",
                "%1 refuses prevLogIndex %2 again and again, although its log matches the request")
                .arg(name(peer), integerText(call.request.indexInProgramNumbering.value_or(prev))),
            {.details = {m_evidence.sentRequestDetail(link.lastRefusedCallStep)},
             .entries = {prev, prev}});
    if (link.nextIndexChangeStep != kNone && prev >= step(link.nextIndexChangeStep).next.at(peer)
        && link.nextIndexChangeStep < streak.firstStep)
        return m_evidence.report(
            RuleId::RequestFields, link.lastRefusedCallStep,
            phrase("Recording",
                   "%1 sends prevLogIndex %2 again and again, and its nextIndex for %3 is %4")
                .arg(name(server), integerText(prev - call.request.indexShift), name(peer),
                     integerText(step(link.nextIndexChangeStep).next.at(peer)
                                 - call.request.indexShift)),
            {.details = {m_evidence.sentRequestDetail(link.lastRefusedCallStep)},
             .fitsUsualCause = false});
    if (isKnown && prev >= follower.snapshotIndex && prev <= leader.lastIndex()
        && follower.mayHaveEntryOf(leader, prev) && m_evidence.hasFinding(RuleId::RequestFields))
        return; // nextIndex is correct. The reported wrong request field may be the cause.
    const std::int64_t indexShift = call.request.indexShift;
    std::vector<FindingDetail> details;
    if (isKnown)
        details.push_back(m_evidence.detailAt(
            call.handlerStep,
            (prev < follower.snapshotIndex ? phrase(
                 "Recording",
                 "%1 refuses: its snapshot reaches up to %4, so nextIndex has to go forward")

             : prev > follower.lastIndex()
                 ? phrase("Recording", "%1 refuses: its log ends at %5")
                 : phrase("Recording", "%1 refuses: its entry %2 is of term %3"))
                .arg(name(peer), integerText(prev - indexShift), integerText(follower.termAt(prev)),
                     integerText(follower.snapshotIndex - indexShift),
                     integerText(follower.lastIndex() - indexShift))));
    details.push_back(refusalDetail(call));
    m_evidence.report(
        RuleId::NextIndexAdjusted, streak.firstStep,
        (prev < follower.snapshotIndex
             ? phrase("Recording", "%1 does not raise nextIndex for %2, which refuses prevLogIndex "
                                   "%3 again and again: %4 times in %5")
             : phrase("Recording", "%1 does not lower nextIndex for %2, which refuses "
                                   "prevLogIndex %3 again and again: %4 times in %5"))
            .arg(name(server), name(peer), integerText(streak.stuckValue - call.request.indexShift),
                 integerText(streak.missCount), streakDurationWords(streak)),
        {.details = details,
         .entries = {std::min(prev, follower.lastIndex() + 1), prev},
         .fitsUsualCause = prev >= follower.snapshotIndex,
         .usesProgramIndexes = true});
}

/// Ends the series of refusals in which the leader `server` has lowered nextIndex for `peer`.
/// Reports a long series if the leader went back only about one entry per request. Figure 2 allows
/// that, so it is reported only if the test has failed.
void ProgressWatch::checkSlowBacktracking(std::uint8_t server, std::uint8_t peer, bool isCaughtUp)
{
    MissedProgressStreak &streak = m_watchedServers[server].links[peer].backtrackingStreak;
    if (m_evidence.hasTestFailed() && isStreakLongEnoughToReport(streak)
        && streak.stuckValue - streak.expectedValue < 3 * streak.missCount / 2)
        m_evidence.report(
            RuleId::SlowBacktracking, streak.firstStep,
            phrase("Recording",
                   "%1 lowers nextIndex for %2 by one entry per request: from %3 to %4 in %5")
                .arg(name(server), name(peer), m_evidence.programIndexText(streak.stuckValue + 1),
                     m_evidence.programIndexText(streak.expectedValue + 1),
                     streakDurationWords(streak)),
            {.details = {refusalDetail(step(step(streak.lastStep).callStep))},
             .isCertain = !isCaughtUp});
    streak = {};
}

void ProgressWatch::checkAtRoleEnd(std::uint8_t server, const RecordedServer &state)
{
    WatchedServer &watched = m_watchedServers[server];
    const std::string serverName = name(server);
    for (std::size_t each = 0; each < m_watchedServers.size(); ++each) {
        const auto peer = static_cast<std::uint8_t>(each);
        checkRepeatedRefusals(server, peer);
        checkSlowBacktracking(server, peer, false);
        if (state.role == Role::Leader && peer != server)
            checkReplicationProgress(server, peer, state);
        if (const MissedProgressStreak &streak = watched.links[peer].staleLeaderCommitStreak;
            isStreakLongEnoughToReport(streak))
            m_evidence.report(
                RuleId::LeaderCommitSent, streak.firstStep,
                phrase("Recording",
                       "%1 sends leaderCommit %3 to %2 for %4, and its commitIndex is %5")
                    .arg(serverName, name(peer),
                         integerText(streak.stuckValue - step(streak.firstStep).request.indexShift),
                         streakDurationWords(streak),
                         integerText(state.commit - step(streak.firstStep).request.indexShift)),
                {.fitsUsualCause = streak.stuckValue <= step(streak.firstStep).request.indexShift,
                 .usesProgramIndexes = true});
    }
    checkCommitProgress(server, state);
    watched.links = {};
    watched.lateOrUnansweredCallSteps.clear();
    watched.uncommittedStreak = watched.ignoredNewerTermStreak = {};
}

void ProgressWatch::checkCommitProgress(std::uint8_t server, const RecordedServer &state)
{
    const WatchedServer &watched = m_watchedServers[server];
    const MissedProgressStreak &streak = watched.uncommittedStreak;
    const std::string serverName = name(server);
    if (!isStreakLongEnoughToReport(streak)
        || (!m_isCommitIndexEverAboveZero && m_evidence.hasTestPassed()))
        return;
    FindingOptions extras{.isCertain = m_isCommitIndexEverAboveZero || m_evidence.hasTestFailed()};
    if (state.role != Role::Leader) {
        extras.fitsUsualCause = step(streak.lastStep).request.entryCount == 0 && state.commit > 0;
        return m_evidence.report(
            RuleId::FollowerCommit, streak.firstStep,
            phrase("Recording", "%1 does not commit entry %2 for %3, although it has the "
                                "entry and leaderCommit covers it")
                .arg(serverName, integerText(streak.expectedValue), streakDurationWords(streak)),
            std::move(extras));
    }
    for (std::size_t peer = 0; peer < m_watchedServers.size(); ++peer) {
        if (watched.links[peer].acknowledgedIndex < streak.expectedValue)
            continue;
        extras.fitsUsualCause = extras.fitsUsualCause && state.match[peer] >= streak.expectedValue;
        if (m_isMatchIndexRecorded)
            extras.details.push_back(
                {streak.lastStep,
                 phrase("Recording", "%1 has acknowledged %2, and its matchIndex is %3")
                     .arg(name(static_cast<std::int64_t>(peer)),
                          integerText(watched.links[peer].acknowledgedIndex),
                          integerText(state.match[peer]))});
    }
    if (extras.fitsUsualCause && m_lastLeaderCommitStep != kNone)
        extras.place = m_evidence.placeOf(m_lastLeaderCommitStep);
    m_evidence.report(
        RuleId::LeaderCommits, streak.firstStep,
        phrase("Recording",
               "%1 does not commit entry %2 for %3, although a majority has acknowledged it")
            .arg(serverName, integerText(streak.expectedValue), streakDurationWords(streak)),
        std::move(extras));
}

} // namespace flotilla
