#pragma once

#include "core/types.h"

#include <cstdint>
#include <optional>
#include <string>

namespace flotilla {

class Engine;

/// An extra client that keeps a simulated cluster busy, and measures how well it is served. It
/// writes and reads one key in turn, and has at most one command open.
class SteadyClient {
public:
    /// The shortest time between the starts of two commands.
    static constexpr Duration kInterval = Duration::millis(20);
    /// A time after which to try the next server. It is shorter than the usual election timeouts,
    /// because a longer one can hide their differences.
    static constexpr Duration kShortTimeout = Duration::millis(100);

    /// Adds the client to `engine`, which must have room for it. `name` is also its key, so no
    /// endpoint and no command of the run may use it.
    ///
    /// Without `sharedTimeout`, the client keeps kShortTimeout. Otherwise it starts with that
    /// timeout, and follows each change of RaftOptions::clientTimeout.
    SteadyClient(Engine &engine, std::string name, std::optional<Duration> sharedTimeout);

    /// Returns the time at which to call send(), or Instant::never() while a command is open.
    [[nodiscard]] Instant nextSendTime() const;
    /// Sends the next command. Returns false if the engine refuses it.
    [[nodiscard]] bool send();
    /// Notes an answer. Call this after each turn of the engine.
    void observe();

    [[nodiscard]] std::int64_t answeredCount() const { return m_answeredCount; }
    /// Returns the longest time from the first sending of a command to its answer.
    [[nodiscard]] Duration longestAnsweredWait() const { return m_longestAnsweredWait; }
    /// Returns how long the open command has waited so far, or 0 if no command is open.
    [[nodiscard]] Duration openWait() const;

private:
    Engine &m_engine;
    NodeId m_id;
    std::string m_key;
    Instant m_earliestSend;
    std::optional<Instant> m_openSince; ///< When the open command was sent; empty without one.
    std::int64_t m_answeredCount = 0;
    Duration m_longestAnsweredWait;
};

} // namespace flotilla
