#pragma once

#include "core/result.h"
#include "model/action.h"
#include "servers/data_folder/run_directory.h"

#include <vector>

namespace flotilla {

class Engine;

/// Returns the actions that give the disks of a new run the options that they have in this one.
[[nodiscard]] std::vector<act::Disk> diskOptionActionsOf(const Engine &run);

/// Replaces disks.txt, which has these actions as scenario lines. Without any, it is deleted.
[[nodiscard]] Result<Done> storeDisks(const RunDirectory &folder, const Engine &run);

/// Returns the actions in disks.txt; an empty list if there is no such file.
[[nodiscard]] Result<std::vector<act::Disk>> storedDisks(const RunDirectory &folder,
                                                         const Names &names);

} // namespace flotilla
