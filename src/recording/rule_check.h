#pragma once

#include "recording/recording.h"

#include <cstdint>
#include <string>
#include <vector>

namespace flotilla {

/// A locked section that broke a rule of Figure 2.
struct BrokenRule {
    std::size_t step = 0;   ///< in RaftRecording::steps
    std::uint64_t line = 0; ///< of the recording
    std::string source;     ///< as in "raft.go:212"; "" if unknown
    std::string rule;       ///< as in "RequestVote 2"
    std::string section;    ///< of the paper, as in "§5.4"
    std::string text;       ///< both facts that contradict each other

    /// "raft.go:212: S0 votes for S2, ... (RequestVote 2, §5.4)".
    [[nodiscard]] std::string words() const;
};

/// Checks every locked section against the rules of Figure 2. Returns the first section that breaks a rule
/// for each rule and source line, in order: the first of all is the cause.
///
/// A rule is only applied where the recording has what it is about. A run that keeps the rules gives an
/// empty list, whatever its network and its tester do.
[[nodiscard]] std::vector<BrokenRule> checkRules(const RaftRecording &recording);

} // namespace flotilla
