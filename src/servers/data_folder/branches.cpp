#include "servers/data_folder/branches.h"

#include <algorithm>

namespace flotilla {

const BranchFacts *Branches::find(int id) const
{
    const auto found = std::ranges::find(all, id, &BranchFacts::id);
    return found == all.end() ? nullptr : &*found;
}

Instant Branches::sharedUntil(int id) const
{
    Instant until = Instant::never();
    const BranchFacts *one = find(current);
    const BranchFacts *other = find(id);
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

std::vector<const BranchFacts *> Branches::partings() const
{
    std::vector<const BranchFacts *> found;
    Instant until = Instant::never(); // how far the way lived now goes along that branch
    for (const BranchFacts *way = find(current); way; way = find(way->parent)) {
        for (const BranchFacts &branch : all)
            if (branch.parent == way->id && branch.parting <= until)
                found.push_back(&branch);
        until = std::min(until, way->parting);
    }
    std::ranges::sort(found, {}, &BranchFacts::parting);
    return found;
}

} // namespace flotilla
