#pragma once

#include <utility>

#include "core/result.h"
#include "link/guard.h"
#include "model/timeline.h"
#include "schedule/checkpoint.h"
#include "schedule/engine.h"
#include "session/snapshot.h"
#include "store/durability.h"

#include <QObject>
#include <QString>

#include <chrono>
#include <memory>

namespace flotilla {

class DataFolder;

#ifdef Q_OS_WASM // a browser has no sockets for the servers
inline constexpr bool kHasRealServers = false;
#else
inline constexpr bool kHasRealServers = true;
#endif

/// Selects the engine of a live run, and where it keeps its files.
struct ClusterOptions {
    QString dataFolder;  ///< new or empty; "": a temporary one that goes with the cluster
    bool resume = false; ///< the folder holds an earlier run's files, to go on from
    /// With resume: the setup's servers are a guess from the names of files, if the folder does not list them.
    bool guessesServers = false;
    bool simulated =
        !kHasRealServers; ///< a SimulatedCluster; the options below are for real servers
    Durability durability = Durability::Full;
    bool stores = true;                    ///< false: nothing is written to disk (bench)
    bool oracle = true;                    ///< the pure engine runs along and compares every turn
    bool timeline = true;                  ///< the whole run is kept, to be gone back to
    bool waitsForBytes = true;             ///< off only in the test that shows what it is for
    Checksums checksums = Checksums::Made; ///< left out only in the bench: what they cost
    std::uint32_t epoch = 1;               ///< stands in every frame: a branch has one of its own
    /// A thread that owes an answer for so long is stuck: the run ends, and says so.
    std::chrono::milliseconds patience = std::chrono::minutes(1);
};

/// A cluster that people play with: an engine with its data folder, and checkpoints for its history and its
/// branches. Subclasses differ in where servers handle their events, and so in what they have besides (parts()).
///
/// Created, used and destroyed in the conductor's thread.
class LiveCluster : public QObject {
    Q_OBJECT

public:
    /// The history of a run from which another run continues.
    struct Past {
        Timeline timeline;
        Checkpoints checkpoints;
    };

    ~LiveCluster() override;

    [[nodiscard]] virtual Engine &engine() = 0;
    [[nodiscard]] virtual EngineParts parts() const = 0;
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
    /// Emitted when a run is resumed, for everything else that was found in its folder.
    void folderNoted(const QString &what);
    /// Emitted when pressure() changes.
    void pressed();
    /// Emitted when an unauthenticated connection to a server was refused, at most once per second.
    void strangerMet(flotilla::NodeId server, const QString &why);

protected:
    explicit LiveCluster(std::unique_ptr<DataFolder> folder, Checkpoints checkpoints = {});

    /// Opens the folder of a new run. If it resumes an earlier one, the setup gets the state of its servers.
    [[nodiscard]] static Result<std::unique_ptr<DataFolder>>
    openFolder(const ClusterOptions &options, RunSetup &setup);
    /// Returns nullptr if nothing is written to disk.
    [[nodiscard]] DataFolder *folder() const { return m_folder.get(); }
    void addCheckpoint(EngineCheckpoint checkpoint);
    /// From now on checkpointAt() refuses.
    void forgetCheckpoints() { m_checkpoints = {}; }
    /// To be called when the engine has started.
    void noteStart();
    /// To be called after each action.
    void noteAction(const Action &action);

private:
    void tellOfFolder();

    std::unique_ptr<DataFolder> m_folder;
    Checkpoints m_checkpoints;
};

} // namespace flotilla
