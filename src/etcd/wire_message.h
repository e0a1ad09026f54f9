#pragma once

#include "core/types.h"
#include "etcd/wire_field_reader.h"

#include <cstdint>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

namespace flotilla {

/// The types of Raft messages that etcd's members send to each other.
enum class WireType : std::uint8_t {
    Prop = 2,
    App = 3,
    AppResp = 4,
    Vote = 5,
    VoteResp = 6,
    Snap = 7,
    Heartbeat = 8,
    HeartbeatResp = 9,
    TransferLeader = 13,
    TimeoutNow = 14,
    ReadIndex = 15,
    ReadIndexResp = 16,
    PreVote = 17,
    PreVoteResp = 18
};
/// Returns etcd's name of it: "MsgApp", "MsgHeartbeatResp" …
[[nodiscard]] const char *wireTypeName(WireType type);

/// Returns an index of a cluster that Flotilla has started, whose logs are short.
[[nodiscard]] inline Index toIndex(std::uint64_t index)
{
    return {static_cast<std::uint32_t>(index)};
}

struct WireEntry {
    std::uint64_t type = 0; ///< 0 normal, 1 and 2: a change of the configuration
    std::uint64_t term = 0;
    std::uint64_t index = 0;
    std::string data; ///< etcd's request

    bool operator==(const WireEntry &) const = default;
};

struct WireIndexAndTerm {
    std::uint64_t index = 0;
    std::uint64_t term = 0;

    bool operator==(const WireIndexAndTerm &) const = default;
};

/// A Raft message as etcd's members send it.
struct WireMessage {
    WireType type = WireType::App;
    std::uint64_t to = 0; ///< the member's id
    std::uint64_t from = 0;
    std::uint64_t term = 0;
    std::uint64_t logTerm = 0;
    std::uint64_t index = 0;
    std::vector<WireEntry> entries;
    std::uint64_t commit = 0;
    WireIndexAndTerm snapshot; ///< of MsgSnap
    bool reject = false;
    std::uint64_t rejectHint = 0;
    std::string context;

    bool operator==(const WireMessage &) const = default;
};

/// Reads a message. at: the place of its first byte, for misfits. Fields and types that etcd does not send are
/// refused.
[[nodiscard]] std::variant<WireMessage, DecodeError> readWireMessage(std::string_view bytes,
                                                                     std::size_t offset = 0);
[[nodiscard]] std::variant<WireEntry, DecodeError> readWireEntry(std::string_view bytes,
                                                                 std::size_t offset = 0);
/// Returns a message's bytes.
[[nodiscard]] std::string encodeForWire(const WireMessage &message);
[[nodiscard]] std::string encodeForWire(const WireEntry &entry);

} // namespace flotilla
