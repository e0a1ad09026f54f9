#pragma once

#include <array>
#include <string_view>

namespace flotilla {

/// The names, in violations, of all that is watched.
inline constexpr std::array<std::string_view, 14> kSafetyProperties{"Election Safety",
                                                                    "Leader Append-Only",
                                                                    "Log Matching",
                                                                    "Leader Completeness",
                                                                    "State Machine Safety",
                                                                    "One Vote",
                                                                    "Saved Before Sent",
                                                                    "Commit on Majority",
                                                                    "Commit of Own Term",
                                                                    "Monotonic Term",
                                                                    "Monotonic Commit",
                                                                    "Applied Once",
                                                                    "Ledger",
                                                                    "Linearizability"};

} // namespace flotilla
