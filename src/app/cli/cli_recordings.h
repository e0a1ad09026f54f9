#pragma once

#include <QString>
#include <QStringList>

namespace flotilla {

/// Returns true if `name` is a folder, or a regular file that begins like a recording of a user's
/// own Raft. For these, `flotilla-cli check` looks for violations of the rules in Figure 2.
[[nodiscard]] bool holdsRecordings(const QString &name);

struct RecordingsCheck {
    QStringList names; ///< The files and folders to check.
    /// True if the files come from the machines of one cluster, and are checked as one recording.
    bool isTogether = false;
    bool isJson = false;
};

/// Prints the findings of each recorded test, failed tests first, and returns the exit code. The
/// code is 3 if a broken rule endangers safety or progress. Otherwise it is 2 if a file cannot be
/// read, or else 0. If a folder has no recordings, nothing is checked and the code is 2.
int checkRecordings(const RecordingsCheck &check);

} // namespace flotilla
