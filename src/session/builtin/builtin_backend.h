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

/// The back end of Flotilla's own servers, real or simulated, with their journal and their ports
/// for external clients.
///
/// Each switch to a branch starts new servers. Real servers get a new epoch, a number that makes
/// them reject the frames of the old servers. They start without files, and then take over the old
/// servers' files.
///
/// If the files of an interactive run cannot be written, the servers continue without them until
/// they work again. But time waits while another program has locked a file.
///
/// RunSource::settings has two bool keys. With "endless", the engine discards old actions once the
/// journal has stored them. With "story", a non-interactive run keeps its timeline.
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
    [[nodiscard]] QString whyUnstored() const override;
    void retryWrites() override;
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
    /// Describes why the servers are running without their files.
    struct FilesProblem {
        QString why;
        QString lockedFile; ///< The file that another program has locked, or "".
        Index lastInLedger;
    };

    // builtin_backend.cpp
    void appendToJournal();
    [[nodiscard]] bool discardsJournaledPast() const;
    [[nodiscard]] std::optional<Error> interruptionError() const;
    Result<Done> setClientPortsOpen(const request::TakeClients &request);
    void reportRejectedConnection(NodeId server, const QString &why);

    // builtin_servers.cpp
    /// Returns the cluster of real servers, or nullptr if the servers are simulated, suspended or
    /// not yet started.
    [[nodiscard]] Cluster *realCluster() const;
    Result<Done> startNewRun(const NewRun &plan);
    /// Starts servers from `setup`, or from the folder's existing files if the run is resumed. An
    /// earlier record in the journal's folder is moved aside, unless nothing happened in it.
    Result<Done> startFromSetup(RunSetup setup);
    /// Starts servers that take over the files of a run that has not been played yet.
    Result<Done> startInPlaceOfUnplayedRun(RunSetup setup);
    Result<Done> setNetwork(const std::optional<act::Net> &network);
    /// Starts servers at a checkpoint, and rewrites the run's journal to match. Real servers also
    /// rewrite their databases. If the files cannot be written, the servers run without them.
    Result<Done> continueFrom(const BuiltInCheckpoint &checkpoint);
    [[nodiscard]] ServersResult startServersFrom(const BuiltInCheckpoint &checkpoint);
    [[nodiscard]] ServersResult launchServers(std::unique_ptr<LiveCluster> cluster,
                                              std::vector<FeedLine> feed);
    void connectCluster(LiveCluster *cluster);
    void adoptServers(std::unique_ptr<Servers> servers);
    /// Stores the list of branches. After restore(), it also writes the branch switch to disk.
    void storeBranches(const Branches &branches);

    // builtin_files.cpp
    Result<Done> openFolder(bool mayHaveRun);
    /// Gives the servers their database files and writes the run to them, or records why that
    /// fails. Does nothing for simulated servers, or without a data folder.
    void attachFiles();
    void recordFilesProblem(const QString &why);
    /// Creates or deletes pending.flotilla. That file tells the next start that the databases may
    /// differ from the journal.
    void updatePendingMarkerFile();
    void requestFileCheckIfDue();
    void repairJournalIfChanged();
    /// Closes the journal and unlocks the folder of a suspended run, unless the journal is behind.
    void releaseFolderIfStored();
    void reportFolderNote(const QString &note);
    void addFileStateToReport(BackendReport &report) const;

    // builtin_record.cpp
    Result<Done> resumeSuspendedRun(const BuiltInCheckpoint &checkpoint);
    Result<Done> startPrePlayedScenario(const Script &script);
    /// Returns a callback that emits openingProgressed(), and that aborts the replay when the
    /// program quits.
    [[nodiscard]] ReplayProgressCallback makeProgressCallback();
    /// Backs up the run that is stored in the data folder, because a run from another source is
    /// about to replace it. Makes no copy if RunSource::replacesUnplayed is set.
    Result<Done> backUpOtherRun(FolderHistory &history);
    Result<Done> startRecordedRun(RecordedRun run);
    Result<Done> prepareFolder(FolderHistory &history, RecordedRun &run);
    Result<Done> replayRecordedRun(FolderHistory &history, const RecordedRun &run);
    Result<Done> startWithServerFiles();
    Result<Done> handleDeviation(const ReplayDeviation &deviation, bool isOfEarlierRaft);

    RunSource m_source;
    RunSetup m_initialSetup;
    /// The open data folder; null if the run has no folder, and once a suspended run is stored.
    std::shared_ptr<DataFolder> m_folder;
    Journal m_journal;
    bool m_didJournalWriteSucceed = true; ///< If false, a recent write to the journal failed.
    /// True after restore(), until storeBranches() says which branch the new servers play.
    bool m_awaitsBranches = false;
    std::optional<LoadedHistory> m_loadedHistory;
    std::shared_ptr<const ScriptPlayOutcome> m_scriptPlayOutcome;
    std::optional<FilesProblem> m_filesProblem;
    QTimer m_fileCheckTimer;
    /// The result of folderStampOf() when requestFileCheckIfDue() last computed it.
    std::size_t m_lastFolderStamp = 0;
    QDeadlineTimer m_nextFileCheck;
    /// The pause before the files are tried again. It doubles after each disk error, up to a limit.
    std::chrono::seconds m_fileRetryDelay{1};
    /// True while new servers start from a checkpoint. The event loop runs meanwhile, and file
    /// checks must wait.
    bool m_isStarting = false;
    bool m_isFileCheckFailing = false;
    std::optional<Result<BackendCheckpointPtr>> m_suspendedState;
    std::unique_ptr<ClientPorts> m_clientPorts; ///< Null until opened, and again after suspend().
    bool m_acceptsExternalClients = false;
    /// The current servers; null before start() and while the run is suspended. Declared last,
    /// because they use the members above.
    std::unique_ptr<Servers> m_servers;
};

} // namespace flotilla
