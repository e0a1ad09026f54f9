#pragma once

#include <QStringList>

namespace flotilla {

/// Runs a command many times and keeps the recordings of runs that fail. Returns the exit code.
int runRepeat(const QStringList &arguments);

} // namespace flotilla
