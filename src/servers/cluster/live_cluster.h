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
/// It is created, used and destroyed in one thread, usually the session's.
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
    /// Returns the engine's state at `place`, by replaying the run from the latest checkpoint at or
    /// before `place`. Fails if there is no such checkpoint, or if the replay fails.
    [[nodiscard]] Result<EngineCheckpoint> checkpointAt(const RunPlace &place);
    [[nodiscard]] const Checkpoints &checkpoints() const { return m_checkpoints; }
    /// Returns the path of the data folder, or "" while this cluster uses none.
    [[nodiscard]] QString dataFolder() const;
    /// Returns the path of leader_logs.db, or "" while this cluster uses no such file.
    [[nodiscard]] virtual QString ledgerFile() const { return {}; }
    [[nodiscard]] virtual DeterminismReport determinism() const { return {}; }
    /// Returns a warning about a connection whose receiver reads so slowly that the send queue is
    /// at least a quarter full. The run ends if that queue fills up. Returns "" if there is no such
    /// connection.
    [[nodiscard]] virtual QString pressure() const { return {}; }
    /// True if sockets or threads have failed, so that the run cannot continue.
    [[nodiscard]] virtual bool isBroken() const { return false; }
    /// Restarts the servers that crashed because they could not save, if they can save now. Call
    /// this often; it tries at most once per second.
    virtual void restartWhoCanSave() {}
    /// Writes the list of servers, the server options and the disk options to the data folder. Does
    /// nothing if there is no folder, or if the folder is temporary.
    void storeRunMetadata();
    /// Returns why the last storeRunMetadata() has failed, or "" if it has succeeded.
    [[nodiscard]] const QString &whyMetadataUnstored() const { return m_whyMetadataUnstored; }

Q_SIGNALS:
    /// Emitted after an action was applied. That action is then the last item of
    /// Engine::recording().
    void actionRecorded();
    /// Emitted when `server` has failed to save, and the engine has crashed it for that reason.
    /// With ClusterOptions::isWatched, a failed save makes the run continue in memory instead, and
    /// this signal is not emitted.
    void saveFailureMet(const QString &server, const QString &why);
    /// Emitted when restartWhoCanSave() has restarted `server` successfully.
    void saveFailureMended(const QString &server);
    /// Emitted after a run was resumed, for each server whose file is missing or unusable. That
    /// server begins the run as crashed.
    void memoryLost(flotilla::NodeId server, const QString &why);
    /// Emitted with a message for the user about the data folder, for example when a changed file
    /// was rewritten.
    void folderNoteRaised(const QString &what);
    /// Emitted when storeRunMetadata() fails, unless the call before it has failed too.
    void metadataFailed(const QString &why);
    /// Emitted when a connection reports that its send queue has grown or shrunk, so pressure() may
    /// have changed.
    void pressed();
    /// Emitted when an unauthenticated connection to a server was refused, at most once per second.
    void strangerMet(flotilla::NodeId server, const QString &why);

protected:
    explicit LiveCluster(std::shared_ptr<DataFolder> folder, Checkpoints checkpoints = {});

    /// Opens the data folder for a new run. With ClusterOptions::resume, also loads the stored
    /// state of the servers into `setup`.
    [[nodiscard]] static Result<std::shared_ptr<DataFolder>>
    openFolder(const ClusterOptions &options, RunSetup &setup);
    /// Returns the data folder, or nullptr while this cluster uses none.
    [[nodiscard]] DataFolder *folder() const { return m_folder.get(); }
    void setFolder(std::shared_ptr<DataFolder> folder) { m_folder = std::move(folder); }
    void addCheckpoint(EngineCheckpoint checkpoint);
    /// Discards all checkpoints, so that checkpointAt() fails.
    void forgetCheckpoints() { m_checkpoints = {}; }
    /// Restores the disk options of a resumed run by applying them as actions, and calls
    /// storeRunMetadata(). Does nothing without a data folder. Subclasses call this after a new
    /// engine has started.
    void noteStart();
    /// Emits actionRecorded(), and updates the stored options or list of servers if `action`
    /// has changed them. Subclasses call this after each action.
    void noteAction(const Action &action);

private:
    void reportFolderFindings();

    std::shared_ptr<DataFolder> m_folder;
    Checkpoints m_checkpoints;
    QString m_whyMetadataUnstored;
};

} // namespace flotilla
