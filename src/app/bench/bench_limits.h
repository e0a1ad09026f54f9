#pragma once

#include "core/result.h"

#include <QString>

namespace flotilla {

/// The rate at which one thread passes bytes from a TCP socket of the loopback to another and back, in
/// hops a second.
Result<double> rawTcpHopsPerSecond(int hops);
/// The same between two threads on two cores, each of which sleeps until bytes come.
Result<double> coreHopsPerSecond(int hops);
/// What this machine does in a second of the least that an event is without any sockets: the earliest of
/// some is taken from a queue, hashed, and another one made in its place.
double bareEventsPerSecond(int events);

/// Synced writes a second of the disk that holds a folder.
Result<double> rawSyncsPerSecond(const QString &folder, int writes);

} // namespace flotilla
