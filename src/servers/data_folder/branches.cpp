#include "servers/data_folder/branches.h"

#include <algorithm>

namespace flotilla {

const BranchFacts *Branches::find(int id) const
{
    const auto found = std::ranges::find(all, id, &BranchFacts::id);
    return found == all.end() ? nullptr : &*found;
}

Instant Branches::sharedUntil(int oneId, int otherId) const
{
    Instant until = Instant::never();
    const BranchFacts *one = find(oneId);
    const BranchFacts *other = find(otherId);
    while (one && other && one != other) {
        const BranchFacts *&younger = one > other ? one : other;
        until = std::min(until, younger->parting);
        const BranchFacts *older = find(younger->parent);
        younger = older && older < younger ? older : nullptr;
    }
    return one == other ? until : Instant{-1};
}

std::vector<int> Branches::withChildren(int id) const
{
    std::vector<int> ids{id};
    for (const BranchFacts &branch : all)
        if (std::find(ids.begin(), ids.end(), branch.parent) != ids.end())
            ids.push_back(branch.id);
    return ids;
}

} // namespace flotilla
