#pragma once

#include <utility>

#include "servers/cluster/ledger_host.h"
#include "servers/cluster/live_cluster.h"
#include "servers/link/awake_timeout.h"
#include "servers/link/guard.h"
#include "servers/node/mailbox.h"
#include "servers/node/report.h"
#include "sim/engine.h"
#include "sim/pure_engine.h"

#include <QElapsedTimer>
#include <QEventLoop>
#include <QString>

#include <array>
#include <bitset>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>

namespace flotilla {

class Node;
class NodeHost;

/// The engine on real parts: every endpoint on a thread of its own, messages over TCP, state in
/// SQLite.
///
/// It is the conductor. It lives in one thread, and each call returns when the endpoints have done
/// what it asks; meanwhile that thread's event loop runs.
class Cluster final : public LiveCluster, public Engine {
    Q_OBJECT
public:
    /// Prepares the data folder, reads what it holds (resume), and makes the cluster; start()
    /// brings it up.
    static Result<std::unique_ptr<Cluster>> make(RunSetup setup, const ClusterOptions &options);
    /// Makes a cluster that goes on from where another run stood, in an
    /// epoch that no other cluster of that run has; start() brings it up. Without a past its timeline
    /// begins there. With ClusterOptions::stores, it ends its start with useFiles().
    static Result<std::unique_ptr<Cluster>>
    branch(const EngineCheckpoint &from, const ClusterOptions &options, const Past &past = {});
    ~Cluster() override;

    [[nodiscard]] Engine &engine() override { return *this; }
    [[nodiscard]] QString ledgerFile() const override;
    [[nodiscard]] DeterminismReport determinism() const override { return m_determinism; }
    [[nodiscard]] QString pressure() const override;
    [[nodiscard]] bool isBroken() const override { return m_broken.has_value(); }
    void restartWhoCanSave() override;

    /// Where a server listens to the others, on this machine; 0: it is down.
    [[nodiscard]] quint16 portOf(NodeId server) const;
    /// Empty without ClusterOptions::isWatched.
    [[nodiscard]] const Observations &observations() const { return m_observations; }
    /// True while a call waits for the threads, and runs the event loop.
    [[nodiscard]] bool isWaiting() const { return m_isWaiting; }

    // cluster_files.cpp

    /// Makes the databases in a folder those of this run, in place, and saves to them from now on. The
    /// ledger comes last. If that fails, the run has no files. mayBeEdited: another program had one of
    /// the servers' files locked.
    Result<Done> useFiles(std::shared_ptr<DataFolder> files, bool mayBeEdited = false);
    /// Continues without files.
    void closeFiles();
    /// Keeps what other programs have made of the databases, and writes these again.
    Result<Done> checkFiles();
    /// Returns when a copy of leader_logs.db has all rows.
    void flushLedgerFile();
    /// True if the last write to leader_logs.db has failed.
    [[nodiscard]] bool hasUnwrittenRows() const { return m_hasUnwrittenRows; }
    /// Says that a file was written again. kept: where the changed one is; "" if it was deleted.
    [[nodiscard]] static QString rewrittenWords(const QString &name, const QString &kept);

Q_SIGNALS:
    /// Emitted with ClusterOptions::isWatched when the run has closed its files, because one failed.
    void filesFailed(const QString &why);

protected:
    Result<Done> bringUp(const EndpointStart &start) override;
    Result<Done> bringBack() override;
    Result<Done> takeDown(NodeId server) override;
    Result<Done> putAside(NodeId server) override;
    Result<Done> replaceFile(NodeId server, const PersistentState &state,
                             const FileDamage &damage) override;
    Result<Done> takeTurns(std::vector<Order> &orders, RoundResult &round) override;
    Result<Done> writeLedger(const std::vector<LedgerRow> &rows) override;
    void saveFailed(const SaveFailure &failure) override;
    Result<Done> started() override;
    void acted(const Action &action) override;
    void turnRecorded(const Turn &turn) override;
    void timeMoved(Instant until) override;

private:
    Cluster(RunSetup setup, const ClusterOptions &options, std::shared_ptr<DataFolder> folder);

    Cluster(const EngineCheckpoint &from, const ClusterOptions &options, const Past &past);
    void setUp(const Timeline &before);

    void take(const ReportPtr &report);
    void take(NodeId from, report::Up &up);
    void take(NodeId from, const report::Joined &joined);
    void take(NodeId from, const report::Left &left);
    void take(NodeId from, const report::Pressed &pressed);
    void take(NodeId from, report::Turns &turns);
    void take(NodeId from, const report::Holds &holds);
    void take(NodeId from, const report::Down &down);
    void take(NodeId from, const report::Stranger &stranger);
    void take(NodeId from, const report::Broken &broken);
    void take(NodeId from, const report::FileAnswer &answer);
    /// The run can't go on; whatever is asked for from now on gets this answer.
    void breakOff(std::string why);
    /// Lets reports come in until a condition holds, or something breaks.
    Result<Done> waitUntil(const std::function<bool()> &holds);
    NodeHost &hostOf(NodeId id);
    /// Endpoints that have been told to come up: until all of them are, and joined with all that are up.
    Result<Done> awaitUp(const std::vector<NodeId> &coming);
    Result<Done> join(const std::vector<NodeId> &coming);
    /// A server comes up with what it has saved, or stays down.
    Result<Done> checkDisk(NodeId server, const PersistentState &saved);
    void sendAgain();
    [[nodiscard]] std::vector<NodeId> livePeers(NodeId of) const;
    void compareWithOracle(const EventKey *key);
    void keepCheckpoint();
    void keepObservation(NodeId of);

    // cluster_files.cpp
    void startLedgerHost();
    void askForFile(NodeId server, std::function<void(Node &)> request);
    /// Returns the first failure among the answers.
    Result<Done> awaitFiles();
    Result<Done> awaitLedger();
    void askToRewrite(NodeId id);
    Result<Done> rewriteLedger();
    Result<Done> rewriteServerFiles();
    Result<Done> beginLedger();
    [[nodiscard]] QString lackingRowsWords() const;
    [[nodiscard]] static QString missingRowsWords(const QString &count);
    Result<Done> makeRoom(bool mayBeEdited);
    Result<Done> makeRoomFor(NodeId id, bool isWiped, bool isComplete);
    Result<Done> discard(const QString &file, const std::string &server);
    Result<Done> keepIfChanged(const QString &file, FileChange change);
    Result<Done> appendToLedger(const std::vector<LedgerRow> &rows);
    Result<Done> mendServerFiles();
    Result<Done> mendFolder();
    Result<Done> keepChanged(const QString &file, FileChange change);
    void tellRewritten(const QString &file);
    /// Returns success if the run continues without its files after this result.
    Result<Done> outlive(const Result<Done> &result);

    ClusterOptions m_options;
    const Guard m_guard;
    Mailbox m_mailbox; ///< where reports come in
    std::array<std::unique_ptr<NodeHost>, kEndpoints> m_hosts;
    std::unique_ptr<LedgerHost> m_ledger;
    QEventLoop m_loop;

    // What is awaited.
    std::bitset<kEndpoints> m_up;
    std::array<quint16, kEndpoints> m_ports{};
    std::array<std::bitset<kEndpoints>, kEndpoints> m_joined; ///< [who][to whom]
    std::map<std::pair<NodeId, NodeId>, int> m_pressure; ///< by from and to, where there is any
    std::bitset<kEndpoints> m_holds;
    std::optional<NodeId> m_goingDown;
    std::bitset<kEndpoints> m_comingUp;
    std::optional<Error> m_keptDown; ///< why one can't come up; the others go on
    std::array<PersistentState, kMaxServers> m_cameUpWith;
    bool m_cameDown = false;
    std::bitset<kMaxServers> m_couldNotSave; ///< and they are down since
    QElapsedTimer m_sinceTried;              ///< to restart one of these
    QElapsedTimer m_sinceMended;             ///< one could be
    qint64 m_pauseMillis = 0;                ///< between two tries
    std::size_t m_ordersOut = 0;
    RoundResult *m_round = nullptr; ///< while orders are out
    std::optional<LedgerHost::Answer> m_ledgerAnswer;
    std::size_t m_filesAsked = 0;
    std::map<NodeId, report::FileAnswer> m_fileAnswers;
    std::optional<Error> m_outlivedSave; ///< in this round
    bool m_isWaiting = false;
    bool m_hasUnwrittenRows = false;
    std::optional<Error> m_broken; ///< once and for all
    AwakeTimeout m_silence; ///< counts from report to report, while one is awaited
    QElapsedTimer m_sinceStranger;

    /// The last number of each link whose bytes were really sent: [from][to].
    std::array<LinkCounters, kEndpoints> m_sentOverTcp{};

    std::unique_ptr<PureEngine> m_oracle;
    Endpoints m_asTheyStood; ///< of a branch, until they are brought back
    DeterminismReport m_determinism;
    std::map<QString, QString> m_changeNotes; ///< by file that is kept, and not yet written again
    std::map<NodeId, std::deque<Observation>> m_unrecorded; ///< of turns that the engine has yet to record
    Observations m_observations;
};

} // namespace flotilla
