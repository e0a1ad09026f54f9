#pragma once

#include <QDeadlineTimer>
#include <QString>

namespace flotilla {

/// Moves the stored runs from the folder `from` to the folder `to`, normally newest first. If a
/// run's name is taken in `to`, a number is appended. Runs that are open in Flotilla or cannot be
/// moved are skipped. Does nothing while another process is moving runs to `to`.
///
/// A run is moved by renaming its folder, or by copying if renaming fails. No copy is started after
/// `deadline`; such runs are left for a later call.
///
/// An original is deleted only after its copy is complete, so that an interruption loses no run.
void moveRuns(const QString &from, const QString &to, QDeadlineTimer deadline);

/// Moves one run by copying it, which also works between volumes. The run appears in the folder
/// `to` only when the copy is complete. Returns false if the run was not moved.
bool moveRunByCopy(const QString &runFolder, const QString &to);

} // namespace flotilla
