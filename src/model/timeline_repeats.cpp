#include "model/timeline_repeats.h"

#include <algorithm>
#include <limits>

namespace flotilla::timeline {

namespace {

using RepeatScene = RepeatFinder::Scene;

bool isBetweenServers(const FlightState &flight)
{
    return flight.from.isServer() && flight.to.isServer();
}

/// True for an AppendEntries with entries. Its prevLogIndex is `a`, and it has `b` entries.
bool isRequestWithEntries(const FlightState &flight)
{
    return flight.kind == MessageKind::AppendEntries && flight.b > 0 && isBetweenServers(flight);
}

/// True for an AppendEntriesReply with this value of `success`. Its matchIndex is `a`.
bool isAppendReply(const FlightState &flight, bool success)
{
    return flight.kind == MessageKind::AppendEntriesReply && ((flight.bits & 1) != 0) == success
           && isBetweenServers(flight);
}

bool isDeliverable(const RepeatScene &scene, const FlightState &flight)
{
    return !flight.doomed && scene.state.servers[flight.to.value].up
           && scene.links.isUp(flight.from, flight.to);
}

/// True if `flight` can be delivered, and was neither held nor delayed. It may be waiting at a
/// paused receiver, which then handles it before any later copy.
bool isOnTime(const RepeatScene &scene, const FlightState &flight)
{
    return !flight.arrives.isNever() && flight.delay == Duration{} && flight.flown == Duration{}
           && isDeliverable(scene, flight);
}

bool leadsInTerm(const ServerState &server, Term term)
{
    return server.leads() && server.status.currentTerm == term;
}

/// True if the successful `reply` would raise its leader's matchIndex.
bool raisesMatchIndex(const RepeatScene &scene, const FlightState &reply)
{
    const ServerState &leader = scene.state.servers[reply.to.value];
    return reply.a > leader.status.matchIndex[reply.from.value].value
           && leadsInTerm(leader, reply.term);
}

/// Returns the highest index that the receiver of `request` confirms once its save has ended.
std::uint32_t indexBeingSaved(const ServerState &follower, const FlightState &request)
{
    if (follower.disk && follower.status.currentTerm == request.term)
        for (const HeldMessages &held : follower.disk->waiting)
            if (held.to == request.from && held.type == HeldMessages::Type::AppendEntriesReply)
                return held.matchIndex.value;
    return 0;
}

/// Returns an index up to which the receiver of `request` has the same entries as its sender.
std::uint32_t indexStoredBy(const RepeatScene &scene, const FlightState &request)
{
    const ServerState &follower = scene.state.servers[request.to.value];
    const Index last = std::min(follower.status.lastLogIndex, Index{request.a + request.b});
    const Term term = scene.logs.line(follower.line).termAt(last);
    const bool matches = term != Term{} && term == scene.logs.line(request.c).termAt(last);
    return (matches ? last : follower.status.commitIndex).value;
}

} // namespace

void RepeatFinder::begin(const Scene &scene)
{
    std::vector<std::uint32_t> ended;
    review(scene, ended);
    for (std::size_t i = 0; i < scene.state.serverCount; ++i) {
        const Status &status = scene.state.servers[i].status;
        status.peers.forEach([&](NodeId peer) {
            progressOf(Names::serverId(i), peer, status.currentTerm).offered =
                status.lastLogIndex.value;
        });
    }
}

std::uint16_t RepeatFinder::noteSent(const Scene &scene, const FlightState &flight, bool isLost)
{
    if (isAppendReply(flight, true))
        return raisesMatchIndex(scene, flight) && noteReply(scene, flight, isLost) ? 1 : 0;
    if (!isRequestWithEntries(flight))
        return 0;
    return static_cast<std::uint16_t>(std::min<std::uint32_t>(
        noteRequest(scene, flight, isLost), std::numeric_limits<std::uint16_t>::max()));
}

bool RepeatFinder::needsReview(const Scene &scene, const FlightState &flight, bool isLost)
{
    if (!isLost)
        return isAppendReply(flight, false);
    if (isAppendReply(flight, true))
        return raisesMatchIndex(scene, flight);
    return isAppendReply(flight, false)
           || (isRequestWithEntries(flight) && isOnTime(scene, flight));
}

void RepeatFinder::review(const Scene &scene, std::vector<std::uint32_t> &ended,
                          std::span<FlightState> added)
{
    std::erase_if(m_progress, [&scene](const auto &item) {
        const ServerState &leader = scene.state.servers[std::get<0>(item.first).value];
        return !leadsInTerm(leader, std::get<Term>(item.first));
    });
    for (auto &[link, progress] : m_progress)
        progress = {.offered = progress.offered};
    const auto end = [&](const FlightState &flight) {
        ended.push_back(flight.id);
        scene.state.flights.find(flight.id)->repeated = 0;
    };
    // The replies come first, because a reply is sent later than the repeats that it covers.
    scene.state.flights.forEach([&](const FlightState &flight) {
        if (isAppendReply(flight, true) && raisesMatchIndex(scene, flight)
            && !noteReply(scene, flight, false) && flight.repeated > 0)
            end(flight);
    });
    for (FlightState &flight : added)
        if (!isRequestWithEntries(flight))
            flight.repeated = noteSent(scene, flight, false);
    scene.state.flights.forEach([&](const FlightState &flight) {
        if (isRequestWithEntries(flight) && isDeliverable(scene, flight)
            && noteRequest(scene, flight, false) < flight.b && flight.repeated == flight.b)
            end(flight);
    });
    for (FlightState &flight : added)
        if (isRequestWithEntries(flight))
            flight.repeated = noteSent(scene, flight, false);
}

RepeatFinder::Progress &RepeatFinder::progressOf(NodeId leader, NodeId follower, Term term)
{
    return m_progress[{leader, follower, term}];
}

std::uint32_t RepeatFinder::noteRequest(const Scene &scene, const FlightState &request, bool isLost)
{
    const ServerState &leader = scene.state.servers[request.from.value];
    const ServerState &follower = scene.state.servers[request.to.value];
    Progress &progress = progressOf(request.from, request.to, request.term);
    const std::uint32_t prev = request.a;
    const std::uint32_t last = prev + request.b;

    // If no reply can reach the leader, it is enough that the follower has the entries.
    const bool awaitsReply =
        leadsInTerm(leader, request.term) && scene.links.isUp(request.to, request.from);
    const std::uint32_t settled =
        awaitsReply ? std::max({leader.status.matchIndex[request.to.value].value,
                                progress.confirmed, indexBeingSaved(follower, request)})
                    : indexStoredBy(scene, request);
    std::uint32_t known = std::max(prev, std::min(settled, follower.status.lastLogIndex.value));
    if (progress.prevIndex <= known)
        known = std::max(known, progress.lastIndex);
    if (!isDeliverable(scene, request))
        known = std::max(known, progress.offered);

    progress.offered = std::max(progress.offered, last);
    if (!isLost && isOnTime(scene, request)) {
        if (prev < progress.prevIndex || prev > progress.lastIndex)
            progress.prevIndex = progress.lastIndex = prev;
        progress.lastIndex = std::max(progress.lastIndex, last);
    }
    return std::min(known, last) - prev;
}

bool RepeatFinder::noteReply(const Scene &scene, const FlightState &reply, bool isLost)
{
    Progress &progress = progressOf(reply.to, reply.from, reply.term);
    const bool isRepeat = reply.a <= progress.confirmed;
    if (!isRepeat && !isLost && isOnTime(scene, reply))
        progress.confirmed = reply.a;
    return isRepeat;
}

} // namespace flotilla::timeline
