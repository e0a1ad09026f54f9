#include "model/view.h"

#include "model/working_leader.h"

#include <algorithm>

namespace flotilla {

bool MessageView::operator==(const MessageView &other) const
{
    return id == other.id && sent == other.sent && arrives == other.arrives
           && doomed == other.doomed
           && (message == other.message
               || (message && other.message && *message == *other.message));
}

bool MessageView::isRepeat() const
{
    const auto *request = std::get_if<AppendEntries>(&message->body);
    return repeated > 0 && (request == nullptr || repeated == request->entries.size());
}

const ServerView *leaderAmong(const std::vector<ServerView> &servers)
{
    const ServerView *found = nullptr;
    for (const ServerView &candidate : servers) {
        if (!candidate.leads())
            continue;
        if (!found || candidate.status.currentTerm > found->status.currentTerm)
            found = &candidate;
    }
    return found;
}

Term highestTermOf(const std::vector<ServerView> &servers)
{
    Term highest;
    for (const ServerView &server : servers)
        highest = std::max(highest, server.status.currentTerm);
    return highest;
}

Index highestCommitOf(const std::vector<ServerView> &servers)
{
    Index highest;
    for (const ServerView &server : servers)
        highest = std::max(highest, server.status.commitIndex);
    return highest;
}

Configuration readMembers(std::vector<ServerView> &servers, NodeSet first)
{
    const auto place = [](const ServerView &server) {
        return server.traits.actsOnCommittedMembers ? endOf({}, server.status.commitIndex)
                                                    : endOf(server.log);
    };
    const ServerView *newest = leaderAmong(servers);
    const bool isLed = newest != nullptr;
    for (ServerView &server : servers) {
        const auto members = server.traits.actsOnCommittedMembers
                                 ? server.log.membersAt(server.status.commitIndex)
                                 : server.log.members();
        server.members = members ? members->configuration : Configuration{first};
        if (!isLed && (!newest || place(server) > place(*newest)))
            newest = &server;
    }
    const Configuration members = newest ? newest->members : Configuration{first};
    for (ServerView &server : servers)
        server.voter = members.allVoters().contains(server.id);
    return members;
}

bool ClusterView::operator==(const ClusterView &other) const
{
    const auto isWithin = [](const ClusterView &one, const ClusterView &all) {
        return std::ranges::all_of(one.inFlight, [&all](const MessageView &listed) {
            const MessageView *found = all.message(listed.id);
            return found != nullptr && *found == listed;
        });
    };
    return now == other.now && members == other.members && voters == other.voters
           && servers == other.servers && clients == other.clients && links == other.links
           && inFlightCount() == other.inFlightCount()
           && (buried || other.buried ? isWithin(*this, other) && isWithin(other, *this)
                                      : inFlight == other.inFlight);
}

bool ClusterView::isMajority(NodeSet some) const
{
    return isMajorityOf(members.isJoint() ? members : Configuration{voters}, some);
}

const ClientView *ClusterView::client(NodeId id) const
{
    const auto found = std::ranges::find(clients, id, &ClientView::id);
    return found == clients.end() ? nullptr : &*found;
}

const MessageView *ClusterView::message(std::uint32_t id) const
{
    const auto found = std::ranges::lower_bound(inFlight, id, {}, &MessageView::id);
    if (found != inFlight.end() && found->id == id)
        return &*found;
    return buried ? buried->find(id) : nullptr;
}

std::size_t ClusterView::buriedOn(NodeId from, NodeId to) const
{
    return buried && buried->counts().contains({from, to}) ? buried->counts().at({from, to}) : 0;
}

std::size_t ClusterView::inFlightCount() const
{
    std::size_t count = inFlight.size();
    if (buried)
        for (const auto &[link, some] : buried->counts())
            count += some;
    return count;
}

Reach ClusterView::reach(NodeId server) const
{
    // A server counts by its own configuration, which may be older or newer than the cluster's.
    Configuration own = members.isJoint() ? members : Configuration{voters};
    if (server.value < servers.size() && !servers[server.value].members.voters.empty())
        own = servers[server.value].members;
    const NodeSet others = own.allVoters() - only(server);
    const NodeSet linked = others.where(
        [&](NodeId voter) { return links.isUp(server, voter) || links.isUp(voter, server); });
    const NodeSet reached = others.where([&](NodeId voter) {
        return carriesMessages(links, server, voter) && carriesMessages(links, voter, server);
    });
    if (others.empty())
        return Reach::Majority;
    if (linked.empty())
        return Reach::CutOff;
    const bool needsNone = !own.allVoters().contains(server);
    return needsNone || isMajorityOf(own, only(server) | reached) ? Reach::Majority
                                                                  : Reach::NoMajority;
}

Changes changesBetween(const ClusterView &before, const ClusterView &after)
{
    Changes changes;
    const std::size_t count = std::min(before.servers.size(), after.servers.size());
    for (std::size_t i = 0; i < count; ++i) {
        const ServerView &was = before.servers[i];
        const ServerView &is = after.servers[i];
        const Status &old = was.status;
        const Status &now = is.status;
        if (was.up != is.up || was.paused != is.paused || old.currentTerm != now.currentTerm
            || old.role != now.role || old.votedFor != now.votedFor
            || old.votesGranted != now.votesGranted)
            changes.state.insert(is.id);
        if (old.lastLogIndex != now.lastLogIndex || old.lastLogTerm != now.lastLogTerm)
            changes.log.insert(is.id);
        if (old.commitIndex != now.commitIndex || old.lastApplied != now.lastApplied)
            changes.commit.insert(is.id);
    }
    return changes;
}

} // namespace flotilla
