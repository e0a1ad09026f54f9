#pragma once

#include <utility>

#include "core/result.h"
#include "etcd/etcd_data_folder.h"
#include "etcd/etcd_options.h"
#include "etcd/etcd_program.h"
#include "etcd/member.h"
#include "etcd/member_requests.h"
#include "etcd/recorder.h"
#include "etcd/traffic_shaper.h"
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

/// A cluster of unmodified etcd members on this computer, with Flotilla between them.
///
/// It is told to sinks as a trace. Needs an event loop; all of it is in one thread.
class EtcdCluster : public QObject {
    Q_OBJECT

public:
    /// Refused if there is no such program, or the timers are none that etcd accepts.
    static Result<std::unique_ptr<EtcdCluster>> make(EtcdOptions options);
    ~EtcdCluster() override;

    /// It must outlive the cluster. begin() is called when the members have begun, and again by goBack().
    void addSink(TraceSink *sink) { m_recorder.addSink(sink); }
    /// Starts the members. Emits began() or failed().
    void start();

    /// Returns the run so far; to be called after began().
    [[nodiscard]] const TraceFold &state() const { return m_recorder.state(); }
    [[nodiscard]] Instant now() const { return std::max(m_clock.now(), m_recorder.now()); }
    [[nodiscard]] std::uint32_t sentCount() const { return m_recorder.sentCount(); }
    /// True while members are being started or killed, and during a step.
    [[nodiscard]] bool isBusy() const
    {
        return !m_hasTraceBegun || (m_clock.isStopped() && m_suspendAwakeMembersTimer.isActive())
               || !m_membersBeingKilled.empty() || !m_startingMembers.empty();
    }
    /// Returns an event that did not fit those before it; nothing if all fitted.
    [[nodiscard]] const std::optional<std::string> &firstInconsistency() const
    {
        return m_recorder.firstInconsistency();
    }
    /// True until all steps of a change of members are done or refused.
    [[nodiscard]] bool isChangingMembers() const { return !m_membershipChange.steps.empty(); }
    /// Returns 0 if the member's port on 127.0.0.1 is not known.
    [[nodiscard]] quint16 clientPort(NodeId id) const { return m_members[id.value].clientPort; }
    [[nodiscard]] std::uint64_t memberId(NodeId id) const
    {
        return m_members[id.value].identity.id;
    }
    [[nodiscard]] const QString &memberFolder(NodeId id) const
    {
        return m_members[id.value].folder;
    }
    /// Returns the version and the options in force: "etcd 3.4.23, heartbeat 100 ms, ..".
    [[nodiscard]] QString versionAndOptionsWords() const;
    /// Returns the command line of a client: `etcdctl --endpoints ..`.
    [[nodiscard]] QString clientCommand() const;
    /// Returns the member that clients ask: the leader, or any that is up.
    [[nodiscard]] NodeId memberToAsk() const;
    [[nodiscard]] RaftOptions raftOptions() const;
    [[nodiscard]] const QString &dataFolder() const { return m_dataFolder->path(); }
    /// Returns the messages that are neither passed on nor dropped.
    [[nodiscard]] const TrafficShaper &traffic() const { return m_traffic; }

    /// Returns why real members cannot do that; nothing if they can.
    [[nodiscard]] static std::optional<std::string> whyUnsupported(const Action &action);
    [[nodiscard]] static std::optional<std::string> whyUnsupported(const OptionsChange &change);
    /// Returns the options after a change that is not refused.
    [[nodiscard]] static EtcdOptions optionsAfter(EtcdOptions options, const OptionsChange &change);
    /// Refused if that cannot be done now. Its effects come later: isBusy().
    Result<Done> apply(const Action &action);
    /// Holds one message, or those of a link.
    void hold(std::uint32_t id);
    void hold(TrafficShaper::Link link, bool held);

    /// Sets the members' time per wall-clock time: 0 stops them, 1 and more is real time.
    void setSpeed(double speed);
    /// Stops all members, passes on the message that is due next, and lets its receiver run for some milliseconds.
    void step();

    /// Keeps what the members have on their disks, to go back to.
    Result<Done> saveMark(const QString &name);
    /// Restarts all members as they were at a mark; messages in flight are lost. Emits began(): a new trace begins.
    Result<Done> restoreMark(const QString &name);

Q_SIGNALS:
    void started();
    /// Emitted after each event of the trace, but for a result that its client's next call follows. The cluster must not be changed in it.
    void eventRecorded();
    /// Emitted if the members do not begin; text: why, and what to do.
    void failed(const QString &text);
    /// Emitted when a member ends that was neither killed nor removed. reason: in its own words.
    void memberEndedUnexpectedly(const QString &member, const QString &reason);
    /// Emitted when etcd has refused an action that apply() had taken; text: with etcd's reason.
    void actionFailedLater(const QString &text);
    /// Emitted for each line of a member's log output.
    void outputLineRead(const flotilla::OutputLine &line);
    /// Emitted for bytes that could not be read, and were passed on untouched.
    void decodeFailed(const QString &text);

private:
    struct QueuedCommand {
        CommandPtr command;
        std::optional<NodeId> at;
    };
    struct EtcdClient {
        std::optional<NodeId> at; ///< the member that it was told to ask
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
        NodeSet unstarted; ///< servers that are no members, or have never started
    };
    /// A change of members. etcd takes one request at a time.
    struct MembershipChange {
        enum class Kind { Remove, WipeData, Add, AddLearner, Start, Promote };
        struct Step {
            Kind kind = Kind::Remove;
            NodeId server;
        };

        std::deque<Step> steps;
        bool isSent = false;                            ///< the request of the first step
        std::optional<Instant> temporarilyRefusedSince; ///< for a reason that passes
        Instant notBefore;
    };

    EtcdCluster(EtcdOptions options, EtcdProgram program, std::unique_ptr<EtcdDataFolder> files);
    Member &addMember(const std::string &name);
    /// Gives a member its ports and its proxy.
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
    /// True right after the result of a client that has more to send. It must not look done then.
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
    EntryCatalog m_catalogAtTraceStart; ///< that the next trace begins with
    NodeSet m_serversDownAtTraceStart;  ///< servers that are down when it begins
    MembershipChange m_membershipChange;
    std::vector<InterceptedMessage> m_messagesBeforeTrace; ///< messages from before the run begins
    std::map<NodeId, EtcdClient> m_clients;
    QMap<QString, SavedMark> m_marks;
    QTimer m_pollTimer;
    QTimer m_startupCheckTimer;
    QElapsedTimer m_timeSinceStart;
    std::set<NodeId> m_membersBeingKilled;
    std::set<NodeId> m_startingMembers;
    std::set<NodeId> m_toRestartAfterKill; ///< killed, to be started with other options
    unsigned m_pollCount = 0;
    unsigned m_restoreCount = 0; ///< counts how often a mark was gone back to
    bool m_hasTraceBegun = false;
    Instant m_traceStartTime; ///< of the mark that was gone back to
    // Below real time:
    NodeSet m_awakeMembers; ///< the members that run at the moment
    Instant m_nextTick;
    QTimer m_tickTimer;
    QTimer m_suspendAwakeMembersTimer;
};

} // namespace flotilla
