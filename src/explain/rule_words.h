#pragma once

#include "core/rules.h"

#include <string>

namespace flotilla {

/// The texts that describe a Raft rule that can be turned off, in the user's language.
struct RuleWords {
    std::string name;
    /// The statement of the rule, and the guarantee that depends on it.
    std::string says;
    /// The place in the Raft paper, such as "§5.2" or "Figure 2".
    std::string section;
};

[[nodiscard]] RuleWords wordsOf(Rule rule);

} // namespace flotilla
