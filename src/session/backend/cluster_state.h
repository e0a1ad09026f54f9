#pragma once

#include "core/rules.h"
#include "model/event.h"
#include "model/view.h"

#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <vector>

namespace flotilla {

class Engine;
class Timeline;
class TraceFold;
struct Moment;

/// The state of a cluster, in the form on which conditions are evaluated. It only refers to the
/// data of its source, so it is cheap to create, and valid only until the next event or action.
struct ClusterState {
    Instant now;
    const Names &names;
    const std::vector<ServerView> &servers;
    const std::vector<ClientView> &clients;
    std::span<const Violation> violations = {};
    std::uint64_t sentCount = 0;
    std::size_t inFlightCount = 0;
    std::function<std::vector<MessageView>()> inFlight = [] { return std::vector<MessageView>(); };
    /// Returns the command in the ledger row at an index, or nothing if there is no such row. If
    /// this std::function is empty, conditions read the committed log entries instead.
    std::function<std::optional<std::string>(Index)> ledgerText = {};
    /// Returns true if one of Raft's rules is known to be switched off on a server.
    std::function<bool(NodeId, Rule)> breaks = [](NodeId, Rule) { return false; };
    /// Returns the last saved log index of a server that has no DiskView. If this function is
    /// empty, all entries count as saved.
    std::function<Index(NodeId)> lastSaved = {};
    NodeSet firstVoters = {};         ///< The initial voters of the run; empty if they are unknown.
    const LinkTable *links = nullptr; ///< The state of the links; null if it is unknown.
    /// Returns the last answer that the given client has received, or null if it has received none.
    /// The function object is empty if the answers are unknown.
    std::function<const what::Return *(NodeId)> lastAnswer = {};
};

[[nodiscard]] ClusterState stateOf(const Engine &engine);
/// Returns the state after the events of a trace so far. The result lacks the violations, and the
/// Raft rules that are switched off.
[[nodiscard]] ClusterState stateOf(const TraceFold &trace, Instant now);
/// Returns the state after `moment` of `timeline`; `view` is the view of that moment. The result
/// lacks the number of messages sent, and the Raft rules that are switched off. If there have been
/// violations, a single blank Violation stands for them.
[[nodiscard]] ClusterState stateOf(const Timeline &timeline, const Moment &moment,
                                   const ClusterView &view);

} // namespace flotilla
