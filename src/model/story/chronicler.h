#pragma once

#include "model/action.h"
#include "model/author.h"
#include "model/event.h"
#include "model/prospect.h"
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

/// Turns the events of a run into the facts of its story. No other code finds causes for the
/// headline, the timeline or the diagram.
///
/// The owner hands in each event after it has changed the scene, and calls endTurn() after the
/// events of one timer, message or action.
class Chronicler {
public:
    /// The current state of the run. It must outlive the chronicler.
    struct Scene {
        const Names &names;
        const std::vector<ServerView> &servers;
        const std::vector<ClientView> &clients;
        const LinkTable &links;
        const std::vector<RaftOptions> &options; ///< by server
        NodeSet firstVoters;
        /// Returns the last entry that a server with persist=explicit has saved. It may be empty.
        std::function<Index(NodeId)> lastSaved = {};
    };

    /// committed: by an earlier run, beyond what the servers know.
    Chronicler(Scene scene, Instant now, Index committed = {});
    /// Continues the story of a timeline right after a moment.
    Chronicler(Scene scene, const Timeline &before, std::uint64_t moment);

    /// Takes the log of the next event's server as it was, if that event may delete entries.
    void keepOldLog(const Log &log) { m_logBeforeDeletion = log; }
    /// Sets the author of the next action.
    void setAuthor(Author author) { m_nextActionAuthor = author; }
    void take(const Event &event);
    /// moment: of the timeline, that the events since the last call belong to.
    void endTurn(std::uint64_t moment);

    [[nodiscard]] std::shared_ptr<const RunStory> story();

private:
    /// One event of a server.
    struct ServerEventContext {
        const ServerView &server; ///< its log may have later entries of the same turn
        const Status &before;
        const Status &after;
        const EventBody &body;
        const what::Receive *received; ///< null if it handles no message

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
        bool isPausingAfterRedirect = false; ///< that server has named no leader
        Instant commandSentAt = Instant::never();
        /// The commands in its queue. They are counted here, since a trace does not show them.
        std::size_t queuedCommands = 0;
    };
    /// The leader whose message has last restarted a follower's timer.
    struct LeaderContact {
        NodeId leader;
        Instant at;
    };
    /// What the events since the last endTurn() have shown.
    struct TurnState {
        NodeId redirectTarget;        ///< by a redirect that a client has received
        NodeId transferringLeader;    ///< the sender of a TimeoutNow
        MessagePtr unappendedRequest; ///< of a client, that a leader has received and not appended
        bool hasAnsweredRequest = false; ///< that leader
        bool hasPreVoteReply = false;
        bool isAction = false;
        bool hasSameTimeAsLastAction = false; ///< in the same instant
        bool isForged = false;
        bool mayChangeLeader = false;
    };
    /// What a crash has cost, until it is known to be a power failure.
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
    /// Returns the last fact of this kind in the current turn, or nullptr.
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
    /// True if the run shows all causes: it is not etcd's, and not a recording.
    [[nodiscard]] bool hasBuiltInServers() const { return traits() == ServerTraits{}; }
    [[nodiscard]] bool assumptionsHold() const;
    [[nodiscard]] bool isRuleOff(NodeId id, Rule rule) const;
    /// Adds a breach if its rule is off on that server, unless it repeats the last one.
    void addBreach(NodeId id, const fact::RuleBreach &breach);
    /// Adds a round that changes nothing. isKnown: a step has said that it repeats.
    void addFailedRetry(NodeId who, fact::FailedRetries failedRetries, bool hasSummaryStep);
    [[nodiscard]] NodeId workingLeader() const { return m_builder.reigns().back().leader; }
    [[nodiscard]] NodeSet reachableFrom(NodeId id) const;
    /// Returns the voters by which a server counts while it has this status.
    [[nodiscard]] fact::Quorum quorumOf(const ServerView &server, const Status &status) const;
    void handleServerEvent(const Event &event);
    void uncaptionMinorFacts();
    void addConcession(const StoryFact &stepDown);
    [[nodiscard]] StoryFact::CaptionDepth maxCaptionDepth() const;
    void trackWorkingLeader(std::uint64_t moment);

    // chronicler_actions.cpp
    /// True if the action of this instant is of one of these kinds.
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
    void handleInjectedMessage(const Message &message);
    void finishActionFacts();
    [[nodiscard]] std::string effectiveActionText() const;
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
    /// Returns the running voters and leaders that reach a majority of their own configuration.
    [[nodiscard]] NodeSet serversWithMajority() const;
    /// Predicts whether a true majority can work, even if a rule lets servers count otherwise.
    [[nodiscard]] Prospect prospect() const;
    /// Says why no majority can work. Call it only if prospect() is CannotCommit.
    [[nodiscard]] fact::MajorityOutlook noMajorityOutlook() const;
    /// Returns shortage() as the cause of failed tries.
    [[nodiscard]] fact::FailedRetries noMajorityRetries() const;
    /// Returns the voters by the most up-to-date log.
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
    /// True if a leader's messages get to a majority that accepts them, but too few can answer.
    [[nodiscard]] bool cannotGetReplies(const ServerView &leader) const;
    [[nodiscard]] bool reachesMajority(NodeId id) const;
    [[nodiscard]] bool hasMajorityPendingWork() const;

    // chronicler_logs.cpp
    void handleLeaderEvent(const ServerEventContext &change);
    void recordAppend(const ServerEventContext &change, Index at);
    void recordCommit(const ServerEventContext &change);
    [[nodiscard]] NodeSet serversCountedForCommit(const ServerEventContext &change,
                                                  const fact::Quorum &quorum) const;
    /// Returns the first index that is new in the log.
    [[nodiscard]] Index recordDeletion(const ServerEventContext &change);
    void handleAppendEntries(const ServerEventContext &change, const AppendEntries &request,
                             Index firstNew);
    void recordDroppedEntries(const what::Drop &drop);
    void recordIfFromFormerLeader(const ServerEventContext &change, std::size_t factsBefore);
    void recordAppendEntriesRefusal(const ServerEventContext &change, const AppendEntries &request);
    void recordStoredEntries(const ServerEventContext &change, const AppendEntries &request,
                             Index firstNew);
    /// Returns where a log has a client's command, at or before an index; 0 if it is not found.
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
    void recordClientRetry(NodeId client, fact::SentCommand sent, bool isExplainedByRedirect);
    void fillInUnansweredLeader(fact::FailedRetries &failedRetries) const;
    void recordAnswerToClient(NodeId client, const what::Return &answer);
    void handleClientTraffic(const ServerEventContext &change);
    void recordReadOrDuplicate(const Message &message);
    void finishClientFacts();
    [[nodiscard]] fact::SentCommand::Obstacle obstacleBetween(NodeId client, NodeId to) const;
    [[nodiscard]] bool hasOpenCommand() const;
    /// True if a series is told briefly. `commands` counts its members, except the queued ones.
    [[nodiscard]] bool isLongCommandSeries(std::size_t commands) const;

    Scene m_scene;
    StoryBuilder m_builder;
    Instant m_now;
    std::array<Status, kMaxServers> m_statuses; ///< before the next event
    std::array<LeaderContact, kMaxServers> m_leaderContacts;
    std::array<TrackedClient, kMaxClients> m_clients;
    LinkTable m_linksBeforeAction;                  ///< before the action of this turn
    std::vector<RaftOptions> m_optionsBeforeAction; ///< likewise
    std::optional<Log> m_logBeforeDeletion;
    std::shared_ptr<const Action> m_lastAction; ///< the last one; may be null
    Author m_nextActionAuthor = Author::Script;
    Instant m_lastActionAt = Instant::never();
    TurnState m_turn;
    std::vector<StoryFact> m_turnFacts; ///< of the current turn
    /// A power failure crashes all its servers first, and may take several turns.
    std::array<PendingFailureEffects, kMaxServers> m_pendingFailureEffects;
};

} // namespace flotilla
