#pragma once

#include "model/working_leader.h"

#include <vector>

namespace flotilla {

/// Whether a cluster can commit new entries, if no further fault or repair happens.
enum class Prospect {
    CanCommit, ///< A running server can stay or become leader, and a majority can follow it.
    Uncertain, ///< The result depends on timing, or a leader without a majority prevents elections.
    CannotCommit ///< No running server can get a majority.
};

/// The parts of a cluster's state that decide its Prospect.
struct CommitProspectInput {
    const std::vector<ServerView> &servers;
    const LinkTable &links;
    ServerOptions options;
    NodeSet firstVoters; ///< The voters of a server whose log has no configuration.
    /// The new voters of a requested membership change, while the leader waits for new servers to
    /// catch up. Empty if no change was requested, or if the request is not known.
    NodeSet requestedVoters = {};
};

/// Predicts whether the cluster can commit. Each server counts majorities by the newest
/// configuration in its own log, committed or not. A candidate gets no vote from a server whose log
/// is more up to date. Delays, partial loss and held messages are ignored, since they only postpone
/// the result.
[[nodiscard]] Prospect prospectOf(const CommitProspectInput &cluster);

} // namespace flotilla
