#pragma once

#include <utility>

#include "core/result.h"
#include "model/real_parts.h"
#include "model/timeline.h"
#include "servers/cluster/cluster_options.h"
#include "sim/checkpoint.h"
#include "sim/engine.h"

#include <QObject>
#include <QString>

#include <memory>

namespace flotilla {

class DataFolder;

/// The base class of the built-in clusters that a session runs. It adds a data folder to an engine,
/// and checkpoints for going back in time and for branching. Subclasses differ in where the servers
/// handle their events.
///
/// It is created, used and destroyed in the session's thread.
class LiveCluster : public QObject {
    Q_OBJECT

public:
    /// The history that a new branch inherits from the run that it continues.
    struct Past {
        Timeline timeline;
        Checkpoints checkpoints;
        Observations observations = {};
    };

    ~LiveCluster() override;

    [[nodiscard]] virtual Engine &engine() = 0;
    /// Returns the engine's state at `place`, by replaying the run from the nearest checkpoint.
    /// Fails if the run has no checkpoints.
    [[nodiscard]] Result<EngineCheckpoint> checkpointAt(const RunPlace &place);
    [[nodiscard]] const Checkpoints &checkpoints() const { return m_checkpoints; }
    /// Returns the folder of the run's files, or "" if the run has no folder.
    [[nodiscard]] QString dataFolder() const;
    /// Returns the path of leader_logs.db, or "" if the run has no such file.
    [[nodiscard]] virtual QString ledgerFile() const { return {}; }
    [[nodiscard]] virtual DeterminismReport determinism() const { return {}; }
    /// Returns a warning about a connection whose send queue is growing because the receiver reads
    /// too slowly. The run ends if that queue fills up. Returns "" if there is no such connection.
    [[nodiscard]] virtual QString pressure() const { return {}; }
    /// True if sockets or threads have failed, so that the run cannot continue.
    [[nodiscard]] virtual bool isBroken() const { return false; }
    /// Restarts the servers that crashed because they could not save, if they can save now. Call
    /// this often; it tries at most once per second.
    virtual void restartWhoCanSave() {}

Q_SIGNALS:
    /// Emitted after an action was applied. That action is then the last item of
    /// Engine::recording().
    void actionRecorded();
    /// Emitted when `server` cannot write its file. The engine treats the server as crashed.
    void saveFailureMet(const QString &server, const QString &why);
    /// Emitted when a server that could not write its file has been restarted successfully.
    void saveFailureMended(const QString &server);
    /// Emitted when a run is resumed and a server's file cannot be read. The server stays down.
    void memoryLost(flotilla::NodeId server, const QString &why);
    /// Emitted with a message for the user about the data folder, for example when a changed file
    /// was rewritten or the disk options cannot be stored.
    void folderNoteRaised(const QString &what);
    /// Emitted when pressure() changes.
    void pressed();
    /// Emitted when an unauthenticated connection to a server was refused, at most once per second.
    void strangerMet(flotilla::NodeId server, const QString &why);

protected:
    explicit LiveCluster(std::shared_ptr<DataFolder> folder, Checkpoints checkpoints = {});

    /// Opens the data folder for a new run. With ClusterOptions::resume, also loads the stored
    /// state of the servers into `setup`.
    [[nodiscard]] static Result<std::shared_ptr<DataFolder>>
    openFolder(const ClusterOptions &options, RunSetup &setup);
    /// Returns the data folder, or nullptr if the run writes nothing to disk.
    [[nodiscard]] DataFolder *folder() const { return m_folder.get(); }
    void setFolder(std::shared_ptr<DataFolder> folder) { m_folder = std::move(folder); }
    /// Writes the list of servers and the disk options to the data folder, if there is one.
    void storeRunMetadata();
    void addCheckpoint(EngineCheckpoint checkpoint);
    /// Discards all checkpoints, so that checkpointAt() fails.
    void forgetCheckpoints() { m_checkpoints = {}; }
    /// Restores the disk options of a resumed run by applying them as actions, and writes the run's
    /// metadata. Subclasses call this after a new engine has started.
    void noteStart();
    /// Emits actionRecorded(), and updates the stored disk options or list of servers if `action`
    /// has changed them. Subclasses call this after each action.
    void noteAction(const Action &action);

private:
    void reportFolderFindings();
    void storeDiskOptions();

    std::shared_ptr<DataFolder> m_folder;
    Checkpoints m_checkpoints;
};

} // namespace flotilla
