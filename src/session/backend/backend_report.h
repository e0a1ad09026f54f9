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
            Skipped,  ///< The line has failed without changing the run.
            Failed,   ///< The line is an unmet `expect`, or has failed after it had begun.
            TimedOut, ///< The line has waited for a condition that was never met.
        };

        int line = 0;
        QString text; ///< The line without its comment.
        QString why;
        Kind kind = Kind::Skipped;
        Duration waited = {};
    };

    QList<RunBookmark> bookmarks;
    std::vector<Failure> failures;
    /// True if `explore` wrote the failing lines on purpose, to show what the cluster fails to do.
    bool isExploreFinding = false;
};

/// Describes what a back end can do. The session and the window check these flags, and not the type
/// of the back end.
struct Capabilities {
    enum class Clock {
        Virtual,  ///< Events happen only inside Backend::run() and Backend::step().
        Slowed,   ///< Events happen in real time, which can be slowed down, paused and stepped.
        Wall,     ///< Events happen in real time, which cannot be controlled.
        Finished, ///< All events have already happened. A script can move through them.
    };
    /// Which properties are checked: none, Raft's safety properties, or linearizability as well.
    enum class Safety { None, Servers, All };

    Clock clock = Clock::Virtual;
    Safety safety = Safety::All;
    /// True if the run is deterministic: its setup and actions determine all events. It can then be
    /// saved as a scenario, undone and searched, and Backend::engine() is not null.
    bool repeats = false;
    bool files = true;  ///< True if the run has a folder or a file.
    bool ports = false; ///< True if external clients can connect (request::TakeClients).
    /// True if the reference simulation repeats each event and compares the resulting state.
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
    /// The output of the servers' processes in this branch, in order. Null without
    /// Capabilities::hasTerminal.
    std::shared_ptr<const std::vector<std::shared_ptr<const OutputLine>>> output;
    QString nextEvent; ///< Describes the next event; "" if no event is scheduled.
    /// The scheduled events in order, followed by the messages that wait for the user.
    std::vector<Coming> upNext;
    std::uint64_t turns = 0; ///< The number of events so far.
    /// The number of actions so far, whether by the user, a scenario or the autopilot.
    std::uint64_t acts = 0;
    std::uint64_t runHash = 0; ///< A hash of all events so far.
    std::uint64_t seed = 1;
    std::uint64_t ledgerRows = 0;
    std::vector<RaftOptions> options; ///< The options of each server, indexed by its id.
    std::vector<Violation> violations;
    std::vector<Unchecked> unchecked;
    /// The findings about a recording of another Raft implementation; null for other runs.
    std::shared_ptr<const Diagnosis> diagnosis;
    DeterminismReport determinism;
    QString ledgerFile; ///< The path of leader_logs.db; "" if the run has no files.
    QString dataFolder;
    QString traceFile; ///< The trace or recording that the run is read from, or "".
    QString pressure;  ///< Describes a connection under back pressure; "" if there is none.
    /// Text for the status line that says how this back end differs from the built-in servers.
    QString engineWords;
    QString clientCommand; ///< A command line with which a client can connect to the cluster.
    /// The first server's port for external clients; 0 if it is closed.
    std::uint16_t clientPort = 0;
    /// The links whose messages are held, as pairs of sender and receiver.
    std::vector<std::pair<NodeId, NodeId>> heldLinks;
    /// The clients that represent external programs. They send only those programs' commands.
    std::vector<NodeId> externalClientIds;
    RealParts real;
    Observations observations;
    /// Says why the files lack a part of the run, and what to do; "" if there is no problem.
    QString filesProblem;

    [[nodiscard]] bool isInLedgerFile(Index at) const { return real.isInLedgerFile(at); }
};

} // namespace flotilla
