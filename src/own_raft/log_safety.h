#pragma once

#include "own_raft/evidence.h"

#include <cstddef>
#include <cstdint>
#include <map>
#include <utility>

namespace flotilla {

/// Checks Log Matching, Leader Completeness and State Machine Safety (Figure 3). It reads the
/// servers' states and no message.
class LogSafety {
public:
    explicit LogSafety(Evidence &evidence) : m_evidence(evidence) {}

    void take(const JudgedStep &judged);

private:
    /// An entry, as the first server has committed it.
    struct Commit {
        std::int64_t entryTerm = 0;
        std::int64_t inTerm = 0;
        std::size_t step = 0;
    };

    void checkMatching(const JudgedStep &section);
    [[nodiscard]] bool checkAppendedAgain(const JudgedStep &section, std::int64_t index,
                                          std::size_t first);
    [[nodiscard]] bool checkCommand(const JudgedStep &section, std::int64_t index,
                                    std::size_t first);
    void checkCommitted(const JudgedStep &section);
    void checkNewLeader(const JudgedStep &section);
    void checkComplete(std::size_t election, std::int64_t index);

    /// Returns the state of a step's server after that step.
    [[nodiscard]] const PastState &stateAfter(std::size_t step) const;
    [[nodiscard]] std::string nameAt(std::size_t step) const;
    [[nodiscard]] FindingDetail committing(std::int64_t index) const;

    Evidence &m_evidence;
    /// The step at which a log first had an entry, by its index and term.
    std::map<std::pair<std::int64_t, std::int64_t>, std::size_t> m_firstStored;
    std::map<std::int64_t, Commit> m_commits;             ///< by index
    std::multimap<std::int64_t, std::size_t> m_elections; ///< steps, by term
    bool m_areCommandsAlike = true;
};

} // namespace flotilla
