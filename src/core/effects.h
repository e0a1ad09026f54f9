#pragma once

#include "core/message.h"
#include "core/status.h"

#include <string>
#include <variant>
#include <vector>

namespace flotilla {

/// Why a message was answered or passed over as it was; for the words shown to people.
enum class Verdict {
    Plain,         ///< nothing out of the ordinary
    Granted,       ///< a vote given
    StaleTerm,     ///< the sender's term is over
    AlreadyVoted,  ///< this term's vote went to another
    LogBehind,     ///< the candidate's log is less up to date (§5.4.1)
    Appended,      ///< entries stored
    Replaced,      ///< conflicting entries removed, then entries stored
    NoSuchEntry,   ///< the log ends before prevLogIndex
    TermMismatch,  ///< another term stands at prevLogIndex
    NotExpected,   ///< an answer to a question of the past, or to none
    Contradiction, ///< it would undo what is committed, or name a second leader of this term
    NotLeader,     ///< a client's request at the wrong server
    Repeated,      ///< a client's request that is known already
    HandingOver,   ///< a client's command at a leader that is about to lead no more
    HearsLeader,   ///< a request for a vote, passed over: a leader was heard just now
    Installed,     ///< a leader's snapshot took the place of the log, or of its beginning
    Removed,       ///< its sender is no member any more, so its term is ignored
};

// What a server's core, or a client, reports of itself; a trace has a line for most of them. Each
// stands beside the status right after it.
struct NoteReceived {
    MessagePtr message;
    Verdict verdict = Verdict::Plain;
};
struct NoteTimeout {};
struct NotePreTimeout {};
struct NoteSteppedDown {
    bool isRemoved = false; ///< it is no voter any more; else no majority has answered in time
};
struct NoteChangeGivenUp { ///< a leader ends a change of members
    NodeId silent;         ///< the new voter that has not answered
};
struct NoteCompacted {};   ///< a snapshot was taken; the status says up to where
struct NoteBecameLeader {};
struct NoteProposed {
    Index index; ///< of the entry, in the log
};
struct NoteCommitted {
    Index from; ///< commitIndex before
};
struct NoteApplied {
    Index index; ///< of the entry, in the log
};
struct NotePersisted {};
struct NoteInvoked {
    CommandPtr command;
};
struct NoteReturned {
    CommandPtr command;
    Outcome outcome = Outcome::Ok;
    std::string value;
};

using NoteBody = std::variant<NoteReceived, NoteTimeout, NoteBecameLeader, NoteProposed,
                              NoteCommitted, NoteApplied, NotePersisted, NoteInvoked, NoteReturned,
                              NotePreTimeout, NoteSteppedDown, NoteCompacted, NoteChangeGivenUp>;

struct Note {
    template <typename Body>
    Note(Body &&what, const Status &after) : body(std::forward<Body>(what)), status(after)
    {
    }

    NoteBody body;
    Status status; ///< of a server; a client's has no meaning
};

/// What one step asks of its host, to be carried out top to bottom: save, send, apply and note.
struct Effects {
    /// Persistent state changed: it has to reach the disk before anything here is sent.
    bool save = false;
    std::vector<MessagePtr> sends;
    std::vector<Note> notes;

    /// Set by a host that writes no trace: servers then only count the messages and entries that they handle.
    bool isBrief = false;
    std::uint32_t skippedNotes = 0;
};

} // namespace flotilla
