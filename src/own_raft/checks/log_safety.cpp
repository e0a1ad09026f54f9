#include "own_raft/checks/log_safety.h"

#include "model/text/phrases.h"

#include <algorithm>
#include <string_view>

namespace flotilla {

namespace {

/// To detect a command that is stored at a wrong index, another server's log is searched for it.
/// The search covers this many entries on either side of the index.
constexpr std::int64_t kMostMisplacedDistance = 64;

std::string_view recordedCommand(const RecordedRaftState &state, std::int64_t index)
{
    return state.log.at({static_cast<std::uint32_t>(index)}).value();
}

bool hasCommandNear(const RecordedRaftState &state, std::int64_t index, std::string_view command)
{
    const std::int64_t last = std::min(state.lastIndex(), index + kMostMisplacedDistance);
    for (std::int64_t at = std::max(state.snapshotIndex + 1, index - kMostMisplacedDistance);
         at <= last; ++at)
        if (recordedCommand(state, at) == command)
            return true;
    return false;
}

} // namespace

void LogSafety::checkStep(const StepWithServerStates &judged)
{
    if (!judged.step.isLockedSection())
        return;
    checkLogMatching(judged);
    checkStateMachineSafety(judged);
    checkNewLeaderHasCommitted(judged);
}

const PastState &LogSafety::stateAfter(std::size_t step) const
{
    return m_evidence.history.after(m_evidence.step(step).server, step);
}

std::string LogSafety::serverNameAt(std::size_t step) const
{
    return m_evidence.name(m_evidence.step(step).server);
}

FindingDetail LogSafety::commitDetail(std::int64_t index) const
{
    const std::size_t step = m_firstCommitByIndex.at(index).step;
    return m_evidence.detailAt(
        step,
        phrase("Recording", "%1 commits entry %2").arg(serverNameAt(step), integerText(index)));
}

/// "If two logs contain an entry with the same index and term, then the logs are identical in all
/// entries up through the given index" (Figure 3). By induction, it is enough to compare each new
/// entry and the term of the entry before it.
void LogSafety::checkLogMatching(const StepWithServerStates &section)
{
    const auto &[at, step, before, after, serverName] = section;
    if (!step.log)
        return;
    for (std::int64_t index = std::max(step.log->from, after.snapshotIndex + 1);
         index <= after.lastIndex(); ++index) {
        const std::int64_t term = after.termAt(index);
        const std::size_t first =
            term == 0 ? at : m_firstStoredStepByEntry.try_emplace({index, term}, at).first->second;
        if (m_evidence.step(first).server == step.server) {
            if (!checkAppendAfterRestart(section, index, first))
                return;
            continue;
        }
        const PastState &other = stateAfter(first);
        const std::int64_t own = after.termAt(index - 1);
        const std::int64_t theirs = other.termAt(index - 1);
        const bool isKnown = index - 1 > std::max(after.snapshotIndex, other.snapshotIndex)
                             && own != 0 && theirs != 0;
        if (isKnown && own != theirs)
            return m_evidence.report(
                RuleId::LogMatching, at,
                phrase("Recording", "%1 stores entry %2 of term %3 behind one of term %4, and %5 "
                                    "has stored it behind one of term %6")
                    .arg(serverName, integerText(index), integerText(term), integerText(own),
                         serverNameAt(first), integerText(theirs)),
                {.entries = {index - 1, after.lastIndex()}, .isBasedOnStatesOnly = true});
        if (!checkSameEntryHasSameCommand(section, index, first))
            return;
    }
}

/// Checks that a leader does not reuse an index and term for a different command after a restart.
/// That can happen if it has lost its state and wins the same term again. `first` is the step at
/// which it first stored an entry with this index and term. Returns false if it reports a finding.
///
/// The server recorded both commands as leader, so their texts can be compared.
bool LogSafety::checkAppendAfterRestart(const StepWithServerStates &section, std::int64_t index,
                                        std::size_t first)
{
    const auto &[at, step, before, after, serverName] = section;
    const PastState &earlier = stateAfter(first);
    const bool isAppended = after.role == Role::Leader && after.termAt(index) == after.term
                            && index > before.lastIndex();
    if (!isAppended || earlier.role != Role::Leader
        || earlier.positionOfStartState == stateAfter(at).positionOfStartState)
        return true;
    const std::string_view command = recordedCommand(after, index);
    const std::string_view forgotten = recordedCommand(earlier, index);
    if (command == forgotten)
        return true;
    m_evidence.report(RuleId::LogMatching, at,
                      phrase("Recording", "%1 appends “%4” as entry %2 of term %3, and had “%5” "
                                          "there in the same term before its restart")
                          .arg(serverName, integerText(index), integerText(after.term),
                               std::string(command), std::string(forgotten)),
                      {.entries = {index, after.lastIndex()}, .isBasedOnStatesOnly = true});
    return false;
}

/// Checks that the command at `index` equals the command that another server stored at step `first`
/// with the same index and term. Returns false if it reports a finding.
///
/// Two servers may record the same command as different texts. So a difference is reported only if
/// the test has failed, or if the other server has this server's text at a nearby index.
bool LogSafety::checkSameEntryHasSameCommand(const StepWithServerStates &section,
                                             std::int64_t index, std::size_t first)
{
    const std::string_view own = recordedCommand(section.after, index);
    const std::string_view theirs = recordedCommand(stateAfter(first), index);
    if (own == theirs)
        return true;
    const RecordedServer &other = m_evidence.cluster.at(m_evidence.step(first).server);
    if (other.termAt(index) == section.after.termAt(index) && recordedCommand(other, index) == own)
        return true; // The other server has since recorded the same text for this entry.
    if (!m_evidence.hasTestFailed() && (own.empty() || !hasCommandNear(other, index, own))) {
        if (std::exchange(m_areCommandsComparable, false))
            m_evidence.markRulesPartlyChecked(
                {RuleId::LogMatching, RuleId::StateMachineSafety},
                phrase("Recording",
                       "one text for a command: entry %1 is “%2” on %3, and “%4” on %5")
                    .arg(integerText(index), std::string(own), section.serverName,
                         std::string(theirs), serverNameAt(first)));
        return true;
    }
    m_evidence.report(
        RuleId::LogMatching, section.stepIndex,
        phrase("Recording", "%1 stores “%4” as entry %2, and %3 has “%5” there in the same term")
            .arg(section.serverName, integerText(index), serverNameAt(first), std::string(own),
                 std::string(theirs)),
        {.entries = {index, section.after.lastIndex()}, .isBasedOnStatesOnly = true});
    return false;
}

/// "If a server has applied a log entry at a given index to its state machine, no other server will
/// ever apply a different log entry for the same index" (Figure 3).
void LogSafety::checkStateMachineSafety(const StepWithServerStates &section)
{
    const auto &[at, step, before, after, serverName] = section;
    const std::int64_t changed =
        step.log ? std::min(step.log->from, before.commit + 1) : before.commit + 1;
    const std::int64_t last = std::min(after.commit, after.lastIndex());
    for (std::int64_t index = std::max(changed, after.snapshotIndex + 1); index <= last; ++index) {
        const std::int64_t term = after.termAt(index);
        const bool wasCommitted = index <= std::min(before.commit, before.lastIndex());
        if (term == 0 || (wasCommitted && term == before.termAt(index)))
            continue;
        const auto [known, isNew] = m_firstCommitByIndex.try_emplace(
            index, FirstCommitOfIndex{term, std::max(term, after.term), at});
        const FirstCommitOfIndex &commit = known->second;
        if (commit.entryTerm != term)
            return m_evidence.report(
                RuleId::StateMachineSafety, at,
                (wasCommitted
                     ? phrase("Recording", "%1 replaces its committed entry %2 by one of term %3, "
                                           "and %4 has committed one of term %5 at that index")
                     : phrase("Recording", "%1 commits entry %2 of term %3, and %4 has committed "
                                           "one of term %5 at that index"))
                    .arg(serverName, integerText(index), integerText(term),
                         serverNameAt(commit.step), integerText(commit.entryTerm)),
                {.details = {commitDetail(index)},
                 .entries = {index, last},
                 .isBasedOnStatesOnly = true});
        // Leaders of later terms may already have been elected, and they must have this entry too.
        // Check the first of these leaders by term, when the loop reaches its last entry.
        if (const auto next = m_electionWinSteps.upper_bound(commit.committedInTerm);
            isNew && index == last && next != m_electionWinSteps.end())
            checkLeaderCompleteness(next->second, index);
    }
}

void LogSafety::checkNewLeaderHasCommitted(const StepWithServerStates &section)
{
    const auto &[at, step, before, after, serverName] = section;
    if (after.role != Role::Leader || (before.role == Role::Leader && before.term == after.term))
        return;
    m_electionWinSteps.emplace(after.term, at);
    const auto last = std::find_if(
        m_firstCommitByIndex.rbegin(), m_firstCommitByIndex.rend(),
        [&section](const auto &each) { return each.second.committedInTerm < section.after.term; });
    if (last != m_firstCommitByIndex.rend())
        checkLeaderCompleteness(at, last->first);
}

/// "If a log entry is committed in a given term, then that entry will be present in the logs of the
/// leaders for all higher-numbered terms" (Figure 3).
void LogSafety::checkLeaderCompleteness(std::size_t election, std::int64_t index)
{
    const PastState &leader = stateAfter(election);
    const FirstCommitOfIndex &commit = m_firstCommitByIndex.at(index);
    const bool isUnknown = index <= leader.lastIndex() && leader.termAt(index) == 0;
    if (isUnknown || leader.mayHaveEntryOf(stateAfter(commit.step), index))
        return;
    m_evidence.report(
        RuleId::LeaderCompleteness, std::max(election, commit.step),
        phrase("Recording",
               "%1 is elected in term %2 without entry %3, which %4 commits in term %5")
            .arg(serverNameAt(election), integerText(leader.term), integerText(index),
                 serverNameAt(commit.step), integerText(commit.committedInTerm)),
        {.details = {election < commit.step ? m_evidence.detailAt(
                         election,
                         phrase("Recording", "%1 becomes leader").arg(serverNameAt(election)))
                                            : commitDetail(index)},
         .entries = {leader.firstDifferingIndex(stateAfter(commit.step)), index},
         .isBasedOnStatesOnly = true});
}

} // namespace flotilla
