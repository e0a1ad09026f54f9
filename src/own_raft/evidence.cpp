#include "own_raft/evidence.h"

#include "model/text/phrases.h"
#include "own_raft/finding_words.h"

#include <algorithm>
#include <array>
#include <cstdlib>
#include <utility>

namespace flotilla {

namespace {

/// A running cluster writes lines more often than this.
constexpr std::int64_t kLongestRunningGap = 250'000;
/// A recorder writes Alive within 300 ms of its server's last line, unless its process is held up.
constexpr std::int64_t kPromptAliveMicros = 350'000;
/// A handler that passes its request to another thread may return before that has finished.
constexpr std::int64_t kHandOverMicros = 20'000;
constexpr int kMostHandlerSections = 64;
constexpr std::ptrdiff_t kManyInstant = 30;

/// Adds the line that mends the set-up, in the language of the first source file that is named.
std::string adviceOf(const RuleRow &row, const RaftRecording &recording)
{
    static constexpr auto kEndings =
        std::to_array<std::pair<const char *, std::size_t>>({{".go:", 0},
                                                             {".cpp:", 1},
                                                             {".cc:", 1},
                                                             {".cxx:", 1},
                                                             {".h:", 1},
                                                             {".hpp:", 1},
                                                             {".py:", 2}});
    if (row.lines.front())
        for (const RecordedStep &step : recording.steps)
            for (const auto &[ending, language] : kEndings)
                if (step.place.at.find(ending) != std::string::npos)
                    return row.advice + ": " + row.lines.at(language);
    return row.advice;
}

bool countsFromZero(const RaftRecording &recording)
{
    return std::ranges::any_of(recording.steps,
                               [](const RecordedStep &step) { return step.request.shift > 0; });
}

} // namespace

std::int64_t medianOf(std::vector<std::int64_t> numbers)
{
    const auto middle = numbers.begin() + static_cast<std::ptrdiff_t>(numbers.size() / 2);
    std::ranges::nth_element(numbers, middle);
    return numbers.empty() ? 0 : *middle;
}

Evidence::Evidence(const RaftRecording &recorded)
    : recording(recorded), history(recorded), complaint(complaintIn(recorded.output)),
      cluster(recorded.servers()), m_rules(ruleTable(countsFromZero(recorded) ? -1 : 0)),
      m_shift(std::ranges::any_of(recorded.steps, &RecordedStep::isFromZero) ? 1 : 0)
{
    m_running.reserve(recording.steps.size());
    std::int64_t counted = 0; // up to this time, which is ahead while a recorder is late
    std::vector<bool> writesAlive(recording.servers());
    for (const RecordedStep &each : recording.steps) {
        const auto gap = std::clamp<std::int64_t>(each.micros - counted, 0, kLongestRunningGap);
        m_running.push_back(m_running.empty() ? 0 : m_running.back() + gap);
        if (each.kind == RecordedStep::Kind::Make || each.kind == RecordedStep::Kind::Kill)
            writesAlive[each.server] = each.hasProcess;
        const bool isLate = writesAlive[each.server] && each.nextOwn != RecordedStep::kNone
                            && step(each.nextOwn).micros - each.micros > kPromptAliveMicros;
        counted = std::max(counted, isLate ? step(each.nextOwn).micros : each.micros);
        m_longestHoldUp = std::max(m_longestHoldUp, counted - each.micros);
    }
    measureTimeouts();
}

/// A timeout runs from the last event that has to set the timer. If the recording does not confirm
/// that it was set there, the timeout is not known.
void Evidence::measureTimeouts()
{
    struct Timer {
        std::int64_t term = 0;
        Role role = Role::Follower;
        std::optional<std::int64_t> set;
        std::int64_t last = 0; ///< timeout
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
        const bool mustSet = each.kind == RecordedStep::Kind::Got
                             && each.request.term.value_or(timer.term) >= timer.term
                             && (each.request.kind != RequestKind::Vote || each.yes() != false);
        if (starts && timer.set) {
            timeouts.push_back(timer.last = each.micros - *timer.set);
            changes.push_back(std::abs(timer.last - before.last));
        }
        const bool begins = starts || each.kind == RecordedStep::Kind::Make;
        if (!begins && mustSet && !each.timer && recording.hasTimers)
            timer.set.reset();
        else if (begins || mustSet || (each.timer && each.kind == RecordedStep::Kind::Got))
            timer.set = each.micros;
        if (timer.role == Role::Leader)
            timer.set.reset();
    }
    // Some programs hold their first election at once, and an election may follow one that was lost.
    const auto isInstant = [](std::int64_t timeout) { return timeout < kInstantMicros; };
    if (std::ranges::count_if(timeouts, isInstant) < kManyInstant)
        std::erase_if(timeouts, isInstant);
    m_usualTimeout = medianOf(timeouts);
    m_timeoutChange = medianOf(changes);
    m_shortestTimeout = timeouts.empty() ? 0 : std::ranges::min(timeouts);
}

std::string Evidence::name(std::int64_t server) const
{
    return cluster.isServer(server) ? recording.names[static_cast<std::size_t>(server)] : "?";
}

bool Evidence::hasPrinted(const char *text) const
{
    return hasFailed() && recording.output.find(text) != std::string::npos;
}

std::int64_t Evidence::runningTime(std::size_t from, std::size_t to) const
{
    return m_running[to] - m_running[from];
}

bool Evidence::holdsSoon(std::size_t at, int sections, const StateTest &test,
                         std::size_t last) const
{
    RecordedCluster ahead = cluster;
    int taken = 0;
    for (std::size_t next = step(at).nextOwn;
         next != RecordedStep::kNone && (taken < sections || next <= last)
         && taken < kMostHandlerSections;
         next = step(next).nextOwn) {
        const RecordedStep &later = step(next);
        if (later.kind == RecordedStep::Kind::Make || later.kind == RecordedStep::Kind::Kill)
            break;
        if (!later.isSection())
            continue;
        ++taken;
        ahead.take(later);
        if (later.kind == RecordedStep::Kind::State && test(ahead.at(later.server)))
            return true;
    }
    return false;
}

bool Evidence::mayHoldInHandler(std::size_t got, const StateTest &test) const
{
    const RecordedStep &first = step(got);
    if (test(cluster.at(first.server)))
        return true;
    const std::size_t back = first.backStep;
    bool hasReturned = first.isAnswered && first.reply;
    for (std::size_t next = got; hasReturned && next < back; next = step(next).nextOwn)
        hasReturned = step(next).kind != RecordedStep::Kind::Kill; // the rest is not recorded
    if (!hasReturned && recording.hasSplitHandlers)
        return true;
    std::size_t last = std::max(hasReturned ? back : got,
                                first.lastStep == RecordedStep::kNone ? got : first.lastStep);
    while (last + 1 < recording.steps.size()
           && step(last + 1).micros - first.micros < kHandOverMicros)
        ++last;
    return holdsSoon(got, 0, test, last);
}

bool Evidence::mayBeDisturbed(std::size_t got) const
{
    const RecordedStep &first = step(got);
    const std::size_t last =
        first.lastStep != RecordedStep::kNone ? first.lastStep : first.backStep;
    if (!recording.hasSplitHandlers)
        return false;
    for (std::size_t next = first.nextOwn; next < last; next = step(next).nextOwn) {
        const RecordedStep &other = step(next);
        if (other.gotStep != got && (other.term || other.vote || other.log || other.snapshot))
            return true;
    }
    return false;
}

void Evidence::report(RuleId rule, std::size_t at, std::string text, FindingExtras extras)
{
    const RuleRow &row = m_rules[static_cast<std::size_t>(rule)];
    const bool isSetup = row.kind == RecordedFinding::Kind::Setup;
    const bool isPrinted = rule == RuleId::Crash || rule == RuleId::FieldName;
    if (!isSetup && !isPrinted
        && (!trusts(row.premises | premise::kState)
            || (m_excused.contains(at) && !extras.isFromStates)))
        return;
    const RecordedStep &where = step(at);
    const std::size_t related =
        where.kind == RecordedStep::Kind::State && where.gotStep < at  ? where.gotStep
        : where.kind != RecordedStep::Kind::Got && where.callStep < at ? where.callStep
                                                                       : at;
    const RecordedStep &message = step(related);
    Occurrence found;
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
    found.restsOnTime = extras.restsOnTime;
    found.until = std::max(at, now);
    RecordedFinding &finding = found.finding;
    const bool isHint = !extras.isCertain || !extras.harmless.empty();
    finding.kind = isHint ? RecordedFinding::Kind::Hint : extras.kind.value_or(row.kind);
    // A handler may begin with a getter that locks.
    const bool decidesLater = where.lastStep != RecordedStep::kNone && !where.term && !where.vote
                              && !where.role && !where.log && !where.commit && !where.snapshot;
    finding.place = extras.place.value_or(placeOf(decidesLater ? where.lastStep : at));
    finding.server = name(found.server);
    finding.id = row.id;
    finding.rule = row.name;
    finding.paperSection = row.section;
    if (extras.isUsual && !extras.restsOnTime)
        finding.advice = adviceOf(row, recording);
    finding.text = std::move(text);
    finding.step = at;
    finding.file = recording.files[where.file];
    finding.line = where.line;
    finding.at = {where.micros};
    finding.details = std::move(extras.details);
    if (!extras.harmless.empty())
        finding.details.push_back({at, std::move(extras.harmless)});
    const bool hasIndexes =
        extras.entries.first <= extras.entries.last || (row.premises & premise::kCommit) != 0;
    if (m_shift > 0 && hasIndexes && row.premises != 0 && !extras.hasOwnIndexes)
        finding.details.push_back(
            {at, phrase("Recording",
                        "Entries count from 1 here, and from 0 in the program and its messages")});
    for (FindingDetail &each : finding.details)
        each.at = {step(each.step).micros};
    std::ranges::stable_sort(finding.details, {}, &FindingDetail::step);
    if (extras.restsOnTime) {
        const std::size_t last = finding.details.empty() ? at : finding.details.back().step;
        finding.details.push_back(
            {last,
             phrase("Recording", "A busy computer can cause this too. If it was busy, run this "
                                 "test again, alone"),
             {step(last).micros}});
    }
    findings.add(std::move(found));
}

FindingDetail Evidence::detail(std::size_t at, std::string text) const
{
    const std::string &source = step(at).place.at;
    return {at, source.empty() ? std::move(text) : text + " · " + source, {step(at).micros}};
}

SourceCodeLocation Evidence::placeOf(std::size_t at) const
{
    const RecordedStep &own = step(at);
    if (own.kind == RecordedStep::Kind::Got || own.callStep == RecordedStep::kNone)
        return own.place;
    SourceCodeLocation place = own.isSection() ? own.place : step(own.callStep).place;
    place.callers = step(own.callStep).place.callers; // the thread of a call handles its reply
    return place;
}

FindingDetail Evidence::sending(std::size_t call) const
{
    const RecordedStep &line = step(call);
    return detail(call, phrase("Recording", "%1 sends %2 to %3")
                            .arg(name(line.server), requestWords(line.request), name(line.to)));
}

FindingDetail Evidence::applying(std::size_t apply) const
{
    const RecordedStep &line = step(apply);
    return detail(apply, (line.isSnapshot ? phrase("Recording", "%1 applies the snapshot up to %2")
                                          : phrase("Recording", "%1 applies entry %2"))
                             .arg(name(line.server), ruleText(line.index)));
}

void Evidence::skip(std::initializer_list<RuleId> rules, const std::string &lack)
{
    for (const RuleId rule : rules)
        m_skipped.emplace_back(rule, lack);
}

std::vector<Diagnosis::SkippedRule> Evidence::leftOut() const
{
    std::vector<Diagnosis::SkippedRule> rules;
    for (const RuleRow &row : m_rules)
        if (row.kind != RecordedFinding::Kind::Setup && !trusts(row.premises | premise::kState))
            rules.push_back({row.id, row.name});
    for (const auto &[rule, lack] : m_skipped)
        if (const RuleRow &row = m_rules[static_cast<std::size_t>(rule)];
            std::ranges::find(rules, row.id, &Diagnosis::SkippedRule::id) == rules.end())
            rules.push_back({row.id, row.name, lack});
    return rules;
}

} // namespace flotilla
