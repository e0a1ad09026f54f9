#pragma once

#include "model/action.h"
#include "model/author.h"
#include "model/event.h"
#include "model/prospect.h"
#include "model/story/story_book.h"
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
    void keepOldLog(const Log &log) { m_oldLog = log; }
    /// Sets the author of the next action.
    void setAuthor(Author author) { m_author = author; }
    void take(const Event &event);
    /// moment: of the timeline, that the events since the last call belong to.
    void endTurn(std::uint64_t moment);

    [[nodiscard]] std::shared_ptr<const RunStory> story();

private:
    /// One event of a server.
    struct Change {
        const ServerView &server; ///< its log may have later entries of the same turn
        const Status &was;
        const Status &is;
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
    struct KnownClient {
        NodeId asked;
        bool isPausing = false; ///< that server has named no leader
        Instant opened = Instant::never();
        /// The commands in its queue. They are counted here, since a trace does not show them.
        std::size_t queued = 0;
    };
    /// The leader whose message has last restarted a follower's timer.
    struct Heard {
        NodeId leader;
        Instant at;
    };
    /// What the events since the last endTurn() have shown.
    struct TurnState {
        NodeId namedLeader;       ///< by a redirect that a client has received
        NodeId handsOver;         ///< the sender of a TimeoutNow
        MessagePtr request;       ///< of a client, that a leader has received and not appended
        bool hasAnswered = false; ///< that leader
        bool hasPreVotes = false;
        bool isAction = false;
        bool followsAction = false; ///< in the same instant
        bool isForged = false;
        bool mayChangeLeader = false;
    };
    /// What a crash has cost, until it is known to be a power failure.
    struct Failure {
        bool wasLeader = false;
        bool wasCandidate = false;
        std::optional<fact::Forgot> forgot;
    };

    // chronicler.cpp
    void lookAround();
    template <typename Body>
    void add(NodeId who, Body body, bool isTold = true)
    {
        m_facts.push_back({0, m_now, who, isTold ? StoryFact::Part::Joins : StoryFact::Part::Aside,
                           std::move(body)});
    }
    /// Returns the last fact of this kind in the current turn, or nullptr.
    template <typename Body>
    [[nodiscard]] Body *pending()
    {
        for (auto fact = m_facts.rbegin(); fact != m_facts.rend(); ++fact)
            if (auto *body = std::get_if<Body>(&fact->body))
                return body;
        return nullptr;
    }
    [[nodiscard]] const StoryMemory &memory() const { return m_book.memory(); }
    [[nodiscard]] const ServerView &server(NodeId id) const { return m_scene.servers[id.value]; }
    [[nodiscard]] NodeSet allServers() const { return NodeSet::first(m_scene.servers.size()); }
    [[nodiscard]] const RaftOptions &optionsOf(NodeId id) const;
    [[nodiscard]] const ServerTraits &traits() const { return m_scene.servers.front().traits; }
    /// True if the run shows all causes: it is not etcd's, and not a recording.
    [[nodiscard]] bool showsAll() const { return traits() == ServerTraits{}; }
    [[nodiscard]] bool isSafe() const;
    [[nodiscard]] bool isOff(NodeId id, Rule rule) const;
    /// Adds a breach if its rule is off on that server, unless it repeats the last one.
    void addBreach(NodeId id, const fact::Breach &breach);
    /// Adds a round that changes nothing. isKnown: a step has said that it repeats.
    void addRound(NodeId who, fact::Stalled stall, bool isKnown);
    [[nodiscard]] NodeId workingLeader() const { return m_book.reigns().back().leader; }
    [[nodiscard]] NodeSet contacts(NodeId id) const;
    /// Returns the voters by which a server counts while it has this status.
    [[nodiscard]] fact::Quorum quorumOf(const ServerView &server, const Status &status) const;
    void takeOfServer(const Event &event);
    void leaveOutSideEffects();
    void keepConcession(const StoryFact &stepDown);
    [[nodiscard]] StoryFact::Depth deepest() const;
    void followLeader(std::uint64_t moment);

    // chronicler_actions.cpp
    /// True if the action of this instant is of one of these kinds.
    template <typename... Acts>
    [[nodiscard]] bool isActing() const
    {
        return m_action && m_actedAt == m_now && (std::holds_alternative<Acts>(*m_action) || ...);
    }
    [[nodiscard]] bool isOfAutopilot() const;
    void takeAction(const what::Act &event);
    [[nodiscard]] NodeSet requestedVoters() const;
    void countForAction(const Message &message);
    void takeForgery(const Message &message);
    void endTurnOfAction();
    [[nodiscard]] std::string changesOfAction() const;
    [[nodiscard]] bool isPartOfCrash(const fact::Acted &acted) const;
    [[nodiscard]] bool isWorthAStep(const fact::Acted &acted) const;

    // chronicler_faults.cpp
    [[nodiscard]] std::optional<fact::Health::Change> healthChangeOf(const Change &change) const;
    [[nodiscard]] bool isMember(const Change &change) const;
    [[nodiscard]] bool takeHealth(const Change &change);
    [[nodiscard]] std::optional<fact::Forgot> lossOf(const Change &change) const;
    void takeStake(const ServerView &leader);
    void compareLinks();
    /// Returns the running voters and leaders that reach a majority of their own configuration.
    [[nodiscard]] NodeSet ableServers() const;
    /// Predicts whether a true majority can work, even if a rule lets servers count otherwise.
    [[nodiscard]] Prospect prospect() const;
    /// Says why no majority can work. Call it only if prospect() is CannotCommit.
    [[nodiscard]] fact::Outlook shortage() const;
    /// Returns shortage() as the cause of failed tries.
    [[nodiscard]] fact::Stalled stallByShortage() const;
    /// Returns the voters by the most up-to-date log.
    [[nodiscard]] fact::Quorum latestQuorum() const;
    void takeOutlook();

    // chronicler_elections.cpp
    void takeRole(const Change &change);
    [[nodiscard]] fact::Stood::Cause causeOfCandidacy() const;
    void takeCandidacy(const Change &change);
    [[nodiscard]] fact::Stood candidacyOf(const Change &change) const;
    [[nodiscard]] std::optional<fact::Stalled> repeatOf(const Change &change,
                                                        const fact::Stood &stood) const;
    [[nodiscard]] std::optional<fact::Stalled> hopelessRepeatOf(NodeId candidate,
                                                                const fact::Stood &stood) const;
    [[nodiscard]] fact::Stalled failureOfRound(const Change &change, const fact::Stood &stood,
                                               ElectionRounds rounds) const;
    void takeVictory(const Change &change);
    void takeWait(NodeId winner, fact::Elected &elected) const;
    void takeYield(const Change &change);
    void takeVote(const Change &change, const RequestVote &request);
    void takeVoteLost(const what::Drop &drop);
    void followTimer(const Change &change);
    void followTransfer(const Change &change);
    [[nodiscard]] fact::NotElected defeatOf(const Change &change) const;
    [[nodiscard]] fact::NotElected withMissingVotes(fact::NotElected defeat,
                                                    const Change &change) const;
    [[nodiscard]] bool isBehindItsRivals(NodeId candidate, const Ballot &ballot) const;
    [[nodiscard]] NodeSet splittersOf(NodeId candidate, const Ballot &ballot) const;
    [[nodiscard]] fact::Stalled splitOf(const Ballot &ballot) const;
    /// True if a leader's messages get to a majority that accepts them, but too few can answer.
    [[nodiscard]] bool isUnanswered(const ServerView &leader) const;
    [[nodiscard]] bool reachesMajority(NodeId id) const;
    [[nodiscard]] bool isMajorityAtWork() const;

    // chronicler_logs.cpp
    void takeOfLeader(const Change &change);
    void takeAppend(const Change &change, Index at);
    void takeCommit(const Change &change);
    [[nodiscard]] NodeSet copiesCounted(const Change &change, const fact::Quorum &quorum) const;
    /// Returns the first index that is new in the log.
    [[nodiscard]] Index takeDeletion(const Change &change);
    void takeEntries(const Change &change, const AppendEntries &request, Index firstNew);
    void takeEntriesLost(const what::Drop &drop);
    void takeFormerLeader(const Change &change, std::size_t factsBefore);
    void takeRefusal(const Change &change, const AppendEntries &request);
    void takeStore(const Change &change, const AppendEntries &request, Index firstNew);
    /// Returns where a log has a client's command, at or before an index; 0 if it is not found.
    [[nodiscard]] static Index earlierCopyIn(const Log &log, Index last, const Command &command);

    // chronicler_rules.cpp
    void checkCandidacy(NodeId id, const fact::Stood &stood, NodeId heard);
    void checkVote(NodeId id, const fact::Voted &vote);
    void checkCount(const Change &change, NodeSet counted, const fact::Quorum &quorum);
    void checkReply(const Change &change);
    void checkEntries(const Change &change, const AppendEntries &request);
    void checkAppend(const Change &change, Index at);

    // chronicler_clients.cpp
    void takeOfClient(const Event &event);
    void takeRequest(const Message &message);
    void takeRetry(NodeId client, fact::Sent sent, bool isPlain);
    void noteUnansweredLeader(fact::Stalled &stall) const;
    void takeAnswer(NodeId client, const what::Return &answer);
    void takeClientTraffic(const Change &change);
    void takeUnappended(const Message &message);
    void endTurnOfClient();
    [[nodiscard]] fact::Sent::Obstacle obstacleOn(NodeId client, NodeId to) const;
    [[nodiscard]] bool hasOpenCommand() const;
    /// True if a series is told briefly. `commands` counts its members, except the queued ones.
    [[nodiscard]] bool isLongSeries(std::size_t commands) const;

    Scene m_scene;
    StoryBook m_book;
    Instant m_now;
    std::array<Status, kMaxServers> m_statuses; ///< before the next event
    std::array<Heard, kMaxServers> m_heard;
    std::array<KnownClient, kMaxClients> m_clients;
    LinkTable m_links;                  ///< before the action of this turn
    std::vector<RaftOptions> m_options; ///< likewise
    std::optional<Log> m_oldLog;
    std::shared_ptr<const Action> m_action; ///< the last one; may be null
    Author m_author = Author::Script;
    Instant m_actedAt = Instant::never();
    TurnState m_turn;
    std::vector<StoryFact> m_facts; ///< of the current turn
    /// A power failure crashes all its servers first, and may take several turns.
    std::array<Failure, kMaxServers> m_failures;
};

} // namespace flotilla
