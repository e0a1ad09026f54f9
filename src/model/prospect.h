#pragma once

#include "model/working_leader.h"

#include <vector>

namespace flotilla {

/// Whether a cluster can commit new entries, if no further fault or repair happens.
enum class Prospect {
    CanCommit, ///< A running server can stay or become leader, and a majority can follow it.
    /// Neither outcome is certain. For example, the result depends on timing, or a leader without a
    /// majority keeps its followers from starting elections.
    Uncertain,
    CannotCommit ///< No running server can get a majority.
};

/// The parts of a cluster's state that decide its Prospect.
struct CommitProspectInput {
    const std::vector<ServerView> &servers;
    const LinkTable &links;
    ServerOptions options;
    NodeSet firstVoters; ///< The voters of a server whose log has no configuration.
    /// The voters that a requested membership change asks for. The set is needed while the leader
    /// waits for new servers to catch up, because no log contains the change yet. Empty if no such
    /// request is known to be pending.
    NodeSet requestedVoters = {};
};

/// Predicts whether the cluster can commit. Each server counts majorities by its own configuration,
/// which need not be committed. A candidate gets no vote from a server whose log is more up to
/// date, unless Rule::UpToDate is off there. Delays, partial loss and held messages are ignored,
/// since they usually just postpone the result.
[[nodiscard]] Prospect prospectOf(const CommitProspectInput &cluster);

} // namespace flotilla
