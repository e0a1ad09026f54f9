#pragma once

#include "core/rules.h"
#include "model/action.h"
#include "model/event.h"

#include <array>

namespace flotilla {

/// The options and disabled rules of each server, as a trace's header and its `set` commands say.
class TracedRules {
public:
    void begin(const TraceHeader &header);
    void take(const act::Set &set);

    [[nodiscard]] const RaftOptions &optionsAt(NodeId server) const
    {
        return m_optionsByServer[server.value];
    }
    [[nodiscard]] RuleSet offAt(NodeId server) const { return optionsAt(server).broken; }
    /// Returns the rules that are off at one of these servers or more.
    [[nodiscard]] RuleSet rulesDisabledAtAnyServer(const Names &names) const;
    /// True if a rule is off, or was. Its effects can outlast that.
    [[nodiscard]] bool wasAnyOff() const { return m_wasAnyRuleEverDisabled; }

private:
    std::array<RaftOptions, kMaxServers>
        m_optionsByServer{}; ///< also of servers that may be created later
    bool m_wasAnyRuleEverDisabled = false;
};

} // namespace flotilla
