#pragma once

#include <QStringList>

namespace flotilla {

/// Writes the file that lets a Raft in some language record itself. Returns the exit code.
int runRecorder(const QStringList &arguments);

} // namespace flotilla
