#pragma once

#include <utility>

#include "servers/cluster/client_ports.h"
#include "servers/data_folder/journal.h"
#include "session/backend/engine_backend.h"
#include "session/backend/feed.h"
#include "session/backend/run_source.h"
#include "session/builtin/replay.h"

#include <QDeadlineTimer>
#include <QTimer>

#include <chrono>
#include <memory>
#include <optional>

namespace flotilla {

class Cluster;
class FolderHistory;

/// Flotilla's own servers, real or simulated, with their journal and their ports for external clients.
///
/// The servers of each branch have their own epoch. They start without files, and then take over those of the
/// last branch. If the files of an interactive run fail, its servers do without them until they work again.
///
/// RunSource::settings: "endless" (bool) lets the engine forget what the journal has stored.
class BuiltInBackend final : public EngineBackend {
    Q_OBJECT

public:
    [[nodiscard]] static Result<std::unique_ptr<Backend>> make(const RunSource &source);
    explicit BuiltInBackend(RunSource source);
    ~BuiltInBackend() override;

    Result<Done> start() override;
    Result<ActionResult> apply(const Action &action) override;
    Result<Done> run(Instant until) override;
    Result<bool> step(Instant before) override;
    void report(BackendReport &report) override;
    [[nodiscard]] Phase phase() const override;
    void setSpeed(double speed) override;
    void maintain() override;
    bool checkFiles() override;
    [[nodiscard]] RealParts realParts() const override;
    void suspend() override;
    Result<Done> handle(const BackendRequest &request) override;
    [[nodiscard]] Result<BackendCheckpointPtr> checkpoint(std::optional<RunPlace> earlier) override;
    Result<Done> restore(const BackendCheckpoint &checkpoint) override;
    [[nodiscard]] Result<BackendCheckpointPtr>
    simulate(const BackendCheckpoint &from, const std::function<bool(Engine &)> &playNext) override;
    [[nodiscard]] std::optional<LoadedHistory> takeLoadedHistory() override
    {
        return std::exchange(m_loadedHistory, std::nullopt);
    }

private:
    struct Servers {
        Feed feed;
        std::unique_ptr<LiveCluster> cluster;
    };
    using ServersResult = Result<std::unique_ptr<Servers>>;
    /// Why the servers are without their files.
    struct FilesProblem {
        QString why;
        QString lockedFile; ///< "" if there is none
        Index lastInLedger;
    };

    // builtin_backend.cpp
    void appendToJournal();
    [[nodiscard]] bool discardsJournaledPast() const;
    [[nodiscard]] std::optional<Error> interruptionError() const;
    Result<Done> setClientPortsOpen(const request::TakeClients &request);
    void reportRejectedConnection(NodeId server, const QString &why);

    // builtin_servers.cpp
    /// Returns nullptr if the servers are simulated.
    [[nodiscard]] Cluster *realCluster() const;
    Result<Done> startNewRun(const NewRun &plan);
    /// Starts servers with new files, or with those that are resumed. An earlier record is moved.
    Result<Done> startFromSetup(RunSetup setup);
    /// Starts servers that take over the files of an unplayed run.
    Result<Done> startInPlaceOfUnplayedRun(RunSetup setup);
    Result<Done> setNetwork(const std::optional<act::Net> &network);
    /// Starts servers at a checkpoint, and gives them the journal and the files of the open folder.
    Result<Done> continueFrom(const BuiltInCheckpoint &checkpoint);
    [[nodiscard]] ServersResult startServersFrom(const BuiltInCheckpoint &checkpoint);
    [[nodiscard]] ServersResult launchServers(std::unique_ptr<LiveCluster> cluster,
                                              std::vector<FeedLine> feed);
    void connectCluster(LiveCluster *cluster);
    void adoptServers(std::unique_ptr<Servers> servers);

    // builtin_files.cpp
    Result<Done> openFolder(bool mayHaveRun);
    /// Writes the run to the databases, or notes why that is not possible.
    void attachFiles();
    void recordFilesProblem(const QString &why);
    /// Lets the folder say whether its databases have the recorded run.
    void updatePendingMarkerFile();
    void requestFileCheckIfDue();
    void repairJournalIfChanged();
    void reportFolderNote(const QString &note);
    void addFileStateToReport(BackendReport &report) const;

    // builtin_record.cpp
    Result<Done> resumeSuspendedRun(const BuiltInCheckpoint &checkpoint);
    Result<Done> startPrePlayedScenario(const Script &script);
    /// Returns a function that reports the progress of opening, and is false when the program quits.
    [[nodiscard]] ReplayProgressCallback makeProgressCallback();
    /// Moves another run out of the way of one that is not yet stored in the folder.
    Result<Done> backUpOtherRun(FolderHistory &history);
    Result<Done> startRecordedRun(RecordedRun run);
    Result<Done> prepareFolder(FolderHistory &history, RecordedRun &run);
    Result<Done> replayRecordedRun(FolderHistory &history, const RecordedRun &run);
    Result<Done> startWithServerFiles();
    Result<Done> handleDeviation(const ReplayDeviation &deviation, bool isOfEarlierRaft);

    RunSource m_source;
    RunSetup m_initialSetup;
    std::shared_ptr<DataFolder>
        m_folder; ///< null while suspended, and if simulated servers have none
    Journal m_journal;
    bool m_didJournalWriteSucceed = true; ///< false after a write error of the journal was logged
    int m_branchId = 1;
    std::optional<LoadedHistory> m_loadedHistory;
    std::shared_ptr<const ScriptPlayOutcome> m_scriptPlayOutcome;
    std::optional<FilesProblem> m_filesProblem;
    QTimer m_fileCheckTimer;
    std::size_t m_lastFolderStamp = 0; ///< of the folder, before the last check
    QDeadlineTimer m_nextFileCheck;
    std::chrono::seconds m_fileRetryDelay{1}; ///< grows while the disk fails
    bool m_isStarting = false;                ///< new servers are running the event loop
    bool m_isFileCheckFailing = false;
    std::optional<Result<BackendCheckpointPtr>> m_suspendedState;
    std::unique_ptr<ClientPorts> m_clientPorts; ///< null until they are first opened
    bool m_acceptsExternalClients = false;
    std::unique_ptr<Servers> m_servers; ///< uses all of the above; null while suspended
};

} // namespace flotilla
