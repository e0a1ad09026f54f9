#include "model/check/check_gaps.h"

#include "model/check/broken_rules.h"

#include <algorithm>

namespace flotilla {

void CheckGaps::add(const Unchecked &gap)
{
    const auto known = std::ranges::find_if(m_skippedChecks, [&](const Unchecked &other) {
        return other.cause == gap.cause && other.property == gap.property;
    });
    if (known == m_skippedChecks.end())
        return m_skippedChecks.push_back(gap);
    known->count += gap.count;
    for (const std::string &subject : gap.subjects)
        if (known->subjects.size() <= Unchecked::kMostNamed
            && !std::ranges::contains(known->subjects, subject))
            known->subjects.push_back(subject);
}

void CheckGaps::add(const CheckGaps &other)
{
    for (const Unchecked &gap : other.all())
        add(gap);
}

bool CheckGaps::excuses(const Violation &violation, const std::string &server,
                        RuleSet rulesOffAtServer, RuleSet rulesOffAnywhere)
{
    // Normally a violation is excused only by a Raft rule that is disabled at `server`. But a
    // follower copies its leader's commitIndex, and so repeats the leader's wrong commit. Up to the
    // highest commit that was already excused, a rule disabled at any server therefore counts.
    const bool isPassedOn =
        violation.committed != Index{} && violation.committed <= m_highestExcusedCommit;
    if (!saysWhatIsBroken(violation.property, isPassedOn ? rulesOffAnywhere : rulesOffAtServer))
        return false;
    m_highestExcusedCommit = std::max(m_highestExcusedCommit, violation.committed);
    add({Unchecked::Cause::RuleOff, violation.property, {server}});
    return true;
}

} // namespace flotilla
