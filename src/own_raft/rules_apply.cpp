#include "model/text/phrases.h"
#include "own_raft/rule_judge.h"

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

/// An entry that is overtaken follows within this many steps of its server.
constexpr int kOvertakenSteps = 256;

/// Two lines of one function are the branches of a single applier.
bool areTwoSenders(const SourceCodeLocation &one, const SourceCodeLocation &other)
{
    return one.at != other.at && (one.function.empty() || one.function != other.function);
}

} // namespace

/// "If commitIndex > lastApplied: increment lastApplied, apply log[lastApplied] to state machine"
/// (Figure 2).
void RuleJudge::checkApply(const JudgedStep &apply)
{
    const auto &[at, step, before, after, who] = apply;
    Known &known = m_known[step.server];
    if (step.isSnapshot && m_installsLater) { // the service may refuse it
        known.offered = step.index;
        return;
    }
    if (step.index == 0)
        return m_evidence.report(
            RuleId::ApplyOrder, at,
            phrase("Recording", "%1 applies index 0, and the first entry has index 1").arg(who),
            {.entries = {0, 0}, .isUsual = false});
    const std::int64_t last = known.lastSent;
    const bool isOld = step.isSnapshot ? step.index < last : step.index <= last;
    const bool skips = !step.isSnapshot && step.index > last + 1;
    if (isOld || skips) {
        std::vector<FindingDetail> details;
        if (known.sentStep != kNone)
            details.push_back(m_evidence.applying(known.sentStep));
        const TestComplaint::Kind complaint = m_evidence.complaint.kind;
        const bool isIgnored = m_evidence.hasPassed()
                               || (complaint != TestComplaint::Kind::Order
                                   && complaint != TestComplaint::Kind::Unknown);
        if (skips)
            checkGap(apply, std::move(details));
        else // a service may ignore what it has seen
            m_evidence.report(
                RuleId::ApplyOrder, at,
                (step.isSnapshot
                     ? phrase("Recording", "%1 applies a snapshot up to %2 after entry %3")
                     : phrase("Recording", "%1 applies entry %2 after entry %3"))
                    .arg(who, ruleText(step.index), ruleText(last)),
                {.details = details,
                 .isCertain = !isIgnored,
                 .entries = {step.index, last},
                 .isUsual = known.sentStep != kNone
                            && areTwoSenders(m_evidence.step(known.sentStep).place, step.place)});
    }
    known.lastSent = step.index;
    known.sentStep = at;
}

/// A gap is no fault if it is a snapshot whose sending is not recorded, or entries without a command.
void RuleJudge::checkGap(const JudgedStep &apply, std::vector<FindingDetail> details)
{
    const auto &[at, step, before, after, who] = apply;
    const Known &known = m_known[step.server];
    const std::int64_t last = known.lastSent;
    std::int64_t reached = step.index - 1; // by commands
    while (reached > std::max(last, after.snapshot) && reached <= after.lastIndex()
           && !after.log.at({static_cast<std::uint32_t>(reached)}).command)
        --reached;
    if (reached == last || (reached == known.offered && known.snapshots.contains(reached)))
        return;
    bool followsSnapshot = known.snapshots.contains(reached);
    std::size_t overtaken = kNone;
    int steps = 0;
    for (std::size_t next = step.nextOwn;
         next != kNone && ++steps < kOvertakenSteps && overtaken == kNone;
         next = m_evidence.step(next).nextOwn) {
        const RecordedStep &later = m_evidence.step(next);
        if (later.kind == Kind::Make)
            break;
        followsSnapshot = followsSnapshot || later.snapshot == reached;
        if (later.kind == Kind::Apply && later.index > last && later.index < step.index)
            overtaken = next;
    }
    const bool isRestored = followsSnapshot && known.sentStep == kNone && !known.snapshots.empty()
                            && reached == *known.snapshots.begin(); // by the service itself
    const bool isUnrecorded =
        followsSnapshot && (isRestored || m_installsLater || !m_appliesSnapshots);
    const TestComplaint &complaint = m_evidence.complaint;
    const bool isBlamed = complaint.kind == TestComplaint::Kind::Order
                          && (!complaint.server || who == 'S' + ruleText(*complaint.server))
                          && (complaint.index ? complaint.index == step.index : !isUnrecorded);
    const bool isProven = overtaken != kNone || isBlamed;
    if (!isProven && (isUnrecorded || m_evidence.hasPassed()))
        return;
    if (overtaken != kNone)
        details.push_back(m_evidence.applying(overtaken));
    m_evidence.report(
        RuleId::ApplyOrder, at,
        (followsSnapshot ? phrase("Recording", "%1 applies entry %2 before the snapshot up to %3")
                         : phrase("Recording", "%1 applies entry %2 before entry %3"))
            .arg(who, ruleText(step.index),
                 ruleText(followsSnapshot           ? reached
                          : known.sentStep == kNone ? std::max(last, after.snapshot) + 1
                                                    : last + 1)),
        {.details = details,
         .isCertain = isProven,
         .entries = {last + 1, step.index},
         .isUsual =
             overtaken != kNone
             && (m_evidence.step(overtaken).place.at == step.place.at // a goroutine per entry
                 || areTwoSenders(m_evidence.step(overtaken).place, step.place))});
}

/// "Once a server completes writing a snapshot, it may delete all log entries up through the last
/// included index" (§7).
void RuleJudge::checkSaved(const JudgedStep &section)
{
    const auto &[at, step, before, after, who] = section;
    if (!after.saved || after.snapshot == 0 || (!step.saved && !step.snapshot))
        return;
    const std::string saved = *after.saved;
    const bool isStale =
        step.kind != Kind::Make && after.snapshot > before.snapshot && before.saved == saved;
    if (!saved.empty() && !(isStale && m_evidence.hasFailed()))
        return;
    if (step.kind == Kind::Make)
        return m_evidence.report(RuleId::SnapshotSaved, at,
                                 phrase("Recording", "%1 restarts without its snapshot up to %2")
                                     .arg(who, ruleText(after.snapshot)),
                                 {.entries = {1, after.snapshot + 1}});
    // A later section may save it. Without enough of them that is unknown.
    constexpr int kSavingSections = 4;
    int sections = 0;
    for (std::size_t next = step.nextOwn; sections < kSavingSections;
         next = m_evidence.step(next).nextOwn) {
        if (next == kNone)
            return;
        const RecordedStep &later = m_evidence.step(next);
        if (later.saved && *later.saved != saved)
            return;
        sections += later.kind == Kind::Make ? kSavingSections : later.isSection() ? 1 : 0;
    }
    const bool wipes = saved.empty() && before.saved && !before.saved->empty();
    m_evidence.report(
        RuleId::SnapshotSaved, at,
        (wipes
             ? phrase("Recording", "%1 saves its state and erases the saved snapshot up to %2")
             : phrase("Recording", "%1 drops the entries up to %2, and does not save the snapshot"))
            .arg(who, ruleText(after.snapshot)),
        {.isCertain = saved.empty(), .isUsual = saved.empty()});
}

} // namespace flotilla
