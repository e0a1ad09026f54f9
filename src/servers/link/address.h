#pragma once

#include "core/result.h"

#include <QtGlobal>

class QString;

namespace flotilla {

/// Returns the port of an address such as "127.0.0.1:7001", or an error for an invalid address. The
/// host must be 127.0.0.1 or localhost, because the servers accept only local connections.
[[nodiscard]] Result<quint16> portOnThisMachine(const QString &address);

} // namespace flotilla
