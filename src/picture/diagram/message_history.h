#pragma once

#include "model/timeline.h"

#include <array>
#include <bitset>
#include <map>
#include <optional>
#include <vector>

namespace flotilla {

/// A range of a run, reduced to the messages and changes that are worth drawing.
///
/// Idle messages are only counted. These are heartbeats that change neither term nor role, their
/// replies, and a leader's further attempts on a link that has dropped its last message.
class MessageHistory {
public:
    /// A moment at which a drawn message leaves or ends, or at which a server or a link changes.
    struct Step {
        Instant at;
        Duration flightTime; ///< of the message that ends here; 0 if there is none
        bool mayHaveNotes =
            false; ///< the states before and after it may differ in more than messages
    };
    struct Arrow : Passage {
        bool isIdle = false; ///< so far; it is kept only while it is in flight
    };
    struct IdleMessageCounts {
        int heartbeats = 0;
        int dropped = 0;
    };

    /// Reads the moments [from, to). If only `to` has grown since the last call, it reads only the
    /// new ones, so all calls must be about the same run and branch.
    void read(const Timeline &timeline, std::uint64_t from, std::uint64_t to, bool hidesIdle);

    /// Returns the steps by moment. The first moment that was read is one.
    [[nodiscard]] const std::map<std::uint64_t, Step> &steps() const { return m_steps; }
    /// Returns the messages by id.
    [[nodiscard]] const std::map<std::uint32_t, Arrow> &arrows() const { return m_arrows; }
    /// Returns a server's term, role and health, by the moment from which they apply.
    [[nodiscard]] const std::map<std::uint64_t, Standing> &standings(NodeId server) const
    {
        return m_stateChangesByServer.at(server.value);
    }
    /// Returns the sides of partitions, as partitionOf() does, by the moment from which they apply.
    [[nodiscard]] const std::map<std::uint64_t, std::vector<NodeSet>> &sides() const
    {
        return m_partitionSides;
    }
    /// Counts the idle messages of the moments [from, to).
    [[nodiscard]] IdleMessageCounts countIdle(std::uint64_t from, std::uint64_t to) const;

private:
    /// Everything that one moment has changed.
    struct MomentChanges {
        Moment moment;
        std::vector<Standing> standings;
        std::vector<Passage> sent;
        std::vector<Passage> ended;
    };

    /// The replies of one follower to one leader.
    struct FollowerReplyTracking {
        int awaitedReplyCount = 0;              ///< to drawn AppendEntries
        std::optional<Index> highestMatchIndex; ///< the highest matchIndex
    };

    void recordMoment(const Timeline &timeline, const MomentChanges &changed);
    /// Returns true if the change is drawn.
    bool recordServerState(std::uint64_t moment, const Standing &now);
    /// isRoutine: neither an action nor a drawn message has caused it.
    void recordSent(const Passage &passage, bool isRoutine);
    /// hasEffect: its arrival has changed something. Returns true if the message is drawn.
    bool recordArrivalOrDrop(const Passage &passage, bool hasEffect);
    void addStep(std::uint64_t moment, Instant at, bool mayHaveNotes);

    std::uint64_t m_firstReadMoment = 0;
    std::uint64_t m_firstUnreadMoment = 0;
    bool m_hidesIdle = true;
    std::map<std::uint64_t, Step> m_steps;
    std::map<std::uint32_t, Arrow> m_arrows;
    std::array<std::map<std::uint64_t, Standing>, kMaxServers> m_stateChangesByServer;
    std::map<std::uint64_t, std::vector<NodeSet>> m_partitionSides;
    std::vector<std::uint64_t> m_idleHeartbeatMoments; ///< the moments at which idle ones were sent
    std::vector<std::uint64_t>
        m_idleDropMoments; ///< the moments at which idle messages were dropped
    std::array<Standing, kMaxServers> m_latestServerStates;
    // By link:
    std::bitset<kEndpoints * kEndpoints> m_linkDroppedLastMessage; ///< its last message
    std::map<std::size_t, FollowerReplyTracking> m_replyStates;    ///< by the link from the leader
};

} // namespace flotilla
