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

/// A state that a back end can continue from. Each back end derives its own.
struct BackendCheckpoint {
    virtual ~BackendCheckpoint() = default;

    Timeline timeline;    ///< of the branch, when the checkpoint was made
    CheckpointPtr engine; ///< null without Capabilities::repeats
};
using BackendCheckpointPtr = std::shared_ptr<const BackendCheckpoint>;

/// The past that a run has brought from its file or folder.
struct LoadedHistory {
    std::size_t actionCount = 0; ///< The number of actions in the current branch.
    Branches branches = {};      ///< Counts only if `ends` is not empty.
    std::map<int, BackendCheckpointPtr> branchEndCheckpoints =
        {}; ///< The ends of the other branches, by id.
};

/// A source of a run: it applies actions, lets events happen, and reports the state. Session does everything else.
///
/// It lives in the session's thread. Before it has started, only start() and phase() are called.
class Backend : public QObject {
    Q_OBJECT

public:
    enum class Phase {
        Starting, ///< started() or failed() follows
        Ready,
        Busy, ///< an action or a step is still in progress, or a file is locked; the next one has to wait
        Broken, ///< the run cannot continue
    };

    explicit Backend(const Capabilities &capabilities) : m_capabilities(capabilities) {}

    [[nodiscard]] const Capabilities &can() const { return m_capabilities; }
    /// Adds a receiver of all events, before start(). It must outlive the back end.
    void addSink(TraceSink *sink) { m_sinks.push_back(sink); }

    /// Starts the run, or continues it after suspend(). The next report has all lines of the event list.
    virtual Result<Done> start() = 0;
    virtual Result<ActionResult> apply(const Action &action) = 0;
    /// As apply(), for an action that is not a script's.
    Result<ActionResult> applyAs(Author author, const Action &action)
    {
        const QScopedValueRollback scope(m_author, author);
        return apply(action);
    }
    /// Handles all events before a time, and moves the clock there. In real time, it only lets the clock run.
    virtual Result<Done> run(Instant until) = 0;
    /// Handles the next event. Returns false if none is due before that time.
    virtual Result<bool> step(Instant before) = 0;
    [[nodiscard]] virtual ClusterState state() const = 0;
    [[nodiscard]] virtual Timeline timeline() = 0;
    /// Fills in a report that has the capabilities and the timeline. The default shows the end of the timeline.
    virtual void report(BackendReport &report);

    [[nodiscard]] virtual Phase phase() const { return Phase::Ready; }
    /// True while an action needs the run's time to pass, although the cluster may look idle.
    [[nodiscard]] virtual bool hasActionInProgress() const { return false; }
    /// Returns nullptr without Capabilities::repeats.
    [[nodiscard]] virtual const Engine *engine() const { return nullptr; }
    /// Called after each request and frame with the run's time per wall-clock time; 0 while the run is paused.
    virtual void setSpeed(double) {}
    /// Called regularly between events while the run plays.
    virtual void maintain() {}
    /// Repairs what other programs have done to the run's files, and tries files again that have failed.
    /// Returns true if the report has changed.
    virtual bool checkFiles() { return false; }
    [[nodiscard]] virtual RealParts realParts() const { return {}; }
    /// Called when another run is opened and this one is kept. It should release what others may need.
    virtual void suspend() {}
    virtual Result<Done> handle(const BackendRequest &) { return Done{}; }

    /// Returns the current state. With Capabilities::repeats, it also returns earlier ones.
    [[nodiscard]] virtual Result<BackendCheckpointPtr> checkpoint(std::optional<RunPlace> earlier);
    /// Continues from a checkpoint of this back end, with a new trace. The phase may be Starting afterwards.
    virtual Result<Done> restore(const BackendCheckpoint &checkpoint);
    /// Returns the state that the reference simulation reaches from a checkpoint of this back end. The run
    /// stays as it is. playNext: is called until it returns false.
    [[nodiscard]] virtual Result<BackendCheckpointPtr>
    simulate(const BackendCheckpoint &from, const std::function<bool(Engine &)> &playNext);
    /// Returns the past of a SavedRun or a RecordedRun once, after start(); otherwise nothing.
    [[nodiscard]] virtual std::optional<LoadedHistory> takeLoadedHistory() { return std::nullopt; }

Q_SIGNALS:
    void started();
    /// Emitted now and then while start() replays a long run.
    void openingProgressed(int percent);
    /// Emitted if the run cannot start or continue.
    void failed(const QString &message);
    /// Emitted after each event that happens in real time. The back end must not be changed in it, but for its speed.
    void changed();
    /// Emitted when checkFiles() should be called, also while the run is paused.
    void fileCheckDue();
    /// Emitted with a problem for the window.
    void warned(const QString &message);
    /// Emitted with a problem for standard error. isError: the command ends with the exit code for disk errors.
    void logged(const QString &line, bool isError = false);
    /// Emitted when a server cannot start, because its file is lost or damaged.
    void staysDown(flotilla::NodeId server, const QString &name, const QString &why);
    /// Emitted with output for the terminal.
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

/// True for an action that starts a server. If it fails, that server stays down and the run continues.
[[nodiscard]] inline bool startsServer(const Action &action)
{
    return std::holds_alternative<act::Restart>(action)
           || std::holds_alternative<act::CreateServer>(action);
}

} // namespace flotilla
