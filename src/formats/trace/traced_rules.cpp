#include "formats/trace/traced_rules.h"

#include <algorithm>

namespace flotilla {

void TracedRules::begin(const TraceHeader &header)
{
    m_optionsByServer.fill(header.options);
    for (const TraceHeader::Server &server : header.servers)
        m_optionsByServer[server.id.value].broken = server.rulesOff.value_or(header.options.broken);
    m_wasAnyRuleEverDisabled =
        !header.options.broken.empty() || !rulesDisabledAtAnyServer(header.names).empty();
}

void TracedRules::take(const act::Set &set)
{
    for (std::size_t place = 0; place < kMaxServers; ++place) {
        if (!set.servers.empty() && !std::ranges::contains(set.servers, Names::serverId(place)))
            continue;
        set.change.applyTo(m_optionsByServer[place]);
        m_wasAnyRuleEverDisabled =
            m_wasAnyRuleEverDisabled || !m_optionsByServer[place].broken.empty();
    }
}

RuleSet TracedRules::rulesDisabledAtAnyServer(const Names &names) const
{
    RuleSet all;
    for (const NodeId id : names.serverIds())
        offAt(id).forEach([&](Rule rule) { all.insert(rule); });
    return all;
}

} // namespace flotilla
