#pragma once

#include "core/rules.h"

#include <string>

namespace flotilla {

/// A rule that can be disabled, in the user's language.
struct RuleWords {
    std::string name;
    std::string says; ///< the rule, and the guarantee that depends on it
    std::string section;
};

[[nodiscard]] RuleWords wordsOf(Rule rule);

} // namespace flotilla
