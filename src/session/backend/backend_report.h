#pragma once

#include <utility>

#include "core/options.h"
#include "formats/scenario/run_bookmark.h"
#include "model/action.h"
#include "model/event.h"
#include "model/feed_line.h"
#include "model/real_parts.h"
#include "model/timeline.h"
#include "model/view.h"
#include "servers/cluster/cluster_options.h"
#include "session/backend/coming.h"

#include <QList>
#include <QString>

#include <memory>
#include <vector>

namespace flotilla {

struct Diagnosis;

/// What has become of the lines of a SavedRun.
struct ScriptPlayOutcome {
    struct Failure {
        enum class Kind {
            Skipped,  ///< The line has changed nothing.
            Failed,   ///< The line is an unmet `expect`, or has failed after it had begun.
            TimedOut, ///< The line has let time pass for a condition that was not met.
        };

        int line = 0;
        QString text; ///< The line without its comment.
        QString why;
        Kind kind = Kind::Skipped;
        Duration waited = {};
    };

    QList<RunBookmark> bookmarks;
    std::vector<Failure> failures;
    /// True if `explore` has written the failing lines to show what the cluster does not achieve.
    bool isExploreFinding = false;
};

/// What a back end can do. The session and the window ask this, and never which back end it is.
struct Capabilities {
    enum class Clock {
        Virtual,  ///< events happen in Backend::run() and Backend::step() only
        Slowed,   ///< events happen in real time, which can be slowed down, stopped and stepped
        Wall,     ///< events happen in real time
        Finished, ///< all events have happened; a script can move through them
    };
    /// The properties that are checked: those of the servers, and linearizability too.
    enum class Safety { None, Servers, All };

    Clock clock = Clock::Virtual;
    Safety safety = Safety::All;
    /// The actions determine the run, so it can be saved as a scenario, undone and searched. Backend::engine() is
    /// not null.
    bool repeats = false;
    bool files = true;      ///< the run has a folder or a file
    bool ports = false;     ///< external clients can connect: request::TakeClients
    bool reference = false; ///< the reference simulation repeats each event and compares the state
    bool canHoldMessages = false; ///< request::HoldMessage and request::HoldLink
    bool hasTerminal = false;     ///< request::Type
    bool marks = false;           ///< the user keeps checkpoints to go back to
    /// Returns false for a kind of action that the back end always refuses.
    bool (*takes)(const Action &) = [](const Action &) { return true; };

    [[nodiscard]] bool isRealTime() const { return clock == Clock::Slowed || clock == Clock::Wall; }
};

/// The capabilities of the built-in servers on threads, sockets and files.
inline constexpr Capabilities kBuiltInCapabilities{
    .repeats = true, .ports = true, .reference = true};

/// The part of the window's state that comes from the back end.
struct BackendReport {
    Capabilities can = kBuiltInCapabilities;
    std::shared_ptr<const ClusterView> view; ///< null if there is no run
    Timeline timeline;
    std::shared_ptr<const ScriptPlayOutcome>
        playedLines;            ///< null unless it has begun as a SavedRun
    std::vector<FeedLine> feed; ///< the lines for the event list since the last report
    /// What the servers' processes have written in this branch, in order; null without Capabilities::terminal.
    std::shared_ptr<const std::vector<std::shared_ptr<const OutputLine>>> output;
    QString nextEvent;          ///< what a step does; "" if no event is scheduled
    std::vector<Coming> upNext; ///< scheduled events, in order, then those that wait for the user
    std::uint64_t turns = 0;    ///< events so far
    std::uint64_t acts = 0;     ///< actions so far, by the user, a scenario or the autopilot
    std::uint64_t runHash = 0;  ///< of all events so far
    std::uint64_t seed = 1;
    std::uint64_t ledgerRows = 0;
    std::vector<RaftOptions> options; ///< by server
    std::vector<Violation> violations;
    std::vector<Unchecked> unchecked;
    std::shared_ptr<const Diagnosis> diagnosis; ///< null unless the run is a recorded Raft
    DeterminismReport determinism;
    QString ledgerFile; ///< "" if the run has no files
    QString dataFolder;
    QString traceFile;            ///< "" unless the run is read from a file
    QString pressure;             ///< describes a connection whose reader is slow, if there is one
    QString engineWords;          ///< for the status line: what differs from the built-in servers
    QString clientCommand;        ///< a command line that connects to the cluster
    std::uint16_t clientPort = 0; ///< of the first server, for external clients; 0 if it is closed
    std::vector<std::pair<NodeId, NodeId>> heldLinks; ///< from, to
    std::vector<NodeId> externalClientIds;            ///< they send only their own commands
    RealParts real;
    Observations observations;
    QString filesProblem; ///< why the files lack a part of the run, and what to do; else ""

    [[nodiscard]] bool isInLedgerFile(Index at) const { return real.isInLedgerFile(at); }
};

} // namespace flotilla
