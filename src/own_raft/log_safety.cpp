#include "own_raft/log_safety.h"

#include "model/text/phrases.h"

#include <algorithm>
#include <string_view>

namespace flotilla {

namespace {

/// A command that is stored at a wrong index is looked for within this distance.
constexpr std::int64_t kMostMisplaced = 64;

std::string_view recordedCommand(const RecordedState &state, std::int64_t index)
{
    return state.log.at({static_cast<std::uint32_t>(index)}).value();
}

bool hasCommandNear(const RecordedState &state, std::int64_t index, std::string_view command)
{
    const std::int64_t last = std::min(state.lastIndex(), index + kMostMisplaced);
    for (std::int64_t at = std::max(state.snapshot + 1, index - kMostMisplaced); at <= last; ++at)
        if (recordedCommand(state, at) == command)
            return true;
    return false;
}

} // namespace

void LogSafety::take(const JudgedStep &judged)
{
    if (!judged.step.isSection())
        return;
    checkMatching(judged);
    checkCommitted(judged);
    checkNewLeader(judged);
}

const PastState &LogSafety::stateAfter(std::size_t step) const
{
    return m_evidence.history.after(m_evidence.step(step).server, step);
}

std::string LogSafety::nameAt(std::size_t step) const
{
    return m_evidence.name(m_evidence.step(step).server);
}

FindingDetail LogSafety::committing(std::int64_t index) const
{
    const std::size_t step = m_commits.at(index).step;
    return m_evidence.detail(
        step, phrase("Recording", "%1 commits entry %2").arg(nameAt(step), ruleText(index)));
}

/// "If two logs contain an entry with the same index and term, then the logs are identical in all
/// entries up through the given index" (Figure 3). By induction, the entry before it is enough.
void LogSafety::checkMatching(const JudgedStep &section)
{
    const auto &[at, step, before, after, who] = section;
    if (!step.log)
        return;
    for (std::int64_t index = std::max(step.log->from, after.snapshot + 1);
         index <= after.lastIndex(); ++index) {
        const std::int64_t term = after.termAt(index);
        const std::size_t first =
            term == 0 ? at : m_firstStored.try_emplace({index, term}, at).first->second;
        if (m_evidence.step(first).server == step.server) {
            if (!checkAppendedAgain(section, index, first))
                return;
            continue;
        }
        const PastState &other = stateAfter(first);
        const std::int64_t own = after.termAt(index - 1);
        const std::int64_t theirs = other.termAt(index - 1);
        const bool isKnown =
            index - 1 > std::max(after.snapshot, other.snapshot) && own != 0 && theirs != 0;
        if (isKnown && own != theirs)
            return m_evidence.report(
                RuleId::LogMatching, at,
                phrase("Recording", "%1 stores entry %2 of term %3 behind one of term %4, and %5 "
                                    "has stored it behind one of term %6")
                    .arg(who, ruleText(index), ruleText(term), ruleText(own), nameAt(first),
                         ruleText(theirs)),
                {.entries = {index - 1, after.lastIndex()}, .isFromStates = true});
        if (!checkCommand(section, index, first))
            return;
    }
}

/// Returns false after a finding. A server that has forgotten its state can lead a term again, and
/// append another command at the same index. As a leader, it has recorded both in the same way.
bool LogSafety::checkAppendedAgain(const JudgedStep &section, std::int64_t index, std::size_t first)
{
    const auto &[at, step, before, after, who] = section;
    const PastState &earlier = stateAfter(first);
    const bool isAppended = after.role == Role::Leader && after.termAt(index) == after.term
                            && index > before.lastIndex();
    if (!isAppended || earlier.role != Role::Leader || earlier.madeAt == stateAfter(at).madeAt)
        return true;
    const std::string_view command = recordedCommand(after, index);
    const std::string_view forgotten = recordedCommand(earlier, index);
    if (command == forgotten)
        return true;
    m_evidence.report(RuleId::LogMatching, at,
                      phrase("Recording", "%1 appends “%4” as entry %2 of term %3, and had “%5” "
                                          "there in the same term before its restart")
                          .arg(who, ruleText(index), ruleText(after.term), std::string(command),
                               std::string(forgotten)),
                      {.entries = {index, after.lastIndex()}, .isFromStates = true});
    return false;
}

/// Returns false after a finding. Two servers may record one command differently, so a difference
/// proves a fault only if the test has failed, or if the other log has that text at another index.
bool LogSafety::checkCommand(const JudgedStep &section, std::int64_t index, std::size_t first)
{
    const std::string_view own = recordedCommand(section.after, index);
    const std::string_view theirs = recordedCommand(stateAfter(first), index);
    if (own == theirs)
        return true;
    const RecordedServer &other = m_evidence.cluster.at(m_evidence.step(first).server);
    if (other.termAt(index) == section.after.termAt(index) && recordedCommand(other, index) == own)
        return true; // its text has changed since
    if (!m_evidence.hasFailed() && (own.empty() || !hasCommandNear(other, index, own))) {
        if (std::exchange(m_areCommandsAlike, false))
            m_evidence.skip({RuleId::LogMatching, RuleId::StateMachineSafety},
                            phrase("Recording",
                                   "one text for a command: entry %1 is “%2” on %3, and “%4” on %5")
                                .arg(ruleText(index), std::string(own), section.who,
                                     std::string(theirs), nameAt(first)));
        return true;
    }
    m_evidence.report(
        RuleId::LogMatching, section.at,
        phrase("Recording", "%1 stores “%4” as entry %2, and %3 has “%5” there in the same term")
            .arg(section.who, ruleText(index), nameAt(first), std::string(own),
                 std::string(theirs)),
        {.entries = {index, section.after.lastIndex()}, .isFromStates = true});
    return false;
}

/// "If a server has applied a log entry at a given index to its state machine, no other server will
/// ever apply a different log entry for the same index" (Figure 3).
void LogSafety::checkCommitted(const JudgedStep &section)
{
    const auto &[at, step, before, after, who] = section;
    const std::int64_t changed =
        step.log ? std::min(step.log->from, before.commit + 1) : before.commit + 1;
    const std::int64_t last = std::min(after.commit, after.lastIndex());
    for (std::int64_t index = std::max(changed, after.snapshot + 1); index <= last; ++index) {
        const std::int64_t term = after.termAt(index);
        const bool wasCommitted = index <= std::min(before.commit, before.lastIndex());
        if (term == 0 || (wasCommitted && term == before.termAt(index)))
            continue;
        const auto [known, isNew] =
            m_commits.try_emplace(index, Commit{term, std::max(term, after.term), at});
        const Commit &commit = known->second;
        if (commit.entryTerm != term)
            return m_evidence.report(
                RuleId::StateMachineSafety, at,
                (wasCommitted
                     ? phrase("Recording", "%1 replaces its committed entry %2 by one of term %3, "
                                           "and %4 has committed one of term %5 at that index")
                     : phrase("Recording", "%1 commits entry %2 of term %3, and %4 has committed "
                                           "one of term %5 at that index"))
                    .arg(who, ruleText(index), ruleText(term), nameAt(commit.step),
                         ruleText(commit.entryTerm)),
                {.details = {committing(index)}, .entries = {index, last}, .isFromStates = true});
        // An old leader may commit after the next one was elected.
        if (const auto next = m_elections.upper_bound(commit.inTerm);
            isNew && index == last && next != m_elections.end())
            checkComplete(next->second, index);
    }
}

void LogSafety::checkNewLeader(const JudgedStep &section)
{
    const auto &[at, step, before, after, who] = section;
    if (after.role != Role::Leader || (before.role == Role::Leader && before.term == after.term))
        return;
    m_elections.emplace(after.term, at);
    const auto last =
        std::find_if(m_commits.rbegin(), m_commits.rend(), [&section](const auto &each) {
            return each.second.inTerm < section.after.term;
        });
    if (last != m_commits.rend())
        checkComplete(at, last->first);
}

/// "If a log entry is committed in a given term, then that entry will be present in the logs of the
/// leaders for all higher-numbered terms" (Figure 3).
void LogSafety::checkComplete(std::size_t election, std::int64_t index)
{
    const PastState &leader = stateAfter(election);
    const Commit &commit = m_commits.at(index);
    const bool isUnknown = index <= leader.lastIndex() && leader.termAt(index) == 0;
    if (isUnknown || leader.mayShare(stateAfter(commit.step), index))
        return;
    m_evidence.report(
        RuleId::LeaderCompleteness, std::max(election, commit.step),
        phrase("Recording",
               "%1 is elected in term %2 without entry %3, which %4 commits in term %5")
            .arg(nameAt(election), ruleText(leader.term), ruleText(index), nameAt(commit.step),
                 ruleText(commit.inTerm)),
        {.details = {election < commit.step ? m_evidence.detail(
                         election, phrase("Recording", "%1 becomes leader").arg(nameAt(election)))
                                            : committing(index)},
         .entries = {leader.firstUnshared(stateAfter(commit.step)), index},
         .isFromStates = true});
}

} // namespace flotilla
