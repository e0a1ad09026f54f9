#include "etcd/etcd_cluster.h"

#include "formats/files/held_files.h"
#include "model/text/phrases.h"

#include <QDir>
#include <QJsonArray>

#include <algorithm>

namespace flotilla {

namespace {

/// etcd changes members only if they have been connected for 5 s, and promotes a learner that has caught up.
constexpr Duration kChangePatience = Duration::seconds(12);
constexpr Duration kBetweenChangeTries = Duration::millis(300);

/// True of a refusal that has had no effect, and may end without the user's help.
bool isPassingRefusal(const QString &reason)
{
    return reason.contains(u"unhealthy cluster") || reason.contains(u"in sync with leader")
           || reason.contains(u"not enough started members");
}

} // namespace

Configuration EtcdCluster::configuration() const
{
    const auto &servers = state().servers();
    return std::ranges::max_element(
               servers, {}, [](const ServerView &server) { return server.status.commitIndex; })
        ->members;
}

/// A member whose peer address is none of Flotilla's was added by another program.
std::optional<NodeId> EtcdCluster::place(const LogBook::Identity &identity)
{
    const QString url = QString::fromStdString(identity.peerUrl);
    const auto known = std::ranges::find(m_members, url, &Member::peerUrl);
    std::optional id = Names::serverId(static_cast<std::size_t>(known - m_members.begin()));
    if (known == m_members.end()) {
        std::size_t number = m_members.size() + 1;
        while (m_hasBegun && state().names().find('S' + std::to_string(number)))
            ++number;
        const std::string name = 'S' + std::to_string(number);
        if (!m_hasBegun || m_members.size() == kMaxServers)
            return std::nullopt;
        addMember(name).peerUrl = url;
        id = m_recorder.created(name);
    }
    if (id)
        member(*id).identity = {identity.id, false};
    return id;
}

Result<Done> EtcdCluster::create(const act::CreateServer &create)
{
    if (m_members.size() == kMaxServers || state().names().find(create.name))
        return Error{phrase("Etcd", "%1 cannot be created: its name is taken, or there are %2 "
                                    "servers already")
                         .arg(create.name, std::to_string(kMaxServers))};
    const NodeId id = Names::serverId(m_members.size());
    addMember(create.name);
    if (auto connected = connectMember(id); !connected) {
        m_members.pop_back();
        return connected;
    }
    m_recorder.acted(create);
    m_recorder.created(create.name);
    for (const NodeId other : state().names().serverIds())
        if (create.connect && other != id && std::ranges::count(*create.connect, other) == 0)
            (void)carryOut(act::SetLink{id, other, false, false});
    return Done{};
}

/// Members that are down leave first, as etcd's manual advises; the others last, so that a majority stays.
Result<Done> EtcdCluster::changeMembers(const Action &action, const Configuration &wanted)
{
    using enum Change::Kind;
    const Configuration members = configuration();
    dropDoneSteps();
    if (changesMembers())
        return Error{phrase("Etcd", "another change of members is under way; let time run").arg()};
    if (wanted == members)
        return Error{phrase("Etcd", "these are the members already; name others").arg()};
    if (!(wanted.learners & members.voters).empty())
        return Error{
            phrase("Etcd", "etcd cannot make a voter a learner; remove it, and add it again")
                .arg()};
    m_change = {};
    std::deque<Change::Step> last;
    (members.members() - wanted.members()).forEach([&](NodeId id) {
        const ServerView &server = state().servers()[id.value];
        if (!server.up || !server.voter)
            m_change.steps.push_back({Remove, id});
        else
            last.insert(server.status.role == Role::Leader ? last.end() : last.begin(),
                        {Remove, id});
    });
    (wanted.voters & members.learners).forEach([&](NodeId id) {
        m_change.steps.push_back({Promote, id});
    });
    (wanted.members() - members.members()).forEach([&](NodeId id) {
        for (const auto kind : {Clear, wanted.voters.contains(id) ? Add : AddLearner, Start})
            m_change.steps.push_back({kind, id});
    });
    m_change.steps.insert(m_change.steps.end(), last.begin(), last.end());
    m_recorder.acted(action);
    return Done{};
}

/// etcd replaces a member that has lost its data by a new one.
Result<Done> EtcdCluster::rebuild(NodeId id)
{
    using enum Change::Kind;
    dropDoneSteps();
    if (changesMembers())
        return Error{phrase("Etcd", "another change of members is under way; let time run").arg()};
    if (state().servers()[id.value].up)
        return Error{phrase("Etcd", "%1 is up").arg(member(id).name)};
    const auto adding = configuration().learners.contains(id) ? AddLearner : Add;
    m_change = {};
    m_change.steps = {{Remove, id}, {Clear, id}, {adding, id}, {Start, id}};
    m_recorder.acted(act::Rebuild{id});
    return Done{};
}

Result<Done> EtcdCluster::wipe(NodeId id)
{
    if (state().servers()[id.value].up)
        return Error{phrase("Etcd", "%1 is up").arg(member(id).name)};
    if (!removeFolder(member(id).folder))
        return Error{"cannot delete \"" + member(id).folder.toStdString() + '"',
                     Fault::Environment};
    m_recorder.acted(act::Wipe{id});
    return Done{};
}

bool EtcdCluster::isDone(const Change::Step &step) const
{
    const Configuration members = configuration();
    const ServerView &server = state().servers()[step.server.value];
    switch (step.kind) {
    case Change::Kind::Remove:
        return !members.members().contains(step.server);
    case Change::Kind::Clear:
        return !server.up && server.status == Status{} && !QDir(memberFolder(step.server)).exists();
    case Change::Kind::Add:
    case Change::Kind::Promote:
        return members.voters.contains(step.server);
    case Change::Kind::AddLearner:
        return members.learners.contains(step.server);
    case Change::Kind::Start:
        return server.up;
    }
    return true;
}

void EtcdCluster::dropDoneSteps()
{
    while (changesMembers() && isDone(m_change.steps.front())) {
        m_change.steps.pop_front();
        m_change.isSent = false;
        m_change.refusedSince.reset();
    }
}

void EtcdCluster::continueChange()
{
    dropDoneSteps();
    if (!changesMembers() || m_change.isSent || m_clock.isStopped() || isBusy()
        || now() < m_change.notBefore)
        return;
    const Change::Step step = m_change.steps.front();
    Result<Done> done = Done{};
    if (step.kind == Change::Kind::Clear && member(step.server).process.isRunning()) {
        killProcess(step.server); // it has not learned of its removal
    } else if (step.kind == Change::Kind::Clear) {
        done = wipe(step.server);
    } else if (step.kind == Change::Kind::Start) {
        done = member(step.server).proxy ? Done{} : connectMember(step.server);
        if (done)
            startProcess(step.server);
        m_change.steps.pop_front();
    } else {
        sendChange(step);
    }
    if (!done)
        giveUpChange(done.error().message);
}

void EtcdCluster::sendChange(const Change::Step &step)
{
    const bool adds = step.kind == Change::Kind::Add || step.kind == Change::Kind::AddLearner;
    const QJsonObject body =
        adds ? QJsonObject{{QStringLiteral("peerURLs"), QJsonArray{member(step.server).peerUrl}},
                           {QStringLiteral("isLearner"), step.kind == Change::Kind::AddLearner}}
             : QJsonObject{{QStringLiteral("ID"), QString::number(memberId(step.server))}};
    const NodeId asked = memberToAsk();
    m_change.isSent = true;
    m_requests.post(clientPort(asked),
                    adds                                ? "cluster/member/add"
                    : step.kind == Change::Kind::Remove ? "cluster/member/remove"
                                                        : "cluster/member/promote",
                    body, [this, step, asked, run = m_run](const MemberReply &reply) {
                        const bool isOpen = run == m_run && changesMembers()
                                            && m_change.steps.front().kind == step.kind
                                            && m_change.steps.front().server == step.server;
                        if (isOpen && !reply.isOk() && !isDone(step))
                            takeChangeReply(reply, asked);
                    });
}

void EtcdCluster::takeChangeReply(const MemberReply &reply, NodeId asked)
{
    const std::string &name = member(asked).name;
    const std::string reason = reply.reason().toStdString();
    const bool isFirst = !m_change.refusedSince;
    const Instant since = m_change.refusedSince.value_or(now());
    if (!isPassingRefusal(reply.reason()) || now() - since > kChangePatience)
        return giveUpChange(
            phrase("Etcd", "%1 has not confirmed the change of members: %2").arg(name, reason));
    if (isFirst)
        m_recorder.noted(
            phrase("Etcd", "%1 refuses the change of members for now: %2").arg(name, reason));
    m_change.refusedSince = since;
    m_change.notBefore = now() + kBetweenChangeTries;
    m_change.isSent = false;
}

void EtcdCluster::giveUpChange(const std::string &text)
{
    m_change = {};
    m_recorder.noted(text);
    Q_EMIT refusedLater(QString::fromStdString(text));
}

} // namespace flotilla
