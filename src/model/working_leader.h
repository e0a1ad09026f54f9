#pragma once

#include "core/options.h"
#include "model/view.h"

#include <span>
#include <vector>

namespace flotilla {

/// The options of all servers at one time, indexed by server id, as Timeline::options() returns
/// them.
using ServerOptions = std::span<const RaftOptions>;

/// Returns the options of `server`, or the default options if `options` has no item for that
/// server.
[[nodiscard]] const RaftOptions &optionsIn(ServerOptions options, NodeId server);

/// True if `server` is up and not paused.
[[nodiscard]] bool isRunning(const ServerView &server);
/// True if `length` is more than a third of the minimum election timeout in `options`.
[[nodiscard]] bool isStall(Duration length, const RaftOptions &options);
/// True if `server` is running and not stalled. A server is stalled while it is blocked by a save
/// whose length isStall().
[[nodiscard]] bool canAct(const ServerView &server, ServerOptions options);
/// Returns the servers that are up and not paused.
[[nodiscard]] NodeSet runningAmong(const std::vector<ServerView> &servers);
/// True if the link's loss rate is 100 %. The simulator does not apply the rate to messages that
/// are delivered manually.
[[nodiscard]] bool losesAll(const LinkTable &links, NodeId from, NodeId to);
/// True if the link from `from` to `to` is not cut and its loss rate is below 100 %. The rate is
/// ignored if messages are delivered manually.
[[nodiscard]] bool carriesMessages(const LinkTable &links, NodeId from, NodeId to);
/// Returns `server` and the running servers that its messages reach, even if their replies cannot
/// get back.
[[nodiscard]] NodeSet receiversOf(NodeId server, const std::vector<ServerView> &servers,
                                  const LinkTable &links);
/// Returns `leader` and the running servers that its messages reach and that do not have a higher
/// term.
[[nodiscard]] NodeSet acceptingReceiversOf(const ServerView &leader,
                                           const std::vector<ServerView> &servers,
                                           const LinkTable &links);
/// Returns `server` and the running servers with which it can exchange messages in both directions.
[[nodiscard]] NodeSet reachableServersOf(NodeId server, const std::vector<ServerView> &servers,
                                         const LinkTable &links);
/// Returns `leader` and the running servers that can exchange messages with it in both directions
/// and do not have a higher term.
[[nodiscard]] NodeSet reachableSupportersOf(const ServerView &leader,
                                            const std::vector<ServerView> &servers,
                                            const LinkTable &links);
/// Returns the configuration that `server` uses. If that is not known, returns a configuration with
/// all voters among `servers`.
[[nodiscard]] Configuration configurationOf(const ServerView &server,
                                            const std::vector<ServerView> &servers);

/// Returns a running leader that can exchange messages with a majority of its voters. Only running
/// voters whose term is not higher than the leader's count. If several leaders qualify, the highest
/// term wins; if none does, returns nullptr. `options` supplies each server's disabled Raft rules,
/// which can change what counts as a majority; it may be empty.
[[nodiscard]] const ServerView *connectedLeaderAmong(const std::vector<ServerView> &servers,
                                                     const LinkTable &links,
                                                     ServerOptions options = {});
/// Returns the working leader, or nullptr. The conditions are those of connectedLeaderAmong(), but
/// the leader and the servers of its majority must also not be stalled (see canAct()).
[[nodiscard]] const ServerView *workingLeaderAmong(const std::vector<ServerView> &servers,
                                                   const LinkTable &links, ServerOptions options);

} // namespace flotilla
