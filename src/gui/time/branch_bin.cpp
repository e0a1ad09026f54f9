#include "gui/time/branch_bin.h"

#include <utility>

namespace flotilla {

BranchBin::BranchBin(SessionLink *session) : QObject(session), m_session(session)
{
    connect(session, &SessionLink::branchRequested, this, &BranchBin::emptyIfAtBranchLimit);
}

void BranchBin::moveToBin(int id)
{
    m_binnedBranchIds.push_back(id);
    m_cachedShownBranches.reset();
    Q_EMIT changed();
}

void BranchBin::restore(int id)
{
    std::erase(m_binnedBranchIds, id);
    m_cachedShownBranches.reset();
    Q_EMIT changed();
}

BranchesPtr BranchBin::without(const BranchesPtr &branches)
{
    if (m_binnedBranchIds.empty() || !branches)
        return branches;
    // Return the cached result if the input is unchanged. Callers would take a new pointer for a
    // change of the branches.
    if (m_cachedShownBranches && m_cachedAllBranches == branches)
        return m_cachedShownBranches;
    auto shown = std::make_shared<Branches>(*branches);
    for (const int id : m_binnedBranchIds)
        for (const int each : branches->withChildren(id))
            std::erase_if(shown->all, [each](const BranchFacts &one) { return one.id == each; });
    m_cachedAllBranches = branches;
    m_cachedShownBranches = std::move(shown);
    return m_cachedShownBranches;
}

void BranchBin::empty()
{
    for (const int id : std::exchange(m_binnedBranchIds, {}))
        Q_EMIT m_session->removeBranchRequested(id);
    m_cachedAllBranches.reset();
    m_cachedShownBranches.reset();
}

void BranchBin::emptyIfAtBranchLimit()
{
    if (m_cachedAllBranches && m_cachedAllBranches->all.size() >= Branches::kMost)
        empty();
}

} // namespace flotilla
