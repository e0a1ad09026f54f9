#include "etcd/etcd_cluster.h"

#include "core/key_value.h"
#include "trace/cmd_links.h"

#include <algorithm>
#include <chrono>

namespace flotilla {

namespace {

/// How long a receiver runs in a step: enough to handle a message, too short for its timers.
constexpr std::chrono::milliseconds kStepTime{8};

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
    if (m_isStepping)
        goOn();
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
        Overload{[&](const act::AddClient &client) -> Result<Done> {
                     const NodeId id = m_recorder.addClient(client.name);
                     if (!id.isClient())
                         return refused("there can be at most " + std::to_string(kMaxClients)
                                        + " clients");
                     m_clients[id].at = client.at;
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
                     forMatching(delay.match,
                                 [&](std::uint32_t id) { m_traffic.delay(id, delay.by); });
                     return Done{};
                 },
                 [&](const act::Crash &crash) -> Result<Done> {
                     if (!isUp(crash.server))
                         return refused(name(crash.server) + " is down already");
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
                             return refused(name(id) + " is up");
                     tell();
                     for (const NodeId id : down) {
                         m_starting.insert(id);
                         startProcess(id.value);
                     }
                     return Done{};
                 },
                 [&](const act::Pause &pause) -> Result<Done> {
                     if (!isUp(pause.server))
                         return refused(name(pause.server) + " is down");
                     tell();
                     member(pause.server).process->stop();
                     m_recorder.paused(pause.server);
                     return Done{};
                 },
                 [&](const act::Resume &resume) -> Result<Done> {
                     if (!state().servers()[resume.server.value].paused)
                         return refused(name(resume.server) + " is not paused");
                     tell();
                     m_recorder.resumed(resume.server);
                     member(resume.server).process->goOn();
                     return Done{};
                 },
                 [&](const act::Submit &submission) { return submit(submission); },
                 [&](const act::Transfer &transfer) -> Result<Done> {
                     tell();
                     m_requests.transfer(endpoint(transfer.from), member(transfer.to).id,
                                         [this](const Result<Done> &done) {
                                             if (!done && m_hasBegun)
                                                 m_recorder.noted(done.error().message);
                                         });
                     return Done{};
                 },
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
    const auto &servers = state().servers();
    const ServerView *leader = leaderAmong(servers);
    const auto up = std::find_if(servers.begin(), servers.end(),
                                 [](const ServerView &server) { return server.up; });
    const NodeId to = client.at             ? *client.at
                      : leader              ? leader->id
                      : up != servers.end() ? up->id
                                            : servers.front().id;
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

void EtcdCluster::step()
{
    if (!m_isStepping) {
        m_isStepping = true;
        m_wasManual = m_traffic.links().isManual();
        m_traffic.links().setManual(true);
        for (const ServerView &server : state().servers())
            if (server.up && !server.paused)
                m_stoppedToStep.push_back(server.id);
        for (const NodeId id : m_stoppedToStep) {
            member(id).process->stop();
            m_recorder.paused(id);
        }
    }
    const auto &waiting = m_traffic.waiting();
    const auto next = std::find_if(waiting.begin(), waiting.end(), [&](const auto &each) {
        return std::count(m_stoppedToStep.begin(), m_stoppedToStep.end(), each.second.to) > 0;
    });
    std::vector<NodeId> running = m_stoppedToStep; // without a message only timers can bring one
    if (next != waiting.end()) {
        running = {next->second.to};
        m_traffic.release(next->first);
    }
    ++m_changing;
    for (const NodeId id : running) {
        m_recorder.resumed(id);
        member(id).process->goOn();
    }
    QTimer::singleShot(kStepTime, Qt::PreciseTimer, this, [this, running, run = m_run] {
        if (run != m_run)
            return;
        --m_changing;
        for (const NodeId id : running)
            if (m_isStepping && state().servers()[id.value].up) {
                member(id).process->stop();
                m_recorder.paused(id);
            }
    });
}

void EtcdCluster::goOn()
{
    if (!std::exchange(m_isStepping, false))
        return;
    for (const NodeId id : std::exchange(m_stoppedToStep, {}))
        if (state().servers()[id.value].paused) {
            m_recorder.resumed(id);
            member(id).process->goOn();
        }
    m_traffic.links().setManual(m_wasManual);
    if (!m_wasManual)
        m_traffic.releaseAll();
}

} // namespace flotilla
