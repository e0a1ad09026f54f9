#pragma once

#include "core/entry.h"
#include "etcd/wire_message.h"

#include <string>
#include <string_view>

namespace flotilla {

/// Returns an entry as Flotilla's logs have it. Its command is the request in words: "put x 1", "delete x",
/// "lease grant" …; of etcd's own ones "member add", "PUT /0/version".
[[nodiscard]] Entry toLogEntry(const WireEntry &entry);
/// Returns the command of an entry with that data.
[[nodiscard]] std::string requestWords(std::string_view data);

} // namespace flotilla
