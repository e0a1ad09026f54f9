#pragma once

#include "core/result.h"
#include "model/action.h"
#include "servers/data_folder/run_directory.h"

#include <vector>

namespace flotilla {

class Engine;

/// Returns the `disk` actions that recreate the current disk options of `run` in a new run.
[[nodiscard]] std::vector<act::Disk> diskOptionActionsOf(const Engine &run);

/// Writes the disk options of `run` to disks.txt, as scenario lines. Deletes the file if the run as
/// a whole and each of its servers have the default disk options. Returns the note of
/// replaceSettingsFile().
[[nodiscard]] Result<QString> storeDisks(const RunDirectory &folder, const Engine &run);

/// Returns the `disk` actions in disks.txt, or an empty list if the file does not exist. Fails if
/// the file is damaged or cannot be read.
[[nodiscard]] Result<std::vector<act::Disk>> storedDisks(const RunDirectory &folder,
                                                         const Names &names);

} // namespace flotilla
