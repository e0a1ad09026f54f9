#include "own_raft/progress_analysis.h"

#include "model/text/phrases.h"
#include "own_raft/finding_words.h"

#include <algorithm>
#include <functional>
#include <iterator>

namespace flotilla {

namespace {

constexpr std::int64_t kStuckMicros = 1'000'000;
/// If a lagging server has replied this many times, over at least two seconds of running time, the
/// network is not blamed for its lag.
constexpr std::ptrdiff_t kRepliesProvingReachable = 15;

} // namespace

ProgressAnalysis::ProgressAnalysis(Evidence &evidence, const RuleJudge &judge)
    : m_evidence(evidence), m_judge(judge), m_cluster(evidence.cluster),
      m_leaderActivityByServer(evidence.recording.servers()),
      m_lastApplySteps(evidence.recording.servers(), kNone)
{
}

void ProgressAnalysis::recordStep(const StepWithServerStates &judged)
{
    const auto &[at, line, before, after, serverName] = judged;
    LeaderActivity &own = m_leaderActivityByServer[line.server];
    trackElections(judged);
    if (after.role == Role::Leader && (before.role != Role::Leader || before.term != after.term)) {
        own = {at, {}, {{0, at}}};
        m_electionWinSteps.push_back(at);
        m_lastMajorityContactStep = at;
        m_electionsSinceLastWin.clear();
    }
    if (after.role == Role::Leader && after.lastIndex() > before.lastIndex()) {
        own.appendStepByFirstIndex[before.lastIndex() + 1] = at;
        for (std::int64_t index = before.lastIndex() + 1; index <= after.lastIndex(); ++index)
            m_newestAppendByIndex[index] =
                std::max(m_newestAppendByIndex[index], std::pair(after.term, at));
    }
    if (line.kind == Kind::Apply || line.kind == Kind::Start)
        m_lastApplySteps[line.server] = line.kind == Kind::Apply ? at : kNone;
    const RecordedStep &call =
        line.kind == Kind::Return && line.callStep != kNone ? step(line.callStep) : line;
    const RecordedRequest &request = call.request;
    if (request.kind != RequestKind::Append && request.kind != RequestKind::Snapshot)
        return;
    const auto leader = line.kind == Kind::Handler
                            ? static_cast<std::uint8_t>(request.from.value_or(line.server))
                            : line.server;
    const RecordedServer &sender = m_cluster.at(leader);
    // If the sending leader is unknown or not recorded, assume that it reaches a majority.
    if (line.kind == Kind::Handler && (!request.from || !sender.hasStarted)
        && request.term == after.term)
        m_lastMajorityContactStep = at;
    if (sender.role != Role::Leader || request.term.value_or(sender.term) != sender.term)
        return;
    LeaderRequestsToPeer &traffic =
        m_leaderActivityByServer[leader]
            .trafficByPeer[line.kind == Kind::Handler ? line.server : call.to];
    if (line.kind == Kind::Call) {
        recordHeartbeatInterval(judged);
        traffic.lastCallStep = at;
    } else if (line.kind == Kind::Handler && after.term <= sender.term) {
        traffic.lastHandledStep = at;
        updateMajorityContact(leader, at);
    } else if (line.kind == Kind::Return && line.reply && line.reply->term <= sender.term) {
        traffic.answeredCallSteps.push_back(line.callStep);
        updateMajorityContact(leader, at);
    }
}

void ProgressAnalysis::updateMajorityContact(std::uint8_t leader, std::size_t at)
{
    std::vector<std::size_t> contacts;
    for (std::size_t peer = 0; peer < m_cluster.size(); ++peer) {
        const LeaderRequestsToPeer &traffic = m_leaderActivityByServer[leader].trafficByPeer[peer];
        contacts.push_back(
            peer == leader
                ? at
                : std::max(traffic.lastHandledStep == kNone ? 0 : traffic.lastHandledStep,
                           traffic.answeredCallSteps.empty() ? 0
                                                             : traffic.answeredCallSteps.back()));
    }
    std::ranges::sort(contacts, std::greater{});
    m_lastMajorityContactStep =
        std::max(m_lastMajorityContactStep, contacts[m_cluster.majority() - 1]);
}

std::optional<std::uint8_t> ProgressAnalysis::newestLeader() const
{
    std::optional<std::uint8_t> newest;
    for (std::size_t each = 0; each < m_cluster.size(); ++each) {
        const RecordedServer &server = m_cluster.at(each);
        if (server.isUp && server.role == Role::Leader
            && (!newest || server.term > m_cluster.at(*newest).term))
            newest = static_cast<std::uint8_t>(each);
    }
    return newest;
}

std::string ProgressAnalysis::serverDownWords(std::size_t server) const
{
    return (m_cluster.at(server).hasStarted ? phrase("Recording", "%1 is down")
                                            : phrase("Recording", "%1 is not recorded"))
        .arg(name(server));
}

std::string ProgressAnalysis::noEntryOfOwnTermWords(std::uint8_t leader) const
{
    return phrase("Recording", "%1 has no entry of its own term %2, and can commit older ones only "
                               "with it (§5.4.2)")
        .arg(name(leader), integerText(m_cluster.at(leader).term));
}

/// Returns a detail that explains why `peer` lacks the leader's entry at `index`, or has not
/// committed it. Requests that the leader sent before step `since` are ignored.
FindingDetail ProgressAnalysis::lagReasonDetail(std::uint8_t leader, std::size_t peer,
                                                std::int64_t index, std::size_t since) const
{
    const LeaderRequestsToPeer &traffic = m_leaderActivityByServer[leader].trafficByPeer[peer];
    const RecordedServer &server = m_cluster.at(peer);
    const std::string serverName = name(peer);
    if (!server.isUp)
        return {since, serverDownWords(peer)};
    if (server.lastIndex() >= index && server.termAt(index) == m_cluster.at(leader).termAt(index))
        return {since, phrase("Recording", "%1 has the entry; its commitIndex is %2")
                           .arg(serverName, integerText(server.commit))};
    if (server.term > m_cluster.at(leader).term)
        return {since,
                phrase("Recording", "%1 is in term %2").arg(serverName, integerText(server.term))};
    if (traffic.lastCallStep == kNone || traffic.lastCallStep < since)
        return {since, phrase("Recording", "%1 sends nothing to %2").arg(name(leader), serverName)};
    if (traffic.answeredCallSteps.empty() || traffic.answeredCallSteps.back() < since)
        return m_evidence.detailAt(traffic.lastCallStep,
                                   phrase("Recording", "%1 does not answer").arg(serverName));
    const RecordedStep &call = step(traffic.answeredCallSteps.back());
    return m_evidence.detailAt(
        traffic.answeredCallSteps.back(),
        (step(call.returnStep).accepted() == false
             ? phrase("Recording", "%1 last refuses %2; its log ends at %3")
             : phrase("Recording", "%1 last answers %2; its log ends at %3"))
            .arg(serverName, requestWords(call.request), integerText(server.lastIndex())));
}

/// Looks for a stuck entry: `leader` has had it for at least kStuckMicros since being elected, but
/// some running server has not committed it. That server may be the leader itself. The entry is
/// reported if the test has failed, or if a running server lacks it despite being reachable; see
/// kRepliesProvingReachable.
void ProgressAnalysis::reportStuckEntry(std::uint8_t leader, std::int64_t micros)
{
    const RecordedServer &state = m_cluster.at(leader);
    const LeaderActivity &own = m_leaderActivityByServer[leader];
    const auto since = [&own](std::int64_t index) {
        return std::prev(own.appendStepByFirstIndex.upper_bound(index))->second;
    };
    const auto isOld = [&](std::int64_t index) {
        return index <= state.lastIndex() && micros - step(since(index)).micros >= kStuckMicros;
    };
    if (own.appendStepByFirstIndex.empty())
        return;
    std::int64_t index = state.commit + 1;
    for (std::size_t peer = 0; peer < m_cluster.size() && !isOld(state.commit + 1); ++peer)
        if (const RecordedServer &server = m_cluster.at(peer); server.isUp)
            index = std::min(index, std::max(server.commit, server.snapshotIndex) + 1);
    if (!isOld(index))
        return;
    const std::size_t begin = since(index);
    std::vector<FindingDetail> details;
    bool isReachable = false;
    for (std::size_t peer = 0; peer < m_cluster.size(); ++peer) {
        const RecordedServer &server = m_cluster.at(peer);
        if (peer == leader || std::max(server.commit, server.snapshotIndex) >= index)
            continue;
        details.push_back(lagReasonDetail(leader, peer, index, begin));
        const std::vector<std::size_t> &answeredCallSteps =
            own.trafficByPeer[peer].answeredCallSteps;
        const auto answers = std::ranges::count_if(
            answeredCallSteps, [begin](std::size_t call) { return call > begin; });
        isReachable = isReachable
                      || (server.isUp && server.termAt(index) != state.termAt(index)
                          && answers >= kRepliesProvingReachable
                          && m_evidence.runningMicrosBetween(
                                 answeredCallSteps[answeredCallSteps.size()
                                                   - static_cast<std::size_t>(answers)],
                                 answeredCallSteps.back())
                                 >= 2 * kStuckMicros);
    }
    if (index > state.commit && state.termAt(state.lastIndex()) < state.term)
        details.push_back({begin, noEntryOfOwnTermWords(leader)});
    if (!isReachable && !m_evidence.hasTestFailed())
        return;
    m_evidence.report(
        RuleId::EntryStuck, begin,
        (index > state.commit
             ? phrase("Recording", "The leader %1 has had entry %2 for %3, and it is not committed")
             : phrase("Recording", "The leader %1 has had entry %2 for %3 and has committed it, "
                                   "but other servers have not"))
            .arg(name(leader), integerText(index),
                 recordedDurationWords(micros - step(begin).micros)),
        {.details = details, .isCertain = isReachable, .place = SourceCodeLocation{}});
}

std::string ProgressAnalysis::finalStateWords(std::int64_t micros, bool hasWorkingLeader) const
{
    std::vector<std::string> down;
    std::vector<std::string> commits;
    std::vector<std::string> applied;
    std::int64_t term = 0;
    for (std::size_t each = 0; each < m_cluster.size(); ++each) {
        const RecordedServer &server = m_cluster.at(each);
        if (server.hasStarted && !server.isUp)
            down.push_back(name(each));
        term = std::max(term, server.term);
        commits.push_back(server.isUp ? integerText(server.commit) : "-");
        applied.push_back(server.isUp ? integerText(server.applied) : "-");
    }
    const auto leader = newestLeader();
    const std::string time = recordedTimeWords(micros);
    std::vector<std::string> sentences{
        !leader ? phrase("Recording", "It ends at %1 without a leader, in term %2.")
                      .arg(time, integerText(term))
                : (hasWorkingLeader
                       ? phrase("Recording", "It ends at %1 with %2 as leader of term %3.")
                       : phrase("Recording",
                                "It ends at %1. %2 is leader of term %3, but reaches no majority."))
                      .arg(time, name(*leader), integerText(m_cluster.at(*leader).term))};
    if (!down.empty())
        sentences.push_back(phrase("Recording", "Down: %1.").arg(joinedWords(down)));
    if (m_evidence.trustsPremises(premise::kCommitIndex))
        sentences.push_back("commitIndex: " + joinedWords(commits) + '.');
    if (m_evidence.trustsPremises(premise::kLastApplied))
        sentences.push_back("lastApplied: " + joinedWords(applied) + '.');
    if (std::ranges::any_of(m_evidence.recording.steps,
                            [](const RecordedStep &each) { return each.request.indexShift != 0; }))
        sentences.push_back(phrase("Recording",
                                   "The program counts entries from 0. Its fields are quoted as it "
                                   "sends them, and other indexes count from 1."));
    return joinedWords(sentences, " ");
}

std::string ProgressAnalysis::finish(std::size_t at, std::int64_t micros)
{
    const std::int64_t microsWithoutLeader = micros - step(m_lastMajorityContactStep).micros;
    const bool hasWorkingLeader =
        microsWithoutLeader < std::max(kStuckMicros, 3 * m_evidence.medianElectionTimeout())
        || m_cluster.size() == 1
        || (!m_evidence.trustsPremises(premise::kAppendHandlers) && newestLeader());
    m_endMicros = micros;
    for (std::size_t each = 0; each < m_cluster.size(); ++each)
        if (const RecordedServer &server = m_cluster.at(each);
            server.isUp && server.role == Role::Candidate)
            endCandidacy(static_cast<std::uint8_t>(each), server.term, false);
    reportTimeoutProblems();
    if (!m_evidence.hasTestPassed()) {
        reportExcessRpcs();
        reportUncountedVotes();
        const auto leader = newestLeader();
        if (!hasWorkingLeader)
            reportNoLeader(at, micros);
        else if (leader)
            reportStuckEntry(*leader, micros);
    }
    if (m_evidence.hasTestFailed())
        findStalls(hasWorkingLeader);
    return finalStateWords(micros, hasWorkingLeader);
}

} // namespace flotilla
