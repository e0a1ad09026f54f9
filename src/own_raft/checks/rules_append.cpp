#include "model/text/phrases.h"
#include "own_raft/checks/rule_judge.h"
#include "own_raft/finding_words.h"

#include <algorithm>
#include <limits>
#include <utility>

namespace flotilla {

namespace {

/// A snapshot counts as ignored only if the program runs for longer than this after receiving it.
/// Some programs first ask their state machine whether to install it.
constexpr std::int64_t kLongestInstallMicros = 400'000;

/// True if the request at step `call` carries exactly one entry, and the sender's log lacks that
/// entry. Some programs send such a dummy entry to mark a heartbeat.
bool carriesStrayEntry(const Evidence &evidence, std::size_t call)
{
    const RecordedStep &sent = evidence.step(call);
    const auto &entries = sent.request.entries;
    if (!entries || entries->size() != 1)
        return false;
    const Entry &entry = entries->front();
    const Index index{static_cast<std::uint32_t>(sent.request.lastNewIndex())};
    const auto has = [&](const PastState &state) {
        return state.log.has(index) && state.log.at(index) == entry;
    };
    const auto states = evidence.history.statesSinceStart(sent.server, call);
    return !states.empty() && !has(states.back())
           && !has(evidence.history.after(sent.server, call));
}

} // namespace

std::vector<FindingDetail> RuleJudge::sendDetailsOf(const RecordedStep &handler) const
{
    if (handler.callStep == kNone)
        return {};
    return {m_evidence.sentRequestDetail(handler.callStep)};
}

/// "1. Reply false if term < currentTerm" (Figure 2, Figure 13).
void RuleJudge::checkRequestFromLeader(const StepWithServerStates &section)
{
    const auto &[at, step, before, after, serverName] = section;
    const RecordedRequest &request = step.request;
    const std::int64_t term = request.term.value_or(before.term);
    const bool isAppend = request.kind == RequestKind::Append;
    if (term < before.term) {
        if ((isAppend && step.accepted() == true) || after.log != before.log
            || after.commit != before.commit)
            m_evidence.report(
                RuleId::AppendEntries1, at,
                phrase("Recording", "%1 accepts a request of term %2, and is in term %3")
                    .arg(serverName, integerText(term), integerText(before.term)),
                {.details = sendDetailsOf(step),
                 .kind = request.entryCount > 0 || step.log || step.commit
                             ? RecordedFinding::Kind::Safety
                             : RecordedFinding::Kind::Progress,
                 .entries = {
                     std::min(request.prevIndex, before.commit) + 1,
                     std::max({request.lastNewIndex(), before.lastIndex(), after.commit})}});
        return;
    }
    TrackedServer &tracked = m_trackedServers[step.server];
    if (std::exchange(tracked.lastLeaderRequestTerm, term) != term)
        tracked.indexKnownToMatchLeader = 0;
    tracked.leaderRequestStep = at;
    if (!isAppend)
        return checkSnapshotInstalled(section);
    if (request.term == before.term && before.role == Role::Candidate
        && !m_evidence.mayHoldInHandler(at, [term](const RecordedServer &server) {
               return server.role != Role::Candidate || server.term > term;
           }))
        m_evidence.report(
            RuleId::CandidateFollows, at,
            phrase("Recording", "%1 gets a request of the leader of term %2, and stays candidate")
                .arg(serverName, integerText(term)),
            {sendDetailsOf(step)});
    if (!request.hasPrevEntryAndEntryCount() || !checkPrevLogEntry(section))
        return;
    tracked.indexKnownToMatchLeader =
        std::max(tracked.indexKnownToMatchLeader, request.lastNewIndex());
    if (step.accepted() == true)
        checkEntriesStored(section);
    else if (step.accepted() == false)
        checkRefusedAppend(section);
}

/// Reports a follower that refuses an AppendEntries although the term and prevLogIndex are known to
/// be acceptable. Applies only to failed tests, and to refusals that reach the leader.
///
/// The finding is only a hint unless the request has the follower's term and would lengthen its
/// log, because a program can refuse other requests and still work.
void RuleJudge::checkRefusedAppend(const StepWithServerStates &section)
{
    const auto &[at, step, before, after, serverName] = section;
    const RecordedRequest &request = step.request;
    // Check the reply that the caller received, because a handler with several locked sections may
    // not have finished its reply at this step.
    if (!step.isAnswered || m_evidence.step(step.returnStep).accepted() != false)
        return;
    if (!m_evidence.hasTestFailed() || request.prevIndex < before.snapshotIndex
        || m_evidence.mayHandlerBeInterleaved(at) || after.lastIndex() > before.lastIndex()
        || (request.prevIndex > 0 && before.termAt(request.prevIndex) == 0))
        return;
    const bool costs = request.term == before.term && request.lastNewIndex() > before.lastIndex();
    m_evidence.report(
        RuleId::AppendAccepted, at,
        (request.prevIndex == 0
             ? phrase("Recording", "%1 refuses a request that begins at the start of the log")
             : phrase("Recording", "%1 refuses, although it has entry %2 of term %3"))
            .arg(serverName, integerText(request.prevIndex),
                 integerText(before.termAt(request.prevIndex))),
        {.details = sendDetailsOf(step),
         .isCertain = costs,
         .entries = {request.prevIndex, request.prevIndex}});
}

/// "Append any new entries not already in the log" (Figure 2).
///
/// Reports a follower that stores an entry with a different term than its leader has at that index.
/// Applies only to failed tests, and while the leader is still in the request's term.
void RuleJudge::checkCopiedEntryTerms(const StepWithServerStates &section,
                                      const RecordedStep &handler)
{
    const auto &[at, step, before, after, serverName] = section;
    if (!step.log || !m_evidence.hasTestFailed() || handler.callStep == kNone
        || !m_evidence.trustsPremises(premise::kAppendHandlers))
        return;
    const std::uint8_t sender = m_evidence.step(handler.callStep).server;
    const RecordedServer &leader = m_cluster.at(sender);
    const std::int64_t last = std::min(after.lastIndex(), leader.lastIndex());
    for (std::int64_t index =
             std::max({step.log->from, leader.snapshotIndex + 1, handler.request.prevIndex + 1});
         index <= last; ++index) {
        const Entry &own = after.log.at({static_cast<std::uint32_t>(index)});
        const Entry &sent = leader.log.at({static_cast<std::uint32_t>(index)});
        if (own.term != sent.term && after.termAt(index) != before.termAt(index)
            && leader.term == handler.request.term)
            return m_evidence.report(
                RuleId::LogMatching, at,
                phrase("Recording", "%1 stores an entry of term %4 as entry %2, and its leader %3 "
                                    "has one of term %5 there")
                    .arg(serverName, integerText(index), name(sender), integerText(own.term.value),
                         integerText(sent.term.value)),
                {.details = sendDetailsOf(handler), .entries = {index, last}});
    }
}

/// "7. Discard the entire log. 8. Reset state machine using snapshot contents" (Figure 13).
void RuleJudge::checkSnapshotInstalled(const StepWithServerStates &section)
{
    const auto &[at, step, before, after, serverName] = section;
    const RecordedRequest &request = step.request;
    if (!request.hasLastOrPrevIndex || !m_evidence.hasTestFailed())
        return;
    const std::size_t last = m_evidence.recording.steps.size() - 1;
    const bool isIgnored =
        m_evidence.history.after(step.server, last).lastIndex() < request.lastIndex
        && after.lastIndex() < request.lastIndex
        && m_evidence.runningMicrosBetween(at, last) > kLongestInstallMicros;
    if (step.snapshotIndex ? after.snapshotIndex != request.lastIndex : isIgnored)
        m_evidence.report(
            RuleId::SnapshotInstalled, at,
            (step.snapshotIndex
                 ? phrase("Recording", "%1 gets a snapshot up to %2, and takes it for one up to %3")
                 : phrase("Recording", "%1 gets a snapshot up to %2, and does not install it"))
                .arg(serverName, integerText(request.lastIndex), integerText(after.snapshotIndex)),
            {.details = sendDetailsOf(step), .entries = {1, request.lastIndex + 1}});
}

/// True if the leader changes the follower's matchIndex when it handles the reply from the
/// follower's step `handler`. Searches only the leader's first few steps after the call returns.
bool RuleJudge::replyChangesLeaderMatchIndex(const RecordedStep &handler) const
{
    constexpr int kHandlingSteps = 64;
    std::size_t next = handler.returnStep;
    for (int steps = 0; next != kNone && steps < kHandlingSteps;
         ++steps, next = m_evidence.step(next).nextStepOfSameServer)
        if (const RecordedStep &later = m_evidence.step(next);
            later.callStep == handler.callStep && later.match.contains(handler.server))
            return true;
    return false;
}

/// "2. Reply false if log doesn't contain an entry at prevLogIndex whose term matches prevLogTerm"
/// (Figure 2).
///
/// Returns true if the log may contain such an entry, or if another thread may have changed the
/// server's state during the handler.
bool RuleJudge::checkPrevLogEntry(const StepWithServerStates &section)
{
    const auto &[at, step, before, after, serverName] = section;
    const RecordedRequest &request = step.request;
    if (before.mayHavePrevEntry(request) || m_evidence.mayHandlerBeInterleaved(at))
        return true;
    const bool grows = after.lastIndex() > before.lastIndex();
    if (!step.accepted().value_or(grows))
        return false;
    m_evidence.report(
        RuleId::AppendEntries2, at,
        request.prevIndex > before.lastIndex()
            ? phrase("Recording", "%1 accepts what follows entry %2, and its log ends at %3")
                  .arg(serverName, integerText(request.prevIndex), integerText(before.lastIndex()))
            : phrase("Recording",
                     "%1 accepts what follows entry %2 of term %3, and its entry %2 is of term %4")
                  .arg(serverName, integerText(request.prevIndex),
                       integerText(request.prevTerm.value_or(0)),
                       integerText(before.termAt(request.prevIndex))),
        {.details = sendDetailsOf(step),
         .isCertain = step.log || step.commit || replyChangesLeaderMatchIndex(step),
         .entries = {std::min(before.commit + 1, request.prevIndex), request.lastNewIndex()}});
    return false;
}

/// "4. Append any new entries not already in the log" (Figure 2).
void RuleJudge::checkEntriesStored(const StepWithServerStates &section)
{
    const RecordedStep &step = section.step;
    const RecordedRequest &request = step.request;
    const auto firstLacking = [&](const RecordedServer &server) {
        for (std::int64_t index = std::max(request.prevIndex, server.snapshotIndex) + 1;
             index <= request.lastNewIndex(); ++index)
            if (const std::int64_t sent = sentEntryTerm(step, index);
                index > server.lastIndex() || (sent != 0 && sent != server.termAt(index)))
                return index;
        return std::int64_t{0};
    };
    // Do not check a request whose prevLogIndex lies inside the follower's snapshot. The follower
    // may then accept just some of the entries, and tell the leader in its reply where its log
    // ends.
    if (request.prevIndex < section.before.snapshotIndex
        || m_evidence.mayHoldInHandler(
            section.stepIndex,
            [&](const RecordedServer &server) { return firstLacking(server) == 0; })
        || m_evidence.mayHandlerBeInterleaved(section.stepIndex)
        || (!step.log && step.callStep != kNone && carriesStrayEntry(m_evidence, step.callStep)))
        return;
    const std::int64_t index = firstLacking(section.after);
    m_evidence.report(
        RuleId::AppendEntries3, section.stepIndex,
        (index > section.after.lastIndex()
             ? phrase("Recording", "%1 replies success, and has not stored entry %2")
             : phrase("Recording",
                      "%1 replies success, and its entry %2 is of term %3 instead of term %4"))
            .arg(section.serverName, integerText(index), integerText(section.after.termAt(index)),
                 integerText(sentEntryTerm(step, index))),
        {.details = sendDetailsOf(step),
         .entries = {index, request.lastNewIndex()},
         .fitsUsualCause = false});
}

/// "3. If an existing entry conflicts with a new one (same index but different terms), delete the
/// existing entry and all that follow it" (Figure 2).
void RuleJudge::checkLogTruncation(const StepWithServerStates &section, const RecordedStep &handler)
{
    const auto &[at, step, before, after, serverName] = section;
    const RecordedRequest &request = handler.request;
    if (!step.log || !request.hasLastOrPrevIndex || !request.prevTerm || request.term < before.term)
        return;
    const std::int64_t last =
        std::max({before.lastIndex(), lastSentIndex(handler), after.snapshotIndex});
    if (after.lastIndex() > last && before.mayHavePrevEntry(request))
        return m_evidence.report(
            RuleId::AppendEntries3, at,
            phrase("Recording", "%1 appends entries that it has already: after prevLogIndex %4, "
                                "its log ends at %2 instead of at most %3")
                .arg(serverName, integerText(after.lastIndex()), integerText(last),
                     integerText(request.prevIndex - request.indexShift)),
            {.details = sendDetailsOf(handler),
             .entries = {request.prevIndex + 1, after.lastIndex()},
             .fitsUsualCause = false});
    std::int64_t deleted = std::max(step.log->from, after.snapshotIndex + 1);
    while (deleted <= before.lastIndex() && after.termAt(deleted) == before.termAt(deleted))
        ++deleted;
    if (deleted > before.lastIndex() || !request.hasEntryCount)
        return;
    const bool isRefused = !before.mayHavePrevEntry(request);
    if (isRefused && deleted >= request.prevIndex)
        return; // The deletion is justified by a conflict at prevLogIndex.
    for (std::int64_t index = request.prevIndex + 1;
         !isRefused && index <= std::min(deleted, request.lastNewIndex()); ++index)
        if (index > before.snapshotIndex && sentEntryTerm(handler, index) != before.termAt(index))
            return; // The entry conflicts, or the term that was sent is unknown.
    // The deletion is harmless if the deleted entries are of another term and the leader does not
    // have them, because the leader then cannot commit them.
    const RecordedServer *leader =
        request.from ? &m_cluster.at(static_cast<std::size_t>(*request.from)) : nullptr;
    const bool isHarmless = leader && leader->hasStarted && before.termAt(deleted) != request.term
                            && leader->termAt(deleted) != before.termAt(deleted);
    m_evidence.report(
        RuleId::AppendEntries3, at,
        phrase("Recording", "%1 deletes %2 without a conflict with the request")
            .arg(serverName, indexRangeWords(deleted, before.lastIndex())),
        {.details = sendDetailsOf(handler),
         .harmlessReason =
             isHarmless
                 ? phrase("Recording",
                          "The leader does not have these entries, so no harm is done this time")
                 : std::string(),
         .entries = {deleted, before.lastIndex()},
         .fitsUsualCause = !isRefused && after.lastIndex() == request.lastNewIndex()});
}

std::int64_t RuleJudge::lastSentIndex(const RecordedStep &handler) const
{
    if (handler.request.hasEntryCount)
        return handler.request.lastNewIndex();
    if (handler.callStep != kNone) {
        const auto states = m_evidence.history.statesSinceStart(
            m_evidence.step(handler.callStep).server, m_evidence.currentStep);
        for (auto state = states.rbegin(); state != states.rend(); ++state)
            if (state->term == handler.request.term)
                return state->lastIndex(); // A leader's log only grows within its term.
    }
    return std::numeric_limits<std::int64_t>::max();
}

std::int64_t RuleJudge::sentEntryTerm(const RecordedStep &handler, std::int64_t index) const
{
    if (handler.callStep == kNone)
        return 0;
    const auto &entries = m_evidence.step(handler.callStep).request.entries;
    const auto place = static_cast<std::size_t>(index - handler.request.prevIndex - 1);
    if (entries)
        return place < entries->size() ? static_cast<std::int64_t>((*entries)[place].term.value)
                                       : 0;
    const auto log = m_senderLogByCall.find(handler.callStep);
    const Index at{static_cast<std::uint32_t>(std::max<std::int64_t>(index, 0))};
    return log == m_senderLogByCall.end() ? 0
                                          : static_cast<std::int64_t>(log->second.termAt(at).value);
}

/// "5. If leaderCommit > commitIndex, set commitIndex = min(leaderCommit, index of last new entry)"
/// (Figure 2).
///
/// commitIndex must not exceed leaderCommit. It may go beyond the request's last new entry if the
/// logs evidently match that far. Either an earlier request from the same leader has shown this, or
/// the entry at commitIndex has the leader's term.
void RuleJudge::checkFollowerCommit(const StepWithServerStates &section,
                                    const RecordedStep &handler)
{
    const auto &[at, step, before, after, serverName] = section;
    const RecordedRequest &request = handler.request;
    if (!request.commit || after.commit <= std::max(before.commit, after.snapshotIndex)
        || request.term < before.term)
        return;
    const FindingOptions extras{.details = sendDetailsOf(handler),
                                .entries = {before.commit + 1, after.commit}};
    if (after.commit > *request.commit)
        return m_evidence.report(
            RuleId::AppendEntries5, at,
            phrase("Recording", "%1 sets commitIndex to %2, and its leader's is %3")
                .arg(serverName, integerText(after.commit), integerText(*request.commit)),
            extras);
    if (after.commit > after.lastIndex() && handler.handlerLastSectionStep == kNone
        && !m_evidence.recording.handlersOutlastFirstSection)
        return m_evidence.report(
            RuleId::AppendEntries5, at,
            phrase("Recording", "%1 commits entry %2, and its log ends at %3")
                .arg(serverName, integerText(after.commit), integerText(after.lastIndex())),
            extras);
    if (!request.hasPrevEntryAndEntryCount()
        || after.commit <= m_trackedServers[step.server].indexKnownToMatchLeader
        || after.termAt(after.commit) == request.term)
        return;
    m_evidence.report(
        RuleId::AppendEntries5, at,
        (before.mayHavePrevEntry(request)
             ? phrase("Recording", "%1 sets commitIndex to %2, and the last new entry is %3")
             : phrase("Recording",
                      "%1 sets commitIndex to %2, although its log does not match the request"))
            .arg(serverName, integerText(after.commit), integerText(request.lastNewIndex())),
        extras);
}

} // namespace flotilla
