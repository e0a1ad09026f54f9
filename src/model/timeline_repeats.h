#pragma once

#include "model/log_history.h"
#include "model/timeline_state.h"

#include <cstdint>
#include <map>
#include <span>
#include <tuple>
#include <vector>

namespace flotilla::timeline {

/// Sets FlightState::repeated for the TimelineRecorder. A leader sends unconfirmed entries again
/// with each heartbeat. Such an entry is a repeat while an earlier copy, or the reply to that copy,
/// is under way, is being saved, or has reached the leader. To a server that is down or cut off,
/// every copy but the first is a repeat.
///
/// While no message is lost, a few indexes per link are enough to decide that. After a fault,
/// review() rebuilds those indexes from the messages in flight.
class RepeatFinder {
public:
    /// The recorder's current state, which the functions read.
    struct Scene {
        State &state;
        const LinkTable &links;
        const LogHistory &logs;
    };

    /// Starts with the messages in flight in `scene`. Assumes that each leader has sent all of its
    /// entries before.
    void begin(const Scene &scene);
    /// Returns the value of FlightState::repeated for a message that is being sent, and remembers
    /// what the message carries. `isLost` means that the network drops the message at once.
    [[nodiscard]] std::uint16_t noteSent(const Scene &scene, const FlightState &flight,
                                         bool isLost);
    /// Finds the repeats in flight whose earlier copy was lost, held, delayed or refused. Resets
    /// their FlightState::repeated, and appends their ids to `ended`. Sets that field in `added`,
    /// the messages that an action has just sent and that are not in the scene yet.
    void review(const Scene &scene, std::vector<std::uint32_t> &ended,
                std::span<FlightState> added = {});
    /// True if review() is needed after `flight` was sent or lost.
    [[nodiscard]] static bool needsReview(const Scene &scene, const FlightState &flight,
                                          bool isLost);

private:
    /// What one leader has sent to one follower in one term.
    struct Progress {
        /// The entries after `prevIndex`, up to `lastIndex`, have been sent without a fault.
        std::uint32_t prevIndex = 0;
        std::uint32_t lastIndex = 0;
        std::uint32_t confirmed = 0; ///< The highest matchIndex in a reply without a fault.
        std::uint32_t offered = 0;   ///< The highest index that was sent, even in vain.
    };

    [[nodiscard]] Progress &progressOf(NodeId leader, NodeId follower, Term term);
    /// Returns the number of leading entries of `request` that repeat earlier copies.
    [[nodiscard]] std::uint32_t noteRequest(const Scene &scene, const FlightState &request,
                                            bool isLost);
    /// True if an earlier reply under way confirms the same entries as `reply`.
    [[nodiscard]] bool noteReply(const Scene &scene, const FlightState &reply, bool isLost);

    std::map<std::tuple<NodeId, NodeId, Term>, Progress> m_progress;
};

} // namespace flotilla::timeline
