#pragma once

#include <QList>

namespace flotilla {

/// Returns the process among `pids` that has opened the TCP connection from `fromPort` to `toPort`
/// on 127.0.0.1, or 0 if no such process is found.
[[nodiscard]] qint64 socketOwnerPid(quint16 fromPort, quint16 toPort, const QList<qint64> &pids);

} // namespace flotilla
