#pragma once

#include <QDeadlineTimer>
#include <QString>

namespace flotilla {

/// Moves the runs in one folder to another, the newest first. Runs that a Flotilla has open stay, and so
/// do those whose turn has not come by the deadline: the next call moves them. A run whose name is taken
/// gets a number.
///
/// Each run is complete in one of the two places at any time, even if the power fails.
void moveRuns(const QString &from, const QString &to, QDeadlineTimer deadline);

/// Moves one run by copying it, which also works between volumes. It appears in the folder `to` when the
/// copy is complete. Returns false if it stays where it is.
bool moveRunByCopy(const QString &runFolder, const QString &to);

} // namespace flotilla
