#pragma once

#include "core/result.h"

#include <QString>

namespace flotilla {

struct ScriptPlayOutcome;

/// The content of a file that Save run writes.
struct SavedRunFile {
    QString scenarioText; ///< The run, as recordingOf() has written it.
    QString title;        ///< The text of the `title` line; "" for a file without that line.
    /// The outcome of the lines of the file that the run was opened from; null if there was none.
    const ScriptPlayOutcome *playedLines = nullptr;

    /// Writes the file, whole or not at all. With `backsUpEditedFile`, an existing file that has lines of
    /// the user's own is first copied to a new name beside it. Returns that name, or "" without a
    /// copy. An error is a whole message, and leaves the existing file as it is.
    [[nodiscard]] Result<QString> save(const QString &name, bool backsUpEditedFile) const;
};

} // namespace flotilla
