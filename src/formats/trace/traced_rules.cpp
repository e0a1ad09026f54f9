#include "formats/trace/traced_rules.h"

#include <algorithm>

namespace flotilla {

void TracedRules::begin(const TraceHeader &header)
{
    m_off.fill(header.options.broken);
    for (const TraceHeader::Server &server : header.servers)
        m_off[server.id.value] = server.rulesOff.value_or(header.options.broken);
    m_wasAnyOff = !header.options.broken.empty() || !offAtAny(header.names).empty();
}

void TracedRules::take(const act::Set &set)
{
    for (std::size_t place = 0; place < kMaxServers; ++place) {
        if (!set.servers.empty() && std::ranges::count(set.servers, Names::serverId(place)) == 0)
            continue;
        RaftOptions options;
        options.broken = m_off[place];
        set.change.applyTo(options);
        m_off[place] = options.broken;
    }
    m_wasAnyOff =
        m_wasAnyOff || !std::ranges::all_of(m_off, [](RuleSet off) { return off.empty(); });
}

RuleSet TracedRules::offAtAny(const Names &names) const
{
    RuleSet all;
    for (const NodeId id : names.serverIds())
        offAt(id).forEach([&](Rule rule) { all.insert(rule); });
    return all;
}

} // namespace flotilla
