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

/// Searches, prints the result and writes the scenario. Returns the exit code.
int runShortest(const WantedShortest &wanted);
/// Prints that the scenario of a found run cannot be written, and returns the exit code.
int cannotWriteRun(const QString &name, const QString &why);

} // namespace flotilla
