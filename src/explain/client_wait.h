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

/// Explains the wait of the first client that has a redirect to another server on its way, is
/// resending its command after getting no answer, or has to wait for its retry timer. Waiting for
/// the answer of a reachable, active leader does not count, and a client whose timer is not running
/// is skipped. Returns nothing if there is no such client.
[[nodiscard]] std::optional<ClientWait> firstClientWaitOf(const ClusterView &view,
                                                          ServerOptions options);

} // namespace flotilla
