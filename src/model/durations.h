#pragma once

#include "model/timeline.h"

#include <cstdint>
#include <optional>
#include <string>

namespace flotilla {

/// Formats `duration` in the user's language, such as "4.2 ms", "187 ms" or "1.25 s". The number is
/// rounded unless `isExact` is true.
[[nodiscard]] std::string durationWords(Duration duration, bool isExact = false);

/// True if the lengths of periods without a working leader are reported for servers with these
/// `traits`. False for a recorded program, because its recording does not show cut links. There, an
/// isolated leader would seem to work until the next leader gets votes.
[[nodiscard]] bool showsOutages(const ServerTraits &traits);

/// A time range in which the cluster waits for a leader, or a client waits for an answer.
struct Wait {
    NodeId client;           ///< The waiting client; NodeId{} if the cluster waits for a leader.
    std::uint64_t cause = 0; ///< The number of the timeline's moment that begins the wait.
    Instant from;
    std::optional<std::uint64_t> end; ///< The moment that ends the wait; empty while it lasts.
    Duration length; ///< The total length, or the length so far if the wait has not ended.

    bool operator==(const Wait &) const = default;
};

/// Returns the period without a working leader (model/working_leader.h) that contains `moment`. If
/// a leader works at `moment`, returns the period that ended when this leader took over. A period
/// continues if the former leader comes back and is lost again in the same instant. Returns nothing
/// if there is no such period, if the timeline lacks its start, or if showsOutages() is false.
[[nodiscard]] std::optional<Wait> waitForLeader(const Timeline &timeline, std::uint64_t moment);
/// Returns a former leader whose loss left the cluster without a leader during some or all of
/// `wait`. Only a leader that had not crashed counts, such as a paused or cut-off one. With other
/// settings, it might have stayed in office. Returns nothing if the timeline shows no such leader.
[[nodiscard]] std::optional<NodeId> uncrashedLostLeaderOf(const Timeline &timeline,
                                                          const Wait &wait);
/// The state of a client's wait for the answer to one command.
enum class CommandState { Open, Answered, GivenUp };
/// Returns the state of the command that was open in `sent`, by the client's later status `now`.
[[nodiscard]] CommandState stateOfCommand(const ClientStatus &sent, const ClientStatus &now);
/// Returns the wait for the answer to the last command that `client` had sent by `moment`. Returns
/// nothing if the client had sent no command, if it gave up on the command, or if the timeline does
/// not show when the command was sent.
[[nodiscard]] std::optional<Wait> waitForAnswer(const Timeline &timeline, std::uint64_t moment,
                                                NodeId client);
/// True if `timeline` contains `wait`, which may have been found in another branch. If `wait` has
/// not ended, the wait in `timeline` only needs the same start and at least the same length.
[[nodiscard]] bool containsWait(const Timeline &timeline, const Wait &wait);

} // namespace flotilla
