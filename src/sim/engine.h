#pragma once

#include "core/result.h"
#include "model/action.h"
#include "model/author.h"
#include "model/check/safety_monitor.h"
#include "model/event.h"
#include "model/setup.h"
#include "model/timeline.h"
#include "model/view.h"
#include "sim/endpoint.h"
#include "sim/engine_state.h"
#include "sim/grant.h"
#include "sim/ledger_model.h"
#include "sim/schedule.h"

#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace flotilla {

class Chronicler;
class TimelineRecorder;
struct RunFacts;

/// What the schedule holds next.
struct Upcoming {
    EventKey key;
    std::uint32_t messageId = 0; ///< of a frame
    MessagePtr message;          ///< of a frame
};

/// A run in virtual time: applies actions, lets events happen, knows what has happened.
///
/// All of virtual time is here; where an endpoint's turn is really taken is left to a subclass: in
/// this thread (PureEngine), or on threads and sockets (Cluster).
class Engine {
public:
    explicit Engine(RunSetup setup);
    /// A run that goes on from where another one stood; start() brings its endpoints up as they were.
    explicit Engine(EngineState state);
    virtual ~Engine();
    Engine(const Engine &) = delete;
    Engine &operator=(const Engine &) = delete;

    /// Gets every message of what happens from now on; it must outlive the engine.
    void addSink(TraceSink *sink) { m_sinks.push_back(sink); }
    /// Sets a function that is called after each turn and each action, also after the turns within
    /// an action such as `settle`. It may read the engine, but not change it. It may be empty.
    void setWatcher(std::function<void()> watcher) { m_watcher = std::move(watcher); }
    void setGrant(Grant grant) { m_grant = grant; }
    /// Keeps the whole run from its start on, so that it can be gone back to; before start(). before: of
    /// the run that this one goes on from, so that its past stays.
    void keepTimeline(Timeline before = {});

    /// Brings the endpoints up and writes the header. Once, before anything else. Where a run goes on,
    /// the header tells how it stands there.
    Result<Done> start();

    /// Does something now: after the events that have been handled, before all others.
    Result<ActionResult> act(const Action &action, Author author = Author::Script);
    /// Handles every event before an instant, and moves the time there.
    Result<Done> run(Instant until);
    /// Handles one event, if one is due before that instant; false: none is.
    Result<bool> step(Instant before = Instant::never());

    [[nodiscard]] Instant now() const { return m_run.now; }
    /// Turns handled since the last action or since the time was last moved without one: what a
    /// recording needs to place an action among the events of one instant.
    [[nodiscard]] std::uint64_t turnsAtThisInstant() const { return m_run.turnsHere; }
    [[nodiscard]] std::uint64_t turns() const { return m_run.turns; }
    /// The next turn; none where nothing at all is scheduled.
    [[nodiscard]] std::optional<Upcoming> upcoming() const;
    /// At most count coming turns as they stand now, in order.
    [[nodiscard]] std::vector<Upcoming> upcoming(std::size_t count) const;

    [[nodiscard]] const RunSetup &setup() const { return m_run.setup; }
    /// Returns the seed of the run, or the last one of `reseed`.
    [[nodiscard]] std::uint64_t currentSeed() const { return m_run.schedule.seed(); }
    [[nodiscard]] const Names &names() const { return m_run.names; }
    /// Who votes now; setup().voters did so as the run began.
    [[nodiscard]] NodeSet voters() const { return m_run.members.allVoters(); }
    [[nodiscard]] const Configuration &members() const { return m_run.members; }
    [[nodiscard]] const ServerView &server(NodeId id) const { return m_run.servers[id.value]; }
    [[nodiscard]] const std::vector<ServerView> &servers() const { return m_run.servers; }
    [[nodiscard]] const std::vector<ClientView> &clients() const { return m_run.clients; }
    /// Returns the last answer that `client` has received, or null if it has received none.
    [[nodiscard]] const what::Return *lastAnswerTo(NodeId client) const
    {
        return m_run.lastAnswers[client.clientPlace()].get();
    }
    /// A client that stands for another program.
    [[nodiscard]] bool isOutside(NodeId client) const
    {
        return client.isClient() && m_run.isOutside.test(client.clientPlace());
    }
    [[nodiscard]] const ClientOptions &clientOptionsOf(NodeId client) const
    {
        return m_run.clientOptions[client.clientPlace()];
    }
    /// The number of the last command that a client has sent, in an earlier run too.
    [[nodiscard]] std::uint64_t lastOpOf(NodeId client) const;
    [[nodiscard]] const std::vector<RaftOptions> &options() const { return m_run.options; }
    [[nodiscard]] const RaftOptions &optionsOf(NodeId id) const { return m_run.options[id.value]; }
    /// Returns what a server has saved, and would restart with after a crash.
    [[nodiscard]] PersistentState diskOf(NodeId server) const;
    /// Returns the last entry of a server's log that it has saved.
    [[nodiscard]] Index lastSavedBy(NodeId id) const;
    /// Returns the options that were set for the disks of all servers.
    [[nodiscard]] const DiskOptions &diskOptions() const { return m_run.diskOptions; }
    /// True once `disk`, `powerfail` or `damage` was used.
    [[nodiscard]] bool usesDisks() const { return m_run.usesDisks; }
    /// Returns why act() would refuse an action now; nothing if it would not.
    [[nodiscard]] std::optional<Error> whyNot(const Action &action) const;
    /// Returns why an action would be recorded but have no effect; nothing in all other cases.
    [[nodiscard]] std::optional<Error> whyIgnored(const Action &action) const;
    /// Those that some server breaks.
    [[nodiscard]] RuleSet brokenRules() const;
    [[nodiscard]] const LedgerModel &ledger() const { return m_run.ledger; }
    [[nodiscard]] const LinkTable &links() const { return m_run.links; }
    /// In the order of sending.
    [[nodiscard]] std::vector<MessageView> inFlight() const;
    [[nodiscard]] std::size_t inFlightCount() const { return m_run.schedule.inFlightCount(); }
    /// Messages sent so far by servers and clients.
    [[nodiscard]] std::uint64_t sentCount() const { return m_run.sent; }
    /// Of those, how many were lost, and how many the network made a second time.
    [[nodiscard]] std::uint64_t lostCount() const { return m_run.lostCount; }
    [[nodiscard]] std::uint64_t duplicatedCount() const { return m_run.duplicated; }
    [[nodiscard]] ClusterView view() const { return viewWith(inFlight()); }
    /// As view(), for a caller that has the messages already.
    [[nodiscard]] ClusterView viewWith(std::vector<MessageView> messages) const;
    /// All that has happened, where it is kept; a value that other threads may read.
    [[nodiscard]] Timeline timeline() const;
    /// Safety properties that were seen not to hold.
    [[nodiscard]] const std::vector<Violation> &violations() const { return m_run.violations; }
    /// Returns what the checks have left out so far.
    [[nodiscard]] std::vector<Unchecked> unchecked() const;
    /// A number for the whole run so far: every turn's key, state and messages.
    [[nodiscard]] std::uint64_t runHash() const { return m_run.runHash; }
    using RecordedAction = flotilla::RecordedAction;
    /// Everything that was done, for the recording.
    [[nodiscard]] const Recording &recording() const { return m_run.recording; }
    /// For runs without end that nobody goes back in: forgets the recorded actions before the last ones, and
    /// what a leader's snapshot has replaced. Once the timeline is large, it is dropped and no longer kept.
    void letGoOfPast();
    /// Where the run stands.
    [[nodiscard]] RunPlace place() const { return state().place(); }

protected:
    /// All of the run but its endpoints; between two calls only.
    [[nodiscard]] const EngineState &state() const { return m_run; }
    [[nodiscard]] bool isRestored() const { return m_isRestored; }
    [[nodiscard]] EndpointStart serverStart(NodeId id, Preset preset, bool first) const;
    /// The messages under way whose bytes a receiver holds or awaits, each once, in the order in which
    /// their link carries them.
    [[nodiscard]] std::vector<Flight> bytesInFlight() const;
    /// The virtual network as it is now, to be handed to other threads.
    [[nodiscard]] std::shared_ptr<const LinkTable> linksToTell();

    struct SaveFailure {
        NodeId server;
        Error error;
    };
    struct RoundResult {
        Turns turns; ///< each endpoint's in order; the endpoints' in any
        std::vector<SaveFailure> failures;
    };

    // What a subclass does for the engine; each call returns when all of it has happened.

    /// A server or client comes up: at the start, when it is created, or again after a crash.
    virtual Result<Done> bringUp(const EndpointStart &start) = 0;
    /// All endpoints of a run that goes on come up as they stood, those that were down stay so; nothing
    /// where they were made so.
    virtual Result<Done> bringBack() { return Done{}; }
    /// A crash: the endpoint forgets all that is not on its disk.
    virtual Result<Done> takeDown(NodeId server) = 0;
    /// What a server that is down has saved counts no more, and makes room for what it begins anew with.
    virtual Result<Done> putAside(NodeId) { return Done{}; }
    /// The file of a server that is down is to hold this state, with this damage.
    virtual Result<Done> replaceFile(NodeId, const PersistentState &, const FileDamage &)
    {
        return Done{};
    }
    /// The orders may be taken apart.
    virtual Result<Done> takeTurns(std::vector<Order> &orders, RoundResult &round) = 0;
    /// Rows that a round added to the ledger, before anything else happens.
    virtual Result<Done> writeLedger(const std::vector<LedgerRow> &rows) = 0;
    /// A server that failed to save has been taken for crashed.
    virtual void saveFailed(const SaveFailure &failure) = 0;

    // For whoever runs beside: called at the end of the start, after an action, after each
    // scheduled turn in the order of the trace, and after the time was moved on.
    virtual Result<Done> started() { return Done{}; }
    virtual void acted(const Action &) {}
    virtual void turnRecorded(const Turn &) {}
    virtual void timeMoved(Instant) {}

private:
    // engine.cpp
    void tellHeader();
    [[nodiscard]] EndpointStart clientStart(NodeId id) const;
    [[nodiscard]] std::uint64_t firstOpOf(const std::string &client) const;
    Result<Done> raise(const EndpointStart &start);
    Result<Done> startAgain();
    void beginStory(const Timeline &before);
    /// True if somebody needs all notes of a turn.
    [[nodiscard]] bool isWatched() const { return !m_sinks.empty() || m_recorder != nullptr; }
    void moveTo(Instant at);
    Result<Done> runWindow(Instant until);
    std::optional<Schedule::Due> takeLost(Instant before);
    [[nodiscard]] std::optional<DropReason> lossOnArrival(const Flight &flight) const;
    FrameOrder frameOrder(const Schedule::Due &due);
    /// Has the turns of m_orders taken and records them among m_frames, in the order of their keys.
    Result<Done> carryOut(bool scheduled);
    void order(NodeId endpoint, Work &&work);
    /// One endpoint's turn within an action.
    Result<Done> carryOutAlone(NodeId endpoint, Work work, std::optional<Schedule::Due> frame = {});
    void crashOnFailedSave(const SaveFailure &failure);
    Result<Done> getReady();
    Result<Done> flushLedger();

    // engine_record.cpp: what a turn means for the run
    void record(Turn &turn, std::uint32_t messageId, bool scheduled);
    void recordFacts(const Turn &turn, const ServerFacts &facts);
    void recordSnapshot(NodeId id, const LogChange &change);
    void recordNote(const Turn &turn, const Note &note, std::uint32_t messageId);
    void offerToLedger(NodeId leader, const Status &status, Index from, Index to);
    void dispatch(NodeId from, Sending &sending, const Status *status);
    void duplicate(Schedule::Handle handle, const LinkTraits &traits);
    void loseOnArrival(const Schedule::Due &due);
    void lose(Schedule::Handle handle, DropReason reason);
    void watchCalls(const Turn &turn);
    void watchSafety(NodeId server, std::optional<Index> changedFrom);
    void report(NodeId server, std::vector<Violation> found);
    void resumeChecks();
    void violated(Violation violation);
    void tell(NodeId node, const Status *status, EventBody body);
    void keepTurn(const Turn &turn, std::uint32_t messageId, bool scheduled);
    void keepSending(const Flight &flight, bool lost);
    void keepAction();
    [[nodiscard]] RunFacts runFacts() const;

    // engine_disk.cpp
    Result<Done> apply(const act::Disk &disk);
    Result<Done> apply(const act::PowerFail &failure);
    Result<Done> apply(const act::Damage &damage);
    [[nodiscard]] std::optional<Error> whyNotDamaged(const act::Damage &damage) const;
    [[nodiscard]] std::optional<Error> whyNotRestarted(NodeId server) const;
    [[nodiscard]] VirtualDisk virtualDisk(NodeId server) const;
    [[nodiscard]] bool hasBlockingDisk() const;
    Result<Done> setDiskOptions(NodeId server, const DiskOptionsChange &change);
    Result<Done> losePower(const ServerView &before);
    Result<Done> salvageFile(NodeId server);
    Result<Done> doubtAcknowledgements();
    void flushWhileDown();
    void recordDisk(NodeId server, const DiskReport &report);
    void keepDisk(NodeId server, VirtualDiskPtr disk, DiskRef view);
    void keepDisk(NodeId server, const VirtualDisk &disk);
    void changeDisk(NodeId server, const VirtualDisk &disk);
    void showSavedState(NodeId server);

    // engine_actions.cpp, engine_network.cpp, engine_rebuild.cpp, engine_settle.cpp: one function a
    // verb
    Result<Done> apply(const act::Set &set);
    Result<Done> apply(const act::CreateServer &create);
    Result<Done> apply(const act::AddClient &add);
    Result<Done> apply(const act::Advance &advance);
    Result<Done> apply(const act::Timeout &timeout) { return input(timeout.server, StandNow{}); }
    Result<Done> apply(const act::Heartbeat &beat) { return input(beat.server, HeartbeatNow{}); }
    Result<Done> apply(const act::Timers &timers);
    Result<Done> apply(const act::Reseed &reseed);
    Result<Done> apply(const act::Net &net);
    Result<Done> apply(const act::NetLink &link);
    Result<Done> apply(const act::SetLink &link) { return setLinks(link); }
    Result<Done> apply(const act::Isolate &isolate) { return setLinks(isolate); }
    Result<Done> apply(const act::Heal &heal) { return setLinks(heal); }
    Result<Done> apply(const act::Partition &partition) { return setLinks(partition); }
    Result<Done> apply(const act::DeliverAll &deliver);
    Result<Done> apply(const act::DeliverRound &) { return deliverRound(); }
    Result<Done> apply(const act::Deliver &deliver);
    Result<Done> apply(const act::Drop &drop);
    Result<Done> apply(const act::Duplicate &duplicate);
    Result<Done> apply(const act::Delay &delay);
    Result<Done> apply(const act::Inject &inject);
    Result<Done> apply(const act::Crash &crash);
    Result<Done> apply(const act::Restart &restart);
    Result<Done> apply(const act::Rebuild &rebuild);
    Result<Done> apply(const act::Wipe &) { return Done{}; } ///< always refused
    Result<Done> apply(const act::Pause &pause) { return setPaused(pause.server, true); }
    Result<Done> apply(const act::Resume &resume) { return setPaused(resume.server, false); }
    Result<Done> apply(const act::Persist &persist);
    Result<ActionResult> apply(const act::Propose &propose);
    Result<Done> apply(const act::Submit &submit);
    Result<Done> apply(const act::Settle &settle);
    Result<Done> apply(const act::Transfer &transfer);
    Result<Done> apply(const act::Compact &compact) { return input(compact.server, CompactNow{}); }
    Result<ActionResult> apply(const act::Reconfig &reconfig);
    Result<ActionResult> apply(const act::Learner &learner);
    [[nodiscard]] std::optional<Error> whyNotChanged(const act::Reconfig &reconfig) const;
    [[nodiscard]] std::optional<Error> whyNotChanged(const act::Learner &learner) const;
    [[nodiscard]] Error changeUnderWay(const ServerView &leader) const;
    [[nodiscard]] std::optional<Error> whyNotChanged(const ServerView &leader, NodeSet voters,
                                                     NodeSet learners) const;
    Result<ActionResult> changeMembers(NodeId leader, NodeSet voters, NodeSet learners);
    void noteMembers(const ServerView &changed);
    [[nodiscard]] std::optional<Error> whyNotProposed(NodeId server) const;
    [[nodiscard]] std::optional<Error> whyNotInjected(const Message &message) const;
    [[nodiscard]] std::optional<Error> whyNotRebuilt(NodeId server) const;
    /// Tells and records the action at hand, once: with the first that comes of it.
    void tellAction();
    [[nodiscard]] std::optional<Error> mustBeUp(NodeId server, const char *verb) const;
    [[nodiscard]] std::optional<Error> mustBeRunning(NodeId server, const char *verb) const;
    [[nodiscard]] std::optional<Error> mustBeAwake(NodeId server, const char *verb) const;

    Result<Done> input(NodeId endpoint, EndpointInput what);
    Result<Done> fireTimers(NodeId endpoint);
    Result<Done> deliver(Schedule::Handle handle);
    Result<Done> deliverRound();
    [[nodiscard]] std::vector<Schedule::Handle> matching(const Match &match) const;
    LinkTable &changeLinks();
    Result<Done> setLinks(const Action &action);
    Result<Done> setPaused(NodeId server, bool paused);
    void afterCrash(NodeId server);
    Result<Done> settleRound();
    void recordAsUnsettled();
    [[nodiscard]] bool isSettled() const;

    EngineState m_run;
    Grant m_grant = Grant::Window;
    std::shared_ptr<const LinkTable> m_linksToTell; ///< a copy of m_run.links; none after a change
    std::vector<TraceSink *> m_sinks;
    std::function<void()> m_watcher;
    Timeline m_before;                            ///< until start()
    std::unique_ptr<TimelineRecorder> m_recorder; ///< null: the run is not kept
    std::unique_ptr<Chronicler> m_chronicler;     ///< of a kept run, once it has started
    bool m_isRestored = false;                    ///< it goes on from where a run stood

    std::array<std::vector<EventKey>, kEndpoints> m_discards;
    std::uint32_t m_injected = 0; ///< the id of the made-up message that is being handled
    // The round at hand; here for their memory.
    std::vector<Order> m_orders;
    std::vector<Schedule::Due> m_frames; ///< those that it handles or loses, in key order
    RoundResult m_round;
    std::vector<LedgerRow> m_newRows;
    Action m_action; ///< at hand, or the last one
    bool m_isTold = true;
    bool m_saveHasFailed = false;  ///< since the action at hand began
    std::optional<Error> m_broken; ///< a round that was not carried out; nothing can follow it
};

} // namespace flotilla
