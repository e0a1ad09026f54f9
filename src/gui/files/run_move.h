#pragma once

#include <QDeadlineTimer>
#include <QString>

namespace flotilla {

/// Moves the stored runs from the folder `from` to the folder `to`, newest first. A run whose name
/// is taken gets a number appended. Runs that are open in Flotilla are skipped. After `deadline`,
/// runs that would have to be copied are skipped too; the next call moves them.
///
/// At any time, each run is complete in at least one of the two folders, even if the power fails.
void moveRuns(const QString &from, const QString &to, QDeadlineTimer deadline);

/// Moves one run by copying it, which also works between volumes. The run appears in the folder
/// `to` only when the copy is complete. Returns false if the run was not moved.
bool moveRunByCopy(const QString &runFolder, const QString &to);

} // namespace flotilla
