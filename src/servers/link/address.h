#pragma once

#include "core/result.h"

#include <QtGlobal>

class QString;

namespace flotilla {

/// Returns the port of an address such as "127.0.0.1:7001". Fails if the address has no valid port.
/// Also fails for any host except 127.0.0.1 and localhost, because the servers accept only local
/// connections.
[[nodiscard]] Result<quint16> portOnThisMachine(const QString &address);

} // namespace flotilla
