#pragma once

// Opens a run with all its branches as the window does, so that both make the same slides. Each
// function reports on standard error what it leaves out, and then returns false.

#include "formats/scenario/script.h"
#include "servers/data_folder/run_directory.h"

#include <memory>
#include <optional>

namespace flotilla {

struct Deck;

/// Replaces the branches of `deck` by the told branches of the saved run `script`.
[[nodiscard]] Result<bool> takeBranchesOfFile(const std::shared_ptr<const Script> &script,
                                              Deck &deck);
/// Replaces the branches of `deck` by the told branches of the run in `folder`, and takes its file
/// name and the places of its servers. Writes nothing there. `seed` replaces that of the run.
[[nodiscard]] Result<bool> takeBranchesOfFolder(const RunDirectory &folder,
                                                std::optional<std::uint64_t> seed, Deck &deck);

} // namespace flotilla
