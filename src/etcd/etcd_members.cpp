#include "etcd/etcd_cluster.h"

#include "formats/files/held_files.h"
#include "model/text/phrases.h"

#include <QDir>
#include <QJsonArray>

#include <algorithm>

namespace flotilla {

namespace {

/// How long to retry a membership request that etcd refuses for a temporary reason. etcd can refuse
/// a change until the members have been connected for 5 s, and promotes a learner only after it has
/// caught up.
constexpr Duration kChangeRetryTimeout = Duration::seconds(12);
constexpr Duration kChangeRetryInterval = Duration::millis(300);

/// Returns true if `reason` is one of etcd's temporary refusals. The refused request has had no
/// effect, and a later retry may succeed without the user's help.
bool isTemporaryRefusal(const QString &reason)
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

/// Returns the server for a member that a log entry adds. An unknown peer URL means that another
/// program has added the member, so a new server is created. Returns nothing if a new server is
/// needed but cannot be created.
std::optional<NodeId> EtcdCluster::serverForNewMember(const EntryCatalog::Identity &identity)
{
    const QString url = QString::fromStdString(identity.peerUrl);
    const auto known = std::ranges::find(m_members, url, &Member::peerUrl);
    std::optional id = Names::serverId(static_cast<std::size_t>(known - m_members.begin()));
    if (known == m_members.end()) {
        std::size_t number = m_members.size() + 1;
        while (m_hasTraceBegun && state().names().find('S' + std::to_string(number)))
            ++number;
        const std::string name = 'S' + std::to_string(number);
        if (!m_hasTraceBegun || m_members.size() == kMaxServers)
            return std::nullopt;
        addMember(name).peerUrl = url;
        id = m_recorder.recordCreated(name);
    }
    if (id)
        member(*id).identity = {identity.id, false};
    return id;
}

Result<Done> EtcdCluster::createServer(const act::CreateServer &create)
{
    if (m_members.size() == kMaxServers || state().names().find(create.name))
        return Error{phrase("Etcd", "%1 cannot be created: its name is taken, or there are %2 "
                                    "servers already")
                         .arg(create.name, std::to_string(kMaxServers))};
    const NodeId id = Names::serverId(m_members.size());
    addMember(create.name);
    if (auto connected = setUpPortsAndProxy(id); !connected) {
        m_members.pop_back();
        return connected;
    }
    m_recorder.recordAction(create);
    m_recorder.recordCreated(create.name);
    for (const NodeId other : state().names().serverIds())
        if (create.connect && other != id && !std::ranges::contains(*create.connect, other))
            (void)dispatchAction(act::SetLink{id, other, false, false});
    return Done{};
}

/// Plans the steps that lead to the configuration `wanted`. The first steps remove unwanted members
/// that are down, as etcd's manual advises, and unwanted learners. Promotions and additions follow.
/// Running voters are removed last, so that a majority remains.
Result<Done> EtcdCluster::changeMembers(const Action &action, const Configuration &wanted)
{
    using enum MembershipChange::Kind;
    const Configuration members = configuration();
    dropDoneMembershipSteps();
    if (isChangingMembers())
        return Error{phrase("Etcd", "another change of members is under way; let time run").arg()};
    if (wanted == members)
        return Error{phrase("Etcd", "these are the members already; name others").arg()};
    if (!(wanted.learners & members.voters).empty())
        return Error{
            phrase("Etcd", "etcd cannot make a voter a learner; remove it, and add it again")
                .arg()};
    m_membershipChange = {};
    std::deque<MembershipChange::Step> last;
    (members.members() - wanted.members()).forEach([&](NodeId id) {
        const ServerView &server = state().servers()[id.value];
        if (!server.up || !server.voter)
            m_membershipChange.steps.push_back({Remove, id});
        else
            last.insert(server.status.role == Role::Leader ? last.end() : last.begin(),
                        {Remove, id});
    });
    (wanted.voters & members.learners).forEach([&](NodeId id) {
        m_membershipChange.steps.push_back({Promote, id});
    });
    (wanted.members() - members.members()).forEach([&](NodeId id) {
        for (const auto kind : {WipeData, wanted.voters.contains(id) ? Add : AddLearner, Start})
            m_membershipChange.steps.push_back({kind, id});
    });
    m_membershipChange.steps.insert(m_membershipChange.steps.end(), last.begin(), last.end());
    m_recorder.recordAction(action);
    return Done{};
}

/// Plans the steps that replace a member that has lost its data. etcd requires removing the member
/// and adding it again as a new one.
Result<Done> EtcdCluster::rebuild(NodeId id)
{
    using enum MembershipChange::Kind;
    dropDoneMembershipSteps();
    if (isChangingMembers())
        return Error{phrase("Etcd", "another change of members is under way; let time run").arg()};
    if (state().servers()[id.value].up)
        return Error{phrase("Etcd", "%1 is up").arg(member(id).name)};
    const auto adding = configuration().learners.contains(id) ? AddLearner : Add;
    m_membershipChange = {};
    m_membershipChange.steps = {{Remove, id}, {WipeData, id}, {adding, id}, {Start, id}};
    m_recorder.recordAction(act::Rebuild{id});
    return Done{};
}

Result<Done> EtcdCluster::wipe(NodeId id)
{
    if (state().servers()[id.value].up)
        return Error{phrase("Etcd", "%1 is up").arg(member(id).name)};
    if (!removeFolder(member(id).folder))
        return Error{"cannot delete \"" + member(id).folder.toStdString() + '"',
                     Fault::Environment};
    m_recorder.recordAction(act::Wipe{id});
    return Done{};
}

bool EtcdCluster::isDone(const MembershipChange::Step &step) const
{
    const Configuration members = configuration();
    const ServerView &server = state().servers()[step.server.value];
    switch (step.kind) {
    case MembershipChange::Kind::Remove:
        return !members.members().contains(step.server);
    case MembershipChange::Kind::WipeData:
        return !server.up && server.status == Status{} && !QDir(memberFolder(step.server)).exists();
    case MembershipChange::Kind::Add:
    case MembershipChange::Kind::Promote:
        return members.voters.contains(step.server);
    case MembershipChange::Kind::AddLearner:
        return members.learners.contains(step.server);
    case MembershipChange::Kind::Start:
        return server.up;
    }
    return true;
}

void EtcdCluster::dropDoneMembershipSteps()
{
    while (isChangingMembers() && isDone(m_membershipChange.steps.front())) {
        m_membershipChange.steps.pop_front();
        m_membershipChange.isSent = false;
        m_membershipChange.temporarilyRefusedSince.reset();
    }
}

void EtcdCluster::continueMembershipChange()
{
    dropDoneMembershipSteps();
    if (!isChangingMembers() || m_membershipChange.isSent || m_clock.isStopped() || isBusy()
        || now() < m_membershipChange.notBefore)
        return;
    const MembershipChange::Step step = m_membershipChange.steps.front();
    Result<Done> done = Done{};
    if (step.kind == MembershipChange::Kind::WipeData && member(step.server).process.isRunning()) {
        killProcess(step.server); // The member still runs, although it was removed.
    } else if (step.kind == MembershipChange::Kind::WipeData) {
        done = wipe(step.server);
    } else if (step.kind == MembershipChange::Kind::Start) {
        done = member(step.server).proxy ? Done{} : setUpPortsAndProxy(step.server);
        if (done)
            startProcess(step.server);
        m_membershipChange.steps.pop_front();
    } else {
        sendMembershipStep(step);
    }
    if (!done)
        giveUpMembershipChange(done.error().message);
}

void EtcdCluster::sendMembershipStep(const MembershipChange::Step &step)
{
    const bool adds =
        step.kind == MembershipChange::Kind::Add || step.kind == MembershipChange::Kind::AddLearner;
    const QJsonObject body =
        adds ? QJsonObject{{QStringLiteral("peerURLs"), QJsonArray{member(step.server).peerUrl}},
                           {QStringLiteral("isLearner"),
                            step.kind == MembershipChange::Kind::AddLearner}}
             : QJsonObject{{QStringLiteral("ID"), QString::number(memberId(step.server))}};
    const NodeId asked = memberToAsk();
    m_membershipChange.isSent = true;
    m_requests.post(clientPort(asked),
                    adds                                          ? "cluster/member/add"
                    : step.kind == MembershipChange::Kind::Remove ? "cluster/member/remove"
                                                                  : "cluster/member/promote",
                    body, [this, step, asked, run = m_restoreCount](const MemberReply &reply) {
                        const bool isOpen =
                            run == m_restoreCount && isChangingMembers()
                            && m_membershipChange.steps.front().kind == step.kind
                            && m_membershipChange.steps.front().server == step.server;
                        if (isOpen && !reply.isOk() && !isDone(step))
                            handleMembershipStepFailure(reply, asked);
                    });
}

void EtcdCluster::handleMembershipStepFailure(const MemberReply &reply, NodeId asked)
{
    const std::string &name = member(asked).name;
    const std::string reason = reply.reason().toStdString();
    const bool isFirst = !m_membershipChange.temporarilyRefusedSince;
    const Instant since = m_membershipChange.temporarilyRefusedSince.value_or(now());
    if (!isTemporaryRefusal(reply.reason()) || now() - since > kChangeRetryTimeout)
        return giveUpMembershipChange(
            phrase("Etcd", "%1 has not confirmed the change of members: %2").arg(name, reason));
    if (isFirst)
        m_recorder.recordNote(
            phrase("Etcd", "%1 refuses the change of members for now: %2").arg(name, reason));
    m_membershipChange.temporarilyRefusedSince = since;
    m_membershipChange.notBefore = now() + kChangeRetryInterval;
    m_membershipChange.isSent = false;
}

void EtcdCluster::giveUpMembershipChange(const std::string &text)
{
    m_membershipChange = {};
    m_recorder.recordNote(text);
    Q_EMIT actionFailedLater(QString::fromStdString(text));
}

} // namespace flotilla
