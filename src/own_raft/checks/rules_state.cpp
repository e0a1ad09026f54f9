#include "model/text/phrases.h"
#include "own_raft/checks/rule_judge.h"

#include <algorithm>
#include <utility>

namespace flotilla {

void RuleJudge::handleStart(const StepWithServerStates &start)
{
    const auto &[at, step, before, after, serverName] = start;
    checkRestoredState(start);
    if (const auto &earlier = m_trackedServers[step.server].snapshotIndexes;
        m_evidence.hasTestFailed() && before.snapshotIndex > 0 && after.snapshotIndex > 0
        && !earlier.contains(after.snapshotIndex))
        m_evidence.report(
            RuleId::StateIsPersistent, at,
            phrase("Recording", "%1 restarts with a snapshot up to %2, and had one up to %3")
                .arg(serverName, integerText(after.snapshotIndex),
                     integerText(before.snapshotIndex)),
            {.entries = {1, after.snapshotIndex + 1}, .fitsUsualCause = false});
    TrackedServer tracked;
    tracked.votes = std::move(m_trackedServers[step.server].votes);
    tracked.votes.erase(tracked.votes.upper_bound(after.term), tracked.votes.end());
    if (const auto vote = tracked.votes.find(after.term);
        vote != tracked.votes.end() && vote->second.candidate != after.vote)
        tracked.votes.erase(vote);
    // The server restarts in a newer term than was recorded before it stopped. So its vote in that
    // term is missing from the recording; add it now.
    if (after.term > before.term && m_cluster.isServer(after.vote))
        tracked.votes[after.term] = {after.vote, at};
    tracked.termStartStep = tracked.voteChangeStep = at;
    tracked.timerResetMicros = step.micros;
    tracked.nextSectionShowsRestoredState =
        after.term == 0 && m_evidence.hasFinding(RuleId::SetupWatch);
    m_trackedServers[step.server] = std::move(tracked);
    checkSnapshotSaved(start);
    trackState(start);
}

/// "Persistent state on all servers: updated on stable storage before responding to RPCs"
/// (Figure 2).
///
/// A test may copy a server's disk shortly before it stops the server. The changes in between are
/// lost, but no other server has observed them. So a state must survive a restart only once another
/// server has observed it. The disk may also be ahead of the recording, if the server was stopped
/// inside a locked section.
void RuleJudge::checkRestoredState(const StepWithServerStates &start)
{
    const std::vector<PastState> &states = m_trackedServers[start.step.server].restorableStates;
    const RecordedServer &restored = start.after;
    const auto keepsVote = [&](const PastState &earlier) {
        return restored.term > earlier.term || earlier.vote < 0 || earlier.vote == restored.vote
               || !m_evidence.trustsPremises(premise::kVotedFor);
    };
    if (states.empty() || std::ranges::any_of(states, [&](const PastState &earlier) {
            return restored.term >= earlier.term && keepsVote(earlier)
                   && isLogPreserved(earlier, restored);
        }))
        return checkLostTerm(start);
    const PastState &earlier = states.front();
    const std::string &serverName = start.serverName;
    std::string text;
    if (restored.term < earlier.term)
        text = phrase("Recording", "%1 restarts in term %2, and had been in term %3")
                   .arg(serverName, integerText(restored.term), integerText(earlier.term));
    else if (!keepsVote(earlier))
        text =
            (m_cluster.isServer(restored.vote)
                 ? phrase("Recording",
                          "%1 restarts with a vote for %4 in term %2, and had voted for %3")
                 : phrase("Recording", "%1 restarts with no vote in term %2, and had voted for %3"))
                .arg(serverName, integerText(earlier.term), name(earlier.vote),
                     name(restored.vote));
    else
        text = phrase("Recording", "%1 restarts with a log that ends at %2 in term %3, and had one "
                                   "that ended at %4 in term %5")
                   .arg(serverName, integerText(restored.lastIndex()),
                        integerText(restored.termAt(restored.lastIndex())),
                        integerText(earlier.log.lastIndex().value),
                        integerText(earlier.log.lastTerm().value));
    FindingOptions extras{{m_evidence.detailAt(
        earlier.step, phrase("Recording", "%1 reaches this state, and other servers rely on it")
                          .arg(serverName))}};
    extras.entries = {start.before.firstDifferingIndex(restored), earlier.log.lastIndex().value};
    if (const std::size_t unsaved = firstUnsavedStep(start, earlier.step); unsaved != kNone) {
        extras.place = m_evidence.step(unsaved).place;
        extras.details.push_back(m_evidence.detailAt(
            unsaved,
            phrase("Recording",
                   "%1 changes its state, and restarts with the one from before this section")
                .arg(serverName)));
    }
    m_evidence.report(RuleId::StateIsPersistent, start.stepIndex, text, std::move(extras));
}

/// Reports a hint if the test has failed and a server restarts with a lower term. Losing a term
/// that no other server has observed breaks no rule, but a test may expect the term to persist.
void RuleJudge::checkLostTerm(const StepWithServerStates &start)
{
    const auto &[at, step, before, after, serverName] = start;
    if (!m_evidence.hasTestFailed() || after.term >= before.term)
        return;
    const std::size_t entered = m_trackedServers[step.server].termStartStep;
    m_evidence.report(
        RuleId::StateIsPersistent, at,
        phrase("Recording", "%1 restarts in term %2, and had been in term %3")
            .arg(serverName, integerText(after.term), integerText(before.term)),
        {.details = {m_evidence.detailAt(
             entered, phrase("Recording", "%1 enters term %2; the recording does not show that "
                                          "another server relies on it")
                          .arg(serverName, integerText(before.term)))},
         .isCertain = false,
         .place = m_evidence.step(entered).place});
}

/// Returns the first step whose change the server has lost in its restart at `start`. Searches
/// backwards from step `since` for an earlier state that matches the restored state, and returns
/// the step that changed it. The search stops at the server's previous start.
///
/// Returns kNone if no state matches. Also returns kNone if the server restarts in term 0, because
/// an empty state can result from a failure to read the disk as well as from a failure to save.
std::size_t RuleJudge::firstUnsavedStep(const StepWithServerStates &start, std::size_t since) const
{
    const RecordedServer &now = start.after;
    const auto states = m_evidence.history.statesSinceStart(start.step.server, since);
    const auto saved = std::find_if(states.rbegin(), states.rend(), [&](const PastState &state) {
        return state.step < since && state.term == now.term && state.vote == now.vote
               && state.snapshotIndex == now.snapshotIndex && endOf(state.log) == endOf(now.log);
    });
    return now.term == 0 || saved == states.rend() || saved.base() == states.end()
               ? kNone
               : saved.base()->step;
}

bool RuleJudge::isLogPreserved(const RecordedRaftState &earlier,
                               const RecordedRaftState &restored) const
{
    const Index last = earlier.log.lastIndex();
    const Index common = std::min(last, restored.log.lastIndex());
    const bool agrees = common.value <= std::max(earlier.snapshotIndex, restored.snapshotIndex)
                        || earlier.log.termAt(common) == restored.log.termAt(common);
    if (!m_evidence.trustsPremises(premise::kLog) || (agrees && common == last))
        return true;
    // The missing entries may have been replaced by those of a newer leader.
    return restored.log.lastTerm() > earlier.log.lastTerm()
           || (!agrees && restored.term > earlier.term);
}

void RuleJudge::trackState(const StepWithServerStates &section)
{
    const auto &[at, step, before, now, serverName] = section;
    TrackedServer &tracked = m_trackedServers[step.server];
    if (now.term != before.term)
        tracked.termStartStep = at;
    if (now.vote != before.vote)
        tracked.voteChangeStep = at;
    if (step.snapshotIndex)
        tracked.snapshotIndexes.insert(now.snapshotIndex);
    const auto given = voteOf(step.server, now.term);
    const std::int64_t vote = given && given->candidate == now.vote ? now.vote : -1;
    const bool isNew = tracked.restorableStates.empty()
                       || tracked.restorableStates.back().term != now.term
                       || tracked.restorableStates.back().vote != vote
                       || tracked.restorableStates.back().log != now.log;
    if (isNew) {
        tracked.restorableStates.push_back({static_cast<const RecordedRaftState &>(now), at});
        tracked.restorableStates.back().vote = vote;
    }
    if (step.kind == Kind::Handler && step.callStep != kNone)
        markStateSeenByOtherServer(m_evidence.step(step.callStep).server, step.callStep);
}

/// Notes that another server has observed the state that `server` had at step `at`. From now on,
/// `server` must not restart with an older state.
void RuleJudge::markStateSeenByOtherServer(std::uint8_t server, std::size_t at)
{
    std::vector<PastState> &states = m_trackedServers[server].restorableStates;
    const auto later = std::ranges::upper_bound(states, at, {}, &PastState::step);
    if (later - states.begin() > 1)
        states.erase(states.begin(), later - 1);
}

void RuleJudge::checkTermAndIndexes(const StepWithServerStates &section)
{
    const auto &[at, step, before, after, serverName] = section;
    if (after.term < before.term)
        m_evidence.report(RuleId::TermIncreases, at,
                          phrase("Recording", "%1 lowers currentTerm from %2 to %3")
                              .arg(serverName, integerText(before.term), integerText(after.term)),
                          {.fitsUsualCause = step.kind == Kind::Handler
                                                 ? step.request.term == after.term
                                                 : step.callStep != kNone});
    if (after.commit < before.commit)
        m_evidence.report(
            RuleId::CommitIncreases, at,
            phrase("Recording", "%1 lowers commitIndex from %2 to %3")
                .arg(serverName, integerText(before.commit), integerText(after.commit)),
            {.entries = {after.commit + 1, before.commit},
             .fitsUsualCause = step.kind == Kind::Handler});
    // lastApplied may briefly exceed commitIndex, because a program may pass a snapshot to its
    // state machine before it installs the snapshot. So look for that snapshot in the next two
    // sections.
    const std::int64_t applied = after.applied;
    if (applied > before.applied && applied > std::max(after.commit, after.snapshotIndex)
        && !m_evidence.holdsInNextSections(at, 2, [applied](const RecordedServer &server) {
               return applied == server.snapshotIndex;
           }))
        m_evidence.report(
            RuleId::ApplyCommitted, at,
            phrase("Recording", "%1 applies entry %2, and its commitIndex is %3")
                .arg(serverName, integerText(applied), integerText(after.commit)),
            {.entries = {after.commit + 1, applied},
             .fitsUsualCause = !step.snapshotIndex
                               && (applied == after.lastIndex() || applied == after.commit + 1)});
}

} // namespace flotilla
