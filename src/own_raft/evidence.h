#pragma once

#include "own_raft/finding_list.h"
#include "own_raft/recording/complaint.h"
#include "own_raft/recording/recorded_cluster.h"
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

/// A step of a recording that is being checked, with the state of its server before and after it.
struct StepWithServerStates {
    std::size_t stepIndex;
    const RecordedStep &step;
    const RecordedServer &before;
    const RecordedServer &after;
    const std::string &serverName;
};

/// The optional arguments of Evidence::report(), which describe a finding beyond its text.
struct FindingOptions {
    std::vector<FindingDetail> details = {};
    /// The kind of the finding; by default, the kind of its rule.
    std::optional<RecordedFinding::Kind> kind = {};
    /// False if the recording does not prove the fault. The finding is then just a hint.
    bool isCertain = true;
    /// Why the broken rule does no harm this time. If this is not empty, the finding is a hint.
    std::string harmlessReason = {};
    /// The source location of the finding. If it is empty, report() derives it from the step.
    std::optional<SourceCodeLocation> place = {};
    /// The server that broke the rule; by default, the server of the reported step.
    std::optional<std::uint8_t> server = {};
    /// The other server involved; by default, the other end of the reported step's message.
    std::optional<std::uint8_t> peer = {};
    /// The log entries that the broken rule puts at risk.
    IndexRange entries = {};
    /// False to leave out the rule's advice, which names the bug that usually breaks the rule. Use
    /// this if the recording points to a different bug.
    bool fitsUsualCause = true;
    /// True if a busy computer can have the same effect. The finding then says so, and does not
    /// show the rule's usual cause.
    bool mayBeCausedByLoad = false;
    /// True to report the finding even at a step that was passed to Evidence::suppressFindingsAt().
    /// This is meant for findings that follow from the servers' states alone.
    bool isBasedOnStatesOnly = false;
    /// If the recorded program counts log entries from 0, a finding may get a note that its own
    /// indexes count from 1. Set this to omit that note if the text uses the program's numbering.
    bool usesProgramIndexes = false;
};

/// The state that all checks of one recording share: the recorded steps, the servers as of the step
/// that is being checked, timing statistics, and the findings so far.
class Evidence {
public:
    using StatePredicate = std::function<bool(const RecordedServer &)>;

    explicit Evidence(const RaftRecording &recorded);

    const RaftRecording &recording;
    const StateHistory history;
    const TestComplaint complaint;
    RecordedCluster cluster;
    std::size_t currentStep = 0; ///< The index of the step that is being checked.
    FindingList findings;

    [[nodiscard]] const RecordedStep &step(std::size_t at) const { return recording.steps[at]; }
    [[nodiscard]] std::string name(std::int64_t server) const;
    /// Formats a log index from a server's state in the recorded program's numbering. This undoes
    /// the shift by 1 that a recorder applies when it is told that the program counts from 0.
    [[nodiscard]] std::string programIndexText(std::int64_t index) const
    {
        return std::to_string(index - m_indexShiftFromProgram);
    }
    [[nodiscard]] bool hasTestFailed() const { return recording.result == TestResult::Failed; }
    [[nodiscard]] bool hasTestPassed() const { return recording.result == TestResult::Passed; }
    /// True if the test has failed and its output contains `text`.
    [[nodiscard]] bool hasFailedAndPrinted(const char *text) const;

    /// Returns for how many microseconds the program ran between the steps `from` and `to`. A busy
    /// computer may suspend a program for seconds. So a long pause of the whole recording counts
    /// only in part, and periods in which a server's "alive" line is overdue are left out.
    [[nodiscard]] std::int64_t runningMicrosBetween(std::size_t from, std::size_t to) const;
    /// Returns the longest pause of a server's process, in microseconds. A pause is a gap between
    /// the server's lines in which an "alive" line became overdue. Returns 0 if there is no pause.
    [[nodiscard]] std::int64_t longestProcessPause() const { return m_longestProcessPause; }
    /// Returns the median of the measured election timeouts in microseconds; 0 if there are none.
    /// Very short timeouts are left out unless there are many.
    [[nodiscard]] std::int64_t medianElectionTimeout() const { return m_medianElectionTimeout; }
    /// Returns the shortest of the timeouts that medianElectionTimeout() uses; 0 if there are none.
    [[nodiscard]] std::int64_t shortestElectionTimeout() const { return m_shortestElectionTimeout; }
    /// True if the election timeouts seem to vary: m_medianSuccessiveTimeoutDiff is not negligible.
    [[nodiscard]] bool hasRandomTimeouts() const
    {
        return m_medianSuccessiveTimeoutDiff > kNegligibleTimeoutDiffMicros;
    }

    /// True if `test` holds for the server of step `at` after one of its next locked sections. `at`
    /// must be the step that is being checked.
    ///
    /// The search covers `sections` sections, or those up to step `last` if that is further. It
    /// ends early if the server stops or restarts, or after kMostHandlerSections sections. A
    /// `Handler` step counts as a section, but `test` is not evaluated after it.
    [[nodiscard]] bool holdsInNextSections(std::size_t at, int sections, const StatePredicate &test,
                                           std::size_t last = 0) const;
    /// True if the request handler that begins at step `handler` may have made `test` true for its
    /// server. Evaluates `test` after that step, and then looks ahead at locked sections that may
    /// still belong to the handler. `handler` must be the step that is being checked.
    ///
    /// Also returns true if the handler's end is unknown. That is the case if the program's
    /// handlers continue after their first locked section, and this one is not seen to finish with
    /// a reply.
    [[nodiscard]] bool mayHoldInHandler(std::size_t handler, const StatePredicate &test) const;
    /// True if another locked section may have changed the server's term, vote, log or snapshot in
    /// the middle of the handler that begins at step `handler`. The handler may then have acted on
    /// the changed state. Always false if the program's handlers end with their first section.
    [[nodiscard]] bool mayHandlerBeInterleaved(std::size_t handler) const;

    /// Turns off the rules that need any of `premises`, a bit mask of parts of the recording.
    void distrustPremises(unsigned premises) { m_distrustedPremises |= premises; }
    [[nodiscard]] bool trustsPremises(unsigned premises) const
    {
        return (m_distrustedPremises & premises) == 0;
    }
    /// Notes that `rules` cannot be checked fully. `missingData` says what the recording lacks.
    void markRulesPartlyChecked(std::initializer_list<RuleId> rules,
                                const std::string &missingData);

    /// Suppresses later reports at step `handler`. The server there has received a faulty request,
    /// and is not to blame for acting on it. Exempt are set-up mistakes, the rules Crash and
    /// UnexportedField, and findings with FindingOptions::isBasedOnStatesOnly.
    void suppressFindingsAt(std::size_t handler) { m_stepsWithSuppressedFindings.insert(handler); }
    /// Passes a finding about `rule` at step `at` to `findings`. distrustPremises() and
    /// suppressFindingsAt() can prevent this, except for set-up mistakes and the rules Crash and
    /// UnexportedField.
    void report(RuleId rule, std::size_t at, std::string text, FindingOptions extras = {});
    /// Returns a detail for step `at`: `text`, followed by the step's source line if it is known.
    [[nodiscard]] FindingDetail detailAt(std::size_t at, std::string text) const;
    /// Returns the source location of step `at`. For the return of a recorded call, that is the
    /// call's line.
    [[nodiscard]] SourceCodeLocation placeOf(std::size_t at) const;
    /// Returns a detail that says which request is sent at step `call`, and to which server.
    [[nodiscard]] FindingDetail sentRequestDetail(std::size_t call) const;
    /// Returns a detail that says which entry or snapshot is applied at step `apply`.
    [[nodiscard]] FindingDetail appliedEntryDetail(std::size_t apply) const;
    [[nodiscard]] bool hasFinding(RuleId rule) const { return findings.has(rule); }

    /// Returns the rules that need a distrusted part of the recording, and those that were passed
    /// to markRulesPartlyChecked().
    [[nodiscard]] std::vector<Diagnosis::SkippedRule> rulesNotFullyChecked() const;

private:
    static constexpr std::int64_t kNegligibleTimeoutDiffMicros = 20'000;

    void measureElectionTimeouts();

    std::vector<RuleDefinition> m_rules;
    /// The amount that the recorder has added to the log indexes in the servers' states: 0 or 1.
    std::int64_t m_indexShiftFromProgram;
    /// For each step, the running time since the first step, in microseconds.
    std::vector<std::int64_t> m_runningTimeByStep;
    std::int64_t m_longestProcessPause = 0;
    std::int64_t m_medianElectionTimeout = 0;
    std::int64_t m_shortestElectionTimeout = 0;
    /// The median difference between successive election timeouts of a server, in microseconds.
    /// Each server's first timeout is compared with 0.
    std::int64_t m_medianSuccessiveTimeoutDiff = 0;
    unsigned m_distrustedPremises = 0;
    std::vector<std::pair<RuleId, std::string>> m_partlyCheckedRules;
    std::set<std::size_t> m_stepsWithSuppressedFindings;
};

/// Returns the median of `numbers` (the upper one for an even count), or 0 if the list is empty.
[[nodiscard]] std::int64_t medianOf(std::vector<std::int64_t> numbers);

template <typename Number>
[[nodiscard]] std::string integerText(Number number)
{
    return std::to_string(number);
}

} // namespace flotilla
