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
struct StepWithServerStates {
    std::size_t stepIndex;
    const RecordedStep &step;
    const RecordedServer &before;
    const RecordedServer &after;
    const std::string &serverName; ///< the name of the server
};

/// What a check may tell of a finding beside its text.
struct FindingOptions {
    std::vector<FindingDetail> details = {};
    std::optional<RecordedFinding::Kind> kind = {}; ///< unless it is the rule's
    bool isCertain = true;                          ///< otherwise it is only a hint
    std::string harmlessReason = {}; ///< why it does no harm this time, and is only a hint
    std::optional<SourceCodeLocation> place = {}; ///< unless it is the step's
    std::optional<std::uint8_t> server = {};      ///< the same
    std::optional<std::uint8_t> peer = {};        ///< unless it is that of the step's message
    IndexRange entries = {};                      ///< that it puts at risk
    bool fitsUsualCause = true;                   ///< the recording fits the rule's usual cause
    bool mayBeCausedByLoad = false;               ///< load can cause it, so it has no usual cause
    bool isBasedOnStatesOnly = false;             ///< so a wrong request does not excuse it
    bool usesProgramIndexes = false;              ///< its indexes are those of the program
};

/// What all checks of one recording share: its steps, the servers as far as the steps have been
/// taken, and the findings.
class Evidence {
public:
    using StatePredicate = std::function<bool(const RecordedServer &)>;

    explicit Evidence(const RaftRecording &recorded);

    const RaftRecording &recording;
    const StateHistory history;
    const TestComplaint complaint;
    RecordedCluster cluster;
    std::size_t currentStep = 0; ///< the step that is being judged
    FindingList findings;

    [[nodiscard]] const RecordedStep &step(std::size_t at) const { return recording.steps[at]; }
    [[nodiscard]] std::string name(std::int64_t server) const;
    /// Returns an index of a server's state as the program has it: from 0 if it counts so.
    [[nodiscard]] std::string programIndexText(std::int64_t index) const
    {
        return std::to_string(index - m_indexShiftFromProgram);
    }
    [[nodiscard]] bool hasTestFailed() const { return recording.result == TestResult::Failed; }
    [[nodiscard]] bool hasTestPassed() const { return recording.result == TestResult::Passed; }
    /// True if the test has failed and printed this text.
    [[nodiscard]] bool hasFailedAndPrinted(const char *text) const;

    /// Returns the microseconds between two steps, without long pauses of the whole recording and
    /// times in which an Alive is overdue: a busy computer may stop a program for seconds.
    [[nodiscard]] std::int64_t runningMicrosBetween(std::size_t from, std::size_t to) const;
    /// Returns the longest wait for an overdue Alive, in microseconds; 0 if all were in time.
    [[nodiscard]] std::int64_t longestProcessPause() const { return m_longestProcessPause; }
    /// Returns the median of the election timeouts that have expired, in microseconds; 0 if none has.
    [[nodiscard]] std::int64_t medianElectionTimeout() const { return m_medianElectionTimeout; }
    /// Returns the shortest of them.
    [[nodiscard]] std::int64_t shortestElectionTimeout() const { return m_shortestElectionTimeout; }
    /// True if most of them differ from the one before on their server.
    [[nodiscard]] bool hasRandomTimeouts() const
    {
        return m_medianSuccessiveTimeoutDiff > kNegligibleTimeoutDiffMicros;
    }

    /// True if the test holds after one of the server's next sections that handle no other request.
    /// last: the sections up to this step count in addition.
    [[nodiscard]] bool holdsInNextSections(std::size_t at, int sections, const StatePredicate &test,
                                           std::size_t last = 0) const;
    /// True if the test holds after a Got or after a later section of its handler, or if the end of the
    /// handler is not recorded.
    [[nodiscard]] bool mayHoldInHandler(std::size_t handler, const StatePredicate &test) const;
    /// True if the handler of a Got may have decided on another state than that of its first section.
    [[nodiscard]] bool mayHandlerBeInterleaved(std::size_t handler) const;

    /// Leaves out the rules that need one of these premises.
    void distrustPremises(unsigned premises) { m_distrustedPremises |= premises; }
    [[nodiscard]] bool trustsPremises(unsigned premises) const
    {
        return (m_distrustedPremises & premises) == 0;
    }
    /// Notes that these rules are checked at most in part, because the recording lacks something.
    void markRulesPartlyChecked(std::initializer_list<RuleId> rules,
                                const std::string &missingData);

    /// Reports nothing at this section: its server acts on a request that is wrong.
    void suppressFindingsAt(std::size_t handler) { m_stepsWithSuppressedFindings.insert(handler); }
    /// Adds a finding, or counts it if the rule was broken at this place before.
    void report(RuleId rule, std::size_t at, std::string text, FindingOptions extras = {});
    /// Returns a detail that ends with the step's source line.
    [[nodiscard]] FindingDetail detailAt(std::size_t at, std::string text) const;
    /// Returns where a step is in the source; of a return, where its call is.
    [[nodiscard]] SourceCodeLocation placeOf(std::size_t at) const;
    /// Returns the detail that a step sends its request.
    [[nodiscard]] FindingDetail sentRequestDetail(std::size_t call) const;
    /// Returns the detail that a step sends an entry or a snapshot to the service.
    [[nodiscard]] FindingDetail appliedEntryDetail(std::size_t apply) const;
    [[nodiscard]] bool hasFinding(RuleId rule) const { return findings.has(rule); }

    /// Returns the rules that were left out.
    [[nodiscard]] std::vector<Diagnosis::SkippedRule> rulesNotFullyChecked() const;

private:
    static constexpr std::int64_t kNegligibleTimeoutDiffMicros = 20'000;

    void measureElectionTimeouts();

    std::vector<RuleDefinition> m_rules;
    std::int64_t
        m_indexShiftFromProgram; ///< that the recorder has added to the indexes of the state
    std::vector<std::int64_t> m_runningTimeByStep; ///< by step
    std::int64_t m_longestProcessPause = 0;
    std::int64_t m_medianElectionTimeout = 0;
    std::int64_t m_shortestElectionTimeout = 0;
    std::int64_t m_medianSuccessiveTimeoutDiff =
        0; ///< the median, from one timeout of a server to its next
    unsigned m_distrustedPremises = 0;
    std::vector<std::pair<RuleId, std::string>> m_partlyCheckedRules;
    std::set<std::size_t> m_stepsWithSuppressedFindings;
};

/// Returns the middle one of some numbers; 0 of none.
[[nodiscard]] std::int64_t medianOf(std::vector<std::int64_t> numbers);

template <typename Number>
[[nodiscard]] std::string integerText(Number number)
{
    return std::to_string(number);
}

} // namespace flotilla
