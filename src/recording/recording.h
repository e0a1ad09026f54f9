#pragma once

#include "core/entry.h"
#include "core/status.h"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace flotilla {

/// A request of Figure 2, by what it asks for. Other: a message that the paper does not have.
enum class RequestKind { Vote, Append, Snapshot, Other };

/// A request as the recorded program fills it in. A missing field is one that its program does not have.
struct RecordedRequest {
    RequestKind kind = RequestKind::Other;
    std::string type; ///< the name of the RPC
    std::optional<std::int64_t> from;
    std::optional<std::int64_t> term;
    std::int64_t lastIndex = 0; ///< lastLogIndex, or lastIncludedIndex of a snapshot
    std::optional<std::int64_t> lastTerm;
    std::int64_t prevIndex = 0;
    std::optional<std::int64_t> prevTerm;
    std::int64_t count = 0; ///< of entries
    std::optional<std::int64_t> commit;
    /// Empty if they are those of the sender's log.
    std::optional<std::vector<Entry>> entries;

    /// The index of the last entry that it has.
    [[nodiscard]] std::int64_t lastNew() const { return prevIndex + count; }
};

struct RecordedReply {
    std::optional<std::int64_t> term;
    std::optional<bool> yes; ///< voteGranted, or success

    bool operator==(const RecordedReply &) const = default;
};

/// From an index on, a log has these entries and no more.
struct RecordedLog {
    std::int64_t from = 1;
    std::vector<Entry> entries;
};

/// One line of a recording. Fields of a server's state are there only if they have changed.
struct RecordedStep {
    enum class Kind {
        Make,  ///< a server starts, or starts again
        Call,  ///< it sends a request
        Got,   ///< a locked section that handles a request
        Back,  ///< a call returns; without a reply it has failed
        State, ///< any other locked section
        Kill,  ///< the server is down from now on
        Note,  ///< a text from the program
    };
    static constexpr std::size_t kNone = ~std::size_t{0};

    Kind kind = Kind::State;
    std::uint64_t line = 0; ///< from 1
    std::int64_t micros = 0;
    std::uint8_t server = 0;
    std::string source; ///< file and line of the program, as in "raft.go:212"; "" if unknown
    std::optional<std::int64_t> term;
    std::optional<std::int64_t> vote;
    std::optional<Role> role;
    std::optional<std::int64_t> commit;
    std::optional<std::int64_t> applied;
    std::optional<std::int64_t> snapshot;
    std::optional<RecordedLog> log;
    std::map<std::uint8_t, std::int64_t> next;
    std::map<std::uint8_t, std::int64_t> match;
    bool timer = false;      ///< the election timer was set
    std::int64_t call = 0;   ///< number of the call of Call, Back, and of what handles its reply
    std::uint8_t to = 0;     ///< of Call
    RecordedRequest request; ///< of Call and Got
    std::optional<RecordedReply> reply; ///< of Got and Back
    std::string text;                   ///< of Note

    /// The step that a call, its handling and its return belong to; kNone: not recorded.
    std::size_t callStep = kNone; ///< of Got, Back, and of a section that handles a reply
    std::size_t gotStep = kNone;  ///< of Call
    std::size_t backStep = kNone; ///< of Call
};

/// What a program recorded of its own Raft, in the format flotilla-raft/1.
struct RaftRecording {
    std::string test; ///< "" if the header does not name one
    std::size_t servers = 0;
    bool hasTimers = false; ///< it says when election timers are set
    std::vector<RecordedStep> steps;
    std::uint64_t lines = 0;
    bool isCutOff = false; ///< the last line lacks its end and was left out
};

} // namespace flotilla
