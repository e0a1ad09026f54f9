#pragma once

#include "core/rules.h"
#include "model/action.h"
#include "model/event.h"

#include <array>

namespace flotilla {

/// Tracks each server's options and disabled rules, from a trace's header and its `set` commands.
class TracedRules {
public:
    void begin(const TraceHeader &header);
    void take(const act::Set &set);

    [[nodiscard]] const RaftOptions &optionsAt(NodeId server) const
    {
        return m_optionsByServer[server.value];
    }
    /// Returns the rules that are disabled on `server`.
    [[nodiscard]] RuleSet offAt(NodeId server) const { return optionsAt(server).broken; }
    /// Returns the rules that are disabled on at least one of the servers in `names`.
    [[nodiscard]] RuleSet rulesDisabledAtAnyServer(const Names &names) const;
    /// True if any rule is disabled or was disabled earlier. The effects of a disabled rule can
    /// remain after it is enabled again.
    [[nodiscard]] bool wasAnyOff() const { return m_wasAnyRuleEverDisabled; }

private:
    /// The options by server id, including servers that may be created later.
    std::array<RaftOptions, kMaxServers> m_optionsByServer{};
    bool m_wasAnyRuleEverDisabled = false;
};

} // namespace flotilla
