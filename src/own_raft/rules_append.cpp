#include "model/text/phrases.h"
#include "own_raft/finding_words.h"
#include "own_raft/rule_judge.h"

#include <algorithm>
#include <limits>
#include <utility>

namespace flotilla {

namespace {

/// A service that decides whether to install a snapshot needs less time.
constexpr std::int64_t kInstallMicros = 400'000;

/// True if a call carries one entry that is not in its sender's log, such as the marker of a heartbeat.
bool carriesStrayEntry(const Evidence &evidence, std::size_t call)
{
    const RecordedStep &sent = evidence.step(call);
    const auto &entries = sent.request.entries;
    if (!entries || entries->size() != 1)
        return false;
    const Entry &entry = entries->front();
    const Index index{static_cast<std::uint32_t>(sent.request.lastNew())};
    const auto has = [&](const PastState &state) {
        return state.log.has(index) && state.log.at(index) == entry;
    };
    const auto states = evidence.history.upTo(sent.server, call);
    return !states.empty() && !has(states.back())
           && !has(evidence.history.after(sent.server, call));
}

} // namespace

std::vector<FindingDetail> RuleJudge::sending(const RecordedStep &got) const
{
    if (got.callStep == kNone)
        return {};
    return {m_evidence.sending(got.callStep)};
}

/// "1. Reply false if term < currentTerm" (Figure 2, Figure 13).
void RuleJudge::checkAppend(const JudgedStep &section)
{
    const auto &[at, step, before, after, who] = section;
    const RecordedRequest &request = step.request;
    const std::int64_t term = request.term.value_or(before.term);
    const bool isAppend = request.kind == RequestKind::Append;
    if (term < before.term) {
        if ((isAppend && step.yes() == true) || after.log != before.log
            || after.commit != before.commit)
            m_evidence.report(
                RuleId::AppendEntries1, at,
                phrase("Recording", "%1 accepts a request of term %2, and is in term %3")
                    .arg(who, ruleText(term), ruleText(before.term)),
                {.details = sending(step),
                 .kind = request.count > 0 || step.log || step.commit
                             ? RecordedFinding::Kind::Safety
                             : RecordedFinding::Kind::Progress,
                 .entries = {std::min(request.prevIndex, before.commit) + 1,
                             std::max({request.lastNew(), before.lastIndex(), after.commit})}});
        return;
    }
    Known &known = m_known[step.server];
    if (std::exchange(known.leaderTerm, term) != term)
        known.verified = 0;
    known.leaderStep = at;
    if (!isAppend)
        return checkInstalled(section);
    if (request.term == before.term && before.role == Role::Candidate
        && !m_evidence.mayHoldInHandler(at, [term](const RecordedServer &server) {
               return server.role != Role::Candidate || server.term > term;
           }))
        m_evidence.report(
            RuleId::CandidateFollows, at,
            phrase("Recording", "%1 gets a request of the leader of term %2, and stays candidate")
                .arg(who, ruleText(term)),
            {sending(step)});
    if (!request.isPlaced() || !checkPrevious(section))
        return;
    known.verified = std::max(known.verified, request.lastNew());
    if (step.yes() == true)
        checkStored(section);
    else if (step.yes() == false)
        checkRefused(section);
}

/// Figure 2 has no other reason to refuse. A program may refuse a request that brings nothing new, or
/// whose term is new to it, and still work.
void RuleJudge::checkRefused(const JudgedStep &section)
{
    const auto &[at, step, before, after, who] = section;
    const RecordedRequest &request = step.request;
    // A handler with several sections may not have finished its reply.
    if (!step.isAnswered || m_evidence.step(step.backStep).yes() != false)
        return;
    if (!m_evidence.hasFailed() || request.prevIndex < before.snapshot
        || m_evidence.mayBeDisturbed(at) || after.lastIndex() > before.lastIndex()
        || (request.prevIndex > 0 && before.termAt(request.prevIndex) == 0))
        return;
    const bool costs = request.term == before.term && request.lastNew() > before.lastIndex();
    m_evidence.report(
        RuleId::AppendAccepted, at,
        (request.prevIndex == 0
             ? phrase("Recording", "%1 refuses a request that begins at the start of the log")
             : phrase("Recording", "%1 refuses, although it has entry %2 of term %3"))
            .arg(who, ruleText(request.prevIndex), ruleText(before.termAt(request.prevIndex))),
        {.details = sending(step),
         .isCertain = costs,
         .entries = {request.prevIndex, request.prevIndex}});
}

/// "Append any new entries not already in the log" (Figure 2). This only explains a failure.
void RuleJudge::checkCopied(const JudgedStep &section, const RecordedStep &got)
{
    const auto &[at, step, before, after, who] = section;
    if (!step.log || !m_evidence.hasFailed() || got.callStep == kNone
        || !m_evidence.trusts(premise::kAppendGots))
        return;
    const std::uint8_t sender = m_evidence.step(got.callStep).server;
    const RecordedServer &leader = m_cluster.at(sender);
    const std::int64_t last = std::min(after.lastIndex(), leader.lastIndex());
    for (std::int64_t index =
             std::max({step.log->from, leader.snapshot + 1, got.request.prevIndex + 1});
         index <= last; ++index) {
        const Entry &own = after.log.at({static_cast<std::uint32_t>(index)});
        const Entry &sent = leader.log.at({static_cast<std::uint32_t>(index)});
        if (own.term != sent.term && after.termAt(index) != before.termAt(index)
            && leader.term == got.request.term)
            return m_evidence.report(
                RuleId::LogMatching, at,
                phrase("Recording", "%1 stores an entry of term %4 as entry %2, and its leader %3 "
                                    "has one of term %5 there")
                    .arg(who, ruleText(index), name(sender), ruleText(own.term.value),
                         ruleText(sent.term.value)),
                {.details = sending(got), .entries = {index, last}});
    }
}

/// "7. Discard the entire log. 8. Reset state machine using snapshot contents" (Figure 13).
void RuleJudge::checkInstalled(const JudgedStep &section)
{
    const auto &[at, step, before, after, who] = section;
    const RecordedRequest &request = step.request;
    if (!request.hasIndex || !m_evidence.hasFailed())
        return;
    const std::size_t last = m_evidence.recording.steps.size() - 1;
    const bool isIgnored =
        m_evidence.history.after(step.server, last).lastIndex() < request.lastIndex
        && after.lastIndex() < request.lastIndex
        && m_evidence.runningTime(at, last) > kInstallMicros;
    if (step.snapshot ? after.snapshot != request.lastIndex : isIgnored)
        m_evidence.report(
            RuleId::SnapshotInstalled, at,
            (step.snapshot
                 ? phrase("Recording", "%1 gets a snapshot up to %2, and takes it for one up to %3")
                 : phrase("Recording", "%1 gets a snapshot up to %2, and does not install it"))
                .arg(who, ruleText(request.lastIndex), ruleText(after.snapshot)),
            {.details = sending(step), .entries = {1, request.lastIndex + 1}});
}

/// True if the leader raises matchIndex for the reply to this request.
bool RuleJudge::isCounted(const RecordedStep &got) const
{
    constexpr int kHandlingSteps = 64;
    std::size_t next = got.backStep;
    for (int steps = 0; next != kNone && steps < kHandlingSteps;
         ++steps, next = m_evidence.step(next).nextOwn)
        if (const RecordedStep &later = m_evidence.step(next);
            later.callStep == got.callStep && later.match.contains(got.server))
            return true;
    return false;
}

/// "2. Reply false if log doesn't contain an entry at prevLogIndex whose term matches prevLogTerm"
/// (Figure 2). Returns true if it may contain one.
bool RuleJudge::checkPrevious(const JudgedStep &section)
{
    const auto &[at, step, before, after, who] = section;
    const RecordedRequest &request = step.request;
    if (before.hasPrevious(request) || m_evidence.mayBeDisturbed(at))
        return true;
    const bool grows = after.lastIndex() > before.lastIndex();
    if (!step.yes().value_or(grows))
        return false;
    m_evidence.report(
        RuleId::AppendEntries2, at,
        request.prevIndex > before.lastIndex()
            ? phrase("Recording", "%1 accepts what follows entry %2, and its log ends at %3")
                  .arg(who, ruleText(request.prevIndex), ruleText(before.lastIndex()))
            : phrase("Recording",
                     "%1 accepts what follows entry %2 of term %3, and its entry %2 is of term %4")
                  .arg(who, ruleText(request.prevIndex), ruleText(request.prevTerm.value_or(0)),
                       ruleText(before.termAt(request.prevIndex))),
        {.details = sending(step),
         .isCertain = step.log || step.commit || isCounted(step),
         .entries = {std::min(before.commit + 1, request.prevIndex), request.lastNew()}});
    return false;
}

/// "4. Append any new entries not already in the log" (Figure 2).
void RuleJudge::checkStored(const JudgedStep &section)
{
    const RecordedStep &step = section.step;
    const RecordedRequest &request = step.request;
    const auto firstLacking = [&](const RecordedServer &server) {
        for (std::int64_t index = std::max(request.prevIndex, server.snapshot) + 1;
             index <= request.lastNew(); ++index)
            if (const std::int64_t sent = sentTerm(step, index);
                index > server.lastIndex() || (sent != 0 && sent != server.termAt(index)))
                return index;
        return std::int64_t{0};
    };
    // The reply may name the last entry that the server has, and so accept only a part.
    if (request.prevIndex < section.before.snapshot
        || m_evidence.mayHoldInHandler(
            section.at, [&](const RecordedServer &server) { return firstLacking(server) == 0; })
        || m_evidence.mayBeDisturbed(section.at)
        || (!step.log && step.callStep != kNone && carriesStrayEntry(m_evidence, step.callStep)))
        return;
    const std::int64_t index = firstLacking(section.after);
    m_evidence.report(
        RuleId::AppendEntries3, section.at,
        (index > section.after.lastIndex()
             ? phrase("Recording", "%1 replies success, and has not stored entry %2")
             : phrase("Recording",
                      "%1 replies success, and its entry %2 is of term %3 instead of term %4"))
            .arg(section.who, ruleText(index), ruleText(section.after.termAt(index)),
                 ruleText(sentTerm(step, index))),
        {.details = sending(step), .entries = {index, request.lastNew()}, .isUsual = false});
}

/// "3. If an existing entry conflicts with a new one (same index but different terms), delete the existing
/// entry and all that follow it" (Figure 2).
void RuleJudge::checkDeleted(const JudgedStep &section, const RecordedStep &got)
{
    const auto &[at, step, before, after, who] = section;
    const RecordedRequest &request = got.request;
    if (!step.log || !request.hasIndex || !request.prevTerm || request.term < before.term)
        return;
    const std::int64_t last = std::max({before.lastIndex(), lastSent(got), after.snapshot});
    if (after.lastIndex() > last && before.hasPrevious(request))
        return m_evidence.report(
            RuleId::AppendEntries3, at,
            phrase("Recording", "%1 appends entries that it has already: after prevLogIndex %4, "
                                "its log ends at %2 instead of at most %3")
                .arg(who, ruleText(after.lastIndex()), ruleText(last),
                     ruleText(request.prevIndex - request.shift)),
            {.details = sending(got),
             .entries = {request.prevIndex + 1, after.lastIndex()},
             .isUsual = false});
    std::int64_t deleted = std::max(step.log->from, after.snapshot + 1);
    while (deleted <= before.lastIndex() && after.termAt(deleted) == before.termAt(deleted))
        ++deleted;
    if (deleted > before.lastIndex() || !request.hasCount)
        return;
    const bool isRefused = !before.hasPrevious(request);
    if (isRefused && deleted >= request.prevIndex)
        return; // the entry before the new ones conflicts
    for (std::int64_t index = request.prevIndex + 1;
         !isRefused && index <= std::min(deleted, request.lastNew()); ++index)
        if (index > before.snapshot && sentTerm(got, index) != before.termAt(index))
            return; // a conflict, or it is not known what was sent
    // Entries that the leader lacks can never be committed.
    const RecordedServer *leader =
        request.from ? &m_cluster.at(static_cast<std::size_t>(*request.from)) : nullptr;
    const bool isHarmless = leader && leader->isMade && before.termAt(deleted) != request.term
                            && leader->termAt(deleted) != before.termAt(deleted);
    m_evidence.report(
        RuleId::AppendEntries3, at,
        phrase("Recording", "%1 deletes %2 without a conflict with the request")
            .arg(who, indexRangeWords(deleted, before.lastIndex())),
        {.details = sending(got),
         .harmless = isHarmless ? phrase(
                         "Recording",
                         "The leader does not have these entries, so no harm is done this time")
                                : std::string(),
         .entries = {deleted, before.lastIndex()},
         .isUsual = !isRefused && after.lastIndex() == request.lastNew()});
}

std::int64_t RuleJudge::lastSent(const RecordedStep &got) const
{
    if (got.request.hasCount)
        return got.request.lastNew();
    if (got.callStep != kNone) {
        const auto states =
            m_evidence.history.upTo(m_evidence.step(got.callStep).server, m_evidence.now);
        for (auto state = states.rbegin(); state != states.rend(); ++state)
            if (state->term == got.request.term)
                return state->lastIndex(); // a leader only appends
    }
    return std::numeric_limits<std::int64_t>::max();
}

std::int64_t RuleJudge::sentTerm(const RecordedStep &got, std::int64_t index) const
{
    if (got.callStep == kNone)
        return 0;
    const auto &entries = m_evidence.step(got.callStep).request.entries;
    const auto place = static_cast<std::size_t>(index - got.request.prevIndex - 1);
    if (entries)
        return place < entries->size() ? static_cast<std::int64_t>((*entries)[place].term.value)
                                       : 0;
    const auto log = m_sentFrom.find(got.callStep);
    const Index at{static_cast<std::uint32_t>(std::max<std::int64_t>(index, 0))};
    return log == m_sentFrom.end() ? 0 : static_cast<std::int64_t>(log->second.termAt(at).value);
}

/// "5. If leaderCommit > commitIndex, set commitIndex = min(leaderCommit, index of last new entry)"
/// (Figure 2). Entries that an earlier request of this leader has confirmed are as good.
void RuleJudge::checkFollowerCommit(const JudgedStep &section, const RecordedStep &got)
{
    const auto &[at, step, before, after, who] = section;
    const RecordedRequest &request = got.request;
    if (!request.commit || after.commit <= std::max(before.commit, after.snapshot)
        || request.term < before.term)
        return;
    const FindingExtras extras{.details = sending(got),
                               .entries = {before.commit + 1, after.commit}};
    if (after.commit > *request.commit)
        return m_evidence.report(
            RuleId::AppendEntries5, at,
            phrase("Recording", "%1 sets commitIndex to %2, and its leader's is %3")
                .arg(who, ruleText(after.commit), ruleText(*request.commit)),
            extras);
    if (after.commit > after.lastIndex() && got.lastStep == kNone
        && !m_evidence.recording.hasSplitHandlers)
        return m_evidence.report(RuleId::AppendEntries5, at,
                                 phrase("Recording", "%1 commits entry %2, and its log ends at %3")
                                     .arg(who, ruleText(after.commit), ruleText(after.lastIndex())),
                                 extras);
    if (!request.isPlaced() || after.commit <= m_known[step.server].verified
        || after.termAt(after.commit) == request.term)
        return;
    m_evidence.report(
        RuleId::AppendEntries5, at,
        (before.hasPrevious(request)
             ? phrase("Recording", "%1 sets commitIndex to %2, and the last new entry is %3")
             : phrase("Recording",
                      "%1 sets commitIndex to %2, although its log does not match the request"))
            .arg(who, ruleText(after.commit), ruleText(request.lastNew())),
        extras);
}

} // namespace flotilla
