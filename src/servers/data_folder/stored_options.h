#pragma once

#include "core/result.h"
#include "model/action.h"
#include "servers/data_folder/run_directory.h"

#include <QStringList>

#include <vector>

namespace flotilla {

class Engine;

/// Writes all options of the servers of `run` to options.txt, as the set-up of a scenario.
[[nodiscard]] Result<Done> storeOptions(const RunDirectory &folder, const Engine &run);

/// Gives the `setup` of a resumed run the options that are stored in `folder`. The rules, the no-op
/// and `invariants` are on again, and the options that the run's scenario names (`named`) override
/// everything else. Returns sentences for the user about what differs from the given `setup`.
[[nodiscard]] QStringList resumeOptions(const RunDirectory &folder, RunSetup &setup,
                                        const std::vector<act::Set> &named);

} // namespace flotilla
