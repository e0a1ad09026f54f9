#pragma once

#include "core/types.h"
#include "etcd/proxy/wire_field_reader.h"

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
/// Returns etcd's name for the message type, such as "MsgApp", or "" if the type is unknown.
[[nodiscard]] const char *wireTypeName(WireType type);

/// Narrows etcd's 64-bit log index to Flotilla's 32-bit Index. There is no range check: the
/// clusters that Flotilla starts are assumed to have short logs.
[[nodiscard]] inline Index toIndex(std::uint64_t index)
{
    return {static_cast<std::uint32_t>(index)};
}

struct WireEntry {
    std::uint64_t type = 0; ///< 0 for a normal entry; 1 or 2 for a configuration change.
    std::uint64_t term = 0;
    std::uint64_t index = 0;
    std::string data; ///< The encoded etcd request or configuration change; "" for a no-op.

    bool operator==(const WireEntry &) const = default;
};

/// The index and term of a log entry, such as the last entry that a snapshot includes.
struct WireIndexAndTerm {
    std::uint64_t index = 0;
    std::uint64_t term = 0;

    bool operator==(const WireIndexAndTerm &) const = default;
};

/// A Raft message as etcd's members send it.
struct WireMessage {
    WireType type = WireType::App;
    std::uint64_t to = 0; ///< The receiver's etcd member id.
    std::uint64_t from = 0;
    std::uint64_t term = 0;
    std::uint64_t logTerm = 0;
    std::uint64_t index = 0;
    std::vector<WireEntry> entries;
    std::uint64_t commit = 0;
    WireIndexAndTerm snapshot; ///< The last entry that the snapshot in a MsgSnap includes.
    bool reject = false;
    std::uint64_t rejectHint = 0;
    std::string context;

    bool operator==(const WireMessage &) const = default;
};

/// Decodes a protobuf Raft message. Unknown fields and message types are errors. `offset` is the
/// position of `bytes` in the enclosing data, and is added to the offset in an error.
[[nodiscard]] std::variant<WireMessage, DecodeError> readWireMessage(std::string_view bytes,
                                                                     std::size_t offset = 0);
[[nodiscard]] std::variant<WireEntry, DecodeError> readWireEntry(std::string_view bytes,
                                                                 std::size_t offset = 0);
/// Encodes a message in etcd's protobuf format.
[[nodiscard]] std::string encodeForWire(const WireMessage &message);
[[nodiscard]] std::string encodeForWire(const WireEntry &entry);

} // namespace flotilla
