#pragma once

#include <utility>

#include "core/result.h"
#include "etcd/etcd_options.h"
#include "etcd/member_process.h"
#include "etcd/member_requests.h"
#include "etcd/peer_proxy.h"
#include "etcd/recorder.h"
#include "etcd/run_files.h"
#include "etcd/traffic.h"
#include "schedule/action.h"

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
    /// Refused if etcd does not accept these timers.
    [[nodiscard]] static Result<Done> checkTimers(const EtcdOptions &options);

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
        return !m_hasBegun || (m_clock.isStopped() && m_resting.isActive()) || !m_killed.empty()
               || !m_starting.empty();
    }
    [[nodiscard]] bool isClientBusy(NodeId client) const
    {
        const auto found = m_clients.find(client);
        return found != m_clients.end() && found->second.isBusy;
    }
    /// Returns an event that did not fit those before it; nothing if all fitted.
    [[nodiscard]] const std::optional<std::string> &contradiction() const
    {
        return m_recorder.contradiction();
    }
    /// Returns the address of a member's client port.
    [[nodiscard]] QUrl endpoint(NodeId member) const;
    /// Returns the command line of a client: `etcdctl --endpoints ..`.
    [[nodiscard]] QString clientCommand() const;
    /// Returns the member that clients ask: the leader, or any that is up.
    [[nodiscard]] NodeId memberToAsk() const;
    [[nodiscard]] RaftOptions raftOptions() const;
    [[nodiscard]] const QString &dataFolder() const { return m_files->path(); }
    /// Returns the messages that are neither passed on nor dropped.
    [[nodiscard]] const Traffic &traffic() const { return m_traffic; }

    /// Returns why real members cannot do that; nothing if they can.
    [[nodiscard]] static std::optional<std::string> whyNot(const Action &action);
    /// Refused if that cannot be done now. Its effects come later: isBusy().
    Result<Done> apply(const Action &action);
    /// Holds one message, or those of a link.
    void hold(std::uint32_t id);
    void hold(Traffic::Link link, bool held);

    /// Sets the members' time per wall-clock time: 0 stops them, 1 and more is real time.
    void setSpeed(double speed);
    /// Stops all members, passes on the message that is due next, and lets its receiver run for some milliseconds.
    void step();

    /// Keeps what the members have on their disks, to go back to.
    Result<Done> keepMark(const QString &name);
    /// Restarts all members as they were at a mark; messages in flight are lost. Emits began(): a new trace begins.
    Result<Done> goBack(const QString &name);

Q_SIGNALS:
    void began();
    /// Emitted after each event of the trace. The cluster must not be changed in it.
    void told();
    /// Emitted if the members do not begin; text: why, and what to do.
    void failed(const QString &text);
    /// Emitted when a member ends that was not told to. lastWords: of its output.
    void memberLost(const QString &member, const QString &lastWords);
    /// Emitted for bytes that could not be read, and were passed on untouched.
    void misfitMet(const QString &text);

private:
    struct Member {
        std::uint64_t id = 0;
        quint16 clientPort = 0;
        quint16 peerPort = 0;
        QString folder;
        std::unique_ptr<PeerProxy> proxy;
        std::unique_ptr<MemberProcess> process;
    };
    struct Request {
        CommandPtr command;
        std::optional<NodeId> at;
    };
    struct EtcdClient {
        std::optional<NodeId> at; ///< the member that it was told to ask
        std::uint64_t op = 0;
        std::deque<Request> waiting;
        bool isBusy = false;
    };
    struct Kept {
        LinkTable links;
        EtcdOptions options;
        Instant at;
    };

    EtcdCluster(EtcdOptions options, std::unique_ptr<RunFiles> files);
    Result<Done> prepare();
    [[nodiscard]] QStringList argumentsOf(std::size_t place) const;
    void startProcess(std::size_t place);
    void awaitMembers();
    void begin(const std::vector<DiskState> &disks);
    void tellLinks();
    void take(Parcel parcel);
    void hasEnded(NodeId member);
    void ask();
    void tick();
    void wake(NodeSet members);
    void signalMembers();
    Result<Done> renew(const act::Set &set);
    void askNext(NodeId client);
    template <typename Do>
    void forMatching(const Match &match, Do act);
    Result<Done> carryOut(const Action &action);
    Result<Done> submit(const act::Submit &submit);
    [[nodiscard]] QString markFolder(const QString &name) const;
    [[nodiscard]] Member &member(NodeId id) { return m_members[id.value]; }

    EtcdOptions m_options;
    std::unique_ptr<RunFiles> m_files;
    MemberClock m_clock;
    Recorder m_recorder;
    Traffic m_traffic;
    MemberRequests m_requests;
    std::vector<Member> m_members;
    std::vector<Parcel> m_early; ///< messages from before the run begins
    std::map<NodeId, EtcdClient> m_clients;
    QMap<QString, Kept> m_marks;
    QTimer m_asking;
    QTimer m_awaiting;
    QElapsedTimer m_startClock;
    std::set<NodeId> m_killed;
    std::set<NodeId> m_starting;
    std::set<NodeId> m_renewed; ///< killed, to be started with other options
    std::set<NodeId> m_asked;   ///< for their status, without a reply yet
    unsigned m_run = 0;         ///< counts how often a mark was gone back to
    bool m_hasBegun = false;
    Instant m_beginsAt; ///< of the mark that was gone back to
    // Below real time:
    NodeSet m_awake; ///< the members that run at the moment
    Instant m_nextTick;
    QTimer m_ticking;
    QTimer m_resting;
};

} // namespace flotilla
