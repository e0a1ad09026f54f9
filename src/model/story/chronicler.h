#pragma once

#include "model/action.h"
#include "model/author.h"
#include "model/event.h"
#include "model/prospect.h"
#include "model/story/run_settings.h"
#include "model/story/story_builder.h"
#include "model/view.h"

#include <array>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace flotilla {

class Timeline;

/// Turns the events of a run into the facts of its story, which say what has happened and why.
///
/// The owner passes each event to take() after applying it to the Scene. It calls endTurn() after
/// the events of one timer, message or action.
class Chronicler {
public:
    /// References to the current state of the run. The referenced objects must outlive the
    /// chronicler.
    struct Scene {
        const Names &names;
        const std::vector<ServerView> &servers;
        const std::vector<ClientView> &clients;
        const LinkTable &links;
        const std::vector<RaftOptions> &options; ///< Indexed by server id.
        NodeSet firstVoters;
        /// Returns the last log index that a server has saved. It is needed only for servers with
        /// the option persist=explicit. The function may be null.
        std::function<Index(NodeId)> lastSaved = {};
        /// Returns the messages in flight, in the order of their ids. A `delay` action has no
        /// events that would name its messages. The function may be null.
        std::function<std::vector<MessageView>()> inFlight = {};
    };

    /// Starts a new story at the time `now`. `committed` is the highest index that an earlier run
    /// has committed, which may be higher than any server's commitIndex.
    Chronicler(Scene scene, Instant now, Index committed = {});
    /// Continues the story of the timeline `before`, right after `moment`.
    Chronicler(Scene scene, const Timeline &before, std::uint64_t moment);

    /// Keeps a copy of a server's log, so that deleted entries can be found. Call it before an
    /// event that may delete entries changes the log.
    void keepOldLog(const Log &log) { m_logBeforeDeletion = log; }
    /// Sets the author of the actions that follow.
    void setAuthor(Author author) { m_nextActionAuthor = author; }
    /// True if take() needs the what::Send of `message`. The owner may omit the other ones.
    [[nodiscard]] static bool needsSendingOf(const Message &message);
    void take(const Event &event);
    /// Completes the facts of the events since the last call, and adds them to the story. `moment`
    /// is the moment of the timeline to which these events belong.
    void endTurn(std::uint64_t moment);

    [[nodiscard]] std::shared_ptr<const RunStory> story();

private:
    /// One event of a server, with the server's status before and after it.
    struct ServerEventContext {
        /// The server's current state. Its log may already include entries from later events of the
        /// turn.
        const ServerView &server;
        const Status &before;
        const Status &after;
        const EventBody &body;
        const what::Receive *received; ///< Null if the event is not the receipt of a message.

        [[nodiscard]] NodeId sender() const
        {
            return received ? received->message->from : NodeId{};
        }
        template <typename Body>
        [[nodiscard]] const Body *message() const
        {
            return sender().isServer() ? std::get_if<Body>(&received->message->body) : nullptr;
        }
    };
    struct TrackedClient {
        NodeId lastAskedServer;
        /// True from a redirect of the client's current request until it sends the next request.
        bool isPausingAfterRedirect = false;
        Instant commandSentAt = Instant::never();
        /// The number of commands in the client's queue. It is counted here, since a trace does not
        /// show the queue.
        std::size_t queuedCommands = 0;
    };
    /// The leader that a follower last heard from in its current term. `at` is the time of that
    /// message, or of a vote that the follower granted later. Both are cleared when the follower
    /// fails, pauses or starts running again.
    struct LeaderContact {
        NodeId leader;
        Instant at;
    };
    /// What the events since the last endTurn() have shown.
    struct TurnState {
        NodeId redirectTarget;     ///< The leader named by a redirect that a client has received.
        NodeId transferringLeader; ///< The sender of a TimeoutNow that was received.
        /// A client request that a built-in leader got, but neither appended nor redirected.
        MessagePtr unappendedRequest;
        /// True if the leader has already answered `unappendedRequest`.
        bool hasAnsweredRequest = false;
        bool hasPreVoteReply = false;
        bool isAction = false;
        /// True if the previous action has the same timestamp as this turn's action.
        bool hasSameTimeAsLastAction = false;
        bool isForged = false;
        bool mayChangeLeader = false;
    };
    /// The effects of a failure that is reported together with a later event. A crash can be the
    /// first part of a power failure, and file damage can be the first part of a restart.
    struct PendingFailureEffects {
        bool wasLeader = false;
        bool wasCandidate = false;
        std::optional<fact::LostState> lostState;
    };

    // chronicler.cpp
    void copyStateFromScene();
    template <typename Body>
    void add(NodeId who, Body body, bool isCaptioned = true)
    {
        m_turnFacts.push_back(
            {0, m_now, who,
             isCaptioned ? StoryFact::StepRole::JoinsStep : StoryFact::StepRole::Uncaptioned,
             std::move(body)});
    }
    /// Returns the current turn's last fact of type `Body`, or nullptr.
    template <typename Body>
    [[nodiscard]] Body *findInTurn()
    {
        for (auto fact = m_turnFacts.rbegin(); fact != m_turnFacts.rend(); ++fact)
            if (auto *body = std::get_if<Body>(&fact->body))
                return body;
        return nullptr;
    }
    [[nodiscard]] const StoryMemory &memory() const { return m_builder.memory(); }
    [[nodiscard]] const ServerView &server(NodeId id) const { return m_scene.servers[id.value]; }
    [[nodiscard]] NodeSet allServers() const { return NodeSet::first(m_scene.servers.size()); }
    [[nodiscard]] const RaftOptions &optionsOf(NodeId id) const;
    [[nodiscard]] const ServerTraits &traits() const { return m_scene.servers.front().traits; }
    /// True if the servers count as Flotilla's own. The servers of a trace file do too, unless the
    /// trace is from etcd. False for etcd, watched clusters and recordings of other programs.
    [[nodiscard]] bool hasBuiltInServers() const { return traits() == ServerTraits{}; }
    /// True if the story may rely on Raft's guarantees. The servers must be built-in ones without
    /// write caches, and nothing may have voided the guarantees (see StoryMemory::assumptionsHold).
    [[nodiscard]] bool assumptionsHold() const;
    [[nodiscard]] bool isRuleOff(NodeId id, Rule rule) const;
    /// Adds `breach` if its rule is disabled on the server `id`, unless this turn has a forged
    /// message. A repetition of the server's last breach is added only if the turn already has
    /// another fact.
    void addBreach(NodeId id, const fact::RuleBreach &breach);
    /// Handles one more failed election round or client retry, which may open or continue a summary
    /// step (fact::FailedRetries). `hasSummaryStep` is true if such a step already covers these
    /// retries.
    void addFailedRetry(NodeId who, fact::FailedRetries failedRetries, bool hasSummaryStep);
    [[nodiscard]] NodeId workingLeader() const { return m_builder.reigns().back().leader; }
    [[nodiscard]] NodeSet reachableFrom(NodeId id) const;
    /// Returns the voters among which `server` needs a majority while it has `status`.
    [[nodiscard]] fact::Quorum quorumOf(const ServerView &server, const Status &status) const;
    void handleServerEvent(const Event &event);
    void uncaptionMinorFacts();
    void addConcession(const StoryFact &stepDown);
    [[nodiscard]] StoryFact::CaptionDepth maxCaptionDepth() const;
    void trackWorkingLeader(std::uint64_t moment);

    // chronicler_actions.cpp
    /// True if the last action happened at the current time, and has one of the types `Acts`.
    template <typename... Acts>
    [[nodiscard]] bool isCurrentActionOneOf() const
    {
        return m_lastAction && m_lastActionAt == m_now
               && (std::holds_alternative<Acts>(*m_lastAction) || ...);
    }
    [[nodiscard]] bool isAutopilotAction() const;
    void handleAction(const what::Act &event);
    [[nodiscard]] NodeSet requestedVoters() const;
    void countAffectedMessage(const Message &message);
    void countDelayedMessages(const Match &match);
    void handleInjectedMessage(const Message &message);
    void finishActionFacts();
    [[nodiscard]] bool isPartOfCrash(const fact::GenericAction &acted) const;
    [[nodiscard]] bool isWorthAStep(const fact::GenericAction &acted) const;

    // chronicler_faults.cpp
    [[nodiscard]] std::optional<fact::Health::Change>
    healthChangeOf(const ServerEventContext &change) const;
    [[nodiscard]] bool isMember(const ServerEventContext &change) const;
    [[nodiscard]] bool recordHealthChange(const ServerEventContext &change);
    [[nodiscard]] std::optional<fact::LostState>
    lostStateOf(const ServerEventContext &change) const;
    void recordLeadersLastCommand(const ServerView &leader);
    void recordLinkChanges();
    /// Returns the running voters and leaders that can exchange messages with a majority. Each
    /// server is judged by the configuration that it uses itself, ignoring disabled rules.
    [[nodiscard]] NodeSet serversWithMajority() const;
    /// Predicts whether the cluster can commit. The prediction assumes that full majorities are
    /// needed, even if Rule::Majority or Rule::JointMajorities is disabled.
    [[nodiscard]] Prospect prospect() const { return prospectWith(m_scene.servers, m_scene.links); }
    /// Returns what prospect() would be with the given servers and links in place of the scene's.
    [[nodiscard]] Prospect prospectWith(const std::vector<ServerView> &servers,
                                        const LinkTable &links) const;
    /// Returns the reason why no majority can work. Call it only if prospect() is CannotCommit.
    [[nodiscard]] fact::MajorityOutlook noMajorityOutlook() const;
    /// Returns a fact that gives noMajorityOutlook() as the cause of failed retries.
    [[nodiscard]] fact::FailedRetries noMajorityRetries() const;
    /// Returns the voters as the server with the most up-to-date log sees them.
    [[nodiscard]] fact::Quorum latestQuorum() const;
    void recordMajorityOutlook();

    // chronicler_elections.cpp
    void recordRoleChange(const ServerEventContext &change);
    [[nodiscard]] fact::StartedElection::Cause causeOfCandidacy() const;
    void recordCandidacy(const ServerEventContext &change);
    [[nodiscard]] fact::StartedElection candidacyOf(const ServerEventContext &change) const;
    [[nodiscard]] std::optional<fact::FailedRetries>
    failedRetriesOf(const ServerEventContext &change, const fact::StartedElection &candidacy) const;
    [[nodiscard]] std::optional<fact::FailedRetries>
    cutOffRetriesOf(NodeId candidate, const fact::StartedElection &candidacy) const;
    [[nodiscard]] fact::FailedRetries whyLastRoundFailed(const ServerEventContext &change,
                                                         const fact::StartedElection &candidacy,
                                                         ElectionRounds rounds) const;
    void recordElectionWin(const ServerEventContext &change);
    void fillInTimeWithoutLeader(NodeId winner, fact::Elected &elected) const;
    void recordStepDown(const ServerEventContext &change);
    void recordVote(const ServerEventContext &change, const RequestVote &request);
    void recordDroppedVote(const what::Drop &drop);
    void trackLeaderContact(const ServerEventContext &change);
    void checkTransferTimeout(const ServerEventContext &change);
    [[nodiscard]] fact::NotElected defeatOf(const ServerEventContext &change) const;
    [[nodiscard]] fact::NotElected withMissingVotes(fact::NotElected defeat,
                                                    const ServerEventContext &change) const;
    [[nodiscard]] bool wouldLoseByLogAnyway(NodeId candidate, const TermVotes &termVotes) const;
    [[nodiscard]] NodeSet splitVoteRivalsOf(NodeId candidate, const TermVotes &termVotes) const;
    [[nodiscard]] fact::FailedRetries splitVoteRetriesOf(const TermVotes &termVotes) const;
    /// True if the messages of `leader` reach a majority that accepts them, but too few replies can
    /// get back.
    [[nodiscard]] bool cannotGetReplies(const ServerView &leader) const;
    [[nodiscard]] bool reachesMajority(NodeId id) const;
    [[nodiscard]] bool hasMajorityPendingWork() const;

    // chronicler_saves.cpp
    /// True if the server `id` has a way of saving that can make messages wait.
    [[nodiscard]] bool mayHoldMessages(NodeId id) const;
    void recordIfVoteSent(const Message &message);
    /// Returns for how long saves of `voter` have held up its vote for `candidate` in `term`.
    /// Returns nullopt if they have not, or if a pause may have done so.
    [[nodiscard]] std::optional<Duration> saveDelayOf(NodeId voter, NodeId candidate,
                                                      Term term) const;
    /// Returns fact::NotElected::slowSavers for the election that ends with `change`.
    [[nodiscard]] NodeSet slowSaversOf(const ServerEventContext &change) const;

    // chronicler_hold_ups.cpp
    void trackBlockingSave(const ServerView &blocked);
    [[nodiscard]] std::optional<Instant> lastResumeOf(NodeId id) const;
    /// True if this turn's action may have let waiting messages through to the server `id`. That is
    /// the case if the network stops holding messages. It is also the case if the action changes
    /// the options of the server's blocking disk, or sets blocking=off for that server.
    [[nodiscard]] bool isReleasedByAction(NodeId id) const;
    /// True if, at some time after `since`, the server `id` has been paused or an action may have
    /// let waiting messages through to it (see isReleasedByAction()).
    [[nodiscard]] bool wasPausedOrReleased(NodeId id, Instant since) const;
    /// True if the server `id` may have been paused or blocked by a save at some time after
    /// `since`.
    [[nodiscard]] bool mayHaveBeenHeldUp(NodeId id, Instant since) const;
    /// Returns what has held up `leader`, which gives up after waiting for answers from `since` on.
    /// `canBeAnswered` is true if the servers that it waits for run and have working links to it.
    [[nodiscard]] fact::HoldUp holdUpOf(NodeId leader, Instant since, bool canBeAnswered) const;
    [[nodiscard]] fact::AbortedChangeOrTransfer abortedWaitOf(NodeId leader, NodeId awaited,
                                                              Instant since, bool isTransfer) const;
    /// Returns the longest time that the network takes for a message from `from` and its reply.
    [[nodiscard]] Duration longestRoundTrip(NodeId from, NodeId to) const;
    /// True if the cluster could still commit without the links and servers whose network or disk
    /// delays can exceed the minimum election timeout during a vote. False while messages are held.
    [[nodiscard]] bool isTimely() const;

    // chronicler_logs.cpp
    void handleLeaderEvent(const ServerEventContext &change);
    void recordAppend(const ServerEventContext &change, Index at);
    void recordCommit(const ServerEventContext &change);
    /// True if `leader` may count its own copy of the entry at `at`.
    [[nodiscard]] bool hasSaved(const ServerView &leader, Index at) const;
    /// Returns fact::Stored::isLeaderSaving for the entries of `leader` up to `last`.
    [[nodiscard]] bool waitsForOwnSave(const ServerView &leader, Index last) const;
    [[nodiscard]] NodeSet serversCountedForCommit(const ServerEventContext &change,
                                                  const fact::Quorum &quorum) const;
    /// Adds a fact::DeletedEntries if the event has deleted entries of the log from keepOldLog(),
    /// unless it is an InstallSnapshot. Returns the first index at which the log can have new
    /// entries.
    [[nodiscard]] Index recordDeletion(const ServerEventContext &change);
    void handleAppendEntries(const ServerEventContext &change, const AppendEntries &request,
                             Index firstNew);
    void handleSnapshotChunk(const ServerEventContext &change, const InstallSnapshot &chunk);
    void recordIfSnapshotSaved(const ServerEventContext &change);
    void recordIfRemoved(const ServerEventContext &change);
    void recordDroppedEntries(const what::Drop &drop);
    void recordIfFromFormerLeader(const ServerEventContext &change, std::size_t factsBefore);
    void recordAppendEntriesRefusal(const ServerEventContext &change, const AppendEntries &request);
    void recordStoredEntries(const ServerEventContext &change, const AppendEntries &request,
                             Index firstNew);
    /// Returns the index at which `log` has `command`, searching a limited distance back from
    /// `last`. Returns 0 if the command is not found.
    [[nodiscard]] static Index earlierIndexOfCommand(const Log &log, Index last,
                                                     const Command &command);

    // chronicler_rules.cpp
    void checkCandidacyRules(NodeId id, const fact::StartedElection &candidacy, NodeId lastLeader);
    void checkVoteRules(NodeId id, const fact::Voted &vote);
    void checkMajorityRules(const ServerEventContext &change, NodeSet counted,
                            const fact::Quorum &quorum);
    void checkReplyRules(const ServerEventContext &change);
    void checkFollowerRules(const ServerEventContext &change, const AppendEntries &request);
    void checkLeaderAppendRules(const ServerEventContext &change, Index at);

    // chronicler_clients.cpp
    void handleClientEvent(const Event &event);
    void handleSentRequest(const Message &message);
    void recordClientRetry(NodeId client, std::uint64_t op, fact::SentCommand sent);
    void fillInUnansweredLeader(fact::FailedRetries &failedRetries) const;
    void fillInBlockedFollowers(fact::FailedRetries &failedRetries) const;
    void recordAnswerToClient(NodeId client, const what::Return &answer);
    void handleClientTraffic(const ServerEventContext &change);
    void recordReadOrDuplicate(const Message &message);
    void finishClientFacts();
    [[nodiscard]] fact::SentCommand::Obstacle obstacleBetween(NodeId client, NodeId to) const;
    [[nodiscard]] bool hasOpenCommand() const;
    /// True if the current commands count as a long series, which the story tells more briefly.
    /// `commands` is the length of the series, without the commands still queued at clients. A
    /// series becomes long when its total exceeds StoryMemory::kMostFullyCaptionedCommands. Any
    /// length is enough if the last action came from a lesson, or the last command from the
    /// autopilot.
    [[nodiscard]] bool isLongCommandSeries(std::size_t commands) const;

    Scene m_scene;
    StoryBuilder m_builder;
    Instant m_now;
    /// Each server's status as last noted, for comparison with the status in its next event.
    std::array<Status, kMaxServers> m_statuses;
    std::array<LeaderContact, kMaxServers> m_leaderContacts;
    /// The last save that has blocked each server. A branch restores it only if the save has not
    /// ended before the current time, so older ones must not be used.
    std::array<std::optional<SaveInProgress>, kMaxServers> m_blockingSaves;
    std::array<TrackedClient, kMaxClients> m_clients;
    RunSettings m_beforeAction; ///< The settings before this turn's action.
    std::optional<Log> m_logBeforeDeletion;
    /// The most recent action. Null if this chronicler has seen no action, or if the what::Act
    /// event had no Action object.
    std::shared_ptr<const Action> m_lastAction;
    Author m_nextActionAuthor = Author::Script;
    Instant m_lastActionAt = Instant::never();
    TurnState m_turn;
    std::vector<StoryFact> m_turnFacts;
    /// The failure effects that are not reported yet, indexed by server id. They are kept across
    /// turns, because a power failure first crashes each affected server, which may take several
    /// turns.
    std::array<PendingFailureEffects, kMaxServers> m_pendingFailureEffects;
};

} // namespace flotilla
