#pragma once

#include <QList>

namespace flotilla {

/// Returns which of these processes has opened the TCP connection between two ports of 127.0.0.1; 0 if none has.
[[nodiscard]] qint64 socketOwnerPid(quint16 fromPort, quint16 toPort, const QList<qint64> &pids);

} // namespace flotilla
