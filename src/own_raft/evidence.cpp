#include "own_raft/evidence.h"

#include "model/text/phrases.h"
#include "own_raft/finding_words.h"

#include <algorithm>
#include <array>
#include <cstdlib>
#include <utility>

namespace flotilla {

namespace {

/// A running cluster is expected to write a line at least this often. Of a longer gap between two
/// lines, only this much counts as running time.
constexpr std::int64_t kLongestRunningGap = 250'000;
/// An "alive" line is overdue after this time. A recorder is expected to write it within about
/// 300 ms of its server's last line.
constexpr std::int64_t kPromptAliveMicros = 350'000;
/// A handler may pass its request to another thread and return before that thread has finished. So
/// sections within this time of the handler's first section may still belong to the request.
constexpr std::int64_t kHandOverMicros = 20'000;
constexpr int kMostHandlerSections = 64;
constexpr std::ptrdiff_t kManyInstantTimeouts = 30;

/// Returns the advice of the rule `row`. A rule about the set-up may have a line of code that fixes
/// the mistake. That line is appended if the recording's file names reveal the program's language.
std::string adviceOf(const RuleDefinition &row, const RaftRecording &recording)
{
    static constexpr auto kEndings =
        std::to_array<std::pair<const char *, std::size_t>>({{".go:", 0},
                                                             {".cpp:", 1},
                                                             {".cc:", 1},
                                                             {".cxx:", 1},
                                                             {".h:", 1},
                                                             {".hpp:", 1},
                                                             {".py:", 2}});
    if (row.fixCode.front())
        for (const RecordedStep &step : recording.steps)
            for (const auto &[ending, language] : kEndings)
                if (step.place.at.contains(ending))
                    return row.advice + ": " + row.fixCode.at(language);
    return row.advice;
}

bool countsFromZero(const RaftRecording &recording)
{
    return std::ranges::any_of(
        recording.steps, [](const RecordedStep &step) { return step.request.indexShift > 0; });
}

} // namespace

std::int64_t medianOf(std::vector<std::int64_t> numbers)
{
    const auto middle = numbers.begin() + static_cast<std::ptrdiff_t>(numbers.size() / 2);
    std::ranges::nth_element(numbers, middle);
    return numbers.empty() ? 0 : *middle;
}

Evidence::Evidence(const RaftRecording &recorded)
    : recording(recorded), history(recorded), complaint(parseComplaint(recorded.output)),
      cluster(recorded.servers()), m_rules(ruleTable(countsFromZero(recorded) ? -1 : 0)),
      m_indexShiftFromProgram(
          std::ranges::any_of(recorded.steps, &RecordedStep::hasZeroBasedLogIndexes) ? 1 : 0)
{
    m_runningTimeByStep.reserve(recording.steps.size());
    // Running time has been counted up to this time. If a server's "alive" line is late, this jumps
    // ahead to the server's next line, so that the pause is not counted as running time.
    std::int64_t counted = 0;
    std::vector<bool> writesAlive(recording.servers());
    for (const RecordedStep &each : recording.steps) {
        const auto gap = std::clamp<std::int64_t>(each.micros - counted, 0, kLongestRunningGap);
        m_runningTimeByStep.push_back(
            m_runningTimeByStep.empty() ? 0 : m_runningTimeByStep.back() + gap);
        if (each.kind == RecordedStep::Kind::Start || each.kind == RecordedStep::Kind::Kill)
            writesAlive[each.server] = each.writesAliveLines;
        const bool isLate =
            writesAlive[each.server] && each.nextStepOfSameServer != RecordedStep::kNone
            && step(each.nextStepOfSameServer).micros - each.micros > kPromptAliveMicros;
        counted = std::max(counted, isLate ? step(each.nextStepOfSameServer).micros : each.micros);
        m_longestProcessPause = std::max(m_longestProcessPause, counted - each.micros);
    }
    measureElectionTimeouts();
}

/// Estimates the servers' election timeouts. Each is the time from a presumed reset of the timer,
/// for example at a leader's request, until the server starts an election. If the recording shows
/// that a handler has omitted a required reset, that measurement is dropped.
void Evidence::measureElectionTimeouts()
{
    struct Timer {
        std::int64_t term = 0;
        Role role = Role::Follower;
        std::optional<std::int64_t> setAtMicros;
        std::int64_t lastTimeout = 0;
    };
    std::vector<Timer> timers(recording.servers());
    std::vector<std::int64_t> timeouts;
    std::vector<std::int64_t> changes;
    for (const RecordedStep &each : recording.steps) {
        Timer &timer = timers[each.server];
        const Timer before = timer;
        timer.term = each.term.value_or(timer.term);
        timer.role = each.role.value_or(timer.role);
        const bool starts = each.kind == RecordedStep::Kind::State && timer.role == Role::Candidate
                            && timer.term > before.term;
        const bool mustSet =
            each.kind == RecordedStep::Kind::Handler
            && each.request.term.value_or(timer.term) >= timer.term
            && (each.request.kind != RequestKind::Vote || each.accepted() != false);
        if (starts && timer.setAtMicros) {
            timeouts.push_back(timer.lastTimeout = each.micros - *timer.setAtMicros);
            changes.push_back(std::abs(timer.lastTimeout - before.lastTimeout));
        }
        const bool begins = starts || each.kind == RecordedStep::Kind::Start;
        if (!begins && mustSet && !each.hasResetElectionTimer && recording.hasElectionTimerResets)
            timer.setAtMicros.reset();
        else if (begins || mustSet
                 || (each.hasResetElectionTimer && each.kind == RecordedStep::Kind::Handler))
            timer.setAtMicros = each.micros;
        if (timer.role == Role::Leader)
            timer.setAtMicros.reset();
    }
    // Ignore very short timeouts unless there are many. Some programs start their first election at
    // once, or start a new election as soon as they have lost one.
    const auto isInstant = [](std::int64_t timeout) {
        return timeout < kNegligibleTimeoutDiffMicros;
    };
    if (std::ranges::count_if(timeouts, isInstant) < kManyInstantTimeouts)
        std::erase_if(timeouts, isInstant);
    m_medianElectionTimeout = medianOf(timeouts);
    m_medianSuccessiveTimeoutDiff = medianOf(changes);
    m_shortestElectionTimeout = timeouts.empty() ? 0 : std::ranges::min(timeouts);
}

std::string Evidence::name(std::int64_t server) const
{
    return cluster.isServer(server) ? recording.names[static_cast<std::size_t>(server)] : "?";
}

bool Evidence::hasFailedAndPrinted(const char *text) const
{
    return hasTestFailed() && recording.output.contains(text);
}

std::int64_t Evidence::runningMicrosBetween(std::size_t from, std::size_t to) const
{
    return m_runningTimeByStep[to] - m_runningTimeByStep[from];
}

bool Evidence::holdsInNextSections(std::size_t at, int sections, const StatePredicate &test,
                                   std::size_t last) const
{
    RecordedCluster ahead = cluster;
    int taken = 0;
    for (std::size_t next = step(at).nextStepOfSameServer;
         next != RecordedStep::kNone && (taken < sections || next <= last)
         && taken < kMostHandlerSections;
         next = step(next).nextStepOfSameServer) {
        const RecordedStep &later = step(next);
        if (later.kind == RecordedStep::Kind::Start || later.kind == RecordedStep::Kind::Kill)
            break;
        if (!later.isLockedSection())
            continue;
        ++taken;
        ahead.applyStep(later);
        if (later.kind == RecordedStep::Kind::State && test(ahead.at(later.server)))
            return true;
    }
    return false;
}

bool Evidence::mayHoldInHandler(std::size_t handler, const StatePredicate &test) const
{
    const RecordedStep &first = step(handler);
    if (test(cluster.at(first.server)))
        return true;
    const std::size_t back = first.returnStep;
    bool hasReturned = first.isAnswered && first.reply;
    // If the server is stopped before the call returns, the rest of the handler is not recorded.
    for (std::size_t next = handler; hasReturned && next < back;
         next = step(next).nextStepOfSameServer)
        hasReturned = step(next).kind != RecordedStep::Kind::Kill;
    if (!hasReturned && recording.handlersOutlastFirstSection)
        return true;
    std::size_t last =
        std::max(hasReturned ? back : handler, first.handlerLastSectionStep == RecordedStep::kNone
                                                   ? handler
                                                   : first.handlerLastSectionStep);
    while (last + 1 < recording.steps.size()
           && step(last + 1).micros - first.micros < kHandOverMicros)
        ++last;
    return holdsInNextSections(handler, 0, test, last);
}

bool Evidence::mayHandlerBeInterleaved(std::size_t handler) const
{
    const RecordedStep &first = step(handler);
    const std::size_t last = first.handlerLastSectionStep != RecordedStep::kNone
                                 ? first.handlerLastSectionStep
                                 : first.returnStep;
    if (!recording.handlersOutlastFirstSection)
        return false;
    for (std::size_t next = first.nextStepOfSameServer; next < last;
         next = step(next).nextStepOfSameServer) {
        const RecordedStep &other = step(next);
        if (other.handlerStep != handler
            && (other.term || other.vote || other.log || other.snapshotIndex))
            return true;
    }
    return false;
}

void Evidence::report(RuleId rule, std::size_t at, std::string text, FindingOptions extras)
{
    const RuleDefinition &row = m_rules[std::to_underlying(rule)];
    const bool isSetup = row.kind == RecordedFinding::Kind::Setup;
    const bool isPrinted = rule == RuleId::Crash || rule == RuleId::UnexportedField;
    if (!isSetup && !isPrinted
        && (!trustsPremises(row.premises | premise::kState)
            || (m_stepsWithSuppressedFindings.contains(at) && !extras.isBasedOnStatesOnly)))
        return;
    const RecordedStep &where = step(at);
    const std::size_t related =
        where.kind == RecordedStep::Kind::State && where.handlerStep < at  ? where.handlerStep
        : where.kind != RecordedStep::Kind::Handler && where.callStep < at ? where.callStep
                                                                           : at;
    const RecordedStep &message = step(related);
    FindingOccurrence found;
    found.rule = rule;
    found.server = extras.server.value_or(where.server);
    found.peer = extras.peer                                ? *extras.peer
                 : message.kind == RecordedStep::Kind::Call ? message.to
                                                            : message.request.from.value_or(-1);
    found.request = message.request.kind;
    found.term = history.after(where.server, at).term;
    if (where.kind == RecordedStep::Kind::Call)
        found.term = where.request.term.value_or(found.term);
    found.entries = extras.entries;
    found.mayBeCausedByLoad = extras.mayBeCausedByLoad;
    found.untilStep = std::max(at, currentStep);
    RecordedFinding &finding = found.finding;
    const bool isHint = !extras.isCertain || !extras.harmlessReason.empty();
    finding.kind = isHint ? RecordedFinding::Kind::Hint : extras.kind.value_or(row.kind);
    // A handler may first call a getter that takes the lock. If its first section changes none of
    // the variables below, the finding points at its last section by default.
    const bool decidesLater = where.handlerLastSectionStep != RecordedStep::kNone && !where.term
                              && !where.vote && !where.role && !where.log && !where.commit
                              && !where.snapshotIndex;
    finding.place =
        extras.place.value_or(placeOf(decidesLater ? where.handlerLastSectionStep : at));
    finding.server = name(found.server);
    finding.id = row.id;
    finding.rule = row.name;
    finding.paperSection = row.section;
    if (extras.fitsUsualCause && !extras.mayBeCausedByLoad)
        finding.advice = adviceOf(row, recording);
    finding.text = std::move(text);
    finding.step = at;
    finding.file = recording.files[where.file];
    finding.line = where.line;
    finding.at = {where.micros};
    finding.details = std::move(extras.details);
    if (!extras.harmlessReason.empty())
        finding.details.push_back({at, std::move(extras.harmlessReason)});
    const bool hasIndexes =
        extras.entries.first <= extras.entries.last || (row.premises & premise::kCommitIndex) != 0;
    if (m_indexShiftFromProgram > 0 && hasIndexes && row.premises != 0
        && !extras.usesProgramIndexes)
        finding.details.push_back(
            {at, phrase("Recording",
                        "Entries count from 1 here, and from 0 in the program and its messages")});
    for (FindingDetail &each : finding.details)
        each.at = {step(each.step).micros};
    std::ranges::stable_sort(finding.details, {}, &FindingDetail::step);
    if (extras.mayBeCausedByLoad) {
        const std::size_t last = finding.details.empty() ? at : finding.details.back().step;
        finding.details.push_back(
            {last,
             phrase("Recording", "A busy computer can cause this too. If it was busy, run this "
                                 "test again, alone"),
             {step(last).micros}});
    }
    findings.add(std::move(found));
}

FindingDetail Evidence::detailAt(std::size_t at, std::string text) const
{
    const std::string &source = step(at).place.at;
    return {at, source.empty() ? std::move(text) : text + " · " + source, {step(at).micros}};
}

SourceCodeLocation Evidence::placeOf(std::size_t at) const
{
    const RecordedStep &own = step(at);
    if (own.kind == RecordedStep::Kind::Handler || own.callStep == RecordedStep::kNone)
        return own.place;
    SourceCodeLocation place = own.isLockedSection() ? own.place : step(own.callStep).place;
    place.callers = step(own.callStep).place.callers; // The calling thread also handles the reply.
    return place;
}

FindingDetail Evidence::sentRequestDetail(std::size_t call) const
{
    const RecordedStep &line = step(call);
    return detailAt(call, phrase("Recording", "%1 sends %2 to %3")
                              .arg(name(line.server), requestWords(line.request), name(line.to)));
}

FindingDetail Evidence::appliedEntryDetail(std::size_t apply) const
{
    const RecordedStep &line = step(apply);
    return detailAt(apply,
                    (line.isSnapshot ? phrase("Recording", "%1 applies the snapshot up to %2")
                                     : phrase("Recording", "%1 applies entry %2"))
                        .arg(name(line.server), integerText(line.index)));
}

void Evidence::markRulesPartlyChecked(std::initializer_list<RuleId> rules,
                                      const std::string &missingData)
{
    for (const RuleId rule : rules)
        m_partlyCheckedRules.emplace_back(rule, missingData);
}

std::vector<Diagnosis::SkippedRule> Evidence::rulesNotFullyChecked() const
{
    std::vector<Diagnosis::SkippedRule> rules;
    for (const RuleDefinition &row : m_rules)
        if (row.kind != RecordedFinding::Kind::Setup
            && !trustsPremises(row.premises | premise::kState))
            rules.push_back({row.id, row.name});
    for (const auto &[rule, missingData] : m_partlyCheckedRules)
        if (const RuleDefinition &row = m_rules[std::to_underlying(rule)];
            !std::ranges::contains(rules, row.id, &Diagnosis::SkippedRule::id))
            rules.push_back({row.id, row.name, missingData});
    return rules;
}

} // namespace flotilla
