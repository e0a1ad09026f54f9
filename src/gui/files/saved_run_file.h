#pragma once

#include "core/result.h"

#include <QString>

namespace flotilla {

struct ScriptPlayOutcome;

/// The content of a file that the command Save run writes.
struct SavedRunFile {
    QString scenarioText; ///< The run as a scenario, with all its branches.
    QString title;        ///< The text of the `title` line; "" for a file without that line.
    /// The results of playing the run's scenario in advance, such as which lines have failed. Null
    /// unless the run was opened as a PrePlayedScenario.
    const ScriptPlayOutcome *playedLines = nullptr;

    /// Writes the file `name` atomically. If `backsUpEditedFile` is set and the existing file has a
    /// text of the user's or a branch that the new one lacks, first copies that file to a new name
    /// in the same folder. Returns the path of the copy, or "" if no copy was made. On failure, the
    /// existing file is unchanged, and the error is a complete message for the user.
    [[nodiscard]] Result<QString> save(const QString &name, bool backsUpEditedFile) const;
};

} // namespace flotilla
