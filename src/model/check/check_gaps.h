#pragma once

#include "core/rules.h"
#include "model/violation.h"

#include <string>
#include <vector>

namespace flotilla {

/// Collects the checks that a checker has skipped, merged into one item per cause and property.
class CheckGaps {
public:
    void add(const Unchecked &gap);
    void add(const CheckGaps &other);
    [[nodiscard]] const std::vector<Unchecked> &all() const { return m_skippedChecks; }

    /// Returns true if `violation` at `server` is merely the direct effect of a disabled rule, such
    /// as a second vote while Rule::OneVote is off. saysWhatIsBroken() lists the effects that
    /// count. The violation is then recorded as a skipped check, and the caller should not report
    /// it. `rulesOffAnywhere` serves to excuse a follower that repeats its leader's excused commit.
    [[nodiscard]] bool excuses(const Violation &violation, const std::string &server,
                               RuleSet rulesOffAtServer, RuleSet rulesOffAnywhere);

private:
    std::vector<Unchecked> m_skippedChecks;
    /// The highest committed index whose missing majority was excused by a disabled rule.
    Index m_highestExcusedCommit;
};

} // namespace flotilla
