#include "etcd/etcd_cluster.h"

#include "core/key_value.h"
#include "text/phrases.h"
#include "trace/cmd_links.h"

#include <algorithm>

namespace flotilla {

namespace {

Error refused(const std::string &why)
{
    return {why, Fault::Refused};
}

LinkTraits changed(LinkTraits traits, const TraitsChange &change)
{
    change.applyTo(traits);
    return traits;
}

} // namespace

Result<Done> EtcdCluster::apply(const Action &action)
{
    if (const auto why = whyNot(action))
        return refused(*why);
    return carryOut(action);
}

template <typename Do>
void EtcdCluster::forMatching(const Match &match, Do act)
{
    std::vector<std::uint32_t> ids;
    for (const auto &[id, waiting] : m_traffic.waiting()) {
        const MessagePtr message = state().message(id);
        if (message && match.matches(id, *message, state().names())
            && ids.size() < match.max.value_or(~std::uint32_t{}))
            ids.push_back(id);
    }
    for (const std::uint32_t id : ids)
        act(id);
}

Result<Done> EtcdCluster::carryOut(const Action &action)
{
    const std::string text = actionText(action, state().names());
    const auto isUp = [&](NodeId id) { return state().servers()[id.value].up; };
    const auto name = [&](NodeId id) { return state().names().of(id); };
    const auto tell = [&] { m_recorder.acted(text); };
    const auto changeLinks = [&] {
        tell();
        flotilla::applyLinks(text, state().names(), m_traffic.links());
        m_traffic.applyLinks();
        return Result<Done>(Done{});
    };
    return std::visit(
        Overload{
            [&](const act::AddClient &client) -> Result<Done> {
                const NodeId id = m_recorder.addClient(client.name);
                if (!id.isClient())
                    return refused(phrase("Etcd", "there can be at most %1 clients")
                                       .arg(std::to_string(kMaxClients)));
                m_clients[id].at = client.at;
                tell();
                return Done{};
            },
            [&](const act::Net &net) -> Result<Done> {
                tell();
                LinkTable &links = m_traffic.links();
                links.setManual(net.manual);
                links.setTraits(changed(links.commonTraits(), net.change));
                if (!net.manual)
                    m_traffic.releaseAll();
                return Done{};
            },
            [&](const act::NetLink &net) -> Result<Done> {
                tell();
                LinkTable &links = m_traffic.links();
                const auto change = [&](NodeId from, NodeId to) {
                    links.setTraits(from, to, changed(links.traits(from, to), net.change));
                };
                change(net.from, net.to);
                if (!net.oneWay)
                    change(net.to, net.from);
                return Done{};
            },
            [&](const act::DeliverRound &) -> Result<Done> {
                tell();
                m_traffic.releaseAll();
                return Done{};
            },
            [&](const act::Deliver &deliver) -> Result<Done> {
                tell();
                forMatching(deliver.match, [&](std::uint32_t id) { m_traffic.release(id); });
                return Done{};
            },
            [&](const act::Drop &drop) -> Result<Done> {
                tell();
                forMatching(drop.match,
                            [&](std::uint32_t id) { m_traffic.drop(id, DropReason::User); });
                return Done{};
            },
            [&](const act::Delay &delay) -> Result<Done> {
                tell();
                forMatching(delay.match, [&](std::uint32_t id) { m_traffic.delay(id, delay.by); });
                return Done{};
            },
            [&](const act::Crash &crash) -> Result<Done> {
                if (!isUp(crash.server))
                    return refused(phrase("Etcd", "%1 is down already").arg(name(crash.server)));
                tell();
                m_killed.insert(crash.server);
                member(crash.server).process->kill();
                return Done{};
            },
            [&](const act::Restart &restarts) -> Result<Done> {
                std::vector<NodeId> down = restarts.servers;
                for (const ServerView &server : state().servers())
                    if (restarts.servers.empty() && !server.up)
                        down.push_back(server.id);
                for (const NodeId id : down)
                    if (isUp(id))
                        return refused(phrase("Etcd", "%1 is up").arg(name(id)));
                tell();
                for (const NodeId id : down) {
                    m_starting.insert(id);
                    startProcess(id.value);
                }
                return Done{};
            },
            [&](const act::Pause &pause) -> Result<Done> {
                if (!isUp(pause.server))
                    return refused(phrase("Etcd", "%1 is down").arg(name(pause.server)));
                tell();
                m_recorder.paused(pause.server);
                signalMembers();
                return Done{};
            },
            [&](const act::Resume &resume) -> Result<Done> {
                if (!state().servers()[resume.server.value].paused)
                    return refused(phrase("Etcd", "%1 is not paused").arg(name(resume.server)));
                tell();
                m_recorder.resumed(resume.server);
                signalMembers();
                return Done{};
            },
            [&](const act::Submit &submission) { return submit(submission); },
            [&](const act::Transfer &transfer) -> Result<Done> {
                if (transfer.from == transfer.to)
                    return Done{};
                tell();
                m_requests.transfer(endpoint(transfer.from), member(transfer.to).id,
                                    [this](const Result<Done> &done) {
                                        if (!done && m_hasBegun)
                                            m_recorder.noted(done.error().message);
                                    });
                return Done{};
            },
            [&](const act::Set &set) { return renew(set); },
            [&](const act::SetLink &) { return changeLinks(); },
            [&](const act::Isolate &) { return changeLinks(); },
            [&](const act::Heal &) { return changeLinks(); },
            [&](const act::Partition &) { return changeLinks(); },
            [](const auto &) -> Result<Done> { return refused("members cannot do that"); }},
        action);
}

Result<Done> EtcdCluster::submit(const act::Submit &submit)
{
    m_recorder.acted(actionText(Action(submit), state().names()));
    EtcdClient &client = m_clients[submit.client];
    const std::string &name = state().names().of(submit.client);
    client.waiting.push_back({makeCommand(submit.text, name, ++client.op), submit.at});
    if (!client.isBusy)
        askNext(submit.client);
    return Done{};
}

/// It asks the member that it was told to, or the leader, or any that is up.
void EtcdCluster::askNext(NodeId id)
{
    EtcdClient &client = m_clients[id];
    client.isBusy = !client.waiting.empty();
    if (!client.isBusy)
        return;
    const Request request = client.waiting.front();
    client.waiting.pop_front();
    if (request.at)
        client.at = request.at;
    const NodeId to = client.at.value_or(memberToAsk());
    const std::uint32_t message = m_recorder.asked(id, request.command, to);
    m_requests.call(
        endpoint(to), *callIn(request.command->text),
        [this, id, request, message, run = m_run](Outcome outcome, const QString &value) {
            if (run != m_run || !m_hasBegun)
                return; // of a time before a mark was gone back to
            m_recorder.answered(id, request.command, message, outcome, value.toStdString());
            askNext(id);
        });
}

NodeId EtcdCluster::memberToAsk() const
{
    const auto &servers = state().servers();
    const ServerView *leader = leaderAmong(servers);
    const auto up = std::find_if(servers.begin(), servers.end(),
                                 [](const ServerView &server) { return server.up; });
    return leader ? leader->id : up != servers.end() ? up->id : servers.front().id;
}

/// etcd reads its options when it starts, so all members are restarted.
Result<Done> EtcdCluster::renew(const act::Set &set)
{
    EtcdOptions options = m_options;
    options.heartbeat = set.change.heartbeat.value_or(options.heartbeat);
    options.preVote = set.change.preVote.value_or(options.preVote);
    if (set.change.electionTimeout)
        options.electionTimeout = set.change.electionTimeout->first;
    if (auto checked = checkTimers(options); !checked)
        return checked;
    m_options = options;
    m_recorder.acted(actionText(set, state().names()));
    for (const ServerView &server : state().servers())
        if (server.up) {
            m_killed.insert(server.id);
            m_renewed.insert(server.id);
            member(server.id).process->kill();
        }
    return Done{};
}

void EtcdCluster::hold(std::uint32_t id)
{
    m_recorder.noted("hold id=" + std::to_string(id));
    m_traffic.hold(id);
}

void EtcdCluster::hold(Traffic::Link link, bool held)
{
    m_recorder.noted((held ? "hold " : "release ") + state().names().of(link.first) + ' '
                     + state().names().of(link.second));
    m_traffic.hold(link, held);
}

} // namespace flotilla
