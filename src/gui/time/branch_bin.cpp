#include "gui/time/branch_bin.h"

#include "gui/base/words.h"
#include "gui/widgets/message_bar.h"
#include "session/branch_title.h"

#include <algorithm>
#include <utility>

namespace flotilla {

BranchBin::BranchBin(SessionLink *session, MessageBar *bar)
    : QObject(session), m_session(session), m_bar(bar)
{
    connect(session, &SessionLink::aboutToSwitch, this, [this] { m_isSwitching = true; });
    connect(session, &SessionLink::switched, this, [this] { m_isSwitching = false; });
    connect(session, &SessionLink::liveChanged, this, &BranchBin::tellChanges);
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

void BranchBin::tellChanges(const Snapshot &live, const Snapshot &before)
{
    if (m_isSwitching || !live.branches || !before.branches || live.branches == before.branches)
        return;
    for (const BranchFacts &branch : live.branches->all) {
        const BranchFacts *earlier = before.branches->find(branch.id);
        if (earlier == nullptr || earlier->isDeleted == branch.isDeleted)
            continue;
        const QString title = branchTitle(branch);
        const auto others = static_cast<int>(live.branches->withChildren(branch.id).size()) - 1;
        if (!branch.isDeleted)
            m_bar->tell(MessageBar::Tone::Note, tr("The branch “%1” is restored.").arg(title));
        else
            m_bar->tell(MessageBar::Tone::Offer,
                        others == 0 ? tr("The branch “%1” is deleted.").arg(title)
                                    : tr("The branch “%1” is deleted, and %n that started from it.",
                                         nullptr, others)
                                          .arg(title),
                        tr("Restore it"), [this, id = branch.id] {
                            Q_EMIT m_session->setBranchDeletedRequested(id, false);
                        });
    }
}

void BranchBin::emptyIfAtBranchLimit()
{
    const BranchesPtr &branches = m_session->live().branches;
    if (branches && branches->all.size() >= Branches::kMost)
        empty();
}

} // namespace flotilla
