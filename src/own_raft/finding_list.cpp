#include "own_raft/finding_list.h"

#include "model/text/phrases.h"

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

constexpr std::size_t kMostFindings = 200;
constexpr std::ptrdiff_t kMostOccurrences = 256;

/// Causes come before their consequences, and both before faults that only cost time.
int weightOf(RuleId rule)
{
    return rule < RuleId::NoLeader ? 0 : rule < RuleId::CandidateFollows ? 1 : 2;
}

/// True if a later finding tells the defect of an earlier one again: the same rule behind the same
/// Lock, or a hint or a consequence at the same section.
bool repeats(const Occurrence &later, const Occurrence &earlier)
{
    const SourceCodeLocation &place = later.finding.place;
    const SourceCodeLocation &other = earlier.finding.place;
    if (place.at.empty() || later.finding.kind == RecordedFinding::Kind::Setup)
        return false;
    if (later.rule == earlier.rule)
        return place.at == other.at || (!place.lock.empty() && place.lock == other.lock);
    return later.finding.step == earlier.finding.step && place.at == other.at
           && earlier.finding.isCertainProgramBug()
           && (!later.finding.isCertainProgramBug() || later.rule == RuleId::LogMatching);
}

} // namespace

FindingList::Key FindingList::keyOf(const Occurrence &found)
{
    const RuleId rule = found.rule;
    const RecordedFinding &finding = found.finding;
    if (rule == RuleId::SetupRecorder || rule == RuleId::SetupCall || rule == RuleId::SetupGot
        || rule == RuleId::Silent)
        return {rule, finding.kind, finding.text};
    return {rule, finding.kind,
            finding.kind == RecordedFinding::Kind::Setup ? "" : finding.place.at};
}

void FindingList::add(Occurrence found)
{
    // Faults decide the verdict, so hints leave room for them.
    if (m_places.size() >= (found.finding.isCertainProgramBug() ? 2 : 1) * kMostFindings
        && !m_numbers.contains(keyOf(found)))
        return;
    const auto [number, isNew] = m_numbers.try_emplace(keyOf(found), m_places.size());
    if (!isNew && found.finding.kind == RecordedFinding::Kind::Setup)
        return;
    Place &place = isNew ? m_places.emplace_back() : m_places[number->second];
    ++place.count;
    if (std::ssize(place.occurrences) == kMostOccurrences)
        place.occurrences.erase(place.occurrences.begin() + kMostOccurrences / 8);
    place.occurrences.push_back(std::move(found));
}

void FindingList::addDetail(std::size_t section, const FindingDetail &detail)
{
    for (Place &place : m_places)
        if (RecordedFinding &last = place.occurrences.back().finding; last.step == section)
            last.details.insert(last.details.begin(), detail);
}

bool FindingList::has(RuleId rule) const
{
    return std::ranges::any_of(
        m_places, [rule](const Place &place) { return place.occurrences.front().rule == rule; });
}

std::vector<const Occurrence *> FindingList::of(RuleId rule) const
{
    std::vector<const Occurrence *> all;
    for (const Place &place : m_places)
        for (const Occurrence &each : place.occurrences)
            if (each.rule == rule)
                all.push_back(&each);
    std::ranges::stable_sort(all, {}, [](const Occurrence *each) { return each->finding.step; });
    return all;
}

std::vector<RecordedFinding> FindingList::sorted(const Occurrence *cause) const
{
    std::vector<std::pair<const Occurrence *, const Place *>> shown;
    for (const Place &place : m_places) {
        const Occurrence &first = place.occurrences.front();
        const bool isCause = cause && keyOf(*cause) == keyOf(first);
        // Many handlers leave the term out where no caller needs it.
        if (isCause || first.rule != RuleId::ReplyFields || first.finding.isCertainProgramBug())
            shown.emplace_back(isCause ? cause : &first, &place);
    }
    std::ranges::stable_sort(shown, {}, [cause](const auto &each) {
        const Occurrence &found = *each.first;
        return std::tuple(&found != cause, found.finding.kind, weightOf(found.rule),
                          found.finding.step);
    });
    std::vector<RecordedFinding> findings;
    std::vector<const Occurrence *> told; // for each of the findings
    for (const auto &each : shown) {
        const auto &[found, place] = each;
        const auto same = std::ranges::find_if(
            told, [&each](const Occurrence *earlier) { return repeats(*each.first, *earlier); });
        if (same != told.end()) {
            findings[static_cast<std::size_t>(same - told.begin())].count +=
                (*same)->rule == found->rule ? place->count : 0;
            continue;
        }
        told.push_back(found);
        RecordedFinding &finding = findings.emplace_back(found->finding);
        const RecordedFinding &first = place->occurrences.front().finding;
        finding.count = place->count;
        if (first.step < finding.step)
            finding.details.insert(
                finding.details.begin(),
                {first.step, phrase("Recording", "The first time: %1").arg(first.text), first.at});
    }
    return findings;
}

} // namespace flotilla
