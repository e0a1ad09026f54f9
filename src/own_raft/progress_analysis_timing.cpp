#include "model/text/phrases.h"
#include "own_raft/finding_words.h"
#include "own_raft/progress_analysis.h"
#include "own_raft/recording/call_matcher.h"

#include <algorithm>

namespace flotilla {

namespace {

constexpr std::size_t kLeastHeartbeats = 15;
constexpr std::size_t kLeastSampleSize = 4;
/// Heartbeats may be excessive if more than this many fit into the shortest election timeout. The
/// paper asks for just one order of magnitude between broadcast time and timeout (§5.6).
constexpr std::int64_t kExcessHeartbeatsPerTimeout = 25;
constexpr std::int64_t kTooShortIntervalMicros = 20'000;
/// The MIT labs allow ten heartbeats per second. A median interval below this limit counts as
/// excessive if the test complains about the number of RPCs and enough heartbeats were measured.
constexpr std::int64_t kLabHeartbeatLimitMicros = 90'000;

} // namespace

/// Records the time since the leader's previous request to the same follower, if `call` repeats a
/// heartbeat. The two requests must be equal. The reply to the first must have arrived before
/// `call`, and must not be a refusal.
void ProgressAnalysis::recordHeartbeatInterval(const StepWithServerStates &call)
{
    const RecordedStep &line = call.step;
    const std::size_t last =
        m_leaderActivityByServer[line.server].trafficByPeer[line.to].lastCallStep;
    if (last == kNone || line.request.kind != RequestKind::Append || line.request.entryCount > 0)
        return;
    const RecordedStep &before = step(last);
    if (before.returnStep > call.stepIndex || step(before.returnStep).accepted() == false
        || !before.isAnswered
        || matchKeyOf(before.to, before.request) != matchKeyOf(line.to, line.request))
        return;
    m_firstHeartbeatStep = m_heartbeatIntervals.empty() ? call.stepIndex : m_firstHeartbeatStep;
    m_heartbeatIntervals.push_back(line.micros - before.micros);
}

void ProgressAnalysis::recordNeedlessElection(const StepWithServerStates &start)
{
    const auto leader = newestLeader();
    if (!leader || start.before.role != Role::Follower
        || m_cluster.at(*leader).term != start.before.term)
        return;
    const LeaderRequestsToPeer &traffic =
        m_leaderActivityByServer[*leader].trafficByPeer[start.step.server];
    if (traffic.lastHandledStep == kNone
        || step(traffic.lastHandledStep).callStep != traffic.lastCallStep)
        return;
    const bool isCounted =
        !m_needlessElections.empty()
        && m_needlessElections.back().step > m_leaderActivityByServer[*leader].electedStep;
    if (!isCounted
        && (step(traffic.lastHandledStep).hasResetElectionTimer
            || !m_evidence.recording.hasElectionTimerResets))
        m_needlessElections.push_back({start.stepIndex, traffic.lastHandledStep,
                                       traffic.answeredCallSteps.size() >= kLeastSampleSize});
}

/// Reports election timeouts that are too short: "broadcastTime ≪ electionTimeout" (§5.6). Early
/// elections can also mean that followers do not reset their timer at their leader's requests. If
/// timer resets are not recorded, the function uses the timing to tell the two faults apart.
///
/// Timeouts are compared with the median heartbeat interval, because a busy computer may delay
/// single heartbeats.
void ProgressAnalysis::reportTimeoutProblems()
{
    if (const std::int64_t usual = m_evidence.medianElectionTimeout();
        m_evidence.hasTestFailed() && usual > 0 && usual < kTooShortIntervalMicros
        && m_lastElectionStep != kNone)
        return m_evidence.report(RuleId::ShortTimeout, m_lastElectionStep,
                                 phrase("Recording", "Election timeouts expire after about %1")
                                     .arg(recordedDurationWords(usual)),
                                 {.fitsUsualCause = false});
    if (m_needlessElections.size() < kLeastSampleSize
        || 2 * m_needlessElections.size() < m_electionWinSteps.size())
        return;
    std::vector<std::int64_t> waits;
    std::vector<FindingDetail> details;
    for (const auto &[start, handler, hadAnsweredSeveralRequests] : m_needlessElections) {
        waits.push_back(step(start).micros - step(handler).micros);
        if (details.size() < kLeastSampleSize)
            details.push_back(m_evidence.detailAt(
                start, phrase("Recording",
                              "%1 starts an election %2 after the last message of its leader %3")
                           .arg(name(step(start).server), recordedDurationWords(waits.back()),
                                m_evidence.name(step(handler).request.from.value_or(-1)))));
    }
    const std::int64_t timeout = medianOf(waits);
    const std::int64_t heartbeat = medianOf(m_heartbeatIntervals);
    if (4 * timeout < 3 * heartbeat
        && std::ranges::all_of(m_needlessElections, &NeedlessElection::hadAnsweredSeveralRequests)
        && !m_evidence.recording.hasElectionTimerResets)
        return m_evidence.report(
            RuleId::ElectionTimer, m_needlessElections.front().lastHandledStep,
            phrase("Recording",
                   "Followers start elections about %1 after a request of their leader, and have "
                   "waited %2 for earlier ones: the request does not set their timer")
                .arg(recordedDurationWords(timeout), recordedDurationWords(heartbeat)),
            {.details = details, .isCertain = !m_evidence.hasTestPassed()});
    const bool isShort = heartbeat == 0 || 4 * timeout <= 5 * heartbeat;
    if (!isShort && !m_evidence.hasTestFailed())
        return;
    m_evidence.report(
        RuleId::ShortTimeout, m_needlessElections.front().step,
        (!isShort ? phrase("Recording", "%1 of %2 leaders lose their term although no message is "
                                        "lost: they pause their heartbeats for %3")
         : heartbeat == 0
             ? phrase("Recording", "%1 of %2 leaders lose their term before their next heartbeat: "
                                   "the election timeout is about %3")
             : phrase("Recording", "%1 of %2 leaders lose their term before their next heartbeat: "
                                   "the election timeout is about %3, and heartbeats are %4 apart"))
            .arg(integerText(m_needlessElections.size()), integerText(m_electionWinSteps.size()),
                 recordedDurationWords(timeout), recordedDurationWords(heartbeat)),
        {.details = details,
         .isCertain = isShort && !m_evidence.hasTestPassed(),
         .mayBeCausedByLoad = !isShort});
}

void ProgressAnalysis::reportExcessRpcs()
{
    const bool isRpcComplaint =
        m_evidence.hasFailedAndPrinted("many RPC") || m_evidence.hasFailedAndPrinted("RPC count");
    const std::int64_t heartbeat = medianOf(m_heartbeatIntervals);
    const bool isMeasured = m_heartbeatIntervals.size() >= kLeastHeartbeats;
    const bool isExcessive =
        heartbeat < kTooShortIntervalMicros
        && heartbeat * kExcessHeartbeatsPerTimeout < m_evidence.shortestElectionTimeout();
    if (isMeasured && (isExcessive || (isRpcComplaint && heartbeat < kLabHeartbeatLimitMicros)))
        return m_evidence.report(
            RuleId::ExcessRpcs, m_firstHeartbeatStep,
            (m_evidence.medianElectionTimeout() == 0
                 ? phrase("Recording", "%1 sends a heartbeat to each follower every %2")
                 : phrase("Recording",
                          "%1 sends a heartbeat to each follower every %2, and election "
                          "timeouts are about %3"))
                .arg(name(step(m_firstHeartbeatStep).server), recordedDurationWords(heartbeat),
                     recordedDurationWords(m_evidence.medianElectionTimeout())),
            {.kind =
                 isRpcComplaint ? RecordedFinding::Kind::Progress : RecordedFinding::Kind::Hint});
    if (!isRpcComplaint)
        return;
    // For each RPC type and source line: the step of the first call, and the number of calls.
    std::map<std::string, std::pair<std::size_t, std::int64_t>> calls;
    std::int64_t entries = 0;
    for (std::size_t at = 0; at < m_evidence.recording.steps.size(); ++at) {
        if (const RecordedStep &call = step(at); call.kind == Kind::Call) {
            ++calls.try_emplace(call.request.rpcName + call.place.at, at, 0).first->second.second;
            entries += call.request.entryCount;
        }
    }
    std::vector<FindingDetail> details;
    details.reserve(calls.size());
    for (const auto &[place, counted] : calls)
        details.push_back(
            m_evidence.detailAt(counted.first, integerText(counted.second) + " × "
                                                   + step(counted.first).request.rpcName));
    const auto leader = newestLeader();
    m_evidence.report(
        RuleId::ExcessRpcs, details.empty() ? 0 : details.front().step,
        phrase("Recording",
               "The test complains about RPCs. They carry %1 entries in all, for a log of %2")
            .arg(integerText(entries), integerText(m_cluster.at(leader.value_or(0)).lastIndex())),
        {.details = details, .place = SourceCodeLocation{}, .fitsUsualCause = false});
}

} // namespace flotilla
