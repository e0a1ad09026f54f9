#pragma once

#include "model/view.h"

#include <algorithm>
#include <cstdint>
#include <functional>
#include <memory>
#include <vector>

namespace flotilla::timeline {

/// The type of the message that a FlightState stores in packed form.
enum class MessageKind : std::uint8_t {
    RequestVote,
    RequestVoteReply,
    AppendEntries,
    AppendEntriesReply,
    ClientRequest,
    ClientReply,
    Odd, ///< A message that does not fit the packed form, and is stored whole elsewhere.
    None
};

/// A message in flight, in the timeline's packed form. The meaning of `bits`, `wide` and `a` to `d`
/// depends on `kind`; see TimelineRecorder::describeBody().
struct FlightState {
    std::uint32_t id = 0; ///< The message's id; 0 after the message was removed.
    NodeId from;
    NodeId to;
    MessageKind kind = MessageKind::None;
    bool doomed = false;
    /// Small fields of a reply, such as voteGranted, success or the outcome.
    std::uint8_t bits = 0;
    std::uint16_t repeated = 0; ///< See MessageView::repeated.
    Term term;
    Instant sent;
    /// The known or estimated arrival time; Instant::never() for a held message whose delivery time
    /// is unknown.
    Instant arrives = Instant::never();
    /// A 64-bit field: the round of an AppendEntries, the conflicting term of its reply, or the
    /// number of the command that a ClientReply answers.
    std::uint64_t wide = 0;
    std::uint64_t lease = 0; ///< The `lease` field of an AppendEntries.
    std::uint32_t a = 0;
    std::uint32_t b = 0;
    std::uint32_t c = 0;
    std::uint32_t d = 0;
    /// The total time by which the arrival has been postponed. Holding and releasing the message
    /// adds nothing.
    Duration delay;
    /// The part of the flight time that counts as travelled after the message was postponed or
    /// released; see arriveAt().
    Duration flown;

    /// Changes the arrival time to `due`; Instant::never() holds the message. If the arrival moves
    /// to a later finite time, records how far the message has travelled by `now`, so that its
    /// drawing does not jump back. A held message that is released counts as having travelled the
    /// whole way.
    void arriveAt(Instant due, Instant now)
    {
        if (!due.isNever() && arrives.isNever()) {
            flown = due - sent;
        } else if (!due.isNever() && due > arrives) {
            flown = std::max(flown, now - (sent + delay));
            delay = delay + (due - arrives);
        }
        arrives = due;
    }
};

/// A block of the older messages in flight, when there are many. A block is immutable, so several
/// chunks of the timeline can share it.
struct FlightBlock {
    /// The block's messages of one category (such as heartbeats or refusals) on one link.
    struct Group {
        std::size_t firstPosition = 0; ///< The position of the oldest message in `flights`.
        std::size_t count = 0;
    };

    explicit FlightBlock(std::vector<FlightState> sortedById);

    std::vector<FlightState> flights;
    std::vector<Group> groups;
    Instant lastArrival; ///< The latest arrival time in the block, not counting held messages.
};
using FlightBlocks = std::vector<std::shared_ptr<const FlightBlock>>;

/// The messages in flight, ordered by id. If there are many, the oldest are kept in shared
/// FlightBlock objects. The messages outside these blocks are called loose.
class Flights {
public:
    using Visit = std::function<void(const FlightState &)>;

    explicit Flights(const FlightBlocks &blocks);
    Flights() = default;

    /// Adds `flight`, whose id must be higher than every id added before.
    void add(const FlightState &flight);
    /// Returns the message with this `id` for modification, or nullptr if it is not in flight.
    [[nodiscard]] FlightState *find(std::uint32_t id);
    static void remove(FlightState &flight) { flight.id = 0; }
    /// Erases removed messages, rebuilds modified blocks, and packs surplus loose messages into new
    /// blocks. Returns the size of the newly built blocks in bytes.
    std::size_t settle();
    /// Returns the shared blocks. They lack the changes that were made since the last settle().
    [[nodiscard]] FlightBlocks blocks() const;

    /// Calls `visit` for each message, in the order of ids. The visitor may change or remove the
    /// visited message through find().
    void forEach(const Visit &visit) const;
    void forEachLoose(const Visit &visit) const;
    /// Calls `visit` for each message that a ClusterView lists individually. Returns how many other
    /// messages each link has; see BuriedMessages.
    [[nodiscard]] BuriedMessages::Counts forEachListed(Instant now, const Visit &visit) const;

private:
    struct BlockSlot {
        std::shared_ptr<const FlightBlock> block;
        /// A writable copy of the block's messages. find() makes the copy when it returns one of
        /// them, and settle() empties it again.
        std::vector<FlightState> modifiedCopy = {};

        [[nodiscard]] const std::vector<FlightState> &flights() const
        {
            return modifiedCopy.empty() ? block->flights : modifiedCopy;
        }
    };

    void moveRecentToOld();
    [[nodiscard]] FlightState *findInBlocks(std::uint32_t id);

    std::vector<BlockSlot> m_blockSlots;
    std::vector<FlightState> m_oldLooseFlights;
    /// The id of each item in m_oldLooseFlights. It stays here when remove() sets the item's own id
    /// to 0.
    std::vector<std::uint32_t> m_oldLooseFlightIds;
    /// The newest messages. Their ids are consecutive, starting at m_firstRecentId.
    std::vector<FlightState> m_recentFlights;
    std::uint32_t m_firstRecentId = 1;
};

} // namespace flotilla::timeline
