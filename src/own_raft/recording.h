#pragma once

#include "core/entry.h"
#include "core/status.h"
#include "model/diagnosis.h"
#include "model/raft_facts.h"

#include <algorithm>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace flotilla {

/// A request of Figure 2, by what it asks for. Other: a message that the paper does not have.
enum class RequestKind { Vote, Append, Snapshot, Other };

/// A request as the recorded program fills it in. A missing field is unknown.
struct RecordedRequest {
    RequestKind kind = RequestKind::Other;
    std::string rpcName; ///< the name of the RPC
    std::optional<std::int64_t> from;
    std::optional<std::int64_t> term;
    std::int64_t lastIndex = 0; ///< lastLogIndex, or lastIncludedIndex of a snapshot
    std::optional<std::int64_t> lastTerm;
    std::int64_t prevIndex = 0;
    std::optional<std::int64_t> prevTerm;
    std::int64_t entryCount = 0; ///< of entries
    std::optional<std::int64_t> commit;
    bool hasLastOrPrevIndex = false; ///< lastIndex or prevIndex is known
    bool hasEntryCount = false;
    /// lastIndex or prevIndex as the program has it: from 0 if it counts so, and also if it is negative.
    std::optional<std::int64_t> indexInProgramNumbering;
    std::int64_t indexShift = 0; ///< added to the program's indexes, so that they count from 1
    /// Empty if they are those of the sender's log.
    std::optional<std::vector<Entry>> entries;

    /// The index of the last entry that it has.
    [[nodiscard]] std::int64_t lastNewIndex() const { return prevIndex + entryCount; }
    /// True if it is known where in the log the entries of an AppendEntries belong.
    [[nodiscard]] bool hasPrevEntryAndEntryCount() const
    {
        return hasLastOrPrevIndex && hasEntryCount && prevTerm;
    }
    /// Returns the end of the candidate's log, if the request tells it. Before the first entry, a
    /// negative term stands for 0.
    [[nodiscard]] std::optional<LogEnd> logEnd() const
    {
        if (!hasLastOrPrevIndex || !lastTerm)
            return std::nullopt;
        return LogEnd{lastIndex > 0 ? *lastTerm : std::max<std::int64_t>(*lastTerm, 0), lastIndex};
    }
};

struct RecordedReply {
    std::optional<std::int64_t> term;
    std::optional<bool> accepted; ///< voteGranted, or success

    std::string extraFieldsText; ///< the program's own fields, as in "XTerm 2, XIndex 7"

    /// Compares the fields of Figure 2.
    bool operator==(const RecordedReply &that) const
    {
        return term == that.term && accepted == that.accepted;
    }
};

/// From an index on, a log has these entries and no more.
struct RecordedLogChange {
    std::int64_t from = 1;
    std::vector<Entry> entries;
};

/// A lock that has been held for a long time.
struct LongLockHoldReport {
    struct Waiter {
        SourceCodeLocation place;
        std::int64_t count = 1;
    };

    std::int64_t micros = 0;    ///< for how long
    std::string blockedOn;      ///< why the holder does not go on, as in "chan send"; "" if unknown
    std::string holderFunction; ///< where the holder is now
    bool isReadLock = false;    ///< it is a read lock
    std::vector<Waiter> waiting;
};

/// One line of a recording. Fields of a server's state are there only if they have changed.
struct RecordedStep {
    enum class Kind {
        Start,    ///< a server starts, or starts again
        Call,     ///< it sends a request
        Handler,  ///< a locked section that handles a request
        Return,   ///< a call returns; without a reply it has failed
        State,    ///< any other locked section
        Kill,     ///< the server is down from now on
        Note,     ///< a text from the program
        Apply,    ///< an entry or a snapshot goes to the service
        LockHeld, ///< its lock has been held for a long time
        Alive,    ///< its process still runs
    };
    static constexpr std::size_t kNone = ~std::size_t{0};

    Kind kind = Kind::State;
    std::size_t file = 0;   ///< in RaftRecording::files
    std::uint64_t line = 0; ///< from 1
    std::int64_t micros = 0;
    std::uint8_t server = 0;
    SourceCodeLocation place;
    std::optional<std::int64_t> term;
    std::optional<std::int64_t> vote; ///< -1: none
    std::optional<Role> role;
    std::optional<std::int64_t> commit;
    std::optional<std::int64_t> applied;
    std::optional<std::int64_t> snapshotIndex;
    std::optional<std::string>
        savedSnapshotFingerprint; ///< stands for the snapshot on the disk; "": there is none
    std::optional<RecordedLogChange> log;
    std::map<std::uint8_t, std::int64_t> next;
    std::map<std::uint8_t, std::int64_t> match;
    bool hasResetElectionTimer = false; ///< the election timer was set
    bool writesAliveLines = false; ///< of Make: the process writes Alive for as long as it runs
    bool hasZeroBasedLogIndexes =
        false; ///< of Make: the recorder has added 1 to the program's indexes
    bool ranBeforeRecordingBegan = false; ///< of Make: the server has run before
    bool isAlteredInTransit = false; ///< of Got: the request or its reply has changed on its way
    bool isAnswered = false;         ///< of Call and Got: the call returns with a reply
    bool hasPanicked = false;        ///< of a section
    bool endsLongLockHold = false;   ///< of a section that Held was written for
    bool isSnapshot = false;         ///< of Apply
    std::int64_t index = 0;          ///< of Apply
    std::int64_t call = 0;      ///< number of the call of Call, Back, and of what handles its reply
    std::int64_t handlerId = 0; ///< the same for all sections that handle one request; 0: unknown
    std::uint8_t to = 0;        ///< of Call
    RecordedRequest request;    ///< of Call and Got
    std::optional<RecordedReply> reply; ///< of Back; of Got, as the handler has finished it
    std::optional<std::int64_t>
        claimedSender; ///< of Got: as in the request; `from` is the true one
    std::string text;  ///< of Note
    std::shared_ptr<const LongLockHoldReport> held; ///< of Held

    // The steps that belong together; kNone: not recorded.
    std::size_t callStep = kNone;          ///< of Got, Back, and of a section that handles a reply
    std::size_t handlerStep = kNone;       ///< of Call, and of the later sections of a handler
    std::size_t returnStep = kNone;        ///< of Call and Got
    std::size_t replyHandlingStep = kNone; ///< of Call: the first section that handles its reply
    std::size_t handlerLastSectionStep =
        kNone; ///< of Got: the last of the later sections of its handler
    std::size_t nextStepOfSameServer = kNone; ///< the next step of the same server

    [[nodiscard]] bool isLockedSection() const
    {
        return kind == Kind::Handler || kind == Kind::State;
    }
    /// Returns what the reply says; nothing if that is unknown.
    [[nodiscard]] std::optional<bool> accepted() const
    {
        return reply ? reply->accepted : std::nullopt;
    }
};

/// A mistake in the set-up that the recorder has seen.
struct RecorderSetupMistake {
    std::string untrustedPart; ///< the part of the recording that cannot be trusted, as in "log"
    std::string text;
    std::string source;
};

/// What a program recorded of one cluster, in the format flotilla-raft/1.
struct RaftRecording {
    std::string test; ///< "" if the header does not name one
    std::vector<std::string> files;
    std::vector<std::string> names; ///< of the servers
    std::vector<RecordedStep> steps;
    std::vector<RecorderSetupMistake> setupMistakes;
    TestResult result = TestResult::Unknown;
    std::string output;         ///< of a failed test
    std::int64_t endMicros = 0; ///< of the last line
    std::uint64_t lines = 0;
    bool hasElectionTimerResets = false;      ///< it says when election timers are set
    bool isCutOff = false;                    ///< the last line lacks its end and was left out
    bool handlersOutlastFirstSection = false; ///< handlers go on after the section that has Got
    bool recorderGotReplyCopies = false;      ///< Got was given a copy of the reply

    [[nodiscard]] std::size_t servers() const { return names.size(); }
};

} // namespace flotilla
