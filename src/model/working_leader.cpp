#include "model/working_leader.h"

#include <algorithm>

namespace flotilla {

namespace {

/// Returns the leader with the highest term that can exchange messages with a majority, or nullptr.
/// The predicate `isEligible` must hold for the leader and for each server of that majority.
const ServerView *findLeaderWithMajority(const std::vector<ServerView> &servers,
                                         const LinkTable &links, ServerOptions options,
                                         const auto &isEligible)
{
    const ServerView *found = nullptr;
    for (const ServerView &server : servers) {
        const Term term = server.status.currentTerm;
        if (!server.leads() || !isEligible(server) || (found && found->status.currentTerm >= term))
            continue;
        const NodeSet loyal = reachableSupportersOf(server, servers, links).where([&](NodeId id) {
            return isEligible(servers[id.value]);
        });
        const RuleSet off = optionsIn(options, server.id).broken;
        if (tallyFurthestFromMajority(talliesOf(configurationOf(server, servers), loyal, off))
                .missing()
            == 0)
            found = &server;
    }
    return found;
}

NodeSet withoutHigherTerms(NodeSet some, const ServerView &leader,
                           const std::vector<ServerView> &servers)
{
    return some.where([&](NodeId other) {
        return servers[other.value].status.currentTerm <= leader.status.currentTerm;
    });
}

} // namespace

const RaftOptions &optionsIn(ServerOptions options, NodeId server)
{
    return server.value < options.size() ? options[server.value] : kUncorrectedDefaults.server;
}

bool isRunning(const ServerView &server)
{
    return server.up && !server.paused;
}

bool isStall(Duration length, const RaftOptions &options)
{
    return length.micros > options.electionTimeoutMin.micros / 3;
}

bool canAct(const ServerView &server, ServerOptions options)
{
    if (!isRunning(server) || !server.isBlocked())
        return isRunning(server);
    const SaveInProgress save = server.disk->save.value_or(SaveInProgress{});
    return !isStall(save.end - save.begin, optionsIn(options, server.id));
}

NodeSet runningAmong(const std::vector<ServerView> &servers)
{
    return NodeSet::first(servers.size()).where([&](NodeId id) {
        return isRunning(servers[id.value]);
    });
}

bool losesAll(const LinkTable &links, NodeId from, NodeId to)
{
    return links.traits(from, to).loss >= 1;
}

bool carriesMessages(const LinkTable &links, NodeId from, NodeId to)
{
    return links.isUp(from, to) && (links.isManual() || !losesAll(links, from, to));
}

NodeSet receiversOf(NodeId server, const std::vector<ServerView> &servers, const LinkTable &links)
{
    return only(server) | runningAmong(servers).where([&](NodeId other) {
        return carriesMessages(links, server, other);
    });
}

NodeSet acceptingReceiversOf(const ServerView &leader, const std::vector<ServerView> &servers,
                             const LinkTable &links)
{
    return withoutHigherTerms(receiversOf(leader.id, servers, links), leader, servers);
}

NodeSet reachableServersOf(NodeId server, const std::vector<ServerView> &servers,
                           const LinkTable &links)
{
    return only(server) | runningAmong(servers).where([&](NodeId other) {
        return carriesMessages(links, server, other) && carriesMessages(links, other, server);
    });
}

NodeSet reachableSupportersOf(const ServerView &leader, const std::vector<ServerView> &servers,
                              const LinkTable &links)
{
    return withoutHigherTerms(reachableServersOf(leader.id, servers, links), leader, servers);
}

Configuration configurationOf(const ServerView &server, const std::vector<ServerView> &servers)
{
    if (!server.members.voters.empty())
        return server.members;
    const auto isVoter = [&](NodeId id) { return servers[id.value].voter; };
    return {NodeSet::first(servers.size()).where(isVoter)};
}

const ServerView *connectedLeaderAmong(const std::vector<ServerView> &servers,
                                       const LinkTable &links, ServerOptions options)
{
    return findLeaderWithMajority(servers, links, options, isRunning);
}

const ServerView *workingLeaderAmong(const std::vector<ServerView> &servers, const LinkTable &links,
                                     ServerOptions options)
{
    return findLeaderWithMajority(servers, links, options, [options](const ServerView &server) {
        return canAct(server, options);
    });
}

} // namespace flotilla
