#include "sim/exhaustive/staging.h"

#include "core/invariant.h"
#include "sim/exhaustive/move_words.h"
#include "sim/pure_engine.h"

#include <algorithm>
#include <optional>
#include <utility>

namespace flotilla::search {

namespace {

/// How long to wait after an event before acting on the messages that it has sent. An action with
/// the event's own timestamp would run before the event.
constexpr Duration kDelayAfterEvent = Duration::millis(1);
/// An arrival time after the end of any staged run, for messages that stay in flight.
constexpr Instant kFarFuture = Instant{} + Duration::seconds(3600);

/// Returns the problem's set-up with timers that do not expire during the moves. With
/// UndeliveredPolicy::Dropped the list of moves is final. The timers are then set to expire some
/// time after the last move, so that the cluster goes on by itself.
RunSetup makeStagedSetup(const Problem &problem, std::size_t moves, UndeliveredPolicy undelivered)
{
    constexpr Duration kShortestHeartbeat = Duration::millis(500);
    const auto control = [&](RaftOptions &options) {
        options = optionsDrivenOnlyByMoves(options);
        if (undelivered == UndeliveredPolicy::KeptInFlight)
            return;
        options.heartbeat = std::max(kShortestHeartbeat, beginOfMove(moves + 1) - Instant{});
        options.electionTimeoutMin = options.heartbeat * 2;
        options.electionTimeoutMax = options.heartbeat * 4;
    };
    RunSetup setup = problem.setup;
    control(setup.options);
    for (ServerSetup &server : setup.servers)
        control(server.options);
    setup.links = {};
    setup.clients.clear();
    setup.invariants = true;
    return setup;
}

/// Returns, for each move that holds a message back, the index of the Release move that delivers
/// the message. The element is empty for other moves, and if the message is never released.
std::vector<std::optional<std::size_t>> findReleaseIndexes(const std::vector<Move> &moves)
{
    std::vector<std::optional<std::size_t>> releases(moves.size());
    std::vector<std::size_t> held;
    for (std::size_t i = 0; i < moves.size(); ++i) {
        const Move &move = moves[i];
        if (move.late != HeldBackMessage::None) {
            held.push_back(i);
        } else if (move.kind == MoveKind::Release) {
            releases[held[move.lateMessageIndex]] = i;
            held.erase(held.begin() + move.lateMessageIndex);
        } else if (move.kind == MoveKind::Reboot) {
            std::erase_if(held, [&](std::size_t place) {
                const Move &holder = moves[place];
                return move.server
                       == (holder.late == HeldBackMessage::Request ? holder.peer : holder.server);
            });
        }
    }
    return releases;
}

/// Plays the moves on a PureEngine and records the actions. All moves are known in advance, so each
/// message gets its arrival time as soon as it is sent.
class MoveStager : public TraceSink {
public:
    MoveStager(const Problem &problem, const std::vector<Move> &moves,
               UndeliveredPolicy undelivered)
        : m_moves(moves), m_releaseIndexes(findReleaseIndexes(moves)),
          m_keepsUndelivered(undelivered == UndeliveredPolicy::KeptInFlight),
          m_engine(makeStagedSetup(problem, moves.size(), undelivered))
    {
        m_run.setup = m_engine.setup();
        TraitsChange hop;
        hop.delay = {kMessageDelay, kMessageDelay};
        m_run.openingActions.emplace_back(act::Net{false, hop});
        for (const auto &[one, other] : problem.cutLinks)
            m_run.openingActions.emplace_back(act::SetLink{one, other, false});
    }

    StagedRun play()
    {
        m_engine.addSink(this);
        m_engine.keepTimeline();
        (void)m_engine.start(); // The reference simulation has no files or sockets that could fail.
        for (const Action &action : m_run.openingActions)
            (void)m_engine.act(action);
        for (m_moveIndex = 0; m_moveIndex < m_moves.size(); ++m_moveIndex)
            playMove(m_moves[m_moveIndex]);
        m_run.timeline = m_engine.timeline();
        m_run.violations = m_engine.violations();
        return std::move(m_run);
    }

    void begin(const TraceHeader &) override {}
    void take(const Event &event, const Names &) override
    {
        if (const auto *received = std::get_if<what::Receive>(&event.body);
            received && !m_firstReceived)
            m_firstReceived = *received;
    }

private:
    void playMove(const Move &move)
    {
        const Instant first = beginOfMove(m_moveIndex);
        const std::vector<ServerView> before = m_engine.servers();
        m_run.moves.push_back({move, {}, {}});
        m_firstReceived.reset();
        if (move.kind == MoveKind::Timeout) {
            dropUnusedVoteRequests(move.server);
            perform(act::Timeout{move.server});
        } else if (move.kind == MoveKind::Append) {
            perform(act::Heartbeat{move.server});
        } else if (move.kind == MoveKind::Command) {
            const Status &status = before[move.server.value].status;
            perform(act::Propose{move.server,
                                 commandText(status.currentTerm, status.lastLogIndex.next())});
        } else if (move.kind == MoveKind::Reboot) {
            perform(act::Crash{move.server});
            (void)m_engine.run(first + kMessageDelay * 2);
            perform(act::Restart{{move.server}});
        }
        routeNewMessages();
        for (const std::int64_t hops : {1, 2}) {
            (void)m_engine.run(
                std::max(m_engine.now(), first + kMessageDelay * hops + kDelayAfterEvent));
            routeNewMessages();
        }
        for (const ServerView &server : m_engine.servers())
            if (server.status.role != Role::Candidate)
                dropUnusedVoteRequests(server.id);
        (void)m_engine.run(first + kMoveLength);
        m_run.moves.back().sentence =
            moveOutcomeWords(move, before, m_engine.servers(), m_firstReceived);
    }

    void perform(Action action)
    {
        const bool isDone = m_engine.act(action).ok();
        FLOTILLA_INVARIANT(isDone, "the engine can do what the search has done");
        m_run.moves.back().actions.push_back({m_engine.now(), std::move(action)});
    }

    void routeNewMessages()
    {
        for (const MessageView &sent : m_engine.inFlight()) {
            if (sent.id <= m_lastRoutedId)
                continue;
            const std::vector<Instant> arrivals = arrivalTimesOf(sent);
            if (arrivals.empty())
                perform(act::Drop{selectorFor(sent)});
            for (std::size_t i = 1; i < arrivals.size(); ++i) {
                perform(act::Duplicate{selectorFor(sent)});
                delayUntil(m_engine.inFlight().back(), arrivals[i]);
            }
            if (!arrivals.empty())
                delayUntil(sent, arrivals.front());
        }
        for (const MessageView &routed : m_engine.inFlight())
            m_lastRoutedId = std::max(m_lastRoutedId, routed.id);
    }

    void delayUntil(const MessageView &message, Instant at)
    {
        if (at > *message.arrives)
            perform(act::Delay{selectorFor(message), at - *message.arrives});
    }

    /// Returns the times at which a newly sent message and its duplicates have to arrive. An empty
    /// list means that the message is to be dropped.
    std::vector<Instant> arrivalTimesOf(const MessageView &sent)
    {
        const Move &move = m_moves[m_moveIndex];
        const Message &message = *sent.message;
        std::vector<Instant> arrivals;
        const auto addLate = [&](std::size_t holder) {
            if (const auto release = m_releaseIndexes[holder])
                arrivals.push_back(beginOfMove(*release) + kMessageDelay);
            else if (m_keepsUndelivered)
                arrivals.push_back(kFarFuture);
        };
        if (!std::holds_alternative<RequestVote>(message.body)) {
            if (!isReply(message) && (move.kind != MoveKind::Append || message.to != move.peer))
                return {};
            if (move.late == (isReply(message) ? HeldBackMessage::Reply : HeldBackMessage::Request))
                addLate(m_moveIndex);
            else
                arrivals.push_back(*sent.arrives);
            return arrivals;
        }
        for (std::size_t i = m_moveIndex + 1; i < m_moves.size() && m_moves[i] != move; ++i) {
            const Move &later = m_moves[i];
            if (later.kind != MoveKind::Vote || later.server != message.from
                || later.peer != message.to)
                continue;
            if (later.late == HeldBackMessage::Request)
                addLate(i);
            else
                arrivals.push_back(beginOfMove(i) + kMessageDelay);
        }
        if (arrivals.empty() && m_keepsUndelivered) {
            arrivals.push_back(kFarFuture);
            m_unusedVoteRequestIds.push_back(sent.id);
        }
        return arrivals;
    }

    /// Drops the RequestVotes of `server` that no move delivers and that were kept in flight. Call
    /// it when the server's election is over.
    void dropUnusedVoteRequests(NodeId server)
    {
        for (const MessageView &waiting : m_engine.inFlight())
            if (waiting.message->from == server
                && std::ranges::contains(m_unusedVoteRequestIds, waiting.id))
                perform(act::Drop{selectorFor(waiting)});
    }

    /// Returns a selector that matches `wanted` by sender, receiver and type. If that would also
    /// match another message in flight, the selector includes the message id.
    [[nodiscard]] Match selectorFor(const MessageView &wanted) const
    {
        const Message &message = *wanted.message;
        Match match{{message.from}, {message.to}, {typeName(message)}, {}, {}, {}};
        for (const MessageView &other : m_engine.inFlight())
            if (other.id != wanted.id && match.matches(other.id, *other.message, m_engine.names()))
                match.ids = {wanted.id};
        return match;
    }

    const std::vector<Move> &m_moves;
    std::vector<std::optional<std::size_t>> m_releaseIndexes;
    bool m_keepsUndelivered;
    PureEngine m_engine;
    StagedRun m_run;
    std::size_t m_moveIndex = 0; ///< The index of the move being played.
    std::uint32_t m_lastRoutedId = 0;
    std::vector<std::uint32_t> m_unusedVoteRequestIds;
    /// The first message that arrived during the current move.
    std::optional<what::Receive> m_firstReceived;
};

} // namespace

StagedRun stage(const Problem &problem, const std::vector<Move> &moves,
                UndeliveredPolicy undelivered)
{
    FLOTILLA_INVARIANT(moves.size() <= kMostMoves, "no timer expires during the moves");
    return MoveStager(problem, moves, undelivered).play();
}

} // namespace flotilla::search
