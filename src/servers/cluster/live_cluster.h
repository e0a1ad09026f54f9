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

/// A cluster that people play with: an engine with its data folder, and checkpoints for its history and its
/// branches. Subclasses differ in where servers handle their events.
///
/// Created, used and destroyed in the session's thread.
class LiveCluster : public QObject {
    Q_OBJECT

public:
    /// The history of a run from which another run continues.
    struct Past {
        Timeline timeline;
        Checkpoints checkpoints;
        Observations observations = {};
    };

    ~LiveCluster() override;

    [[nodiscard]] virtual Engine &engine() = 0;
    /// Returns the state at a place of this run. Refused if the run has no checkpoints.
    [[nodiscard]] Result<EngineCheckpoint> checkpointAt(const RunPlace &place);
    [[nodiscard]] const Checkpoints &checkpoints() const { return m_checkpoints; }
    /// Returns the folder of the run's files; "" if it has none.
    [[nodiscard]] QString dataFolder() const;
    /// Returns the path of leader_logs.db; "" if there is none.
    [[nodiscard]] virtual QString ledgerFile() const { return {}; }
    [[nodiscard]] virtual DeterminismReport determinism() const { return {}; }
    /// Describes a connection whose reader is slow, before so much waits that the run ends; "" if there is none.
    [[nodiscard]] virtual QString pressure() const { return {}; }
    /// True if sockets or threads have failed, so that the run cannot continue.
    [[nodiscard]] virtual bool isBroken() const { return false; }
    /// Restarts servers that could not save and can do so now. To be called often; it tries once per second at most.
    virtual void restartWhoCanSave() {}

Q_SIGNALS:
    /// Emitted after an action; it is the last one of the recording.
    void actionRecorded();
    /// Emitted when a server cannot save. It counts as crashed.
    void saveFailureMet(const QString &server, const QString &why);
    /// Emitted when that server can save again and is up.
    void saveFailureMended(const QString &server);
    /// Emitted when a run is resumed and a server's file cannot be read. The server stays down.
    void memoryLost(flotilla::NodeId server, const QString &why);
    /// Emitted for everything else that was found in the folder, and if the disks' options cannot be stored.
    void folderNoteRaised(const QString &what);
    /// Emitted when pressure() changes.
    void pressed();
    /// Emitted when an unauthenticated connection to a server was refused, at most once per second.
    void strangerMet(flotilla::NodeId server, const QString &why);

protected:
    explicit LiveCluster(std::shared_ptr<DataFolder> folder, Checkpoints checkpoints = {});

    /// Opens the folder of a new run. If it resumes an earlier one, the setup gets the state of its servers.
    [[nodiscard]] static Result<std::shared_ptr<DataFolder>>
    openFolder(const ClusterOptions &options, RunSetup &setup);
    /// Returns nullptr if nothing is written to disk.
    [[nodiscard]] DataFolder *folder() const { return m_folder.get(); }
    void setFolder(std::shared_ptr<DataFolder> folder) { m_folder = std::move(folder); }
    /// Writes the list of servers and the options of the disks.
    void storeRunMetadata();
    void addCheckpoint(EngineCheckpoint checkpoint);
    /// From now on checkpointAt() refuses.
    void forgetCheckpoints() { m_checkpoints = {}; }
    /// To be called when a new engine has started. A resumed run gets the options of its disks, as actions.
    void noteStart();
    /// To be called after each action.
    void noteAction(const Action &action);

private:
    void reportFolderFindings();
    void storeDiskOptions();

    std::shared_ptr<DataFolder> m_folder;
    Checkpoints m_checkpoints;
};

} // namespace flotilla
