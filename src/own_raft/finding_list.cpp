#include "own_raft/finding_list.h"

#include "model/text/phrases.h"

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

constexpr std::size_t kMostFindings = 200;
constexpr std::ptrdiff_t kMostOccurrences = 256;

/// Returns the sort key of `rule` in the list of findings. Most rules get 0. Rules about mere
/// consequences of other faults, such as NoLeader, get 1. The remaining rules, which are about lost
/// time or the set-up, get 2.
int ruleSortRank(RuleId rule)
{
    return rule < RuleId::NoLeader ? 0 : rule < RuleId::CandidateFollows ? 1 : 2;
}

/// True if `later` just repeats the defect of `earlier`. For the same rule, the two must share
/// their source line or their Lock call. For different rules, they must share their step and source
/// line; `earlier` must be a proven bug, and `later` a hint or a LogMatching finding. Always false
/// if `later` is a set-up mistake or has no source line.
bool isSameDefect(const FindingOccurrence &later, const FindingOccurrence &earlier)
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

FindingList::Key FindingList::keyOf(const FindingOccurrence &found)
{
    const RuleId rule = found.rule;
    const RecordedFinding &finding = found.finding;
    if (rule == RuleId::SetupRecorder || rule == RuleId::SetupCall || rule == RuleId::SetupHandler
        || rule == RuleId::SilentServer)
        return {rule, finding.kind, finding.text};
    return {rule, finding.kind,
            finding.kind == RecordedFinding::Kind::Setup ? "" : finding.place.at};
}

void FindingList::add(FindingOccurrence found)
{
    // The number of findings is limited. Proven bugs get twice the limit, so that a flood of hints
    // cannot crowd them out.
    if (m_groups.size() >= (found.finding.isCertainProgramBug() ? 2 : 1) * kMostFindings
        && !m_groupIndexByKey.contains(keyOf(found)))
        return;
    const auto [number, isNew] = m_groupIndexByKey.try_emplace(keyOf(found), m_groups.size());
    if (!isNew && found.finding.kind == RecordedFinding::Kind::Setup)
        return;
    OccurrenceGroup &place = isNew ? m_groups.emplace_back() : m_groups[number->second];
    ++place.count;
    if (std::ssize(place.occurrences) == kMostOccurrences)
        place.occurrences.erase(place.occurrences.begin() + kMostOccurrences / 8);
    place.occurrences.push_back(std::move(found));
}

void FindingList::addDetailToFindingsAtStep(std::size_t section, const FindingDetail &detail)
{
    for (OccurrenceGroup &place : m_groups)
        if (RecordedFinding &last = place.occurrences.back().finding; last.step == section)
            last.details.insert(last.details.begin(), detail);
}

bool FindingList::has(RuleId rule) const
{
    return std::ranges::any_of(m_groups, [rule](const OccurrenceGroup &place) {
        return place.occurrences.front().rule == rule;
    });
}

std::vector<const FindingOccurrence *> FindingList::occurrencesOf(RuleId rule) const
{
    std::vector<const FindingOccurrence *> all;
    for (const OccurrenceGroup &place : m_groups)
        for (const FindingOccurrence &each : place.occurrences)
            if (each.rule == rule)
                all.push_back(&each);
    std::ranges::stable_sort(all, {},
                             [](const FindingOccurrence *each) { return each->finding.step; });
    return all;
}

std::vector<RecordedFinding> FindingList::sortedFindings(const FindingOccurrence *cause) const
{
    std::vector<std::pair<const FindingOccurrence *, const OccurrenceGroup *>> shown;
    for (const OccurrenceGroup &place : m_groups) {
        const FindingOccurrence &first = place.occurrences.front();
        const bool isCause = cause && keyOf(*cause) == keyOf(first);
        // Hide a hint about reply fields unless it is the suspected cause of the failure. Many
        // correct handlers leave the reply's term unset where the caller does not need it.
        if (isCause || first.rule != RuleId::ReplyFields || first.finding.isCertainProgramBug())
            shown.emplace_back(isCause ? cause : &first, &place);
    }
    std::ranges::stable_sort(shown, {}, [cause](const auto &each) {
        const FindingOccurrence &found = *each.first;
        return std::tuple(&found != cause, found.finding.kind, ruleSortRank(found.rule),
                          found.finding.step);
    });
    std::vector<RecordedFinding> findings;
    // The occurrence behind each element of `findings`.
    std::vector<const FindingOccurrence *> listed;
    for (const auto &each : shown) {
        const auto &[found, place] = each;
        const auto same = std::ranges::find_if(listed, [&each](const FindingOccurrence *earlier) {
            return isSameDefect(*each.first, *earlier);
        });
        if (same != listed.end()) {
            findings[static_cast<std::size_t>(same - listed.begin())].count +=
                (*same)->rule == found->rule ? place->count : 0;
            continue;
        }
        listed.push_back(found);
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
