#pragma once

#include <QDeadlineTimer>
#include <QString>

namespace flotilla {

/// Moves the stored runs from the folder `from` to the folder `to`, normally newest first. If a
/// run's name is taken in `to`, a number is appended. Runs that are open in Flotilla are skipped.
///
/// A run is moved by renaming its folder, or by copying if renaming fails. No copy is started after
/// `deadline`; such runs are left for a later call.
///
/// At any time, each run is complete in at least one of the two folders, even if the power fails.
void moveRuns(const QString &from, const QString &to, QDeadlineTimer deadline);

/// Moves one run by copying it, which also works between volumes. The run appears in the folder
/// `to` only when the copy is complete. Returns false if the run was not moved.
bool moveRunByCopy(const QString &runFolder, const QString &to);

} // namespace flotilla
