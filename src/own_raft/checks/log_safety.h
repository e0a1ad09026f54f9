#pragma once

#include "own_raft/evidence.h"

#include <cstddef>
#include <cstdint>
#include <map>
#include <utility>

namespace flotilla {

/// Checks Log Matching, Leader Completeness and State Machine Safety (Figure 3). The checks compare
/// the servers' states, not their messages.
class LogSafety {
public:
    explicit LogSafety(Evidence &evidence) : m_evidence(evidence) {}

    void checkStep(const StepWithServerStates &judged);

private:
    /// The first observed commit of a log index, on any server.
    struct FirstCommitOfIndex {
        std::int64_t entryTerm = 0;
        std::int64_t committedInTerm = 0;
        std::size_t step = 0;
    };

    void checkLogMatching(const StepWithServerStates &section);
    [[nodiscard]] bool checkAppendAfterRestart(const StepWithServerStates &section,
                                               std::int64_t index, std::size_t first);
    [[nodiscard]] bool checkSameEntryHasSameCommand(const StepWithServerStates &section,
                                                    std::int64_t index, std::size_t first);
    void checkStateMachineSafety(const StepWithServerStates &section);
    void checkNewLeaderHasCommitted(const StepWithServerStates &section);
    void checkLeaderCompleteness(std::size_t election, std::int64_t index);

    /// Returns the state of the server that recorded `step`, as it was after that step.
    [[nodiscard]] const PastState &stateAfter(std::size_t step) const;
    [[nodiscard]] std::string serverNameAt(std::size_t step) const;
    [[nodiscard]] FindingDetail commitDetail(std::int64_t index) const;

    Evidence &m_evidence;
    /// Maps an entry's index and term to the first locked section in which checkLogMatching() saw
    /// it stored. Entries of term 0 are left out, because their real term is unknown.
    std::map<std::pair<std::int64_t, std::int64_t>, std::size_t> m_firstStoredStepByEntry;
    std::map<std::int64_t, FirstCommitOfIndex> m_firstCommitByIndex; ///< Keyed by log index.
    /// Keyed by the term that was won.
    std::multimap<std::int64_t, std::size_t> m_electionWinSteps;
    /// False once two servers seem to have recorded the same command as different texts.
    bool m_areCommandsComparable = true;
};

} // namespace flotilla
