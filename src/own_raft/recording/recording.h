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

/// The kind of an RPC. `Other` is an RPC that is not recognised as one of the paper's three, such
/// as a pre-vote.
enum class RequestKind { Vote, Append, Snapshot, Other };

/// The arguments of a recorded RPC. A missing field is unknown.
struct RecordedRequest {
    RequestKind kind = RequestKind::Other;
    std::string rpcName; ///< The program's name for the RPC.
    std::optional<std::int64_t> from;
    std::optional<std::int64_t> term;
    /// The lastLogIndex of a RequestVote, or the lastIncludedIndex of an InstallSnapshot.
    std::int64_t lastIndex = 0;
    std::optional<std::int64_t> lastTerm;
    std::int64_t prevIndex = 0;
    std::optional<std::int64_t> prevTerm;
    std::int64_t entryCount = 0;
    std::optional<std::int64_t> commit;
    bool hasLastOrPrevIndex = false; ///< True if `lastIndex` or `prevIndex` is known.
    bool hasEntryCount = false;
    /// `lastIndex` or `prevIndex` as the program sent it, before `indexShift` was added. It may be
    /// negative. Empty if the index is not recorded.
    std::optional<std::int64_t> indexInProgramNumbering;
    /// The amount (0 or 1) that was added to the program's indexes so that they count from 1.
    std::int64_t indexShift = 0;
    /// The entries of an AppendEntries. They are recorded only if they differ from the sender's
    /// log.
    std::optional<std::vector<Entry>> entries;

    /// Returns the index of the last entry that an AppendEntries carries, or `prevIndex` if it
    /// carries no entries.
    [[nodiscard]] std::int64_t lastNewIndex() const { return prevIndex + entryCount; }
    /// True if prevLogIndex, prevLogTerm and the number of entries of an AppendEntries are all
    /// known.
    [[nodiscard]] bool hasPrevEntryAndEntryCount() const
    {
        return hasLastOrPrevIndex && hasEntryCount && prevTerm;
    }
    /// Returns the term and index of the candidate's last entry, or nullopt if the request lacks
    /// one of them. For an empty log, a negative term is returned as 0.
    [[nodiscard]] std::optional<LogEnd> logEnd() const
    {
        if (!hasLastOrPrevIndex || !lastTerm)
            return std::nullopt;
        return LogEnd{lastIndex > 0 ? *lastTerm : std::max<std::int64_t>(*lastTerm, 0), lastIndex};
    }
};

struct RecordedReply {
    std::optional<std::int64_t> term;
    std::optional<bool> accepted; ///< The reply's voteGranted or success field.

    /// The program's additional reply fields as text, such as "XTerm 2, XIndex 7".
    std::string extraFieldsText;

    /// Compares the fields that Figure 2 defines, and ignores `extraFieldsText`.
    bool operator==(const RecordedReply &that) const
    {
        return term == that.term && accepted == that.accepted;
    }
};

/// A change of a log: `entries` replaces everything from index `from` to the end.
struct RecordedLogChange {
    std::int64_t from = 1;
    std::vector<Entry> entries;
};

/// A recorder's report that a server has held its lock for a long time.
struct LongLockHoldReport {
    /// A place in the source where `count` threads wait for the lock.
    struct Waiter {
        SourceCodeLocation place;
        std::int64_t count = 1;
    };

    std::int64_t micros = 0; ///< How long the lock has been held so far.
    /// What the lock's holder is waiting for, such as "chan send"; "" if unknown.
    std::string blockedOn;
    /// The program's function that the lock's holder is in now; "" if unknown.
    std::string holderFunction;
    bool isReadLock = false; ///< True for a read lock.
    std::vector<Waiter> waiting;
};

/// One event line of a recording, or an event that Flotilla infers, such as the death of a process.
/// Except in a `Start` step, the fields of the server's state are normally set only if they have
/// changed.
///
/// A "section" is the code that a server runs between locking and unlocking its mutex. The recorder
/// writes its line at the unlock.
struct RecordedStep {
    /// The type of event. In a file, Start is written as "make", Call as "call", Handler as "got",
    /// Return as "back", and State as "st".
    enum class Kind {
        Start,    ///< The server starts or restarts.
        Call,     ///< The server sends a request.
        Handler,  ///< The first locked section of an RPC handler.
        Return,   ///< A call returns. A missing reply means that the call has failed.
        State,    ///< Any other locked section, or a change made without the lock.
        Kill,     ///< The server is down from now on.
        Note,     ///< A free text that the program has written.
        Apply,    ///< The server passes an entry or a snapshot to its state machine.
        LockHeld, ///< The server has held its lock for a long time.
        Alive,    ///< The server's process is still running.
    };
    static constexpr std::size_t kNone = ~std::size_t{0};

    Kind kind = Kind::State;
    std::size_t file = 0;   ///< An index into RaftRecording::files.
    std::uint64_t line = 0; ///< The line number in the file, counted from 1.
    std::int64_t micros = 0;
    std::uint8_t server = 0;
    SourceCodeLocation place;
    std::optional<std::int64_t> term;
    std::optional<std::int64_t> vote; ///< The server's votedFor; -1 means no vote.
    std::optional<Role> role;
    std::optional<std::int64_t> commit;
    std::optional<std::int64_t> applied;
    std::optional<std::int64_t> snapshotIndex;
    /// A text that changes whenever the snapshot on disk changes; "" if the disk has no snapshot.
    std::optional<std::string> savedSnapshotFingerprint;
    std::optional<RecordedLogChange> log;
    std::map<std::uint8_t, std::int64_t> next;
    std::map<std::uint8_t, std::int64_t> match;
    /// True if the recorder reports that the server has reset its election timer.
    bool hasResetElectionTimer = false;
    /// For `Start` steps: true if the server's process writes `Alive` lines for as long as it runs.
    bool writesAliveLines = false;
    /// For `Start` steps: true if the recorder was told that the program counts entries from 0, and
    /// has therefore added 1 to the indexes.
    bool hasZeroBasedLogIndexes = false;
    /// For `Start` steps: true if the recorder reports that the server was already running before
    /// its recording began.
    bool ranBeforeRecordingBegan = false;
    /// For `Handler` steps: true if the request or its reply is found to have changed in transit.
    bool isAlteredInTransit = false;
    /// For `Call` and `Handler` steps: true if the call is seen to return with a reply.
    bool isAnswered = false;
    /// True if the recorder reports that this locked section has ended with a panic or an
    /// exception.
    bool hasPanicked = false;
    /// True if this locked section has lasted so long that a `LockHeld` step has reported it.
    bool endsLongLockHold = false;
    /// For `Apply` steps: true if a snapshot is applied, false for an entry.
    bool isSnapshot = false;
    /// For `Apply` steps: the index of the entry, or the last index in the snapshot.
    std::int64_t index = 0;
    /// The id of the call that this step sends, returns from, or handles the reply to; 0 if the
    /// step names no call.
    std::int64_t call = 0;
    /// An id shared by all locked sections that handle the same request; 0 if unknown.
    std::int64_t handlerId = 0;
    std::uint8_t to = 0;     ///< For `Call` steps: the server that receives the request.
    RecordedRequest request; ///< The request of a `Call` or `Handler` step.
    /// For `Return` steps: the reply that has arrived. For `Handler` steps: the handler's final
    /// reply, as far as matchCalls() can tell.
    std::optional<RecordedReply> reply;
    /// For `Handler` steps that are linked to their call: the request's candidateId or leaderId,
    /// which may be wrong. Empty if that field is missing or names no server. In these steps,
    /// `request.from` holds the server that really made the call.
    std::optional<std::int64_t> claimedSender;
    std::string text;                               ///< The text of a `Note` step.
    std::shared_ptr<const LongLockHoldReport> held; ///< The details of a `LockHeld` step.

    // Links to related steps, as indexes into RaftRecording::steps. They are kNone if the related
    // step is not recorded, or cannot be matched.
    /// The `Call` step whose request or reply this step receives or handles. Of a handler's locked
    /// sections, only the first has this link.
    std::size_t callStep = kNone;
    /// For `Call` steps: the `Handler` step that handles the request. For the later locked sections
    /// of a handler: the handler's first section.
    std::size_t handlerStep = kNone;
    /// For `Call` and `Handler` steps: the step at which the call returns.
    std::size_t returnStep = kNone;
    /// For `Call` steps: the caller's first locked section that handles the reply.
    std::size_t replyHandlingStep = kNone;
    /// For `Handler` steps: the handler's last locked section; kNone if it has only one.
    std::size_t handlerLastSectionStep = kNone;
    std::size_t nextStepOfSameServer = kNone; ///< The next step of the same server.

    [[nodiscard]] bool isLockedSection() const
    {
        return kind == Kind::Handler || kind == Kind::State;
    }
    /// Returns the reply's voteGranted or success field, or nullopt if it is unknown.
    [[nodiscard]] std::optional<bool> accepted() const
    {
        return reply ? reply->accepted : std::nullopt;
    }
};

/// A mistake that the recorder has noticed in the way the program calls it.
struct RecorderSetupMistake {
    std::string untrustedPart; ///< The part of the recording that cannot be trusted, such as "log".
    std::string text;
    std::string source;
};

/// The recording of one cluster in one test, read from files in the format flotilla-raft/1.
struct RaftRecording {
    std::string test; ///< The test's name; "" if the header has no name.
    std::vector<std::string> files;
    std::vector<std::string> names; ///< The servers' names.
    std::vector<RecordedStep> steps;
    std::vector<RecorderSetupMistake> setupMistakes;
    TestResult result = TestResult::Unknown;
    /// The part of a failed test's output that the recorder has kept; may be "".
    std::string output;
    std::int64_t endMicros = 0; ///< The time at which the recording ends.
    std::uint64_t lines = 0;
    bool hasElectionTimerResets = false; ///< True if resets of election timers are recorded.
    /// If true, a damaged line at the end of the test has been left out.
    bool isCutOff = false;
    /// True if some RPC handlers seem to continue after their first locked section: they lock
    /// again, or fill in the reply after unlocking.
    bool handlersOutlastFirstSection = false;
    /// True if the program seems to pass the recorder copies of its replies: for one type of RPC,
    /// the handlers' recorded replies are all empty, but callers receive values.
    bool recorderGotReplyCopies = false;

    [[nodiscard]] std::size_t servers() const { return names.size(); }
};

} // namespace flotilla
