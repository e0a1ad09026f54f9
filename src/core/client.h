#pragma once

#include "core/client_status.h"
#include "core/effects.h"
#include "core/options.h"
#include "core/raft.h"
#include "core/shared_queue.h"

#include <optional>
#include <string>
#include <variant>
#include <vector>

namespace flotilla {

struct Submit {
    std::string text;
    std::optional<NodeId> at; ///< the server to ask first, for this and what comes after it
};

/// Another program, for which this client stands in the run, has sent a command to a server. It follows
/// redirects and tries again by itself: the client only keeps what it asked and heard.
struct Asked {
    CommandPtr command;
    NodeId server;
};

using ClientInput = std::variant<TimerDue, Received, Submit, Asked>;

/// Someone outside the cluster (§8): sends one command at a time to the server it knows, follows
/// redirects, and tries the next server when no answer comes in time. Each command carries the
/// session, so that one that is sent twice is applied once.
class Client {
public:
    /// servers: in the order in which they are tried. firstOp: the number of its first command,
    /// from 1.
    Client(NodeId self, std::string name, std::vector<NodeId> servers, NodeId first,
           std::uint64_t firstOp, ClientOptions options = {});

    void step(ClientInput input, Instant now, Effects &effects);

    [[nodiscard]] Instant nextTimer() const { return m_timerDue; }
    [[nodiscard]] Instant timerSet() const { return m_timerSet; }
    [[nodiscard]] const ClientStatus &status() const { return m_status; }
    [[nodiscard]] const CommandPtr &openCommand() const { return m_open; }
    [[nodiscard]] std::uint64_t stateHash() const;
    /// Adds a server to those that it tries, unless it is among them.
    void addServer(NodeId server);
    /// Sets how long the client waits for an answer. The new value applies from the next request
    /// that it sends; a running timer is not changed.
    void setTimeout(Duration timeout) { m_options.timeout = timeout; }

private:
    struct Waiting {
        std::string text;
        std::optional<NodeId> at;
    };
    void take(const TimerDue &);
    void take(const Received &received);
    void take(const Submit &submit);
    void take(const Asked &asked);
    void open(CommandPtr command);
    void openNext();
    void ask();
    void follow(NodeId leader);
    void avoidIf(ClientOptions::Retry retry);
    void tryNextServer();

    NodeId m_self;
    std::string m_name;
    std::vector<NodeId> m_servers;
    std::uint64_t m_nextOp;
    ClientOptions m_options;
    NodeSet m_asked; ///< The servers asked in this round, which ends when it has all of them.
    /// The servers to which no redirect is followed in this round. With Retry::Twice, these were
    /// asked twice. With Retry::All, they did not answer, or a redirect has led to them.
    NodeSet m_avoided;
    ClientStatus m_status;
    CommandPtr m_open;
    SharedQueue<Waiting> m_waiting;
    bool m_isSpokenFor = false; ///< the open command is another program's
    bool m_pausing = false;     ///< a server knew no leader; the timer ends the pause
    Instant m_timerDue = Instant::never();
    Instant m_timerSet;
    Instant m_now;
    Effects *m_effects = nullptr;
};

} // namespace flotilla
