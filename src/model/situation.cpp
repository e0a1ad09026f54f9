#include "model/situation.h"

#include "model/text/phrases.h"
#include "model/view.h"

#include <algorithm>

namespace flotilla::situation {

Names Situation::names() const
{
    Names all;
    for (const Row &row : rows)
        all.servers.push_back(row.name);
    return all;
}

NodeSet Situation::up() const
{
    return where([](const Row &row) { return !row.isCrashed; });
}

NodeSet Situation::holders(EntryKey entry) const
{
    return where([entry](const Row &row) { return row.termAt(entry.index) == entry.term; });
}

std::uint32_t Situation::longestLogLength() const
{
    std::uint32_t most = 0;
    for (const Row &row : rows)
        most = std::max(most, row.length());
    return most;
}

const char *fateName(EntryFate fate)
{
    switch (fate) {
    case EntryFate::Safe:
        return "safe";
    case EntryFate::Open:
        return "open";
    case EntryFate::Doomed:
        return "doomed";
    case EntryFate::Undecided:
        break;
    }
    return "undecided";
}

std::string fateWords(EntryFate fate)
{
    switch (fate) {
    case EntryFate::Safe:
        return phrase("Situation", "safe");
    case EntryFate::Open:
        return phrase("Situation", "can still be committed or lost");
    case EntryFate::Doomed:
        return phrase("Situation", "can never be committed");
    case EntryFate::Undecided:
        break;
    }
    return phrase("Situation", "undecided");
}

std::vector<NodeId> idsOf(NodeSet servers)
{
    std::vector<NodeId> ids;
    ids.reserve(servers.size());
    servers.forEach([&ids](NodeId id) { ids.push_back(id); });
    return ids;
}

Situation situationOf(const ClusterView &view)
{
    const auto narrowed = [](Term term) {
        return static_cast<std::uint32_t>(std::min<std::uint64_t>(term.value, UINT32_MAX));
    };
    Situation shown;
    for (const ServerView &server : view.servers) {
        if (!server.voter)
            continue;
        Row row{server.name};
        for (Index at{1}; at <= server.log.lastIndex(); at = at.next())
            row.log.push_back({narrowed(server.log.termAt(at))});
        row.term = narrowed(server.status.currentTerm);
        row.leads = server.leads();
        row.isCrashed = !server.up;
        shown.rows.push_back(std::move(row));
    }
    return shown;
}

} // namespace flotilla::situation
