#include "sim/exhaustive/state_space.h"

#include "core/hash.h"
#include "core/invariant.h"

#include <algorithm>
#include <utility>

namespace flotilla::search {

namespace {

/// A cluster state as a matrix of hashes. Element [i][i] describes server i. Element [i][k]
/// describes server i's variables about server k, and its messages to server k.
using HashMatrix = std::array<std::array<std::uint64_t, kMostServers>, kMostServers>;
using ServerOrder = std::array<std::uint8_t, kMostServers>;

constexpr std::uint64_t kDroppedRequestHash = scramble(kMostServers);
constexpr HashMatrix kPositionFactors = [] {
    HashMatrix factors{};
    for (std::size_t row = 0; row < kMostServers; ++row)
        for (std::size_t column = 0; column < kMostServers; ++column)
            factors[row][column] = hashOf(row, column) | 1;
    return factors;
}();

/// Returns a hash of the matrix that does not depend on how the servers are numbered. It sorts the
/// servers by a signature that is independent of their numbers. It then tries every order of the
/// servers with equal signatures, and returns the lowest hash.
std::uint64_t canonicalHashOf(const HashMatrix &hashes, std::size_t size)
{
    std::array<std::uint64_t, kMostServers> signatures{};
    ServerOrder order{};
    for (std::size_t i = 0; i < size; ++i) {
        for (std::size_t k = 0; k < size; ++k)
            signatures[i] += hashes[i][k] + hashes[k][i] * kPositionFactors[0][0];
        std::size_t place = i;
        for (; place > 0 && signatures[order[place - 1]] > signatures[i]; --place)
            order[place] = order[place - 1];
        order[place] = static_cast<std::uint8_t>(i);
    }
    const auto nextOrder = [&] {
        for (std::size_t first = 0, end = 1; first < size; first = end++) {
            while (end < size && signatures[order[end]] == signatures[order[first]])
                ++end;
            if (end - first > 1 && std::next_permutation(order.data() + first, order.data() + end))
                return true;
        }
        return false;
    };
    std::uint64_t least = UINT64_MAX;
    do {
        std::uint64_t hash = 0;
        for (std::size_t row = 0; row < size; ++row)
            for (std::size_t column = 0; column < size; ++column)
                hash += hashes[order[row]][order[column]] * kPositionFactors[row][column];
        least = std::min(least, hash);
    } while (nextOrder());
    return least;
}

LateMessage makeLateMessage(std::size_t from, std::size_t to, InternedMessageId message)
{
    return {message & 0x3ffffffU, static_cast<std::uint32_t>(from) & 7U,
            static_cast<std::uint32_t>(to) & 7U};
}

void removeLate(PackedState &state, std::size_t slot)
{
    for (; slot + 1 < kMostLate; ++slot)
        state.lateMessages[slot] = state.lateMessages[slot + 1];
    state.lateMessages.back() = {};
}

void holdBack(PackedState &state, LateMessage message)
{
    *std::find(state.lateMessages.begin(), state.lateMessages.end(), LateMessage{}) = message;
}

bool hasVoteRequestFor(const ServerState &server, std::uint8_t peer)
{
    return server.voteRequest != 0 && !server.voteRequestDroppedTo.contains(NodeId{peer});
}

bool needsLeaderHistory(const Goal &goal)
{
    return std::ranges::contains(goal.violations, SafetyProperty::ElectionSafety);
}

} // namespace

StateSpace::StateSpace(Problem problem)
    : m_problem(std::move(problem)), m_serverCount(m_problem.setup.servers.size()),
      m_serverTable(m_problem.setup),
      m_histories(m_serverTable, needsLeaderHistory(m_problem.goal)), m_scratchViews(m_serverCount)
{
    FLOTILLA_INVARIANT(!whyUnsearchable(m_problem), "the caller has checked the problem");
    for (std::size_t i = 0; i < m_serverCount; ++i) {
        const NodeId id = Names::serverId(i);
        m_initialState.servers[i] = m_serverTable.initialState(i);
        const ServerState &server = m_serverTable[m_initialState.servers[i]];
        if (server.leads)
            m_initialState.history = *m_histories.withLeaderRecorded(m_initialState.history, i,
                                                                     server, TableAccess::Write);
        m_initialState.history =
            *m_histories.withCommitRecorded(m_initialState.history, server, TableAccess::Write);
        m_reachablePeers[i] = m_problem.setup.voters.where(
            [&](NodeId peer) { return peer != id && !m_problem.isCut(id, peer); });
        std::size_t first = 0;
        while (first < i && !areInterchangeable(Names::serverId(first), id))
            ++first;
        m_symmetryClassHashes[i] = hashOf(m_serverCount, first);
    }
}

/// True if the problem treats the two servers alike: the goal singles out neither, they may make
/// the same moves, and their links to the other servers are cut alike.
bool StateSpace::areInterchangeable(NodeId one, NodeId other) const
{
    bool alike = !m_problem.goal.distinguishedServers.contains(one)
                 && !m_problem.goal.distinguishedServers.contains(other);
    for (const NodeSet forbidden : m_problem.forbiddenServersByMoveKind)
        alike = alike && forbidden.contains(one) == forbidden.contains(other);
    m_problem.setup.voters.forEach([&](NodeId third) {
        if (third != one && third != other)
            alike = alike && m_problem.isCut(one, third) == m_problem.isCut(other, third);
    });
    return alike;
}

void StateSpace::listMoves(const PackedState &state, std::vector<Move> &moves) const
{
    const Bounds &bounds = m_problem.bounds;
    const bool mayHold =
        bounds.mostLateMessages > 0 && state.lateMessages[bounds.mostLateMessages - 1].message == 0;
    moves.clear();
    for (std::size_t i = 0; i < m_serverCount; ++i) {
        const NodeId id = Names::serverId(i);
        const ServerState &server = m_serverTable[state.servers[i]];
        const MoveKind exchange = server.leads ? MoveKind::Append : MoveKind::Vote;
        if (m_problem.allows(exchange, id))
            m_reachablePeers[i].forEach([&](NodeId peer) {
                if (!server.leads && !hasVoteRequestFor(server, relativePeerId(i, peer.value)))
                    return;
                moves.push_back({exchange, id, peer});
                if (!mayHold)
                    return;
                moves.push_back({exchange, id, peer, HeldBackMessage::Request});
                moves.push_back({exchange, id, peer, HeldBackMessage::Reply});
            });
        const MoveKind own = server.leads ? MoveKind::Command : MoveKind::Timeout;
        if (m_problem.allows(own, id)
            && (server.leads ? server.lastLogIndex < bounds.longestLog
                             : server.currentTerm < bounds.highestTerm))
            moves.push_back({own, id});
    }
    for (std::uint8_t slot = 0; slot < kMostLate && state.lateMessages[slot].message != 0; ++slot)
        moves.push_back({MoveKind::Release, Names::serverId(state.lateMessages[slot].from),
                         Names::serverId(state.lateMessages[slot].to), HeldBackMessage::None,
                         slot});
    for (std::size_t i = 0; i < m_serverCount; ++i)
        if (m_problem.allows(MoveKind::Reboot, Names::serverId(i)))
            moves.push_back({MoveKind::Reboot, Names::serverId(i)});
}

bool StateSpace::play(PackedState &state, const Move &move, TableAccess access)
{
    const std::size_t server = move.server.value;
    const std::size_t peer = move.peer.value;
    switch (move.kind) {
    case MoveKind::Timeout:
        return applyInput(state, server, {ServerInput::Kind::Timeout}, access) != nullptr;
    case MoveKind::Vote:
        return deliverWithReply(
            state, makeLateMessage(server, peer, m_serverTable[state.servers[server]].voteRequest),
            move.late, access);
    case MoveKind::Append: {
        const ServerTransition *beat = applyInput(
            state, server, {ServerInput::Kind::Heartbeat, relativePeerId(server, peer)}, access);
        return beat
               && deliverWithReply(state, makeLateMessage(server, peer, beat->message), move.late,
                                   access);
    }
    case MoveKind::Command:
        return applyInput(state, server, {ServerInput::Kind::Command}, access) != nullptr;
    case MoveKind::Reboot:
        return reboot(state, server, access);
    case MoveKind::Release: {
        const LateMessage message = state.lateMessages[move.lateMessageIndex];
        removeLate(state, move.lateMessageIndex);
        return deliverWithReply(state, message, HeldBackMessage::None, access);
    }
    }
    return false;
}

const ServerTransition *StateSpace::applyInput(PackedState &state, std::size_t server,
                                               ServerInput serverInput, TableAccess access)
{
    const ServerTransition *transition =
        m_serverTable.findTransition(state.servers[server], serverInput, access);
    if (!transition || transition->nextState == state.servers[server])
        return transition;
    const ServerState &before =
        m_serverTable[std::exchange(state.servers[server], transition->nextState)];
    const ServerState &after = m_serverTable[transition->nextState];
    std::optional<HistoryId> history = state.history;
    if (after.leads && !before.leads)
        history = m_histories.withLeaderRecorded(*history, server, after, access);
    if (history && after.commitIndex > before.commitIndex)
        history = m_histories.withCommitRecorded(*history, after, access);
    state.history = history.value_or(0);
    return history ? transition : nullptr;
}

/// Delivers `message` and then its reply, if there is one. If `late` selects one of the two, that
/// message is held back instead. Returns false if `access` is Read and a new table entry is needed.
bool StateSpace::deliverWithReply(PackedState &state, LateMessage message, HeldBackMessage late,
                                  TableAccess access)
{
    for (const HeldBackMessage part : {HeldBackMessage::Request, HeldBackMessage::Reply}) {
        if (message.message == 0)
            break;
        if (late == part) {
            holdBack(state, message);
            break;
        }
        const ServerTransition *transition = applyInput(
            state, message.to,
            {ServerInput::Kind::Receive, relativePeerId(message.to, message.from), message.message},
            access);
        if (!transition)
            return false;
        message = makeLateMessage(message.to, message.from, transition->message);
    }
    return true;
}

bool StateSpace::reboot(PackedState &state, std::size_t server, TableAccess access)
{
    if (!applyInput(state, server, {ServerInput::Kind::Reboot}, access))
        return false;
    for (std::size_t slot = kMostLate; slot-- > 0;)
        if (state.lateMessages[slot].message != 0 && state.lateMessages[slot].to == server)
            removeLate(state, slot);
    for (std::size_t i = 0; i < m_serverCount; ++i) {
        const std::uint8_t peer = relativePeerId(i, server);
        if (hasVoteRequestFor(m_serverTable[state.servers[i]], peer)
            && !applyInput(state, i, {ServerInput::Kind::DropVoteRequest, peer}, access))
            return false;
    }
    return true;
}

std::uint64_t StateSpace::keyIgnoringDroppedRequests(const PackedState &state) const
{
    for (std::size_t i = 0; i < m_serverCount; ++i)
        if (!m_serverTable[state.servers[i]].voteRequestDroppedTo.empty())
            return keyOf(state, false);
    return 0;
}

std::uint64_t StateSpace::keyOf(const PackedState &state, bool includesDrops) const
{
    const SafetyHistory &history = m_histories[state.history];
    HashMatrix hashes{};
    for (std::size_t i = 0; i < m_serverCount; ++i) {
        const ServerState &server = m_serverTable[state.servers[i]];
        for (std::size_t k = 0; k < m_serverCount; ++k)
            hashes[i][k] = server.hashes[relativePeerId(i, k)];
        hashes[i][i] += history.termsLedHashes[i] + m_symmetryClassHashes[i];
        if (includesDrops)
            server.voteRequestDroppedTo.forEach([&](NodeId peer) {
                hashes[i][(i + peer.value) % m_serverCount] += kDroppedRequestHash;
            });
    }
    for (const LateMessage &late : state.lateMessages)
        hashes[late.from][late.to] += m_serverTable.messageHash(late.message);
    return std::max<std::uint64_t>(
        canonicalHashOf(hashes, m_serverCount) + history.committedLogAndTermsHash, 1);
}

bool StateSpace::isGoal(const PackedState &state)
{
    const Goal &goal = m_problem.goal;
    const auto isViolated = [&](SafetyProperty property) {
        return m_histories.violates(property, state.history, {state.servers.data(), m_serverCount});
    };
    if (!goal.violations.empty() && std::ranges::none_of(goal.violations, isViolated))
        return false;
    if (!goal.predicate)
        return true;
    for (std::size_t i = 0; i < m_serverCount; ++i)
        m_scratchViews[i] = view(state.servers[i], i);
    return goal.predicate(m_scratchViews);
}

const ServerView &StateSpace::view(ServerStateId state, std::size_t server)
{
    const std::uint64_t key = std::uint64_t{state} << 8 | (server + 1);
    if (m_viewIndexByKey.insert({key, static_cast<std::uint32_t>(m_viewCache.size())}))
        m_viewCache.push_back(m_serverTable.view(state, server));
    return m_viewCache[m_viewIndexByKey.find(key)->id];
}

std::size_t StateSpace::bytes() const
{
    return m_serverTable.bytes() + m_histories.bytes() + m_viewCache.size() * sizeof(ServerView)
           + m_viewIndexByKey.bytes();
}

} // namespace flotilla::search
