#include "own_raft/failure_chain.h"

#include "model/text/phrases.h"
#include "own_raft/failure_leads.h"
#include "own_raft/finding_words.h"
#include "own_raft/last_exchanges.h"

#include <algorithm>
#include <iterator>
#include <limits>
#include <numeric>
#include <utility>

namespace flotilla {

namespace {

/// A test notices within this time what it complains about at once.
constexpr std::int64_t kNoticeMicros = 3'000'000;
constexpr std::size_t kMostChainFindings = 5;

/// What is to be explained, from a step on.
struct Trouble : Circumstances {
    std::size_t since = 0;
    std::size_t middle = 0; ///< of a stall: a fault that has ended before does not explain the rest
};

struct Suspect {
    const Occurrence *found = nullptr;
    bool isCertain = false;
};

bool refusesDueVote(const Evidence &evidence, std::size_t at)
{
    const RecordedStep &got = evidence.step(at);
    const auto own = evidence.history.before(got.server, at).logEnd();
    return got.kind == RecordedStep::Kind::Got && got.request.kind == RequestKind::Vote
           && got.yes() == false && own && got.request.logEnd() >= own;
}

bool isTied(const Evidence &evidence, const Occurrence &found, const Trouble &trouble,
            unsigned ties)
{
    const bool isPair = (found.server == trouble.server && found.peer == trouble.peer)
                        || (found.server == trouble.peer && found.peer == trouble.server);
    const auto holds = [ties](unsigned bit, bool isTrue) { return (ties & bit) == 0 || isTrue; };
    return found.finding.step <= trouble.until && holds(tie::kDuring, found.until >= trouble.since)
           && holds(tie::kAtServer, trouble.server < 0 || found.server == trouble.server)
           && holds(tie::kPeer, found.server == trouble.peer) && holds(tie::kPair, isPair)
           && holds(tie::kNamed, found.server == trouble.server)
           && holds(tie::kNoHint, found.finding.isCertainProgramBug())
           && holds(tie::kTerm, found.term == trouble.term)
           && holds(tie::kEntries, found.entries.overlaps(trouble.entries))
           && holds(tie::kVotes, found.request == RequestKind::Vote)
           && holds(tie::kAppends, found.request != RequestKind::Vote)
           && holds(tie::kDueVote, refusesDueVote(evidence, found.finding.step));
}

/// Returns the first lead that is certain, or else the first possible one.
Suspect suspectOf(const Evidence &evidence, const std::vector<Lead> &leads, const Trouble &trouble)
{
    Suspect possible;
    for (const Lead &lead : leads) {
        const Occurrence *first = nullptr;
        for (const Occurrence *found : evidence.findings.of(lead.rule)) {
            if (!isTied(evidence, *found, trouble, lead.ties))
                continue;
            if (found->finding.isCertainProgramBug() && (lead.ties & tie::kWeak) == 0) {
                first = first ? first : found;
                if ((lead.ties & tie::kDuring) == 0 || found->until >= trouble.middle)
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

/// Returns the earliest fault that has led to another one; nullptr if there is none.
const Occurrence *causeBehind(const Evidence &evidence, const Occurrence &effect)
{
    const Trouble trouble{static_cast<const Circumstances &>(effect), effect.finding.step};
    const Occurrence *earliest = nullptr;
    for (const Lead &lead : leadsOf(effect.rule))
        for (const Occurrence *found : evidence.findings.of(lead.rule))
            if (found->finding.isCertainProgramBug() && isTied(evidence, *found, trouble, lead.ties)
                && (found->rule != effect.rule || found->finding.step < effect.finding.step)
                && (!earliest || found->finding.step < earliest->finding.step))
                earliest = found;
    return earliest;
}

Trouble troubleIn(const Evidence &evidence, std::size_t end)
{
    const TestComplaint &complaint = evidence.complaint;
    const std::vector<std::string> &names = evidence.recording.names;
    Trouble trouble;
    trouble.until = evidence.recording.steps.size() - 1;
    trouble.since = end;
    while (trouble.since > 0
           && evidence.step(end).micros - evidence.step(trouble.since - 1).micros < kNoticeMicros)
        --trouble.since;
    if (const auto named = std::ranges::find(names, 'S' + ruleText(complaint.server.value_or(-1)));
        named != names.end())
        trouble.server = named - names.begin();
    trouble.entries = {complaint.index.value_or(1),
                       complaint.index.value_or(std::numeric_limits<std::int64_t>::max())};
    return trouble;
}

/// True if a point at which the cluster has stopped can be what the test complains about.
bool fitsComplaint(Stall::Kind stall, TestComplaint::Kind complaint)
{
    using enum TestComplaint::Kind;
    if (complaint == NoLeader || complaint == Terms)
        return stall == Stall::Kind::NoLeader || stall == Stall::Kind::Unstable
               || stall == Stall::Kind::Done;
    return complaint == NoAgreement || complaint == Hang || complaint == Unknown;
}

void addLink(const Evidence &evidence, FailureChain &chain, FindingDetail link, bool isCertain)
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

void addStall(const Evidence &evidence, FailureChain &chain, const Stall &stall,
              const Occurrence *cause)
{
    bool isCertain =
        evidence.complaint.kind != TestComplaint::Kind::Unknown && (cause || !stall.mayBeCutOff);
    for (const FindingDetail &link : stall.links)
        addLink(evidence, chain, link, std::exchange(isCertain, true));
    if (stall.elections.empty() || (cause && cause->request != RequestKind::Vote))
        return;
    auto election = std::prev(stall.elections.end());
    if (cause) {
        const RecordedStep &step = evidence.step(cause->finding.step);
        const bool isVoter =
            step.kind == RecordedStep::Kind::Got || step.gotStep < cause->finding.step;
        if (const auto own = stall.elections.find(
                {step.request.term.value_or(cause->term), isVoter ? cause->peer : cause->server});
            own != stall.elections.end())
            election = own;
    }
    addLink(evidence, chain, election->second, true);
}

void addFindings(const Evidence &evidence, ExplainedFailure &result, const Suspect &suspect)
{
    const Occurrence *found = suspect.found;
    const bool isCertain = suspect.isCertain && !isPattern(found->rule) && !found->restsOnTime;
    for (std::size_t count = 0; found && count < kMostChainFindings; ++count) {
        const RecordedFinding &finding = found->finding;
        addLink(evidence, result.chain,
                {finding.step, joinedWords({finding.text, placeWords(finding.place)}, " · ")},
                isCertain || count > 0);
        const bool isRepeated = result.cause && result.cause->rule == found->rule;
        result.cause = found;
        found = isRepeated ? nullptr : causeBehind(evidence, *found);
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
    const Trouble trouble = troubleIn(evidence, end);
    Suspect suspect = suspectOf(evidence, leadsOf(complaint.kind), trouble);
    const Stall *chosen = nullptr;
    for (const Stall &stall : stalls) {
        if (suspect.isCertain || !fitsComplaint(stall.kind, complaint.kind))
            continue;
        Trouble stopped{static_cast<const Circumstances &>(stall), stall.since};
        stopped.until = trouble.until;
        stopped.middle = std::midpoint(stall.since, end);
        const Suspect own = suspectOf(evidence, leadsOf(stall.kind), stopped);
        if (own.isCertain || (!suspect.found && (own.found || !chosen))) {
            suspect = own;
            chosen = &stall;
        }
    }
    ExplainedFailure result;
    result.chain.failureOutputLine = complaint.line;
    if (chosen)
        addStall(evidence, result.chain, *chosen, suspect.found);
    addFindings(evidence, result, suspect);
    // The line of a crash does not tell how its values came about.
    if (result.chain.certainty != FailureChain::Certainty::Found
        || complaint.kind == TestComplaint::Kind::Crash)
        result.chain.lastRpcExchanges =
            lastExchanges(evidence, end,
                          chosen && chosen->peer != chosen->server ? chosen->peer : trouble.server);
    return result;
}

} // namespace flotilla
