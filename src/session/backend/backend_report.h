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

/// The bookmarks and the failed lines that resulted from playing the script of a PrePlayedScenario.
struct ScriptPlayOutcome {
    struct Failure {
        enum class Kind {
            /// The line has failed without changing the run, and is no `expect` or `run until`.
            Skipped,
            /// The line is an unmet `expect`, a `run until` that has failed at once, or another
            /// line that has changed the run before it failed.
            Failed,
            TimedOut, ///< The line is a `run until` that has failed after time had passed.
        };

        int line = 0;
        QString text; ///< The line without its comment.
        QString why;
        Kind kind = Kind::Skipped;
        Duration waited = {};
        /// The name of the line's branch, or its number in the file; "" for the current branch.
        QString branch = {};
    };
    /// A branch of the file that cannot be played.
    struct LostBranch {
        QString branch; ///< As Failure::branch; "" if the lines belong to no branch.
        QString why;
    };

    QList<RunBookmark> bookmarks; ///< Those of all branches.
    std::vector<Failure> failures;
    std::vector<LostBranch> lostBranches;
    /// True if the failures appear to be intended: the command `explore` writes such lines to show
    /// what the cluster fails to do.
    bool isExploreFinding = false;
};

/// Describes what a back end can do. The session and the window check these flags, and not the type
/// of the back end.
struct Capabilities {
    enum class Clock {
        Virtual,  ///< Events happen only inside Backend::run(), step() and apply().
        Slowed,   ///< Events happen in real time, which can be slowed down, paused and stepped.
        Wall,     ///< Events happen in real time, which cannot be controlled.
        Finished, ///< All events have already happened. A script can move through them.
    };
    /// Which properties the back end can check: none, Raft's safety properties, or linearizability
    /// as well.
    enum class Safety { None, Servers, All };

    Clock clock = Clock::Virtual;
    Safety safety = Safety::All;
    /// True if the run is deterministic: its setup and actions determine all events. Such a run has
    /// a Backend::engine(), which is needed to save it as a scenario, to undo and to search.
    bool repeats = false;
    bool files = true;  ///< False for simulated servers, which have no database files.
    bool ports = false; ///< True if request::TakeClients is supported.
    /// True if the reference simulation can repeat each event and compare the resulting state.
    bool reference = false;
    /// True if request::HoldMessage and request::HoldLink are supported.
    bool canHoldMessages = false;
    bool hasTerminal = false; ///< True if request::ExecuteTerminalLine is supported.
    bool marks = false;       ///< True if the user can save checkpoints (marks) to go back to.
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
    std::shared_ptr<const ClusterView> view; ///< Null if there is no run.
    Timeline timeline;
    /// Null unless the run was opened as a PrePlayedScenario.
    std::shared_ptr<const ScriptPlayOutcome> playedLines;
    std::vector<FeedLine> feed; ///< The new lines for the event list since the last report.
    /// The output of the servers' processes in this branch, in order. The oldest lines of a long
    /// output are dropped. Null without Capabilities::hasTerminal.
    std::shared_ptr<const std::vector<std::shared_ptr<const OutputLine>>> output;
    QString nextEvent; ///< Describes the next event, for display; "" if there is none to describe.
    /// The next scheduled events in order, followed by the messages that wait for the user or for a
    /// paused server. The length of the list is limited.
    std::vector<Coming> upNext;
    /// The number of events so far; 0 for a run that is read from a file. Without
    /// Capabilities::repeats, it is only an approximation.
    std::uint64_t turns = 0;
    /// The number of recorded actions so far, whether by the user, a scenario or the autopilot; 0
    /// without Capabilities::repeats.
    std::uint64_t acts = 0;
    std::uint64_t runHash = 0; ///< A hash of all events so far; 0 without Capabilities::repeats.
    std::uint64_t seed = 1;
    std::uint64_t ledgerRows = 0;
    std::vector<RaftOptions> options; ///< The options of each server, indexed by its id.
    std::vector<Violation> violations;
    std::vector<Unchecked> unchecked;
    /// The findings about a recording of another Raft implementation; null for other runs.
    std::shared_ptr<const Diagnosis> diagnosis;
    DeterminismReport determinism;
    QString ledgerFile; ///< The path of leader_logs.db; "" if the run does not use that file.
    QString dataFolder;
    QString traceFile; ///< The trace or recording that the run is read from, or "".
    QString pressure;  ///< Describes a connection under back pressure; "" if there is none.
    /// Describes the back end for the status line, such as etcd's version and options; "" for the
    /// built-in servers and for files.
    QString engineWords;
    /// A command line with which a client can connect to the cluster; "" if the back end offers
    /// none.
    QString clientCommand;
    /// The first server's port that request::TakeClients has opened; 0 if there is none.
    std::uint16_t clientPort = 0;
    /// The links whose messages are held, as pairs of sender and receiver.
    std::vector<std::pair<NodeId, NodeId>> heldLinks;
    /// The clients that represent external programs. They send only those programs' commands.
    std::vector<NodeId> externalClientIds;
    /// The timeouts with which the built-in clients were created. RaftOptions::clientTimeout
    /// overrides them.
    std::vector<Duration> clientTimeouts;
    RealParts real;
    Observations observations;
    /// Says why the servers of an interactive run cannot use their files; "" if there is no such
    /// problem.
    QString filesProblem;

    [[nodiscard]] bool isInLedgerFile(Index at) const { return real.isInLedgerFile(at); }
};

} // namespace flotilla
