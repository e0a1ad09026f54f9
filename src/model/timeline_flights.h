#pragma once

#include "model/view.h"

#include <algorithm>
#include <cstdint>
#include <functional>
#include <memory>
#include <vector>

namespace flotilla::timeline {

/// What a message says, without its entries and texts.
enum class MessageKind : std::uint8_t {
    RequestVote,
    RequestVoteReply,
    AppendEntries,
    AppendEntriesReply,
    ClientRequest,
    ClientReply,
    Odd, ///< one that no server would send, or not now: kept as it is
    None
};

/// A message in flight.
struct FlightState {
    std::uint32_t id = 0; ///< 0: it is gone
    NodeId from;
    NodeId to;
    MessageKind kind = MessageKind::None;
    bool doomed = false;
    std::uint8_t bits = 0; ///< granted, success, conflict, outcome …
    Term term;
    Instant sent;
    Instant arrives = Instant::never(); ///< never: it waits until told to be delivered
    std::uint64_t wide = 0;             ///< a term, or a client's number
    std::uint64_t lease = 0;            ///< of an AppendEntries
    std::uint32_t a = 0;
    std::uint32_t b = 0;
    std::uint32_t c = 0;
    std::uint32_t d = 0;
    Duration delay; ///< as in MessageView
    Duration flown;

    /// Changes its arrival, and keeps how far it has come. A held message is at its receiver.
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

/// Messages that have been in flight for long. It never changes, so chunks share it.
struct FlightBlock {
    /// The messages of one sort on one link.
    struct Group {
        std::size_t firstPosition = 0; ///< the place of the oldest one
        std::size_t count = 0;
    };

    explicit FlightBlock(std::vector<FlightState> sortedById);

    std::vector<FlightState> flights;
    std::vector<Group> groups;
    Instant lastArrival; ///< of those that have one
};
using FlightBlocks = std::vector<std::shared_ptr<const FlightBlock>>;

/// The messages in flight, by id. The oldest of a long queue are in blocks; the others are loose.
class Flights {
public:
    using Visit = std::function<void(const FlightState &)>;

    explicit Flights(const FlightBlocks &blocks);
    Flights() = default;

    /// Its id is higher than all before.
    void add(const FlightState &flight);
    /// Returns nullptr if the id is unknown.
    [[nodiscard]] FlightState *find(std::uint32_t id);
    static void remove(FlightState &flight) { flight.id = 0; }
    /// Forgets those that are gone, and renews the blocks. Returns the bytes of the new blocks.
    std::size_t settle();
    /// Returns the blocks as of the last settle().
    [[nodiscard]] FlightBlocks blocks() const;

    /// The visitor may change or remove its message through find().
    void forEach(const Visit &visit) const;
    void forEachLoose(const Visit &visit) const;
    /// Visits those that a view lists, and returns the numbers of the others: see BuriedMessages.
    [[nodiscard]] BuriedMessages::Counts forEachListed(Instant now, const Visit &visit) const;

private:
    struct BlockSlot {
        std::shared_ptr<const FlightBlock> block;
        std::vector<FlightState> modifiedCopy =
            {}; ///< a copy of the block; empty until it is needed

        [[nodiscard]] const std::vector<FlightState> &flights() const
        {
            return modifiedCopy.empty() ? block->flights : modifiedCopy;
        }
    };

    void moveRecentToOld();
    [[nodiscard]] FlightState *findInBlocks(std::uint32_t id);

    std::vector<BlockSlot> m_blockSlots;
    std::vector<FlightState> m_oldLooseFlights;
    std::vector<std::uint32_t> m_oldLooseFlightIds; ///< of m_old, also of those that are gone
    std::vector<FlightState> m_recentFlights;       ///< all ids from m_base on
    std::uint32_t m_firstRecentId = 1;
};

} // namespace flotilla::timeline
