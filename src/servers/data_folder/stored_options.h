#pragma once

#include "core/result.h"
#include "model/action.h"
#include "servers/data_folder/run_directory.h"

#include <QStringList>

#include <optional>

namespace flotilla {

class Engine;
struct Script;

/// Writes all options of the servers of `run` to options.txt, as the set-up of a scenario. The
/// settings that all links share follow, unless they are the defaults. Returns the note of
/// replaceSettingsFile().
[[nodiscard]] Result<QString> storeOptions(const RunDirectory &folder, const Engine &run);

/// Returns the action that gives the network of a resumed run its stored settings. Returns
/// std::nullopt if these are the defaults, or if options.txt cannot be read.
[[nodiscard]] std::optional<act::Net> storedNetwork(const RunDirectory &folder);

/// Applies the servers' options that are stored in `folder` to the `setup` of a resumed run. All
/// Raft rules, the leader's no-op entry and the safety checks (`invariants`) are enabled again. The
/// options that the run's `scenario` names are applied last; `scenario` may be null.
///
/// Returns notes for the user: which options of servers and network differ from the given ones,
/// what was enabled again, and whether options.txt was unreadable.
[[nodiscard]] QStringList resumeOptions(const RunDirectory &folder, RunSetup &setup,
                                        const Script *scenario);

} // namespace flotilla
