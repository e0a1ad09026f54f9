#pragma once

#include "own_raft/complaint.h"
#include "own_raft/finding_list.h"
#include "own_raft/recorded_cluster.h"
#include "own_raft/rule_table.h"
#include "own_raft/state_history.h"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <initializer_list>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace flotilla {

/// A step of a recording, with its server before and after it.
struct JudgedStep {
    std::size_t at;
    const RecordedStep &step;
    const RecordedServer &before;
    const RecordedServer &after;
    const std::string &who; ///< the name of the server
};

/// What a check may tell of a finding beside its text.
struct FindingExtras {
    std::vector<FindingDetail> details = {};
    std::optional<RecordedFinding::Kind> kind = {}; ///< unless it is the rule's
    bool isCertain = true;                          ///< otherwise it is only a hint
    std::string harmless = {}; ///< why it does no harm this time, and is only a hint
    std::optional<SourceCodeLocation> place = {}; ///< unless it is the step's
    std::optional<std::uint8_t> server = {};      ///< the same
    std::optional<std::uint8_t> peer = {};        ///< unless it is that of the step's message
    IndexRange entries = {};                      ///< that it puts at risk
    bool isUsual = true;                          ///< the recording fits the rule's usual cause
    bool restsOnTime = false;                     ///< load can cause it, so it has no usual cause
    bool isFromStates = false;                    ///< so a wrong request does not excuse it
    bool hasOwnIndexes = false;                   ///< its indexes are those of the program
};

/// What all checks of one recording share: its steps, the servers as far as the steps have been
/// taken, and the findings.
class Evidence {
public:
    using StateTest = std::function<bool(const RecordedServer &)>;

    explicit Evidence(const RaftRecording &recorded);

    const RaftRecording &recording;
    const StateHistory history;
    const TestComplaint complaint;
    RecordedCluster cluster;
    std::size_t now = 0; ///< the step that is being judged
    FindingList findings;

    [[nodiscard]] const RecordedStep &step(std::size_t at) const { return recording.steps[at]; }
    [[nodiscard]] std::string name(std::int64_t server) const;
    /// Returns an index of a server's state as the program has it: from 0 if it counts so.
    [[nodiscard]] std::string ownIndex(std::int64_t index) const
    {
        return std::to_string(index - m_shift);
    }
    [[nodiscard]] bool hasFailed() const { return recording.result == TestResult::Failed; }
    [[nodiscard]] bool hasPassed() const { return recording.result == TestResult::Passed; }
    /// True if the test has failed and printed this text.
    [[nodiscard]] bool hasPrinted(const char *text) const;

    /// Returns the microseconds between two steps, without long pauses of the whole recording and
    /// times in which an Alive is overdue: a busy computer may stop a program for seconds.
    [[nodiscard]] std::int64_t runningTime(std::size_t from, std::size_t to) const;
    /// Returns the longest wait for an overdue Alive, in microseconds; 0 if all were in time.
    [[nodiscard]] std::int64_t longestHoldUp() const { return m_longestHoldUp; }
    /// Returns the median of the election timeouts that have expired, in microseconds; 0 if none has.
    [[nodiscard]] std::int64_t usualTimeout() const { return m_usualTimeout; }
    /// Returns the shortest of them.
    [[nodiscard]] std::int64_t shortestTimeout() const { return m_shortestTimeout; }
    /// True if most of them differ from the one before on their server.
    [[nodiscard]] bool hasRandomTimeouts() const { return m_timeoutChange > kInstantMicros; }

    /// True if the test holds after one of the server's next sections that handle no other request.
    /// last: the sections up to this step count in addition.
    [[nodiscard]] bool holdsSoon(std::size_t at, int sections, const StateTest &test,
                                 std::size_t last = 0) const;
    /// True if the test holds after a Got or after a later section of its handler, or if the end of the
    /// handler is not recorded.
    [[nodiscard]] bool mayHoldInHandler(std::size_t got, const StateTest &test) const;
    /// True if the handler of a Got may have decided on another state than that of its first section.
    [[nodiscard]] bool mayBeDisturbed(std::size_t got) const;

    /// Leaves out the rules that need one of these premises.
    void distrust(unsigned premises) { m_distrusted |= premises; }
    [[nodiscard]] bool trusts(unsigned premises) const { return (m_distrusted & premises) == 0; }
    /// Notes that these rules are checked at most in part, because the recording lacks something.
    void skip(std::initializer_list<RuleId> rules, const std::string &lack);

    /// Reports nothing at this section: its server acts on a request that is wrong.
    void excuse(std::size_t got) { m_excused.insert(got); }
    /// Adds a finding, or counts it if the rule was broken at this place before.
    void report(RuleId rule, std::size_t at, std::string text, FindingExtras extras = {});
    /// Returns a detail that ends with the step's source line.
    [[nodiscard]] FindingDetail detail(std::size_t at, std::string text) const;
    /// Returns where a step is in the source; of a return, where its call is.
    [[nodiscard]] SourceCodeLocation placeOf(std::size_t at) const;
    /// Returns the detail that a step sends its request.
    [[nodiscard]] FindingDetail sending(std::size_t call) const;
    /// Returns the detail that a step sends an entry or a snapshot to the service.
    [[nodiscard]] FindingDetail applying(std::size_t apply) const;
    [[nodiscard]] bool hasFound(RuleId rule) const { return findings.has(rule); }

    /// Returns the rules that were left out.
    [[nodiscard]] std::vector<Diagnosis::SkippedRule> leftOut() const;

private:
    static constexpr std::int64_t kInstantMicros = 20'000;

    void measureTimeouts();

    std::vector<RuleRow> m_rules;
    std::int64_t m_shift; ///< that the recorder has added to the indexes of the state
    std::vector<std::int64_t> m_running; ///< by step
    std::int64_t m_longestHoldUp = 0;
    std::int64_t m_usualTimeout = 0;
    std::int64_t m_shortestTimeout = 0;
    std::int64_t m_timeoutChange = 0; ///< the median, from one timeout of a server to its next
    unsigned m_distrusted = 0;
    std::vector<std::pair<RuleId, std::string>> m_skipped;
    std::set<std::size_t> m_excused;
};

/// Returns the middle one of some numbers; 0 of none.
[[nodiscard]] std::int64_t medianOf(std::vector<std::int64_t> numbers);

template <typename Number>
[[nodiscard]] std::string ruleText(Number number)
{
    return std::to_string(number);
}

} // namespace flotilla
