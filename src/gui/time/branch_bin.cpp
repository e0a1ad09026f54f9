#include "gui/time/branch_bin.h"

#include <algorithm>
#include <utility>

namespace flotilla {

BranchBin::BranchBin(SessionLink *session) : QObject(session), m_session(session)
{
    connect(session, &SessionLink::branchRequested, this, &BranchBin::emptyIfAtBranchLimit);
}

BranchesPtr BranchBin::without(const BranchesPtr &branches)
{
    if (!branches || std::ranges::none_of(branches->all, &BranchFacts::isDeleted))
        return branches;
    // Return the cached result if the input is unchanged. Callers would take a new pointer for a
    // change of the branches.
    if (m_cachedAllBranches == branches)
        return m_cachedShownBranches;
    auto shown = std::make_shared<Branches>(*branches);
    for (const BranchFacts &branch : branches->all)
        if (branch.isDeleted)
            for (const int each : branches->withChildren(branch.id))
                std::erase_if(shown->all,
                              [each](const BranchFacts &one) { return one.id == each; });
    m_cachedAllBranches = branches;
    m_cachedShownBranches = std::move(shown);
    return m_cachedShownBranches;
}

void BranchBin::empty()
{
    m_cachedAllBranches.reset();
    m_cachedShownBranches.reset();
    if (const BranchesPtr branches = m_session->live().branches)
        for (const BranchFacts &branch : branches->all)
            if (branch.isDeleted)
                Q_EMIT m_session->removeBranchRequested(branch.id);
}

void BranchBin::emptyIfAtBranchLimit()
{
    const BranchesPtr &branches = m_session->live().branches;
    if (branches && branches->all.size() >= Branches::kMost)
        empty();
}

} // namespace flotilla
