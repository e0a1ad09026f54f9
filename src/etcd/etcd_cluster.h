#pragma once

#include <utility>

#include "core/result.h"
#include "etcd/etcd_data_folder.h"
#include "etcd/etcd_options.h"
#include "etcd/etcd_program.h"
#include "etcd/member.h"
#include "etcd/member_requests.h"
#include "etcd/proxy/traffic_shaper.h"
#include "etcd/recorder/recorder.h"
#include "model/action.h"

#include <QElapsedTimer>
#include <QMap>
#include <QObject>
#include <QString>
#include <QTimer>

#include <algorithm>
#include <deque>
#include <memory>
#include <set>
#include <string>
#include <vector>

namespace flotilla {

/// Runs a cluster of unmodified etcd members on this computer, with proxies that intercept their
/// Raft messages.
///
/// The run is reported to the sinks as a trace. The cluster lives in one thread, which needs an
/// event loop.
class EtcdCluster : public QObject {
    Q_OBJECT

public:
    /// Creates a cluster without starting it. Returns an error if, for example, the etcd program is
    /// missing or etcd does not accept the timers.
    static Result<std::unique_ptr<EtcdCluster>> make(EtcdOptions options);
    ~EtcdCluster() override;

    /// Adds a receiver of the trace, which must outlive the cluster. The sink's begin() is called
    /// when the members have started, and again after each successful restoreMark().
    void addSink(TraceSink *sink) { m_recorder.addSink(sink); }
    /// Starts the members. Later emits started() or failed().
    void start();

    /// Returns the state of the run so far. Call this only after started().
    [[nodiscard]] const TraceFold &state() const { return m_recorder.state(); }
    [[nodiscard]] Instant now() const { return std::max(m_clock.now(), m_recorder.now()); }
    [[nodiscard]] std::uint32_t sentCount() const { return m_recorder.sentCount(); }
    /// True while members are being started or killed, and during a step.
    [[nodiscard]] bool isBusy() const
    {
        return !m_hasTraceBegun || (m_clock.isStopped() && m_suspendAwakeMembersTimer.isActive())
               || !m_membersBeingKilled.empty() || !m_startingMembers.empty();
    }
    /// Describes the first inferred event that contradicted the trace. Such events are left out of
    /// the trace. Returns nothing if there was no contradiction.
    [[nodiscard]] const std::optional<std::string> &firstInconsistency() const
    {
        return m_recorder.firstInconsistency();
    }
    /// True while a membership change is in progress: it is neither complete nor given up.
    [[nodiscard]] bool isChangingMembers() const { return !m_membershipChange.steps.empty(); }
    /// Returns the member's client port on 127.0.0.1, or 0 if it is not known.
    [[nodiscard]] quint16 clientPort(NodeId id) const { return m_members[id.value].clientPort; }
    [[nodiscard]] std::uint64_t memberId(NodeId id) const
    {
        return m_members[id.value].identity.id;
    }
    [[nodiscard]] const QString &memberFolder(NodeId id) const
    {
        return m_members[id.value].folder;
    }
    /// Describes etcd's version and the current options: "etcd 3.4.23, heartbeat 100 ms, ..".
    [[nodiscard]] QString versionAndOptionsWords() const;
    /// Returns a command line that connects a client to the cluster: `etcdctl --endpoints ..`.
    [[nodiscard]] QString clientCommand() const;
    /// Returns the member to send requests to. Among the voters that are up and have a known client
    /// port, it prefers the leader. Returns the first server if there is no such voter.
    [[nodiscard]] NodeId memberToAsk() const;
    [[nodiscard]] RaftOptions raftOptions() const;
    [[nodiscard]] const QString &dataFolder() const { return m_dataFolder->path(); }
    /// Returns the traffic shaper, which holds the link settings and the queued messages.
    [[nodiscard]] const TrafficShaper &traffic() const { return m_traffic; }

    /// Returns why real members do not support the action or the change of options, or nothing if
    /// they support it.
    [[nodiscard]] static std::optional<std::string> whyUnsupported(const Action &action);
    [[nodiscard]] static std::optional<std::string> whyUnsupported(const OptionsChange &change);
    /// Returns `options` with `change` applied. whyUnsupported() must have accepted the change.
    [[nodiscard]] static EtcdOptions optionsAfter(EtcdOptions options, const OptionsChange &change);
    /// Starts an action, or returns an error if the action is not possible now. The action may
    /// finish later; see isBusy() and isChangingMembers().
    Result<Done> apply(const Action &action);
    /// Holds back the queued message `id`. The second overload holds or releases all messages of a
    /// link.
    void hold(std::uint32_t id);
    void hold(TrafficShaper::Link link, bool held);

    /// Sets the speed of the members that Flotilla has started, relative to the wall clock: 0 stops
    /// them, and 1 or more is real time.
    void setSpeed(double speed);
    /// Sets the speed to 0, and advances the run to the next due message or the next Raft tick.
    /// A message is forwarded, along with the heartbeats and heartbeat replies that are due for the
    /// same receiver. That receiver then runs for a few milliseconds. For a tick, the members all
    /// run that long. Paused members stay stopped in both cases.
    void step();

    /// Saves a mark for restoreMark(): a named copy of the members' data folders, the link table
    /// and the options. The mark does not record which members are down or paused, or which links
    /// are held.
    Result<Done> saveMark(const QString &name);
    /// Begins to restart the members from the mark `name`; messages in flight are lost. If this
    /// call succeeds, started() or failed() is emitted later. With started(), a new trace begins.
    Result<Done> restoreMark(const QString &name);

Q_SIGNALS:
    void started();
    /// Emitted after each event of the trace, except while isClientBetweenCommands() is true. Slots
    /// must not change the cluster.
    void eventRecorded();
    /// Emitted if the run cannot be started or restored, for example because a member fails to
    /// start. `text` says why, or where to find the members' output.
    void failed(const QString &text);
    /// Emitted when a member that Flotilla runs exits after started(), unless Flotilla has killed
    /// it or it was removed from the cluster. `reason` normally comes from its log output.
    void memberEndedUnexpectedly(const QString &member, const QString &reason);
    /// Emitted when apply() has accepted a leadership transfer or a membership change, but the
    /// action then fails or etcd does not confirm it. `text` includes the reason, which usually
    /// comes from etcd.
    void actionFailedLater(const QString &text);
    /// Emitted for each non-empty line that is read from a member's log output after the trace has
    /// begun.
    void outputLineRead(const flotilla::OutputLine &line);
    /// Emitted when a proxy cannot decode a Raft message, at most once per stream. The proxy
    /// forwards the bytes unchanged.
    void decodeFailed(const QString &text);

private:
    struct QueuedCommand {
        CommandPtr command;
        std::optional<NodeId> at;
    };
    struct EtcdClient {
        /// The member that the client was asked to use; empty to use memberToAsk().
        std::optional<NodeId> at;
        std::uint64_t commandCount = 0;
        std::deque<QueuedCommand> queue;
        bool isBusy = false;
    };
    struct SavedMark {
        LinkTable links;
        EtcdOptions options;
        Instant at;
        EntryCatalog catalog;
        std::vector<Member::Identity> identities;
        /// The servers that restoreMark() does not start. When the mark was saved, they were not in
        /// the configuration, or their logs were empty.
        NodeSet unstarted;
    };
    /// A membership change in progress. It is split into steps, because etcd accepts one change
    /// request at a time.
    struct MembershipChange {
        enum class Kind { Remove, WipeData, Add, AddLearner, Start, Promote };
        struct Step {
            Kind kind = Kind::Remove;
            NodeId server;
        };

        std::deque<Step> steps;
        bool isSent = false; ///< True if the request for steps.front() was sent and not refused.
        /// When etcd first refused the current step for a temporary reason; empty if it has not.
        std::optional<Instant> temporarilyRefusedSince;
        Instant notBefore;
    };

    EtcdCluster(EtcdOptions options, EtcdProgram program, std::unique_ptr<EtcdDataFolder> files);
    Member &addMember(const std::string &name);
    /// Chooses free client and peer ports for the member, and starts the member's proxy.
    Result<Done> setUpPortsAndProxy(NodeId id);
    [[nodiscard]] QStringList etcdArgumentsOf(NodeId id) const;
    void startProcess(NodeId id);
    void killProcess(NodeId id);
    void checkMembersReady();
    void beginTrace(const std::vector<DiskState> &disks);
    void recordInitialLinks();
    void handleIntercepted(InterceptedMessage intercepted);
    void handleProcessEnded(NodeId member);
    [[nodiscard]] bool isLinkCut(NodeId dialled, DiallerIdentity &dialler, bool isStream) const;

    // etcd_polling.cpp
    void poll();
    void readOutput(NodeId id);
    void requestStatus(NodeId id);
    void requestClientPort(NodeId id);

    // etcd_members.cpp
    [[nodiscard]] Configuration configuration() const;
    [[nodiscard]] std::optional<NodeId> serverForNewMember(const EntryCatalog::Identity &identity);
    Result<Done> createServer(const act::CreateServer &create);
    Result<Done> changeMembers(const Action &action, const Configuration &wanted);
    Result<Done> rebuild(NodeId id);
    Result<Done> wipe(NodeId id);
    void dropDoneMembershipSteps();
    void continueMembershipChange();
    [[nodiscard]] bool isDone(const MembershipChange::Step &step) const;
    void sendMembershipStep(const MembershipChange::Step &step);
    void handleMembershipStepFailure(const MemberReply &reply, NodeId asked);
    void giveUpMembershipChange(const std::string &text);

    // etcd_pace.cpp
    void tickMembers();
    void wakeMembers(NodeSet members);
    void stopOrResumeMembers();

    // etcd_actions.cpp
    Result<Done> restart(const act::Restart &restarts);
    Result<Done> transfer(const act::Transfer &transfer);
    Result<Done> restartWithOptions(const act::Set &set);
    void sendNextCommand(NodeId client);
    /// True if a client has queued commands, but the trace shows none in progress. That happens
    /// just after a result. eventRecorded() is not emitted then, because the client would wrongly
    /// look idle.
    [[nodiscard]] bool isClientBetweenCommands() const;
    template <typename Do>
    Result<Done> forMatchingMessages(const Action &action, const Match &match, Do act);
    Result<Done> dispatchAction(const Action &action);
    Result<Done> submit(const act::Submit &submit);
    [[nodiscard]] QString markFolder(const QString &name) const;
    [[nodiscard]] Member &member(NodeId id) { return m_members[id.value]; }

    EtcdOptions m_options;
    EtcdProgram m_program;
    std::unique_ptr<EtcdDataFolder> m_dataFolder;
    MemberClock m_clock;
    Recorder m_recorder;
    TrafficShaper m_traffic;
    MemberRequests m_requests;
    std::deque<Member> m_members;
    EntryCatalog m_catalogAtTraceStart; ///< The catalog with which the next trace begins.
    NodeSet m_serversDownAtTraceStart;  ///< The servers that are down when the next trace begins.
    MembershipChange m_membershipChange;
    /// The messages that were intercepted before the trace began.
    std::vector<InterceptedMessage> m_messagesBeforeTrace;
    std::map<NodeId, EtcdClient> m_clients;
    QMap<QString, SavedMark> m_marks;
    QTimer m_pollTimer;
    QTimer m_startupCheckTimer;
    QElapsedTimer m_timeSinceStart;
    std::set<NodeId> m_membersBeingKilled;
    std::set<NodeId> m_startingMembers;
    /// The members that were killed in order to restart them with new options.
    std::set<NodeId> m_toRestartAfterKill;
    unsigned m_pollCount = 0;
    /// The number of times that a mark was restored. A callback remembers this number, and ignores
    /// its reply if the number has changed since the request.
    unsigned m_restoreCount = 0;
    bool m_hasTraceBegun = false;
    Instant m_traceStartTime; ///< The time of the restored mark; zero before the first restore.
    // The following fields are used for pausing, stepping and slow motion.
    /// The members that are briefly woken for a tick or a step. At speeds below 1, Flotilla keeps
    /// its other member processes stopped. A paused member stays stopped even if it is in this set.
    NodeSet m_awakeMembers;
    Instant m_nextTick;
    QTimer m_tickTimer;
    QTimer m_suspendAwakeMembersTimer;
};

} // namespace flotilla
