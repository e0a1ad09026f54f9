#pragma once

#include <utility>

#include "core/result.h"
#include "session/backend/backend_report.h"
#include "session/backend/backend_request.h"
#include "session/backend/cluster_state.h"
#include "sim/checkpoint.h"
#include "sim/engine.h"

#include <QObject>
#include <QScopedValueRollback>

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <vector>

namespace flotilla {

struct RunSource;

/// A state that a back end can continue from. A back end can derive its own checkpoint type.
struct BackendCheckpoint {
    virtual ~BackendCheckpoint() = default;

    Timeline timeline;    ///< The branch's timeline when the checkpoint was made.
    CheckpointPtr engine; ///< Null without Capabilities::repeats.
    /// Engine checkpoints of the branch, from which past states are recomputed. If this state was
    /// taken from the branch's history, the list can also have checkpoints that come after it.
    /// Empty without Capabilities::repeats.
    Checkpoints earlierCheckpoints;
};
using BackendCheckpointPtr = std::shared_ptr<const BackendCheckpoint>;

/// The actions and branches that were loaded with a run from its file or folder.
struct LoadedHistory {
    std::size_t actionCount = 0; ///< The number of actions in the current branch.
    Branches branches = {};      ///< Ignored if `branchEndCheckpoints` is empty.
    /// The end states of the other branches, by branch id. Empty if one of them cannot be replayed.
    std::map<int, BackendCheckpointPtr> branchEndCheckpoints = {};
};

/// The interface to whatever executes a run. A back end applies actions, lets events happen and
/// reports the state. Session does everything else.
///
/// It lives in the session's thread. Until it has started, its state must not be read or changed.
class Backend : public QObject {
    Q_OBJECT

public:
    enum class Phase {
        Starting, ///< started() or failed() will be emitted.
        Ready,
        /// An action or a step is in progress, or a file is locked. Further actions must wait.
        Busy,
        Broken, ///< The run cannot continue.
    };

    explicit Backend(const Capabilities &capabilities) : m_capabilities(capabilities) {}

    [[nodiscard]] const Capabilities &can() const { return m_capabilities; }
    /// Adds a sink for the run's events. Call this before start(). The sink must outlive the back
    /// end. A back end that only shows a run, such as a file, ignores its sinks.
    void addSink(TraceSink *sink) { m_sinks.push_back(sink); }

    /// Starts the run, or resumes it after suspend(). The feed of the next report then repeats the
    /// run's earlier lines, as far as they were kept.
    virtual Result<Done> start() = 0;
    virtual Result<ActionResult> apply(const Action &action) = 0;
    /// Calls apply(), during which author() returns `author`. During a plain apply(), the author is
    /// the script.
    Result<ActionResult> applyAs(Author author, const Action &action)
    {
        const QScopedValueRollback scope(m_author, author);
        return apply(action);
    }
    /// Handles all events before `until`, and moves the clock to that time. A real-time back end
    /// only lets its clock run. A run from a file stops with an error if `until` is past its end.
    virtual Result<Done> run(Instant until) = 0;
    /// Handles the next event. Returns false if no event is due before the time `before`. A
    /// real-time back end ignores `before`, and takes a step of its own kind, or none at all.
    virtual Result<bool> step(Instant before) = 0;
    [[nodiscard]] virtual ClusterState state() const = 0;
    [[nodiscard]] virtual Timeline timeline() = 0;
    /// Fills in `report`. The caller has already set its capabilities and its timeline. The default
    /// implementation reports the state at the end of that timeline.
    virtual void report(BackendReport &report);

    [[nodiscard]] virtual Phase phase() const { return Phase::Ready; }
    /// True while an action, such as an etcd membership change, still needs time to complete,
    /// although the cluster may look idle.
    [[nodiscard]] virtual bool hasActionInProgress() const { return false; }
    /// Returns the engine of a started run. Returns nullptr if the back end lacks
    /// Capabilities::repeats, or has released its engine in suspend().
    [[nodiscard]] virtual const Engine *engine() const { return nullptr; }
    /// Sets the wanted ratio of run time to wall-clock time, which is 0 in a pause. The session of
    /// an interactive run calls this whenever it updates the window.
    virtual void setSpeed(double) {}
    /// Does periodic housekeeping, such as writing the journal. Call this between events.
    virtual void maintain() {}
    /// Repairs run files that other programs have changed, and retries files that could not be
    /// written. Returns true if the caller should make a new report, for example because the files
    /// work again.
    virtual bool checkFiles() { return false; }
    /// Returns why a write of the run's record or options is still due, or "" if none is.
    [[nodiscard]] virtual QString whyUnstored() const { return {}; }
    /// Tries the writes again that whyUnstored() reports. This works after suspend() too.
    virtual void retryWrites() {}
    [[nodiscard]] virtual RealParts realParts() const { return {}; }
    /// Called when another run is opened and this run is kept for later. The back end pauses, and
    /// may release what the other run needs, such as files and ports.
    virtual void suspend() {}
    virtual Result<Done> handle(const BackendRequest &) { return Done{}; }

    /// Returns a checkpoint of the current state. With Capabilities::repeats, `earlier` may name an
    /// earlier place of the run instead. The default implementation returns an error.
    [[nodiscard]] virtual Result<BackendCheckpointPtr> checkpoint(std::optional<RunPlace> earlier);
    /// Continues from a checkpoint that this back end has made, with a new trace. The phase may be
    /// Starting afterwards.
    virtual Result<Done> restore(const BackendCheckpoint &checkpoint);
    /// Runs the reference simulation from `from`, a checkpoint that this back end has made. Calls
    /// `playNext` until it returns false, and returns the resulting state. The live run is not
    /// changed. The default implementation returns an error.
    [[nodiscard]] virtual Result<BackendCheckpointPtr>
    simulate(const BackendCheckpoint &from, const std::function<bool(Engine &)> &playNext);
    /// Returns the actions and branches that start() has loaded from a PrePlayedScenario or a
    /// RecordedRun. Returns nothing on later calls, and if start() has not replayed such a run.
    [[nodiscard]] virtual std::optional<LoadedHistory> takeLoadedHistory() { return std::nullopt; }

Q_SIGNALS:
    void started();
    /// Emitted periodically while start() replays a long run.
    void openingProgressed(int percent);
    /// Emitted if a start fails after start() or restore() has returned (see Phase::Starting).
    void failed(const QString &message);
    /// Emitted when a real-time back end has recorded an event or polled its cluster. Also emitted
    /// when the report changes for an outside reason, such as a rejected connection. A connected
    /// slot may call setSpeed(), but must not change the back end in any other way.
    void changed();
    /// Emitted when checkFiles() should be called, also while the run is paused.
    void fileCheckDue();
    /// Emitted with a warning that the window should show.
    void warned(const QString &message);
    /// Emitted with a line for standard error. If `isError` is true, the command should end with
    /// the exit code for disk errors.
    void logged(const QString &line, bool isError = false);
    /// Emitted when a run is resumed from the servers' saved data, and the file of `server` is lost
    /// or damaged. That server stays down.
    void staysDown(flotilla::NodeId server, const QString &name, const QString &why);
    /// Emitted with output for the Terminal panel or the command line.
    void printed(const QString &text);
    void saved(const QString &file);
    void recorded(const flotilla::RunRecord &run);

protected:
    [[nodiscard]] const std::vector<TraceSink *> &sinks() const { return m_sinks; }
    /// Returns the author of the action that is being applied.
    [[nodiscard]] Author author() const { return m_author; }

private:
    Capabilities m_capabilities;
    std::vector<TraceSink *> m_sinks;
    Author m_author = Author::Script;
};

/// True if `action` is a Restart or a CreateServer. If such an action fails, the server stays down
/// and the run usually continues.
[[nodiscard]] inline bool startsServer(const Action &action)
{
    return std::holds_alternative<act::Restart>(action)
           || std::holds_alternative<act::CreateServer>(action);
}

} // namespace flotilla
