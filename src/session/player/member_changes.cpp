#include "session/player/member_changes.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace flotilla {

namespace {

/// Returns the newest configuration that a running server knows to be committed, if its log index
/// is greater than `after`.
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

NodeSet removedServersAmong(const std::vector<ServerView> &servers)
{
    const auto committed = committedMembersAmong(servers, {});
    return committed ? NodeSet::first(servers.size()) - committed->members() : NodeSet();
}

MemberChangeOutcome MemberChanges::TrackedChange::outcome(MemberChangeOutcome::Kind kind) const
{
    MemberChangeOutcome result{kind, origin, change, requested.at};
    if (sent) {
        result.server = sent->leader;
        result.term = sent->term;
    }
    return result;
}

MemberChanges MemberChanges::waitingIn(const Recording &actions, const Names &names)
{
    MemberChanges waiting;
    for (std::size_t i = 0; i < actions.size(); ++i) {
        const RecordedAction &done = actions[i];
        if (const auto *create = std::get_if<act::CreateServer>(&done.action);
            create != nullptr && create->isToBeAdded) {
            if (const auto server = names.find(create->name))
                waiting.m_unfinishedChanges.push_back(
                    {MemberChange::adding(*server), {}, Origin::PartOfClick, {i + 1, done.at, 0}});
        } else if (std::holds_alternative<act::Reconfig>(done.action)
                   || std::holds_alternative<act::Learner>(done.action)) {
            for (const NodeId server : namedIn(done.action))
                std::erase_if(waiting.m_unfinishedChanges, [&](const TrackedChange &entry) {
                    return entry.change.voters.contains(server);
                });
        }
    }
    return waiting;
}

void MemberChanges::request(const MemberChange &change, NodeSet serversToStop, Origin origin,
                            const Backend &backend)
{
    // A branch can inherit a waiting change from its parent branch, and then repeat the parent's
    // action for it. So if the newest change is the same and still waits, do not add a duplicate. A
    // Repeat just becomes the origin of that change.
    if (m_unfinishedChanges.empty() || m_unfinishedChanges.back().sent
        || m_unfinishedChanges.back().change != change)
        m_unfinishedChanges.push_back({change, serversToStop, origin, currentPlaceOf(backend)});
    else if (origin == Origin::Repeat)
        m_unfinishedChanges.back().origin = origin;
}

void MemberChanges::trackSentChange(const MemberChange &change, NodeSet serversToStop,
                                    const ServerView &leader, const Backend &backend)
{
    auto entry = findUnsentChange(change);
    if (entry == m_unfinishedChanges.end())
        entry = m_unfinishedChanges.insert(
            entry, {change, serversToStop, Origin::PartOfClick, currentPlaceOf(backend)});
    markSent(entry, leader, backend);
}

void MemberChanges::stopServerOnceRemoved(NodeId server, const ServerView &leader,
                                          const Backend &backend)
{
    const RunPlace now = currentPlaceOf(backend);
    m_unfinishedChanges.push_back(
        {{{}, {}, only(server)},
         only(server),
         Origin::AlreadyInProgress,
         now,
         SubmissionToLeader{now, leader.id, leader.status.currentTerm, leader.status.commitIndex}});
}

void MemberChanges::cancelServerStops(NodeSet servers)
{
    for (TrackedChange &entry : m_unfinishedChanges)
        entry.serversToStop = entry.serversToStop - servers;
}

std::vector<MemberChangeOutcome> MemberChanges::dropUnsentChanges(Origin origin)
{
    const auto isDropped = [origin](const TrackedChange &entry) {
        return !entry.sent && entry.origin == origin;
    };
    std::vector<MemberChangeOutcome> dropped;
    for (const TrackedChange &entry : m_unfinishedChanges)
        if (isDropped(entry))
            dropped.push_back(entry.outcome(MemberChangeOutcome::Kind::Blocked));
    std::erase_if(m_unfinishedChanges, isDropped);
    return dropped;
}

std::vector<MemberChangeOutcome> MemberChanges::uncommitted() const
{
    std::vector<MemberChangeOutcome> sent;
    for (const TrackedChange &entry : m_unfinishedChanges)
        if (entry.sent && entry.origin != Origin::AlreadyInProgress)
            sent.push_back(entry.outcome(MemberChangeOutcome::Kind::Sent));
    return sent;
}

std::optional<Action> MemberChanges::dueAction(const Backend &backend) const
{
    const auto entry = std::ranges::find_if(m_unfinishedChanges,
                                            [](const TrackedChange &one) { return !one.sent; });
    const ServerView *leader = leaderAmong(backend.state().servers);
    if (entry == m_unfinishedChanges.end() || leader == nullptr)
        return std::nullopt;
    const auto action = entry->change.actionFor(*leader);
    return action && wouldAccept(backend, *leader, *action) ? action : std::nullopt;
}

MemberChanges MemberChanges::rewoundTo(const RunPlace &place) const
{
    MemberChanges earlier;
    for (const std::vector<TrackedChange> *entries : {&m_finishedChanges, &m_unfinishedChanges})
        for (TrackedChange entry : *entries) {
            if (entry.sent && place < entry.sent->place)
                entry.sent.reset();
            if (entry.closed && place < *entry.closed)
                entry.closed.reset();
            if (!(place < entry.requested))
                earlier.m_unfinishedChanges.push_back(entry);
        }
    std::ranges::stable_sort(earlier.m_unfinishedChanges, {}, &TrackedChange::requested);
    earlier.archiveFinishedChanges();
    return earlier;
}

Result<bool> MemberChanges::tend(Backend &backend)
{
    Result<Done> done = Done{};
    for (TrackedChange &entry : m_unfinishedChanges)
        if (done && entry.sent)
            done = closeIfDecided(entry, *entry.sent, backend);
    archiveFinishedChanges();
    if (!done)
        return done.error();
    for (bool hasSent = false;; hasSent = true)
        if (const auto sent = sendNext(backend); !sent || !*sent)
            return sent ? Result<bool>(hasSent) : sent;
}

std::vector<MemberChangeOutcome> MemberChanges::takeOutcomes()
{
    return std::exchange(m_outcomes, {});
}

std::vector<MemberChanges::TrackedChange>::iterator
MemberChanges::findUnsentChange(const MemberChange &change)
{
    return std::ranges::find_if(m_unfinishedChanges, [&](const TrackedChange &entry) {
        return !entry.sent && entry.change == change;
    });
}

void MemberChanges::markSent(std::vector<TrackedChange>::iterator entry, const ServerView &leader,
                             const Backend &backend)
{
    const RunPlace now = currentPlaceOf(backend);
    entry->sent = {now, leader.id, leader.status.currentTerm, leader.status.commitIndex};
    // The action just sent is the only one of its click, so Undo rewinds to just before it. Move
    // the request to this place, so that rewoundTo() drops it and it is not sent again.
    if (entry->origin == Origin::WholeClick)
        entry->requested = now;
    // Removing a server withdraws each earlier change that adds it. Close those earlier changes, so
    // that they are not reported as lost.
    for (auto earlier = m_unfinishedChanges.begin(); earlier != entry; ++earlier)
        if (!((earlier->change.voters | earlier->change.learners) & entry->change.leaving).empty())
            earlier->closed = now;
    if (backend.engine() == nullptr)
        entry->closed = now;
    archiveFinishedChanges();
}

Result<Done> MemberChanges::closeIfDecided(TrackedChange &entry, const SubmissionToLeader &sent,
                                           Backend &backend)
{
    const std::vector<ServerView> &servers = backend.state().servers;
    const auto committed = committedMembersAmong(servers, sent.commitIndex);
    if (committed && entry.change.isDoneIn(*committed)) {
        for (const NodeId id : backend.state().names.serverIds()) {
            if (!entry.serversToStop.contains(id) || !servers[id.value].up)
                continue;
            if (const auto stopped = backend.apply(act::Crash{id}); !stopped)
                return stopped.error();
            m_outcomes.emplace_back(entry.outcome(MemberChangeOutcome::Kind::Stopped)).server = id;
        }
        entry.closed = currentPlaceOf(backend);
        return Done{};
    }
    // Once a leader has committed an entry of its own term, each change from an earlier term is
    // either committed or lost.
    const ServerView *leader = leaderAmong(servers);
    if (leader == nullptr || leader->status.currentTerm < sent.term || leader->changesMembers
        || !hasCommittedInItsTerm(*leader))
        return Done{};
    entry.closed = currentPlaceOf(backend);
    if (entry.origin != Origin::AlreadyInProgress && !entry.change.isDoneIn(leader->members))
        m_outcomes.emplace_back(entry.outcome(MemberChangeOutcome::Kind::Lost)).lostInTerm =
            leader->status.currentTerm;
    return Done{};
}

Result<bool> MemberChanges::sendNext(Backend &backend)
{
    const ServerView *leads = leaderAmong(backend.state().servers);
    if (leads == nullptr)
        return false;
    for (TrackedChange &entry : m_unfinishedChanges)
        if (!entry.sent) {
            if (leads->changesMembers || entry.change.actionFor(*leads))
                break;
            entry.closed = currentPlaceOf(backend);
            m_outcomes.push_back(entry.outcome(MemberChangeOutcome::Kind::Unneeded));
        }
    archiveFinishedChanges();
    const auto entry = std::ranges::find_if(m_unfinishedChanges,
                                            [](const TrackedChange &one) { return !one.sent; });
    if (entry == m_unfinishedChanges.end())
        return false;
    const auto action = dueAction(backend);
    if (!action) {
        if (backend.engine() != nullptr && leads->log.lastTerm() != leads->status.currentTerm
            && !std::exchange(entry->isBlockedOutcomeReported, true))
            m_outcomes.emplace_back(entry->outcome(MemberChangeOutcome::Kind::Blocked)).server =
                leads->id;
        return false;
    }
    const ServerView leader = *leads; // Copy the state before the action changes it.
    MemberChangeOutcome outcome = entry->outcome(MemberChangeOutcome::Kind::Sent);
    outcome.actionIndex = currentPlaceOf(backend).actions;
    const auto done = backend.applyAs(Author::User, *action);
    if (done || currentPlaceOf(backend).actions > outcome.actionIndex) {
        m_outcomes.push_back(outcome);
        markSent(entry, leader, backend);
    }
    if (!done && done.error().fault == Fault::Environment)
        return done.error();
    return done.ok();
}

void MemberChanges::archiveFinishedChanges()
{
    const auto isClosed = [](const TrackedChange &entry) { return entry.closed.has_value(); };
    std::ranges::copy_if(m_unfinishedChanges, std::back_inserter(m_finishedChanges), isClosed);
    std::erase_if(m_unfinishedChanges, isClosed);
}

} // namespace flotilla
