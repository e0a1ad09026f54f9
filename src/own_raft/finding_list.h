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
struct Circumstances {
    std::int64_t server = -1; ///< -1: none in particular
    std::int64_t peer = -1;   ///< the other end of its messages
    std::int64_t term = 0;
    IndexRange entries;
    std::size_t until = 0; ///< the step up to which it has lasted
};

/// One time that a rule was broken.
struct Occurrence : Circumstances {
    RuleId rule = RuleId::Persistent;
    RequestKind request = RequestKind::Other; ///< that its step sends or handles
    RecordedFinding finding;
    bool restsOnTime = false; ///< so it is at most a possible cause
};

/// The findings of a recording. Each stands for all times that a rule was broken at one place.
class FindingList {
public:
    void add(Occurrence found);
    /// Adds a detail to the occurrences that were added last at its section.
    void addDetail(std::size_t section, const FindingDetail &detail);

    [[nodiscard]] bool has(RuleId rule) const;
    /// Returns the occurrences of a rule by their steps. Of very many, those in the middle are left out.
    [[nodiscard]] std::vector<const Occurrence *> of(RuleId rule) const;
    /// Returns one finding per defect, the worst first. cause: it comes before all others, or is
    /// nullptr.
    [[nodiscard]] std::vector<RecordedFinding> sorted(const Occurrence *cause) const;

private:
    struct Place {
        std::deque<Occurrence> occurrences;
        std::size_t count = 0;
    };
    using Key = std::tuple<RuleId, RecordedFinding::Kind, std::string>;
    [[nodiscard]] static Key keyOf(const Occurrence &found);

    std::vector<Place> m_places;
    std::map<Key, std::size_t> m_numbers; ///< in m_places
};

} // namespace flotilla
