#pragma once

#include "model/diagnosis.h"
#include "own_raft/recording.h"
#include "own_raft/rule_table.h"

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <string>
#include <tuple>
#include <vector>

namespace flotilla {

/// Indexes of a log, both included. By default there are none.
struct IndexRange {
    std::int64_t first = 1;
    std::int64_t last = 0;

    [[nodiscard]] bool overlaps(const IndexRange &other) const
    {
        return first <= last && other.first <= other.last && first <= other.last
               && other.first <= last;
    }
};

/// The servers, the time and the entries that some trouble is about.
struct ProblemScope {
    std::int64_t server = -1; ///< -1: none in particular
    std::int64_t peer = -1;   ///< the other end of its messages
    std::int64_t term = 0;
    IndexRange entries;
    std::size_t untilStep = 0; ///< the step up to which it has lasted
};

/// One time that a rule was broken.
struct FindingOccurrence : ProblemScope {
    RuleId rule = RuleId::StateIsPersistent;
    RequestKind request = RequestKind::Other; ///< that its step sends or handles
    RecordedFinding finding;
    bool mayBeCausedByLoad = false; ///< so it is at most a possible cause
};

/// The findings of a recording. Each stands for all times that a rule was broken at one place.
class FindingList {
public:
    void add(FindingOccurrence found);
    /// Adds a detail to the occurrences that were added last at its section.
    void addDetailToFindingsAtStep(std::size_t section, const FindingDetail &detail);

    [[nodiscard]] bool has(RuleId rule) const;
    /// Returns the occurrences of a rule by their steps. Of very many, those in the middle are left out.
    [[nodiscard]] std::vector<const FindingOccurrence *> occurrencesOf(RuleId rule) const;
    /// Returns one finding per defect, the worst first. cause: it comes before all others, or is
    /// nullptr.
    [[nodiscard]] std::vector<RecordedFinding> sortedFindings(const FindingOccurrence *cause) const;

private:
    struct OccurrenceGroup {
        std::deque<FindingOccurrence> occurrences;
        std::size_t count = 0;
    };
    using Key = std::tuple<RuleId, RecordedFinding::Kind, std::string>;
    [[nodiscard]] static Key keyOf(const FindingOccurrence &found);

    std::vector<OccurrenceGroup> m_groups;
    std::map<Key, std::size_t> m_groupIndexByKey; ///< in m_places
};

} // namespace flotilla
