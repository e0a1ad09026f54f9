#pragma once

#include "app/cli/cli_options.h"

namespace flotilla {

/// Implements `flotilla-cli run --seeds`, which repeats scenarios with different seeds. Returns the
/// exit code.
int runSeeds(const SeedsOptions &options);

} // namespace flotilla
