#pragma once

#include "core/rules.h"
#include "model/violation.h"

#include <string>
#include <vector>

namespace flotilla {

/// Collects what a checker has left out, with one item for each cause and property.
class CheckGaps {
public:
    void add(const Unchecked &gap);
    void add(const CheckGaps &other);
    [[nodiscard]] const std::vector<Unchecked> &all() const { return m_skippedChecks; }

    /// True if a violation at a server only repeats that a rule is off. It then becomes a gap.
    /// own: the rules that are off at that server; anywhere: those that are off at any server.
    [[nodiscard]] bool excuses(const Violation &violation, const std::string &server,
                               RuleSet rulesOffAtServer, RuleSet rulesOffAnywhere);

private:
    std::vector<Unchecked> m_skippedChecks;
    Index m_highestExcusedCommit; ///< the highest one that lacked a majority because a rule is off
};

} // namespace flotilla
