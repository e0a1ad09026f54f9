#include "model/story/chronicler.h"
#include "model/working_leader.h"

#include <algorithm>

namespace flotilla {

void Chronicler::trackBlockingSave(const ServerView &blocked)
{
    std::optional<SaveInProgress> &known = m_blockingSaves.at(blocked.id.value);
    if (!blocked.isBlocked() || (known && known->end == blocked.disk->save->end))
        return;
    known = blocked.disk->save;
    known->begin = std::max(known->begin, m_now); // An action may make a running save blocking.
}

std::optional<Instant> Chronicler::lastResumeOf(NodeId id) const
{
    // When a trace is read, the turn of an action includes the later events of the same instant.
    const bool resumesNow = std::ranges::any_of(m_turnFacts, [id](const StoryFact &one) {
        const auto *health = one.as<fact::Health>();
        return one.who == id && health != nullptr && health->change == fact::Health::Change::Resume;
    });
    return resumesNow ? m_now : memory().of(id).lastResumedAt;
}

bool Chronicler::isReleasedByAction(NodeId id) const
{
    if (m_beforeAction.links.isManual() && !m_scene.links.isManual())
        return true;
    // Read the action, because the scene may show its effect on some disks only in a later turn.
    const auto *disk = m_turn.isAction ? std::get_if<act::Disk>(m_lastAction.get()) : nullptr;
    if (disk == nullptr || !(disk->servers.empty() || NodeSet::of(disk->servers).contains(id)))
        return false;
    const bool wasBlocking =
        id.value < m_beforeAction.disks.size() && m_beforeAction.disks[id.value].blocking;
    return wasBlocking || !disk->change.blocking.value_or(true);
}

bool Chronicler::wasPausedOrReleased(NodeId id, Instant since) const
{
    return server(id).paused || lastResumeOf(id) > since || memory().of(id).lastReleasedAt > since
           || isReleasedByAction(id);
}

bool Chronicler::mayHaveBeenHeldUp(NodeId id, Instant since) const
{
    const ServerView &one = server(id);
    const std::optional<SaveInProgress> &save = m_blockingSaves.at(id.value);
    return wasPausedOrReleased(id, since) || (one.disk && one.disk->options.blocking)
           || (save && save->end == m_now);
}

fact::HoldUp Chronicler::holdUpOf(NodeId leader, Instant since, bool canBeAnswered) const
{
    using Kind = fact::HoldUp::Kind;
    const StoryMemory::Server &known = memory().of(leader);
    const std::optional<SaveInProgress> &save = m_blockingSaves.at(leader.value);
    // A leader that gives up in the instant in which it can act again has missed its deadline
    // while it could not.
    fact::HoldUp ended;
    if (lastResumeOf(leader) == m_now)
        ended = {Kind::Pause, m_now - known.lastPausedAt};
    else if (save && save->end == m_now)
        ended = {Kind::Save, save->end - save->begin};
    const bool hasStalled = isStall(ended.length, optionsOf(leader));
    if (canBeAnswered && hasStalled)
        return ended;
    // If the servers that the leader waits for can answer, any blocking disk of the leader may have
    // held it up. If they cannot answer, its disk counts only if a long save has just ended.
    const bool wasHeldUp = canBeAnswered ? mayHaveBeenHeldUp(leader, since)
                                         : hasStalled || wasPausedOrReleased(leader, since);
    // A jump of the leader's clock also ends the wait before the answers can come.
    const bool isUnclear = wasHeldUp || m_scene.links.isManual()
                           || known.electionTimerDisturbedAt > since
                           || isCurrentActionOneOf<act::Advance, act::Settle>();
    return {isUnclear ? Kind::Unclear : Kind::None};
}

fact::AbortedChangeOrTransfer Chronicler::abortedWaitOf(NodeId leader, NodeId awaited,
                                                        Instant since, bool isTransfer) const
{
    fact::HoldUp holdUp = holdUpOf(leader, since, reachableFrom(leader).contains(awaited));
    // A successor in a later term may have taken over without the leader's knowledge.
    if (holdUp.kind == fact::HoldUp::Kind::None && isTransfer
        && server(awaited).status.currentTerm > server(leader).status.currentTerm)
        holdUp.kind = fact::HoldUp::Kind::Unclear;
    return {awaited, isTransfer, holdUp};
}

Duration Chronicler::longestRoundTrip(NodeId from, NodeId to) const
{
    return m_scene.links.traits(from, to).delayMax + m_scene.links.traits(to, from).delayMax;
}

bool Chronicler::isTimely() const
{
    const auto saveTimeOf = [this](NodeId id) {
        return server(id).disk ? server(id).disk->options.delayMax : Duration{};
    };
    std::vector<ServerView> servers = m_scene.servers;
    LinkTable links = m_scene.links;
    for (ServerView &candidate : servers) {
        const NodeId id = candidate.id;
        const Duration timeout = optionsOf(id).electionTimeoutMin;
        candidate.paused = candidate.paused || saveTimeOf(id) * 2 > timeout;
        // At worst, a vote takes the candidate's save, a request, the voter's save and a reply.
        (allServers() - only(id)).forEach([&](NodeId voter) {
            if (saveTimeOf(id) + longestRoundTrip(id, voter) + saveTimeOf(voter) > timeout) {
                links.setUp(id, voter, false);
                links.setUp(voter, id, false);
            }
        });
    }
    return !links.isManual() && prospectWith(servers, links) == Prospect::CanCommit;
}

} // namespace flotilla
