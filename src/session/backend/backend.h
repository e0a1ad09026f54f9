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

/// A state that a back end can continue from. Each back end derives its own checkpoint type.
struct BackendCheckpoint {
    virtual ~BackendCheckpoint() = default;

    Timeline timeline;    ///< The branch's timeline when the checkpoint was made.
    CheckpointPtr engine; ///< Null without Capabilities::repeats.
};
using BackendCheckpointPtr = std::shared_ptr<const BackendCheckpoint>;

/// The actions and branches that were loaded with a run from its file or folder.
struct LoadedHistory {
    std::size_t actionCount = 0; ///< The number of actions in the current branch.
    Branches branches = {};      ///< Ignored if `branchEndCheckpoints` is empty.
    /// The end states of the other branches, by branch id.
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
    /// Adds a sink for all events. Call this before start(). The sink must outlive the back end.
    void addSink(TraceSink *sink) { m_sinks.push_back(sink); }

    /// Starts the run, or resumes it after suspend(). The next report has all lines of the event
    /// list.
    virtual Result<Done> start() = 0;
    virtual Result<ActionResult> apply(const Action &action) = 0;
    /// Applies `action` as apply() does, and attributes it to `author` and not to a script.
    Result<ActionResult> applyAs(Author author, const Action &action)
    {
        const QScopedValueRollback scope(m_author, author);
        return apply(action);
    }
    /// Handles all events before `until`, and moves the clock to that time. A real-time back end
    /// only lets its clock run.
    virtual Result<Done> run(Instant until) = 0;
    /// Handles the next event. Returns false if no event is due before the time `before`.
    virtual Result<bool> step(Instant before) = 0;
    [[nodiscard]] virtual ClusterState state() const = 0;
    [[nodiscard]] virtual Timeline timeline() = 0;
    /// Completes `report`, whose capabilities and timeline are already set. The default
    /// implementation reports the state at the end of the timeline.
    virtual void report(BackendReport &report);

    [[nodiscard]] virtual Phase phase() const { return Phase::Ready; }
    /// True while an action, such as a membership change, still needs time to complete, although
    /// the cluster may look idle.
    [[nodiscard]] virtual bool hasActionInProgress() const { return false; }
    /// Returns the engine of the run, or nullptr without Capabilities::repeats.
    [[nodiscard]] virtual const Engine *engine() const { return nullptr; }
    /// Sets the ratio of run time to wall-clock time, which is 0 in a pause. The session of an
    /// interactive run calls this after each request and frame.
    virtual void setSpeed(double) {}
    /// Does periodic housekeeping. Called between events while the run plays.
    virtual void maintain() {}
    /// Repairs run files that other programs have changed, and retries files that could not be
    /// written. Returns true if the report has changed.
    virtual bool checkFiles() { return false; }
    [[nodiscard]] virtual RealParts realParts() const { return {}; }
    /// Releases what another run may need, such as files and ports. Called when another run is
    /// opened and this run is kept for later.
    virtual void suspend() {}
    virtual Result<Done> handle(const BackendRequest &) { return Done{}; }

    /// Returns a checkpoint of the current state. With Capabilities::repeats, `earlier` may name an
    /// earlier place of the run instead.
    [[nodiscard]] virtual Result<BackendCheckpointPtr> checkpoint(std::optional<RunPlace> earlier);
    /// Continues from a checkpoint that this back end has made, with a new trace. The phase may be
    /// Starting afterwards.
    virtual Result<Done> restore(const BackendCheckpoint &checkpoint);
    /// Runs the reference simulation from this back end's checkpoint `from`, calling `playNext`
    /// until it returns false. Returns the resulting state. The live run is not changed.
    [[nodiscard]] virtual Result<BackendCheckpointPtr>
    simulate(const BackendCheckpoint &from, const std::function<bool(Engine &)> &playNext);
    /// Returns the loaded history of a PrePlayedScenario or a RecordedRun on the first call after start().
    /// Returns nothing in all other cases.
    [[nodiscard]] virtual std::optional<LoadedHistory> takeLoadedHistory() { return std::nullopt; }

Q_SIGNALS:
    void started();
    /// Emitted periodically while start() replays a long run.
    void openingProgressed(int percent);
    /// Emitted if the run cannot start or continue.
    void failed(const QString &message);
    /// Emitted after each event that happens in real time, and when the report has changed for an
    /// outside reason, such as a rejected connection. A connected slot may call setSpeed(), but
    /// must not change the back end in any other way.
    void changed();
    /// Emitted when checkFiles() should be called, also while the run is paused.
    void fileCheckDue();
    /// Emitted with a warning that the window should show.
    void warned(const QString &message);
    /// Emitted with a line for standard error. If `isError` is true, the command should end with
    /// the exit code for disk errors.
    void logged(const QString &line, bool isError = false);
    /// Emitted when a server cannot start, because its file is lost or damaged.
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

/// True if `action` starts a server. If such an action fails, the server stays down and the run
/// continues.
[[nodiscard]] inline bool startsServer(const Action &action)
{
    return std::holds_alternative<act::Restart>(action)
           || std::holds_alternative<act::CreateServer>(action);
}

} // namespace flotilla
