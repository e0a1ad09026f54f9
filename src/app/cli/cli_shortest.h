#pragma once

#include "sim/exhaustive/breaking.h"

#include <QString>

namespace flotilla {

/// The options of `flotilla-cli explore --shortest`.
struct WantedShortest {
    search::ViolationSearchQuery breaking;
    std::size_t megabytes = 1024;
    QString out;
    bool quiet = false;
    bool json = false;
};

/// Searches for a shortest run that violates a safety property, and prints the result. A run that
/// it finds is saved as a scenario. Returns the exit code.
int runShortest(const WantedShortest &wanted);

} // namespace flotilla
