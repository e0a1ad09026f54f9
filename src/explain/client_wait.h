#pragma once

#include "model/view.h"
#include "model/working_leader.h"

#include <optional>
#include <string>

namespace flotilla {

/// A headline that explains why a client's command has not reached a leader yet. Both texts are in
/// the user's language.
struct ClientWait {
    std::string title;
    std::string detail;
};

/// Explains the wait of the first client that is waiting for its retry timer, being redirected, or
/// resending its command. Returns nothing if there is no such client.
[[nodiscard]] std::optional<ClientWait> firstClientWaitOf(const ClusterView &view,
                                                          ServerOptions options);

} // namespace flotilla
