#include "model/text/phrases.h"
#include "own_raft/finding_words.h"
#include "own_raft/progress_analysis.h"

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

/// A commit or other progress that is still missing after this time counts as overdue. Tests
/// usually wait longer than this before they fail.
constexpr std::int64_t kOverdueMicros = 400'000;
/// Changes of leader within this time before the end of a test can explain its failure. The value
/// covers the time for which the tests of MIT's Raft labs wait for an entry to be committed.
constexpr std::int64_t kFinalPeriodMicros = 3'000'000;
constexpr std::size_t kQuotedCommands = 5;
constexpr int kManyRefusals = 8;

} // namespace

std::size_t ProgressAnalysis::appendStepOf(std::int64_t index) const
{
    const auto found = m_newestAppendByIndex.find(index);
    return found == m_newestAppendByIndex.end() ? 0 : found->second.second;
}

bool ProgressAnalysis::isOverdue(std::size_t since) const
{
    return m_endMicros - step(since).micros >= kOverdueMicros;
}

void ProgressAnalysis::findStalls(bool hasWorkingLeader)
{
    const auto leader = newestLeader();
    if (!hasWorkingLeader || !leader)
        addNoLeaderStall();
    const bool isSettled = leader && isOverdue(m_leaderActivityByServer[*leader].electedStep);
    if (!isSettled)
        addUnstableLeaderStall();
    if (leader && m_evidence.trustsPremises(premise::kLog | premise::kCommitIndex))
        addLagStalls(*leader);
    if (leader && isSettled
        && m_endMicros - step(m_leaderActivityByServer[*leader].electedStep).micros
               < kFinalPeriodMicros / 2)
        addUnstableLeaderStall();
    if (leader && hasWorkingLeader && std::ranges::all_of(m_stalls, &Stall::mayPeerBeDisconnected))
        addStallWhenNoServerLags(*leader);
    if (m_evidence.complaint.kind == TestComplaint::Kind::StartIndex && leader)
        reportWrongStartIndex(*leader);
    if (m_evidence.complaint.kind == TestComplaint::Kind::LogTooLarge)
        reportLogTooLarge();
    // Move the less likely stalls to the end. Without a working leader the order is kept, because
    // lagging servers are then just a consequence of the missing majority.
    if (hasWorkingLeader)
        std::ranges::stable_sort(m_stalls, {}, [&](const Stall &stall) {
            return stall.mayPeerBeDisconnected
                   || (stall.kind == Stall::Kind::NoLeader && !isOverdue(stall.sinceStep));
        });
}

void ProgressAnalysis::addNoLeaderStall()
{
    Stall stall;
    stall.kind = Stall::Kind::NoLeader;
    stall.sinceStep = m_lastMajorityContactStep;
    stall.reasons = {{m_lastMajorityContactStep,
                      m_electionWinSteps.empty()
                          ? phrase("Recording", "no leader is ever elected")
                          : phrase("Recording", "no leader reaches a majority from here on")}};
    for (const Election &election : m_electionsSinceLastWin)
        if (election.step >= m_lastMajorityContactStep)
            stall.failedElections[{election.term, step(election.step).server}] = {
                election.step, electionOutcomeWords(election)};
    m_stalls.push_back(std::move(stall));
}

void ProgressAnalysis::addUnstableLeaderStall()
{
    const auto first = std::ranges::find_if(m_electionWinSteps, [this](std::size_t at) {
        return m_endMicros - step(at).micros < kFinalPeriodMicros;
    });
    const bool hasNeedlessElection =
        !m_needlessElections.empty()
        && m_endMicros - step(m_needlessElections.back().step).micros < kFinalPeriodMicros;
    if (m_electionWinSteps.end() - first < 3 && !hasNeedlessElection)
        return;
    Stall stall;
    stall.kind = Stall::Kind::UnstableLeader;
    stall.sinceStep = std::min(first == m_electionWinSteps.end() ? kNone : *first,
                               hasNeedlessElection ? m_needlessElections.back().step : kNone);
    stall.reasons = {
        {stall.sinceStep,
         m_electionWinSteps.end() - first < 3
             ? phrase("Recording", "%1 starts an election, although it is connected to a leader")
                   .arg(name(step(m_needlessElections.back().step).server))
             : phrase("Recording", "leaders keep losing their terms: %1 are elected in the last %2")
                   .arg(integerText(m_electionWinSteps.end() - first),
                        recordedDurationWords(m_endMicros - step(*first).micros))}};
    m_stalls.push_back(std::move(stall));
}

Stall ProgressAnalysis::makeStall(Stall::Kind kind, std::uint8_t leader, std::size_t peer,
                                  std::int64_t index) const
{
    const auto &[lastCallStep, lastHandledStep, answeredCallSteps] =
        m_leaderActivityByServer[leader].trafficByPeer[peer];
    Stall stall;
    stall.kind = kind;
    stall.server = leader;
    stall.peer = static_cast<std::int64_t>(peer);
    stall.term = m_cluster.at(leader).term;
    stall.entries = {index, index};
    stall.sinceStep = appendStepOf(index);
    stall.mayPeerBeDisconnected =
        peer != leader && kind != Stall::Kind::NotApplied && lastCallStep != kNone
        && (answeredCallSteps.empty()
            || (answeredCallSteps.back() != lastCallStep && isOverdue(answeredCallSteps.back())));
    return stall;
}

void ProgressAnalysis::addLagStalls(std::uint8_t leader)
{
    const RecordedServer &state = m_cluster.at(leader);
    const auto isDue = [&](std::int64_t index) {
        return index <= state.lastIndex() && isOverdue(appendStepOf(index));
    };
    const auto add = [&](Stall::Kind kind, std::size_t peer, std::int64_t index,
                         std::string text) -> Stall & {
        Stall &stall = m_stalls.emplace_back(makeStall(kind, leader, peer, index));
        stall.reasons = {{stall.sinceStep, std::move(text)}};
        if (kind == Stall::Kind::NotReplicated)
            stall.reasons.push_back(lagReasonDetail(leader, peer, index, stall.sinceStep));
        return stall;
    };
    // Skip entries of older terms, which can be committed only together with a later entry.
    std::int64_t open = state.commit + 1;
    while (isDue(open + 1) && state.termAt(open) < state.term)
        ++open;
    std::size_t holders = 0;
    for (std::size_t peer = 0; peer < m_cluster.size(); ++peer)
        holders += m_cluster.at(peer).mayHaveEntryOf(state, open) ? 1U : 0U;
    const bool lacksMajority = isDue(open) && holders < m_cluster.majority();
    const std::string uncommitted =
        phrase("Recording", "the leader %1 does not commit entry %2, which %3 of %4 servers have")
            .arg(name(leader), integerText(open), integerText(holders),
                 integerText(m_cluster.size()));
    if (isDue(open) && !lacksMajority) {
        Stall &stall = add(Stall::Kind::NotCommitted, leader, open, uncommitted);
        if (state.termAt(open) < state.term)
            stall.reasons.push_back(
                {m_leaderActivityByServer[leader].electedStep, noEntryOfOwnTermWords(leader)});
    }
    for (std::size_t peer = 0; peer < m_cluster.size(); ++peer) {
        const RecordedServer &server = m_cluster.at(peer);
        const std::int64_t commit = std::max(server.commit, server.snapshotIndex);
        if (!server.isUp)
            continue;
        if (lacksMajority && !server.mayHaveEntryOf(state, open))
            add(Stall::Kind::NotReplicated, peer, open, uncommitted);
        else if (commit < state.commit && isDue(commit + 1))
            add(server.mayHaveEntryOf(state, commit + 1) ? Stall::Kind::CommitNotLearned
                                                         : Stall::Kind::NotReplicated,
                peer, commit + 1,
                (server.mayHaveEntryOf(state, commit + 1)
                     ? phrase("Recording", "%1 does not commit entry %2, which it has and its "
                                           "leader %3 has committed")
                     : phrase("Recording", "%1 lacks entry %2, which its leader %3 has committed"))
                    .arg(name(peer), integerText(commit + 1), name(leader)));
        else if (const auto &answeredCallSteps =
                     m_leaderActivityByServer[leader].trafficByPeer[peer].answeredCallSteps;
                 std::ssize(answeredCallSteps) > kManyRefusals
                 && std::all_of(answeredCallSteps.end() - kManyRefusals, answeredCallSteps.end(),
                                [this](std::size_t call) {
                                    return step(step(call).returnStep).accepted() == false;
                                }))
            add(Stall::Kind::CommitNotLearned, peer, state.lastIndex(),
                phrase("Recording", "%1 keeps refusing the requests of its leader %2")
                    .arg(name(peer), name(leader)));
        const std::int64_t applied =
            std::max(server.applied,
                     m_lastApplySteps[peer] == kNone ? 0 : step(m_lastApplySteps[peer]).index);
        if (m_evidence.trustsPremises(premise::kLastApplied) && applied < server.commit
            && isDue(applied + 1))
            add(Stall::Kind::NotApplied, peer, applied + 1,
                phrase("Recording", "%1 has committed entry %2 and does not apply it")
                    .arg(name(peer), integerText(applied + 1)));
    }
}

void ProgressAnalysis::addStallWhenNoServerLags(std::uint8_t leader)
{
    const RecordedServer &state = m_cluster.at(leader);
    const TestComplaint &complaint = m_evidence.complaint;
    const auto isAwaited = [&](std::int64_t index) {
        return complaint.command.empty()
               || state.log.at({static_cast<std::uint32_t>(index)}).value() == complaint.command;
    };
    std::int64_t index = state.lastIndex();
    while (index > 0
           && (!isAwaited(index)
               || (complaint.kind == TestComplaint::Kind::NoAgreement
                   && !isOverdue(appendStepOf(index)))))
        --index;
    // Some recorders truncate long commands, which then cannot be found in the log by their text.
    constexpr std::size_t kLongestCommand = 48;
    const bool isMissing = index == 0 && complaint.kind == TestComplaint::Kind::NoAgreement
                           && m_evidence.trustsPremises(premise::kLog)
                           && complaint.command.size() < kLongestCommand;
    Stall stall = makeStall(isMissing ? Stall::Kind::CommandMissing : Stall::Kind::AllApplied,
                            leader, leader, index);
    if (index == 0)
        stall.sinceStep = m_leaderActivityByServer[leader].electedStep;
    std::string text;
    if (isMissing)
        text = phrase("Recording", "the leader %1 does not have the command in its log")
                   .arg(name(leader));
    else if (complaint.kind == TestComplaint::Kind::NoLeader)
        text = phrase("Recording", "the test does not see %1 as leader of term %2")
                   .arg(name(leader), integerText(state.term));
    else if (complaint.kind == TestComplaint::Kind::NoAgreement && index > 0
             && index <= state.commit
             && m_evidence.trustsPremises(premise::kLog | premise::kCommitIndex))
        text = phrase("Recording", "the test does not see entry %2, which the leader %1 and the "
                                   "servers that it reaches have committed")
                   .arg(name(leader), integerText(index));
    if (!text.empty())
        stall.reasons = {{stall.sinceStep, std::move(text)}};
    if (!isMissing)
        reportProgressUnseenByTest(leader, index);
    m_stalls.push_back(std::move(stall));
}

/// Explains a test's complaint that the saved state is too large; snapshots should keep the log
/// short (§7). Reports the server with the most log entries after its snapshot, if it has any.
void ProgressAnalysis::reportLogTooLarge()
{
    const auto length = [this](std::size_t server) {
        return m_cluster.at(server).lastIndex() - m_cluster.at(server).snapshotIndex;
    };
    std::size_t longest = 0;
    bool hasShortened = false;
    for (std::size_t each = 0; each < m_cluster.size(); ++each) {
        longest = length(each) > length(longest) ? each : longest;
        hasShortened = hasShortened || m_cluster.at(each).snapshotIndex > 0;
    }
    const RecordedServer &server = m_cluster.at(longest);
    if (length(longest) > 0)
        m_evidence.report(
            RuleId::SnapshotTaken, appendStepOf(server.lastIndex()),
            (hasShortened ? phrase("Recording", "%1 keeps %2 behind its snapshot")
                          : phrase("Recording", "%1 keeps %2, and no server ever shortens its log"))
                .arg(name(longest), indexRangeWords(server.snapshotIndex + 1, server.lastIndex())),
            {.isCertain = !hasShortened,
             .place = SourceCodeLocation{},
             .server = static_cast<std::uint8_t>(longest),
             .fitsUsualCause = !hasShortened});
}

/// Reports a hint that lists the first commands in the leader's log, for a test that complains
/// about the log index from Start(). Does nothing if that log is empty, or if no leader has
/// appended an entry.
void ProgressAnalysis::reportWrongStartIndex(std::uint8_t leader)
{
    const RecordedServer &state = m_cluster.at(leader);
    if (m_newestAppendByIndex.empty() || state.lastIndex() == 0)
        return;
    std::vector<std::string> commands;
    for (const Entry &entry : state.log.slice({1}, kQuotedCommands))
        commands.push_back(entry.command
                               ? "“" + std::string(entry.value()) + "”"
                               : std::string(phrase("Recording", "an entry without a command")));
    m_evidence.report(RuleId::StartIndex, appendStepOf(state.lastIndex()),
                      phrase("Recording", "Start returns an index that the test does not expect; "
                                          "the log of %1 ends at %2 and begins with %3")
                          .arg(name(leader), integerText(state.lastIndex()), joinedWords(commands)),
                      {.isCertain = false});
}

/// Looks for the reason why a test has not noticed the cluster's progress. The test learns of
/// progress through the program's GetState(), Start() and applyCh, so these are the suspects. The
/// results of the two functions are not recorded.
void ProgressAnalysis::reportProgressUnseenByTest(std::uint8_t leader, std::int64_t index)
{
    const TestComplaint &complaint = m_evidence.complaint;
    const RecordedServer &state = m_cluster.at(leader);
    if (complaint.kind == TestComplaint::Kind::NoLeader
        && m_endMicros - step(m_leaderActivityByServer[leader].electedStep).micros
               > kFinalPeriodMicros / 2)
        m_evidence.report(RuleId::GetState, m_leaderActivityByServer[leader].electedStep,
                          phrase("Recording",
                                 "%1 leads term %2 and reaches a majority, so GetState does not "
                                 "tell the test, or the test has cut it off just now")
                              .arg(name(leader), integerText(state.term)),
                          {.place = SourceCodeLocation{}});
    if (complaint.kind != TestComplaint::Kind::NoAgreement || index == 0 || index > state.commit)
        return;
    // A server that received the entry in a snapshot never passes the entry itself to the test.
    for (const LeaderRequestsToPeer &traffic : m_leaderActivityByServer[leader].trafficByPeer)
        if (std::ranges::any_of(traffic.answeredCallSteps, [&](std::size_t call) {
                return step(call).request.kind == RequestKind::Snapshot
                       && step(call).request.lastIndex >= index;
            }))
            return;
    const std::size_t apply = m_lastApplySteps[leader];
    const bool isRecorded =
        std::ranges::any_of(m_lastApplySteps, [](std::size_t each) { return each != kNone; });
    for (std::size_t each = 0; isRecorded && each < m_cluster.size(); ++each)
        if (const RecordedServer &server = m_cluster.at(each);
            server.isUp && server.commit >= index && server.snapshotIndex < index
            && (m_lastApplySteps[each] == kNone || step(m_lastApplySteps[each]).index < index))
            return m_evidence.report(
                RuleId::ApplyProgress, std::min(m_lastApplySteps[each], appendStepOf(index)),
                phrase("Recording",
                       "%1 has committed entry %2, and does not send it to the service")
                    .arg(name(each), integerText(index)),
                {.place = apply == kNone ? SourceCodeLocation{} : step(apply).place,
                 .server = static_cast<std::uint8_t>(each),
                 .fitsUsualCause = false});
    FindingOptions extras{.isCertain = false};
    if (apply != kNone)
        extras.details.push_back(m_evidence.appliedEntryDetail(apply));
    m_evidence.report(
        RuleId::StartIndex, appendStepOf(index),
        (isRecorded
             ? phrase("Recording",
                      "%1 appends the command as entry %2, and it is applied with that index: "
                      "Start returns another index, or ApplyMsg lacks the command or CommandValid")
             : phrase("Recording", "%1 appends the command as entry %2: Start returns another "
                                   "index, or the entry is not sent on applyCh with that index"))
            .arg(name(step(appendStepOf(index)).server), integerText(index)),
        std::move(extras));
}

} // namespace flotilla
