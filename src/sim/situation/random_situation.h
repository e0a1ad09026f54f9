#pragma once

#include "model/situation.h"

#include <cstddef>
#include <cstdint>

namespace flotilla::situation {

/// Returns a random situation for benchmarks and tests, with at most `terms` terms and `entries`
/// entries per log. An even `seed` simulates leaders that reach few followers. An odd `seed` gives
/// arbitrary logs that satisfy Log Matching, which are often impossible.
[[nodiscard]] Situation randomSituation(std::uint64_t seed, std::size_t servers,
                                        std::uint32_t terms, std::uint32_t entries);

} // namespace flotilla::situation
