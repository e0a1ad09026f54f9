#pragma once

#include "model/view.h"
#include "model/working_leader.h"

#include <optional>
#include <string>

namespace flotilla {

/// A headline that explains why a client has no answer to its command yet. Both texts are in the
/// user's language.
struct ClientWait {
    std::string title;
    std::string detail;
};

/// Explains the wait of the first client that is in one of these states:
/// - a redirect to another server is on its way to the client;
/// - the client got no answer, and is resending its command;
/// - the client has to wait for its retry timer.
///
/// Returns nothing if there is no such client. A client is skipped if its timer is not running, or
/// if it simply awaits the answer of a reachable, active leader.
[[nodiscard]] std::optional<ClientWait> firstClientWaitOf(const ClusterView &view,
                                                          ServerOptions options);

} // namespace flotilla
