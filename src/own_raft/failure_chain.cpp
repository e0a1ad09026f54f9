#include "own_raft/failure_chain.h"

#include "model/text/phrases.h"
#include "own_raft/cause_rules.h"
#include "own_raft/finding_words.h"
#include "own_raft/last_exchanges.h"

#include <algorithm>
#include <iterator>
#include <limits>
#include <numeric>
#include <utility>

namespace flotilla {

namespace {

/// The error that a test complains about is assumed to occur within this time before the test ends.
constexpr std::int64_t kComplaintDelayMicros = 3'000'000;
constexpr std::size_t kMostChainFindings = 5;

/// An effect whose cause is sought: a test's complaint, a stall, or a broken rule.
struct FailureSymptom : ProblemScope {
    std::size_t sinceStep = 0; ///< The step at which the symptom begins.
    /// For a stall, the step halfway between its start and the end of the test; otherwise 0. Some
    /// causes must overlap the stall in time. Such a cause counts as certain only if its rule is
    /// still being broken at this step or later.
    std::size_t middleStep = 0;
};

struct SuspectedCause {
    const FindingOccurrence *found = nullptr;
    bool isCertain = false;
};

bool refusesUpToDateCandidate(const Evidence &evidence, std::size_t at)
{
    const RecordedStep &handler = evidence.step(at);
    const auto own = evidence.history.before(handler.server, at).logEnd();
    return handler.kind == RecordedStep::Kind::Handler && handler.request.kind == RequestKind::Vote
           && handler.accepted() == false && own && handler.request.logEnd() >= own;
}

bool meetsCauseConditions(const Evidence &evidence, const FindingOccurrence &found,
                          const FailureSymptom &symptom, unsigned conditions)
{
    const bool isPair = (found.server == symptom.server && found.peer == symptom.peer)
                        || (found.server == symptom.peer && found.peer == symptom.server);
    const auto holds = [conditions](unsigned bit, bool isTrue) {
        return (conditions & bit) == 0 || isTrue;
    };
    return found.finding.step <= symptom.untilStep
           && holds(cause_condition::kOverlapsInTime, found.untilStep >= symptom.sinceStep)
           && holds(cause_condition::kBrokenBySymptomServer,
                    symptom.server < 0 || found.server == symptom.server)
           && holds(cause_condition::kBrokenByPeer, found.server == symptom.peer)
           && holds(cause_condition::kBrokenBetweenServerAndPeer, isPair)
           && holds(cause_condition::kBrokenByNamedServer, found.server == symptom.server)
           && holds(cause_condition::kFindingIsProgramFault, found.finding.isCertainProgramBug())
           && holds(cause_condition::kSameTerm, found.term == symptom.term)
           && holds(cause_condition::kSameEntries, found.entries.overlaps(symptom.entries))
           && holds(cause_condition::kAboutVoteRequest, found.request == RequestKind::Vote)
           && holds(cause_condition::kNotAboutVoteRequest, found.request != RequestKind::Vote)
           && holds(cause_condition::kRefusesUpToDateLog,
                    refusesUpToDateCandidate(evidence, found.finding.step));
}

/// Searches the findings for the cause of `symptom`, trying `causeRules` in order. Returns the
/// first certain cause. If there is none, returns the first possible cause, and prefers a proven
/// bug to a hint. If nothing fits, `found` is nullptr in the result.
SuspectedCause findSuspectedCause(const Evidence &evidence,
                                  const std::vector<CauseRule> &causeRules,
                                  const FailureSymptom &symptom)
{
    SuspectedCause possible;
    for (const CauseRule &causeRule : causeRules) {
        const FindingOccurrence *first = nullptr;
        for (const FindingOccurrence *found : evidence.findings.occurrencesOf(causeRule.rule)) {
            if (!meetsCauseConditions(evidence, *found, symptom, causeRule.conditions))
                continue;
            if (found->finding.isCertainProgramBug()
                && (causeRule.conditions & cause_condition::kOnlyPossibleCause) == 0) {
                first = first ? first : found;
                if ((causeRule.conditions & cause_condition::kOverlapsInTime) == 0
                    || found->untilStep >= symptom.middleStep)
                    return {first, true};
            }
            if (!possible.found
                || (found->finding.isCertainProgramBug()
                    && !possible.found->finding.isCertainProgramBug()))
                possible = {found, false};
        }
    }
    return possible;
}

/// Returns the earliest fault that can have caused the finding `effect`; nullptr if there is none.
const FindingOccurrence *earliestCauseOf(const Evidence &evidence, const FindingOccurrence &effect)
{
    const FailureSymptom symptom{static_cast<const ProblemScope &>(effect), effect.finding.step};
    const FindingOccurrence *earliest = nullptr;
    for (const CauseRule &causeRule : causeRulesOf(effect.rule))
        for (const FindingOccurrence *found : evidence.findings.occurrencesOf(causeRule.rule))
            if (found->finding.isCertainProgramBug()
                && meetsCauseConditions(evidence, *found, symptom, causeRule.conditions)
                && (found->rule != effect.rule || found->finding.step < effect.finding.step)
                && (!earliest || found->finding.step < earliest->finding.step))
                earliest = found;
    return earliest;
}

FailureSymptom symptomOfComplaint(const Evidence &evidence, std::size_t end)
{
    const TestComplaint &complaint = evidence.complaint;
    const std::vector<std::string> &names = evidence.recording.names;
    FailureSymptom symptom;
    symptom.untilStep = evidence.recording.steps.size() - 1;
    symptom.sinceStep = end;
    while (symptom.sinceStep > 0
           && evidence.step(end).micros - evidence.step(symptom.sinceStep - 1).micros
                  < kComplaintDelayMicros)
        --symptom.sinceStep;
    if (const auto named =
            std::ranges::find(names, 'S' + integerText(complaint.server.value_or(-1)));
        named != names.end())
        symptom.server = named - names.begin();
    symptom.entries = {complaint.index.value_or(1),
                       complaint.index.value_or(std::numeric_limits<std::int64_t>::max())};
    return symptom;
}

/// True if this kind of stall can be the reason for this kind of complaint.
bool fitsComplaint(Stall::Kind stall, TestComplaint::Kind complaint)
{
    using enum TestComplaint::Kind;
    if (complaint == NoLeader || complaint == TermDisagreement)
        return stall == Stall::Kind::NoLeader || stall == Stall::Kind::UnstableLeader
               || stall == Stall::Kind::AllApplied;
    return complaint == NoAgreement || complaint == Hang || complaint == Unknown;
}

void appendChainLink(const Evidence &evidence, FailureChain &chain, FindingDetail link,
                     bool isCertain)
{
    for (const char *article : {"A ", "The ", "Several ", "Followers ", "Election "})
        if (link.text.starts_with(article))
            link.text.front() = static_cast<char>(link.text.front() - 'A' + 'a');
    link.text =
        (isCertain ? phrase("Recording", "because %1") : phrase("Recording", "possibly because %1"))
            .arg(link.text);
    link.at = {evidence.step(link.step).micros};
    chain.causalSteps.push_back(std::move(link));
}

void appendStallLinks(const Evidence &evidence, FailureChain &chain, const Stall &stall,
                      const FindingOccurrence *cause)
{
    bool isCertain = evidence.complaint.kind != TestComplaint::Kind::Unknown
                     && (cause || !stall.mayPeerBeDisconnected);
    for (const FindingDetail &link : stall.reasons)
        appendChainLink(evidence, chain, link, std::exchange(isCertain, true));
    if (stall.failedElections.empty() || (cause && cause->request != RequestKind::Vote))
        return;
    auto election = std::prev(stall.failedElections.end());
    if (cause) {
        const RecordedStep &step = evidence.step(cause->finding.step);
        const bool isVoter =
            step.kind == RecordedStep::Kind::Handler || step.handlerStep < cause->finding.step;
        if (const auto own = stall.failedElections.find(
                {step.request.term.value_or(cause->term), isVoter ? cause->peer : cause->server});
            own != stall.failedElections.end())
            election = own;
    }
    appendChainLink(evidence, chain, election->second, true);
}

void appendFindingLinks(const Evidence &evidence, ExplainedFailure &result,
                        const SuspectedCause &suspect)
{
    const FindingOccurrence *found = suspect.found;
    const bool isCertain = suspect.isCertain && !isPatternRatherThanViolation(found->rule)
                           && !found->mayBeCausedByLoad;
    for (std::size_t count = 0; found && count < kMostChainFindings; ++count) {
        const RecordedFinding &finding = found->finding;
        appendChainLink(
            evidence, result.chain,
            {finding.step, joinedWords({finding.text, sourcePlaceWords(finding.place)}, " · ")},
            isCertain || count > 0);
        const bool isRepeated = result.cause && result.cause->rule == found->rule;
        result.cause = found;
        found = isRepeated ? nullptr : earliestCauseOf(evidence, *found);
    }
    if (result.cause)
        result.chain.certainty =
            isCertain && evidence.complaint.kind != TestComplaint::Kind::Unknown
                ? FailureChain::Certainty::Found
                : FailureChain::Certainty::Possible;
}

} // namespace

ExplainedFailure explainFailure(const Evidence &evidence, const std::vector<Stall> &stalls,
                                std::size_t end)
{
    const TestComplaint &complaint = evidence.complaint;
    const FailureSymptom symptom = symptomOfComplaint(evidence, end);
    SuspectedCause suspect = findSuspectedCause(evidence, causeRulesOf(complaint.kind), symptom);
    const Stall *chosen = nullptr;
    for (const Stall &stall : stalls) {
        if (suspect.isCertain || !fitsComplaint(stall.kind, complaint.kind))
            continue;
        FailureSymptom stopped{static_cast<const ProblemScope &>(stall), stall.sinceStep};
        stopped.untilStep = symptom.untilStep;
        stopped.middleStep = std::midpoint(stall.sinceStep, end);
        const SuspectedCause own = findSuspectedCause(evidence, causeRulesOf(stall.kind), stopped);
        if (own.isCertain || (!suspect.found && (own.found || !chosen))) {
            suspect = own;
            chosen = &stall;
        }
    }
    ExplainedFailure result;
    result.chain.failureOutputLine = complaint.line;
    if (chosen)
        appendStallLinks(evidence, result.chain, *chosen, suspect.found);
    appendFindingLinks(evidence, result, suspect);
    // Add the last messages if the cause is uncertain. Add them after a crash too, because the
    // source line of a crash does not show where its values came from.
    if (result.chain.certainty != FailureChain::Certainty::Found
        || complaint.kind == TestComplaint::Kind::Crash)
        result.chain.lastRpcExchanges = lastRpcExchangeDetails(
            evidence, end,
            chosen && chosen->peer != chosen->server ? chosen->peer : symptom.server);
    return result;
}

} // namespace flotilla
