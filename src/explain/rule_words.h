#pragma once

#include "core/rules.h"

#include <string>

namespace flotilla {

/// The texts that describe a Raft rule that can be turned off. `name` and `says` are in the user's
/// language.
struct RuleWords {
    std::string name;
    /// What the rule demands. For many rules, a second sentence says what this guarantees.
    std::string says;
    /// The place in the Raft paper, such as "§5.2" or "Figure 2".
    std::string section;
};

[[nodiscard]] RuleWords wordsOf(Rule rule);

} // namespace flotilla
