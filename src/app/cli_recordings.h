#pragma once

#include <QString>

namespace flotilla {

/// True if `check` has to look for broken rules of Figure 2: in a recording, or all of a folder.
[[nodiscard]] bool holdsRecordings(const QString &name);

/// Prints for each test which rules its recording shows to be broken, failing tests first. Returns the exit
/// code: 0: none, 2: there is nothing to check, 3: some are.
int checkRecordings(const QString &name);

} // namespace flotilla
