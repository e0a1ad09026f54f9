#include "etcd/etcd_cluster.h"

#include "core/key_value.h"
#include "model/text/phrases.h"

#include <algorithm>

namespace flotilla {

namespace {

LinkTraits changedTraits(LinkTraits traits, const TraitsChange &change)
{
    change.applyTo(traits);
    return traits;
}

/// Returns `members` after adding, promoting or removing the learner that the action names. Returns
/// nothing if the server to promote or remove is not a learner.
std::optional<Configuration> membersAfter(Configuration members, const act::Learner &learner)
{
    if (learner.how != act::Learner::How::Add && !members.learners.contains(learner.server))
        return std::nullopt;
    members.learners.erase(learner.server);
    if (learner.how == act::Learner::How::Add)
        members.learners.insert(learner.server);
    if (learner.how == act::Learner::How::Promote)
        members.voters.insert(learner.server);
    return members;
}

/// Returns true if the action crashes or pauses a member, or changes the links of the members that
/// it names, except by healing them. Flotilla can do that only for members that it has
/// started.
bool needsManagedMember(const Action &action)
{
    return std::holds_alternative<act::Crash>(action) || std::holds_alternative<act::Pause>(action)
           || std::holds_alternative<act::Isolate>(action)
           || std::holds_alternative<act::SetLink>(action)
           || std::holds_alternative<act::NetLink>(action)
           || std::holds_alternative<act::Partition>(action);
}

} // namespace

Result<Done> EtcdCluster::apply(const Action &action)
{
    if (const auto why = whyUnsupported(action))
        return Error{*why};
    for (const NodeId id : namedIn(action)) {
        if (id.isServer() && id.value >= m_members.size())
            return Error{phrase("Etcd", "there is no such server")};
        if (needsManagedMember(action) && m_recorder.isExternal(id))
            return Error{phrase("Etcd", "%1 was not started by Flotilla, which therefore cannot "
                                        "stop it or change its links")
                             .arg(member(id).name)};
    }
    return dispatchAction(action);
}

template <typename Do>
Result<Done> EtcdCluster::forMatchingMessages(const Action &action, const Match &match, Do act)
{
    m_recorder.recordAction(action);
    std::vector<std::uint32_t> ids;
    for (const auto &[id, queued] : m_traffic.queued()) {
        const MessagePtr message = state().message(id);
        if (message && match.matches(id, *message, state().names())
            && ids.size() < match.max.value_or(~std::uint32_t{}))
            ids.push_back(id);
    }
    for (const std::uint32_t id : ids)
        act(id);
    return Done{};
}

Result<Done> EtcdCluster::dispatchAction(const Action &action)
{
    const auto isUp = [&](NodeId id) { return state().servers()[id.value].up; };
    const auto name = [&](NodeId id) { return state().names().of(id); };
    const auto tell = [&] { m_recorder.recordAction(action); };
    const auto changeLinks = [&] {
        tell();
        applyToLinks(action, state().names(), m_traffic.links());
        m_traffic.dropOnCutLinks();
        return Result<Done>(Done{});
    };
    return std::visit(
        Overload{[&](const act::AddClient &client) -> Result<Done> {
                     const NodeId id = m_recorder.addClient(client.name);
                     if (!id.isClient())
                         return Error{phrase("Etcd", "there can be at most %1 clients")
                                          .arg(std::to_string(kMaxClients))};
                     m_clients[id].at = client.at;
                     tell();
                     return Done{};
                 },
                 [&](const act::Net &net) -> Result<Done> {
                     tell();
                     LinkTable &links = m_traffic.links();
                     links.setManual(net.manual);
                     links.setTraits(changedTraits(links.commonTraits(), net.change));
                     if (!net.manual)
                         m_traffic.releaseAll();
                     return Done{};
                 },
                 [&](const act::NetLink &net) -> Result<Done> {
                     tell();
                     LinkTable &links = m_traffic.links();
                     const auto change = [&](NodeId from, NodeId to) {
                         links.setTraits(from, to,
                                         changedTraits(links.traits(from, to), net.change));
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
                 [&](const act::Deliver &deliver) {
                     return forMatchingMessages(action, deliver.match,
                                                [&](std::uint32_t id) { m_traffic.release(id); });
                 },
                 [&](const act::Drop &drop) {
                     return forMatchingMessages(action, drop.match, [&](std::uint32_t id) {
                         m_traffic.drop(id, DropReason::User);
                     });
                 },
                 [&](const act::Delay &delay) {
                     return forMatchingMessages(action, delay.match, [&](std::uint32_t id) {
                         m_traffic.delay(id, delay.by);
                     });
                 },
                 [&](const act::Crash &crash) -> Result<Done> {
                     if (!isUp(crash.server))
                         return Error{phrase("Etcd", "%1 is down already").arg(name(crash.server))};
                     tell();
                     killProcess(crash.server);
                     return Done{};
                 },
                 [&](const act::Restart &restarts) { return restart(restarts); },
                 [&](const act::Wipe &wiped) { return wipe(wiped.server); },
                 [&](const act::Damage &wiped) { return wipe(wiped.server); },
                 [&](const act::Rebuild &rebuilt) { return rebuild(rebuilt.server); },
                 [&](const act::CreateServer &server) { return createServer(server); },
                 [&](const act::Reconfig &change) {
                     const NodeSet voters = NodeSet::of(change.voters);
                     const NodeSet learners =
                         change.learners ? NodeSet::of(*change.learners) : configuration().learners;
                     return changeMembers(action, {voters, {}, learners - voters});
                 },
                 [&](const act::Learner &learner) -> Result<Done> {
                     if (const auto wanted = membersAfter(configuration(), learner))
                         return changeMembers(action, *wanted);
                     return Error{phrase("Etcd", "%1 is not a learner").arg(name(learner.server))};
                 },
                 [&](const act::Pause &pause) -> Result<Done> {
                     if (!isUp(pause.server))
                         return Error{phrase("Etcd", "%1 is down").arg(name(pause.server))};
                     tell();
                     m_recorder.recordPause(pause.server);
                     stopOrResumeMembers();
                     return Done{};
                 },
                 [&](const act::Resume &resume) -> Result<Done> {
                     if (!state().servers()[resume.server.value].paused)
                         return Error{phrase("Etcd", "%1 is not paused").arg(name(resume.server))};
                     tell();
                     m_recorder.recordResume(resume.server);
                     stopOrResumeMembers();
                     return Done{};
                 },
                 [&](const act::Submit &submission) { return submit(submission); },
                 [&](const act::Transfer &handed) { return transfer(handed); },
                 [&](const act::Set &set) { return restartWithOptions(set); },
                 [&](const act::SetLink &) { return changeLinks(); },
                 [&](const act::Isolate &) { return changeLinks(); },
                 [&](const act::Heal &) { return changeLinks(); },
                 [&](const act::Partition &) { return changeLinks(); },
                 [](const auto &) -> Result<Done> { return Error{"members cannot do that"}; }},
        action);
}

/// Restarts the servers that the action names. If it names no server, restarts the members that are
/// down. Servers that were removed from the cluster are then skipped, because they would exit at
/// once.
Result<Done> EtcdCluster::restart(const act::Restart &restarts)
{
    std::vector<NodeId> down = restarts.servers;
    for (const ServerView &server : state().servers())
        if (restarts.servers.empty() && !server.up && configuration().members().contains(server.id))
            down.push_back(server.id);
    for (const NodeId id : down) {
        if (state().servers()[id.value].up)
            return Error{phrase("Etcd", "%1 is up").arg(member(id).name)};
        if (memberId(id) == 0)
            return Error{phrase("Etcd", "%1 starts when it is added to the cluster; use "
                                        "\"learner add %1\" or \"reconfig\"")
                             .arg(member(id).name)};
        if (auto connected = member(id).proxy ? Done{} : setUpPortsAndProxy(id); !connected)
            return connected;
    }
    m_recorder.recordAction(restarts);
    for (const NodeId id : down)
        startProcess(id);
    return Done{};
}

Result<Done> EtcdCluster::transfer(const act::Transfer &transfer)
{
    if (transfer.from == transfer.to)
        return Done{};
    m_recorder.recordAction(transfer);
    m_requests.post(clientPort(transfer.from), "maintenance/transfer-leadership",
                    {{QStringLiteral("targetID"), QString::number(memberId(transfer.to))}},
                    [this, from = transfer.from, run = m_restoreCount](const MemberReply &reply) {
                        if (reply.isOk() || run != m_restoreCount)
                            return;
                        const std::string text =
                            phrase("Etcd", "%1 has not confirmed the transfer: %2")
                                .arg(member(from).name, reply.reason().toStdString());
                        m_recorder.recordNote(text);
                        Q_EMIT actionFailedLater(QString::fromStdString(text));
                    });
    return Done{};
}

Result<Done> EtcdCluster::submit(const act::Submit &submit)
{
    m_recorder.recordAction(submit);
    EtcdClient &client = m_clients[submit.client];
    const std::string &name = state().names().of(submit.client);
    client.queue.push_back({makeCommand(submit.text, name, ++client.commandCount), submit.at});
    if (!client.isBusy)
        sendNextCommand(submit.client);
    return Done{};
}

/// Sends the client's next queued command, if any. The receiver is the member that the command
/// names, or else the member that was last chosen for this client, or else memberToAsk().
void EtcdCluster::sendNextCommand(NodeId id)
{
    EtcdClient &client = m_clients[id];
    client.isBusy = !client.queue.empty();
    if (!client.isBusy)
        return;
    const QueuedCommand request = client.queue.front();
    client.queue.pop_front();
    if (request.at)
        client.at = request.at;
    const NodeId to = client.at.value_or(memberToAsk());
    m_recorder.recordClientRequest(id, request.command, to);
    m_requests.call(clientPort(to), *callIn(request.command->text),
                    [this, id, run = m_restoreCount](const CallResult &result) {
                        if (run != m_restoreCount)
                            return; // The call was sent before a mark was restored.
                        m_recorder.recordClientResult(id, result);
                        sendNextCommand(id);
                    });
}

bool EtcdCluster::isClientBetweenCommands() const
{
    return std::ranges::any_of(m_clients, [this](const auto &each) {
        return !each.second.queue.empty() && !state().openCommand(each.first);
    });
}

NodeId EtcdCluster::memberToAsk() const
{
    const auto &servers = state().servers();
    const auto isAskable = [this](const ServerView &server) {
        return server.up && server.voter && clientPort(server.id) != 0;
    };
    if (const ServerView *leader = leaderAmong(servers); leader && isAskable(*leader))
        return leader->id;
    const auto up = std::ranges::find_if(servers, isAskable);
    return up != servers.end() ? up->id : servers.front().id;
}

/// Applies new options by restarting the running members that Flotilla has started, because etcd
/// reads its options only at startup.
Result<Done> EtcdCluster::restartWithOptions(const act::Set &set)
{
    const EtcdOptions options = optionsAfter(m_options, set.change);
    if (const auto flags = m_program.flagsFor(options); !flags)
        return flags.error();
    m_options = options;
    m_recorder.setHeartbeatInterval(options.heartbeat);
    m_recorder.recordAction(set);
    for (const ServerView &server : state().servers())
        if (member(server.id).process.isRunning()) {
            m_toRestartAfterKill.insert(server.id);
            killProcess(server.id);
        }
    return Done{};
}

void EtcdCluster::hold(std::uint32_t id)
{
    m_recorder.recordNote("hold id=" + std::to_string(id));
    m_traffic.hold(id);
}

void EtcdCluster::hold(TrafficShaper::Link link, bool held)
{
    m_recorder.recordNote((held ? "hold " : "release ") + state().names().of(link.first) + ' '
                          + state().names().of(link.second));
    m_traffic.hold(link, held);
}

} // namespace flotilla
