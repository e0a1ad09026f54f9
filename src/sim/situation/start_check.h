#pragma once

#include "model/setup.h"

#include <optional>
#include <string>

namespace flotilla::situation {

/// Returns why no run of Raft can reach the initial state in `setup`. Returns nothing if the state
/// is reachable, or if the search is undecided. The entries' commands are ignored. Some set-ups are
/// not checked, such as those with disabled rules, snapshots, lost files or membership changes.
[[nodiscard]] std::optional<std::string> whyUnreachable(const RunSetup &setup);

/// Returns the warning for an unreachable set-up. `why` is the result of whyUnreachable().
[[nodiscard]] std::string unreachableWarning(const std::string &why);
/// Returns the note that a violation says nothing about Raft, because the run began in an
/// unreachable state.
[[nodiscard]] std::string unreachableBlame();

} // namespace flotilla::situation
