#pragma once

#include <utility>

#include "core/result.h"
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

#include <deque>
#include <memory>
#include <set>
#include <string>
#include <vector>

namespace flotilla {

/// How a cluster of real etcd members begins.
struct EtcdOptions {
    QString program = QStringLiteral("etcd"); ///< a path, or a name to be found in PATH
    std::vector<std::string> names;           ///< of the members: 1, 3, 5 or 7
    Duration heartbeat = Duration::millis(100);
    Duration electionTimeout =
        Duration::millis(1000); ///< the shortest; members choose up to twice that
    bool preVote = false;
    QString dataFolder; ///< new or empty, and kept; "": a temporary one
};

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
    [[nodiscard]] Instant now() const { return {m_clock.nsecsElapsed() / 1000}; }
    [[nodiscard]] std::uint32_t sentCount() const { return m_recorder.sentCount(); }
    /// True while members are being started or killed.
    [[nodiscard]] bool isBusy() const
    {
        return m_changing > 0 || !m_killed.empty() || !m_starting.empty();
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
    [[nodiscard]] const QString &dataFolder() const { return m_files->path(); }
    /// Returns the messages that are neither passed on nor dropped.
    [[nodiscard]] const Traffic &traffic() const { return m_traffic; }

    /// Returns why real members cannot do that; nothing if they can.
    [[nodiscard]] static std::optional<std::string> whyNot(const Action &action);
    /// Refused if that cannot be done now. Its effects come later: isBusy().
    Result<Done> apply(const Action &action);
    /// Passes on the message that waits longest, and lets its receiver run for some milliseconds. All else is stopped,
    /// and all messages are held, until goOn().
    void step();
    void goOn();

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
    void askNext(NodeId client);
    template <typename Do>
    void forMatching(const Match &match, Do act);
    Result<Done> carryOut(const Action &action);
    Result<Done> submit(const act::Submit &submit);
    [[nodiscard]] QString markFolder(const QString &name) const;
    [[nodiscard]] Member &member(NodeId id) { return m_members[id.value]; }

    EtcdOptions m_options;
    std::unique_ptr<RunFiles> m_files;
    QElapsedTimer m_clock;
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
    int m_changing = 0; ///< steps, and the beginning
    std::set<NodeId> m_killed;
    std::set<NodeId> m_starting;
    unsigned m_run = 0; ///< counts how often a mark was gone back to
    bool m_hasBegun = false;
    bool m_isStepping = false;
    bool m_wasManual = false; ///< before the first step
    std::vector<NodeId> m_stoppedToStep;
};

} // namespace flotilla
