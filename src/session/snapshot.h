#pragma once

#include <utility>

#include "core/options.h"
#include "model/event.h"
#include "model/feed_line.h"
#include "model/timeline.h"
#include "model/view.h"
#include "player/pace.h"
#include "player/telling.h"
#include "schedule/action.h"
#include "session/coming.h"
#include "storage/branches.h"

#include <QString>

#include <memory>
#include <optional>
#include <vector>

namespace flotilla {

/// What the determinism monitor has seen: the pure engine runs along and compares every turn.
struct DeterminismReport {
    std::uint64_t turnsCompared = 0;
    bool equal = true;
    QString firstDifference; ///< where they part
};

/// What the engine of a run has besides the run itself.
struct EngineParts {
    bool files = true; ///< each server saves its state in a file, and the ledger is one
    bool ports = true; ///< external clients can connect to the servers
    bool check = true; ///< the reference simulation repeats each event and compares the state
    bool repeats =
        true; ///< its actions determine the run: it can be saved as a scenario, undone and searched
    bool paces = true; ///< it has a speed, and steps
    bool proxies =
        false; ///< other programs behind proxies: it has marks, held links and a terminal
    /// Which properties are checked: those of the servers, and linearizability too.
    enum class Safety { None, Servers, All };
    Safety safety = Safety::All;
    /// Returns false for a kind of action that it never does.
    bool (*takes)(const Action &) = [](const Action &) { return true; };
};

/// Everything that the window shows of a run, at most once a frame.
struct Snapshot {
    std::shared_ptr<const ClusterView> view; ///< null: there is no run
    std::vector<FeedLine> feed;              ///< what happened since the snapshot before
    Timeline timeline;                       ///< all that has happened in the run
    std::optional<Moment> past;              ///< the view is of that one; none: of the present
    QString nextEvent;          ///< the first of upNext in words; "" where none is scheduled
    std::vector<Coming> upNext; ///< what is scheduled, in order; after it, what waits for the user
    std::uint64_t turns = 0;
    std::uint64_t runHash = 0;    ///< of all turns so far: the same run has the same
    std::uint64_t ledgerRows = 0; ///< grows when leader_logs.db does
    EngineParts parts;
    QString ledgerFile; ///< "" if the run has no files
    QString dataFolder;
    QString traceFile; ///< the trace that is shown in place of a run; "": there is a run
    bool playing = false;
    bool scriptRunning = false;   ///< a scenario's lines are still to come
    TellingPtr telling;           ///< what a scenario tells who reads along; null: nothing
    double speed = 0.02;          ///< virtual time a wall-clock time; infinity: as fast as it can
    double effectiveSpeed = 0.02; ///< what following the action makes of it just now
    bool following = false;       ///< stretches in which nothing happens pass quickly
    std::optional<RunGoal> goal;  ///< a run to something is going on
    Instant goalSince;            ///< when that was begun
    Autopilot autopilot;
    std::uint16_t clientPort =
        0;                ///< where the first server takes clients that are programs; 0: none does
    QString lastAct;      ///< what undo takes back, in the scenario language; "": nothing
    BranchesPtr branches; ///< all ways that the run has gone
    QString pressure;     ///< a connection whose reader is behind, in words; "": none
    std::uint64_t acts = 0; ///< done so far: by the user, a scenario, the autopilot
    std::uint64_t seed = 1;
    std::vector<RaftOptions> options; ///< by server
    DeterminismReport determinism;
    std::vector<Violation> violations;
    QString
        engineWords; ///< what differs from the built-in servers, for the status line; "": nothing
    // With parts.proxies:
    QString clientCommand;      ///< a command line that connects to the cluster
    std::vector<Instant> marks; ///< times to go back to
    std::vector<std::pair<NodeId, NodeId>> heldLinks; ///< from, to
};

} // namespace flotilla
