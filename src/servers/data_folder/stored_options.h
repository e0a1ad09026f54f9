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

/// Applies the options that are stored in `folder` to the `setup` of a resumed run. All Raft rules,
/// the leader's no-op entry and the safety checks (`invariants`) are enabled again. The settings in
/// `named`, which come from the run's scenario, are applied last.
///
/// Returns notes for the user: which options differ from the given `setup`, what was enabled again,
/// and whether options.txt was unreadable.
[[nodiscard]] QStringList resumeOptions(const RunDirectory &folder, RunSetup &setup,
                                        const std::vector<act::Set> &named);

} // namespace flotilla
