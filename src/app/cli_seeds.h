#pragma once

#include "app/cli_options.h"

namespace flotilla {

/// Implements `flotilla-cli run --seeds`, which plays each scenario once for each seed, unless it
/// is interrupted. Returns the exit code.
int runSeeds(const SeedsOptions &options);

} // namespace flotilla
