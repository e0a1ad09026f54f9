#pragma once

#include "core/options.h"
#include "model/view.h"

#include <span>
#include <vector>

namespace flotilla {

/// The options of all servers at one time, by server, as Timeline::options() returns them.
using ServerOptions = std::span<const RaftOptions>;

/// Returns the default options if those of the server are not known.
[[nodiscard]] const RaftOptions &optionsIn(ServerOptions options, NodeId server);

/// True if a server is up and not paused, so it will handle its messages without any action.
[[nodiscard]] bool isRunning(const ServerView &server);
/// True if it runs, and is not stalled: blocked by a save that takes more than a third of its
/// shortest election timeout.
[[nodiscard]] bool canAct(const ServerView &server, ServerOptions options);
/// Returns the servers that run.
[[nodiscard]] NodeSet runningAmong(const std::vector<ServerView> &servers);
/// True if a link loses every message that is delivered automatically.
[[nodiscard]] bool losesAll(const LinkTable &links, NodeId from, NodeId to);
/// True unless a link is cut, or loses every message.
[[nodiscard]] bool carriesMessages(const LinkTable &links, NodeId from, NodeId to);
/// Returns a server itself, and the running servers that get its messages, even if they cannot answer.
[[nodiscard]] NodeSet receiversOf(NodeId server, const std::vector<ServerView> &servers,
                                  const LinkTable &links);
/// Returns those of a leader's receivers that have no higher term.
[[nodiscard]] NodeSet acceptingReceiversOf(const ServerView &leader,
                                           const std::vector<ServerView> &servers,
                                           const LinkTable &links);
/// Returns a server itself, and the running servers with which it can exchange messages.
[[nodiscard]] NodeSet reachableServersOf(NodeId server, const std::vector<ServerView> &servers,
                                         const LinkTable &links);
/// Returns those of a leader's contacts that have no higher term.
[[nodiscard]] NodeSet reachableSupportersOf(const ServerView &leader,
                                            const std::vector<ServerView> &servers,
                                            const LinkTable &links);
/// Returns the configuration that a server acts on; all voters if that is not known.
[[nodiscard]] Configuration configurationOf(const ServerView &server,
                                            const std::vector<ServerView> &servers);

/// Returns the leader that runs, and can exchange messages with a majority of running voters that
/// have no higher term. Returns nullptr if there is none. options: by server, for the rules by
/// which it counts; may be empty.
[[nodiscard]] const ServerView *connectedLeaderAmong(const std::vector<ServerView> &servers,
                                                     const LinkTable &links,
                                                     ServerOptions options = {});
/// As connectedLeaderAmong(), but the leader and that majority also have to be able to act.
[[nodiscard]] const ServerView *workingLeaderAmong(const std::vector<ServerView> &servers,
                                                   const LinkTable &links, ServerOptions options);

} // namespace flotilla
