#include "model/text/phrases.h"
#include "own_raft/checks/rule_judge.h"

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

/// If a server skips an index when applying entries, it may apply that entry later. The search for
/// the entry ends within this many of the server's following steps.
constexpr int kReorderSearchSteps = 256;

/// True if two places in the source that apply entries seem to belong to different threads. Two
/// lines of the same function count as branches of a single apply loop.
bool areDifferentAppliers(const SourceCodeLocation &one, const SourceCodeLocation &other)
{
    return one.at != other.at && (one.function.empty() || one.function != other.function);
}

} // namespace

/// "If commitIndex > lastApplied: increment lastApplied, apply log[lastApplied] to state machine"
/// (Figure 2).
void RuleJudge::checkApplyOrder(const StepWithServerStates &apply)
{
    const auto &[at, step, before, after, serverName] = apply;
    TrackedServer &tracked = m_trackedServers[step.server];
    // The snapshot is only offered here, and the state machine may still refuse it.
    if (step.isSnapshot && m_serviceInstallsSnapshots) {
        tracked.offeredSnapshotIndex = step.index;
        return;
    }
    if (step.index == 0)
        return m_evidence.report(
            RuleId::ApplyOrder, at,
            phrase("Recording", "%1 applies index 0, and the first entry has index 1")
                .arg(serverName),
            {.entries = {0, 0}, .fitsUsualCause = false});
    const std::int64_t last = tracked.lastAppliedIndex;
    const bool isOld = step.isSnapshot ? step.index < last : step.index <= last;
    const bool skips = !step.isSnapshot && step.index > last + 1;
    if (isOld || skips) {
        std::vector<FindingDetail> details;
        if (tracked.lastApplyStep != kNone)
            details.push_back(m_evidence.appliedEntryDetail(tracked.lastApplyStep));
        const TestComplaint::Kind complaint = m_evidence.complaint.kind;
        const bool isIgnored = m_evidence.hasTestPassed()
                               || (complaint != TestComplaint::Kind::ApplyOutOfOrder
                                   && complaint != TestComplaint::Kind::Unknown);
        if (skips)
            checkApplyGap(apply, std::move(details));
        else // Possibly only a hint, because a state machine may ignore duplicates.
            m_evidence.report(
                RuleId::ApplyOrder, at,
                (step.isSnapshot
                     ? phrase("Recording", "%1 applies a snapshot up to %2 after entry %3")
                     : phrase("Recording", "%1 applies entry %2 after entry %3"))
                    .arg(serverName, integerText(step.index), integerText(last)),
                {.details = details,
                 .isCertain = !isIgnored,
                 .entries = {step.index, last},
                 .fitsUsualCause = tracked.lastApplyStep != kNone
                                   && areDifferentAppliers(
                                       m_evidence.step(tracked.lastApplyStep).place, step.place)});
    }
    tracked.lastAppliedIndex = step.index;
    tracked.lastApplyStep = at;
}

/// Checks an `Apply` step that skips indexes. Skipping entries without a command is allowed.
///
/// A snapshot may also cover the gap, without a recorded `Apply` step of its own. Such a gap is
/// tolerated where that step is not expected, for example if the program records none for
/// snapshots. So is any gap in a test that has passed. These two cases are usually still reported
/// if the server applies a skipped entry later, or if the test complains about this step.
void RuleJudge::checkApplyGap(const StepWithServerStates &apply, std::vector<FindingDetail> details)
{
    const auto &[at, step, before, after, serverName] = apply;
    const TrackedServer &tracked = m_trackedServers[step.server];
    const std::int64_t last = tracked.lastAppliedIndex;
    // Find the highest index that the server had to apply before this step. Entries without a
    // command need not be applied, so the loop passes over them.
    std::int64_t reached = step.index - 1;
    while (reached > std::max(last, after.snapshotIndex) && reached <= after.lastIndex()
           && !after.log.at({static_cast<std::uint32_t>(reached)}).command)
        --reached;
    if (reached == last
        || (reached == tracked.offeredSnapshotIndex && tracked.snapshotIndexes.contains(reached)))
        return;
    bool followsSnapshot = tracked.snapshotIndexes.contains(reached);
    std::size_t overtaken = kNone;
    int steps = 0;
    for (std::size_t next = step.nextStepOfSameServer;
         next != kNone && ++steps < kReorderSearchSteps && overtaken == kNone;
         next = m_evidence.step(next).nextStepOfSameServer) {
        const RecordedStep &later = m_evidence.step(next);
        if (later.kind == Kind::Start)
            break;
        followsSnapshot = followsSnapshot || later.snapshotIndex == reached;
        if (later.kind == Kind::Apply && later.index > last && later.index < step.index)
            overtaken = next;
    }
    // The state machine may have restored the snapshot from disk itself after a restart.
    const bool isRestored = followsSnapshot && tracked.lastApplyStep == kNone
                            && !tracked.snapshotIndexes.empty()
                            && reached == *tracked.snapshotIndexes.begin();
    const bool isUnrecorded =
        followsSnapshot && (isRestored || m_serviceInstallsSnapshots || !m_hasSnapshotApplySteps);
    const TestComplaint &complaint = m_evidence.complaint;
    const bool isBlamed =
        complaint.kind == TestComplaint::Kind::ApplyOutOfOrder
        && (!complaint.server || serverName == 'S' + integerText(*complaint.server))
        && (complaint.index ? complaint.index == step.index : !isUnrecorded);
    const bool isProven = overtaken != kNone || isBlamed;
    if (!isProven && (isUnrecorded || m_evidence.hasTestPassed()))
        return;
    if (overtaken != kNone)
        details.push_back(m_evidence.appliedEntryDetail(overtaken));
    m_evidence.report(
        RuleId::ApplyOrder, at,
        (followsSnapshot ? phrase("Recording", "%1 applies entry %2 before the snapshot up to %3")
                         : phrase("Recording", "%1 applies entry %2 before entry %3"))
            .arg(serverName, integerText(step.index),
                 integerText(followsSnapshot ? reached
                             : tracked.lastApplyStep == kNone
                                 ? std::max(last, after.snapshotIndex) + 1
                                 : last + 1)),
        {.details = details,
         .isCertain = isProven,
         .entries = {last + 1, step.index},
         .fitsUsualCause =
             overtaken != kNone
             && (m_evidence.step(overtaken).place.at == step.place.at // One goroutine per entry.
                 || areDifferentAppliers(m_evidence.step(overtaken).place, step.place))});
}

/// "Once a server completes writing a snapshot, it may delete all log entries up through the last
/// included index" (§7).
void RuleJudge::checkSnapshotSaved(const StepWithServerStates &section)
{
    const auto &[at, step, before, after, serverName] = section;
    if (!after.savedSnapshotFingerprint || after.snapshotIndex == 0
        || (!step.savedSnapshotFingerprint && !step.snapshotIndex))
        return;
    const std::string savedSnapshotFingerprint = *after.savedSnapshotFingerprint;
    const bool isStale = step.kind != Kind::Start && after.snapshotIndex > before.snapshotIndex
                         && before.savedSnapshotFingerprint == savedSnapshotFingerprint;
    if (!savedSnapshotFingerprint.empty() && !(isStale && m_evidence.hasTestFailed()))
        return;
    if (step.kind == Kind::Start)
        return m_evidence.report(RuleId::SnapshotSaved, at,
                                 phrase("Recording", "%1 restarts without its snapshot up to %2")
                                     .arg(serverName, integerText(after.snapshotIndex)),
                                 {.entries = {1, after.snapshotIndex + 1}});
    // One of the server's next few locked sections may still save the snapshot. Report nothing if
    // the recording ends before them.
    constexpr int kSavingSections = 4;
    int sections = 0;
    for (std::size_t next = step.nextStepOfSameServer; sections < kSavingSections;
         next = m_evidence.step(next).nextStepOfSameServer) {
        if (next == kNone)
            return;
        const RecordedStep &later = m_evidence.step(next);
        if (later.savedSnapshotFingerprint
            && *later.savedSnapshotFingerprint != savedSnapshotFingerprint)
            return;
        sections += later.kind == Kind::Start ? kSavingSections : later.isLockedSection() ? 1 : 0;
    }
    const bool wipes = savedSnapshotFingerprint.empty() && before.savedSnapshotFingerprint
                       && !before.savedSnapshotFingerprint->empty();
    m_evidence.report(
        RuleId::SnapshotSaved, at,
        (wipes
             ? phrase("Recording", "%1 saves its state and erases the saved snapshot up to %2")
             : phrase("Recording", "%1 drops the entries up to %2, and does not save the snapshot"))
            .arg(serverName, integerText(after.snapshotIndex)),
        {.isCertain = savedSnapshotFingerprint.empty(),
         .fitsUsualCause = savedSnapshotFingerprint.empty()});
}

} // namespace flotilla
