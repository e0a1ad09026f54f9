#pragma once

#include <QString>
#include <QStringList>

namespace flotilla {

/// True if `check` has to look for broken rules of Figure 2: in a recording, or all of a folder.
[[nodiscard]] bool holdsRecordings(const QString &name);

struct RecordingsCheck {
    QStringList names;       ///< of files and folders
    bool isTogether = false; ///< they are from the machines of one cluster
    bool isJson = false;
};

/// Prints the findings of each test, the worst first. Returns the exit code: 0: no rule is broken, 2: a
/// file cannot be read, 3: safety is endangered or progress is lost.
int checkRecordings(const RecordingsCheck &check);

} // namespace flotilla
