#include "session/player/member_changes.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace flotilla {

namespace {

/// Returns the newest configuration that a running server knows to be committed, if its entry
/// follows the index `after`.
std::optional<Configuration> committedMembersAmong(const std::vector<ServerView> &servers,
                                                   Index after)
{
    std::optional<Configuration> members;
    for (const ServerView &server : servers)
        if (const auto committed = server.log.membersAt(server.status.commitIndex);
            server.up && committed && committed->index > after
            && server.status.commitIndex >= committed->index) {
            after = committed->index;
            members = committed->configuration;
        }
    return members;
}

bool hasCommittedInItsTerm(const ServerView &leader)
{
    return leader.log.termAt(leader.status.commitIndex) == leader.status.currentTerm;
}

RunPlace currentPlaceOf(const Backend &backend)
{
    return backend.engine() != nullptr ? backend.engine()->place() : RunPlace();
}

bool wouldAccept(const Backend &backend, const ServerView &leader, const Action &action)
{
    if (backend.phase() != Backend::Phase::Ready)
        return false;
    if (const Engine *engine = backend.engine())
        return !engine->whyNot(action) && !engine->whyIgnored(action);
    return !leader.paused && !leader.changesMembers && hasCommittedInItsTerm(leader);
}

} // namespace

NodeSet removedAmong(const std::vector<ServerView> &servers)
{
    const auto committed = committedMembersAmong(servers, {});
    return committed ? NodeSet::first(servers.size()) - committed->members() : NodeSet();
}

MemberOutcome MemberChanges::Entry::outcome(MemberOutcome::Kind kind) const
{
    MemberOutcome result{kind, origin, change, requested.at};
    if (sent) {
        result.server = sent->leader;
        result.term = sent->term;
    }
    return result;
}

void MemberChanges::request(const MemberChange &change, NodeSet stops, Origin origin,
                            const Backend &backend)
{
    if (m_open.empty() || m_open.back().sent || m_open.back().change != change)
        m_open.push_back({change, stops, origin, currentPlaceOf(backend)});
    else if (origin == Origin::Repeat) // the branch has inherited the wish that it now repeats
        m_open.back().origin = origin;
}

void MemberChanges::follow(const MemberChange &change, NodeSet stops, const ServerView &leader,
                           const Backend &backend)
{
    auto entry = findWaiting(change);
    if (entry == m_open.end())
        entry = m_open.insert(entry, {change, stops, Origin::PartOfClick, currentPlaceOf(backend)});
    markSent(entry, leader, backend);
}

void MemberChanges::expectRemoval(NodeId server, const ServerView &leader, const Backend &backend)
{
    const RunPlace now = currentPlaceOf(backend);
    m_open.push_back(
        {{{}, {}, only(server)},
         only(server),
         Origin::Unknown,
         now,
         Sending{now, leader.id, leader.status.currentTerm, leader.status.commitIndex}});
}

void MemberChanges::keepRunning(NodeSet servers)
{
    for (Entry &entry : m_open)
        entry.stops = entry.stops - servers;
}

std::vector<MemberOutcome> MemberChanges::dropWaiting(Origin origin)
{
    const auto isDropped = [origin](const Entry &entry) {
        return !entry.sent && entry.origin == origin;
    };
    std::vector<MemberOutcome> dropped;
    for (const Entry &entry : m_open)
        if (isDropped(entry))
            dropped.push_back(entry.outcome(MemberOutcome::Kind::Blocked));
    std::erase_if(m_open, isDropped);
    return dropped;
}

std::vector<MemberOutcome> MemberChanges::uncommitted() const
{
    std::vector<MemberOutcome> sent;
    for (const Entry &entry : m_open)
        if (entry.sent && entry.origin != Origin::Unknown)
            sent.push_back(entry.outcome(MemberOutcome::Kind::Sent));
    return sent;
}

std::optional<Action> MemberChanges::dueAction(const Backend &backend) const
{
    const auto entry = std::ranges::find_if(m_open, [](const Entry &one) { return !one.sent; });
    const ServerView *leader = leaderAmong(backend.state().servers);
    if (entry == m_open.end() || leader == nullptr)
        return std::nullopt;
    const auto action = entry->change.actionAt(*leader);
    return action && wouldAccept(backend, *leader, *action) ? action : std::nullopt;
}

MemberChanges MemberChanges::rewoundTo(const RunPlace &place) const
{
    MemberChanges earlier;
    for (const std::vector<Entry> *entries : {&m_closed, &m_open})
        for (Entry entry : *entries) {
            if (entry.sent && place < entry.sent->place)
                entry.sent.reset();
            if (entry.closed && place < *entry.closed)
                entry.closed.reset();
            if (!(place < entry.requested))
                earlier.m_open.push_back(entry);
        }
    std::ranges::stable_sort(earlier.m_open, {}, &Entry::requested);
    earlier.archive();
    return earlier;
}

Result<bool> MemberChanges::tend(Backend &backend)
{
    Result<Done> done = Done{};
    for (Entry &entry : m_open)
        if (done && entry.sent)
            done = settle(entry, *entry.sent, backend);
    archive();
    if (!done)
        return done.error();
    for (bool hasSent = false;; hasSent = true)
        if (const auto sent = sendNext(backend); !sent || !*sent)
            return sent ? Result<bool>(hasSent) : sent;
}

std::vector<MemberOutcome> MemberChanges::takeOutcomes()
{
    return std::exchange(m_outcomes, {});
}

std::vector<MemberChanges::Entry>::iterator MemberChanges::findWaiting(const MemberChange &change)
{
    return std::ranges::find_if(
        m_open, [&](const Entry &entry) { return !entry.sent && entry.change == change; });
}

void MemberChanges::markSent(std::vector<Entry>::iterator entry, const ServerView &leader,
                             const Backend &backend)
{
    const RunPlace now = currentPlaceOf(backend);
    entry->sent = {now, leader.id, leader.status.currentTerm, leader.status.commitIndex};
    if (entry->origin == Origin::WholeClick) // going back before its action takes back the click
        entry->requested = now;
    // The user has withdrawn an earlier change that adds one of these servers, so it is not lost.
    for (auto earlier = m_open.begin(); earlier != entry; ++earlier)
        if (!((earlier->change.voters | earlier->change.learners) & entry->change.leaving).empty())
            earlier->closed = now;
    if (backend.engine() == nullptr)
        entry->closed = now;
    archive();
}

Result<Done> MemberChanges::settle(Entry &entry, const Sending &sent, Backend &backend)
{
    const std::vector<ServerView> &servers = backend.state().servers;
    const auto committed = committedMembersAmong(servers, sent.committed);
    if (committed && entry.change.isDoneIn(*committed)) {
        for (const NodeId id : backend.state().names.serverIds()) {
            if (!entry.stops.contains(id) || !servers[id.value].up)
                continue;
            if (const auto stopped = backend.apply(act::Crash{id}); !stopped)
                return stopped.error();
            m_outcomes.emplace_back(entry.outcome(MemberOutcome::Kind::Stopped)).server = id;
        }
        entry.closed = currentPlaceOf(backend);
        return Done{};
    }
    // A leader that has committed an entry of its term has settled the changes of earlier terms.
    const ServerView *leader = leaderAmong(servers);
    if (leader == nullptr || leader->status.currentTerm < sent.term || leader->changesMembers
        || !hasCommittedInItsTerm(*leader))
        return Done{};
    entry.closed = currentPlaceOf(backend);
    if (entry.origin != Origin::Unknown && !entry.change.isDoneIn(leader->members))
        m_outcomes.emplace_back(entry.outcome(MemberOutcome::Kind::Lost)).lostInTerm =
            leader->status.currentTerm;
    return Done{};
}

Result<bool> MemberChanges::sendNext(Backend &backend)
{
    const ServerView *leads = leaderAmong(backend.state().servers);
    if (leads == nullptr)
        return false;
    for (Entry &entry : m_open)
        if (!entry.sent) {
            if (leads->changesMembers || entry.change.actionAt(*leads))
                break;
            entry.closed = currentPlaceOf(backend);
            m_outcomes.push_back(entry.outcome(MemberOutcome::Kind::Unneeded));
        }
    archive();
    const auto entry = std::ranges::find_if(m_open, [](const Entry &one) { return !one.sent; });
    if (entry == m_open.end())
        return false;
    const auto action = dueAction(backend);
    if (!action) {
        if (backend.engine() != nullptr && leads->log.lastTerm() != leads->status.currentTerm
            && !std::exchange(entry->isBlockReported, true))
            m_outcomes.emplace_back(entry->outcome(MemberOutcome::Kind::Blocked)).server =
                leads->id;
        return false;
    }
    const ServerView leader = *leads; // as it is before the action
    MemberOutcome outcome = entry->outcome(MemberOutcome::Kind::Sent);
    outcome.action = currentPlaceOf(backend).actions;
    const auto done = backend.applyAs(Author::User, *action);
    if (done || currentPlaceOf(backend).actions > outcome.action) {
        m_outcomes.push_back(outcome);
        markSent(entry, leader, backend);
    }
    if (!done && done.error().fault == Fault::Environment)
        return done.error();
    return done.ok();
}

void MemberChanges::archive()
{
    const auto isClosed = [](const Entry &entry) { return entry.closed.has_value(); };
    std::ranges::copy_if(m_open, std::back_inserter(m_closed), isClosed);
    std::erase_if(m_open, isClosed);
}

} // namespace flotilla
