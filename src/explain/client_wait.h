#pragma once

#include "model/view.h"
#include "model/working_leader.h"

#include <optional>
#include <string>

namespace flotilla {

/// Why a client's command has not reached a leader yet, in the user's language.
struct ClientWait {
    std::string title;
    std::string detail;
};

/// Returns the wait of the first client that has one: for its timer, or for a second or third server.
[[nodiscard]] std::optional<ClientWait> firstClientWaitOf(const ClusterView &view,
                                                          ServerOptions options);

} // namespace flotilla
