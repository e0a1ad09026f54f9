#pragma once

#include "core/entry.h"
#include "etcd/proxy/wire_message.h"

#include <string>
#include <string_view>

namespace flotilla {

/// Converts an etcd log entry to a Flotilla log entry. The command is a readable form of the
/// request, such as "put x 1", "delete x" or "lease grant". etcd's internal entries get commands
/// such as "member add" or "PUT /0/version". A no-op gets no command.
[[nodiscard]] Entry toLogEntry(const WireEntry &entry);
/// Returns a readable command for the encoded etcd request in an entry's `data`, shortened to at
/// most 4096 bytes. Returns "request" if the kind of request is unknown.
[[nodiscard]] std::string requestWords(std::string_view data);

} // namespace flotilla
