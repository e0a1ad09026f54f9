#pragma once

#include "model/diagnosis.h"
#include "own_raft/recording/recording.h"
#include "own_raft/rule_table.h"

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <string>
#include <tuple>
#include <vector>

namespace flotilla {

/// A range of log indexes that includes both ends. The default range is empty.
struct IndexRange {
    std::int64_t first = 1;
    std::int64_t last = 0;

    [[nodiscard]] bool overlaps(const IndexRange &other) const
    {
        return first <= last && other.first <= other.last && first <= other.last
               && other.first <= last;
    }
};

/// The servers, the time and the log entries that a problem, such as a broken rule, concerns.
struct ProblemScope {
    std::int64_t server = -1; ///< The server concerned; -1 for no particular server.
    std::int64_t peer = -1;   ///< The other server involved; -1 for no particular server.
    std::int64_t term = 0;
    IndexRange entries;
    /// The step up to which the problem is taken to last; 0 in a Stall. A broken rule is taken to
    /// last at least until a check reports it.
    std::size_t untilStep = 0;
};

/// A single occasion on which a rule was broken.
struct FindingOccurrence : ProblemScope {
    RuleId rule = RuleId::StateIsPersistent;
    /// The kind of the RPC that the reported step belongs to; `Other` if the step is linked to no
    /// RPC.
    RequestKind request = RequestKind::Other;
    RecordedFinding finding;
    /// True if a busy computer can have the same effect. A failure that is traced directly to this
    /// occurrence then gets just a possible cause, not a certain one.
    bool mayBeCausedByLoad = false;
};

/// Collects a limited number of findings about a recording. In general, one finding groups the
/// occasions on which a rule was broken at the same source line; see keyOf().
class FindingList {
public:
    void add(FindingOccurrence found);
    /// Adds `detail` to each finding whose newest occurrence is at the step `section`. Only that
    /// occurrence gets the detail.
    void addDetailToFindingsAtStep(std::size_t section, const FindingDetail &detail);

    [[nodiscard]] bool has(RuleId rule) const;
    /// Returns the occurrences of `rule`, ordered by step. If a finding has very many occurrences,
    /// only its first and its last ones are kept. A set-up mistake keeps just its first occurrence.
    [[nodiscard]] std::vector<const FindingOccurrence *> occurrencesOf(RuleId rule) const;
    /// Returns the findings to show, the most serious first, with repetitions of a defect merged.
    /// If `cause` is not nullptr, its finding comes before all others.
    [[nodiscard]] std::vector<RecordedFinding> sortedFindings(const FindingOccurrence *cause) const;

private:
    struct OccurrenceGroup {
        std::deque<FindingOccurrence> occurrences;
        std::size_t count = 0;
    };
    using Key = std::tuple<RuleId, RecordedFinding::Kind, std::string>;
    [[nodiscard]] static Key keyOf(const FindingOccurrence &found);

    std::vector<OccurrenceGroup> m_groups;
    std::map<Key, std::size_t> m_groupIndexByKey;
};

} // namespace flotilla
