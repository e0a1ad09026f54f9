#include "gui/actions/member_commands.h"

#include <algorithm>

namespace flotilla {

MemberCommands::MemberCommands(SessionLink *session, Commands *commands, Selection *selection,
                               QObject *parent)
    : QObject(parent), m_session(session), m_commands(commands), m_selection(selection)
{
    commands->when(CommandId::TransferLeadership, this, &MemberCommands::transferLeadership);
    commands->when(CommandId::AddServer, this, &MemberCommands::addServer);
    commands->when(CommandId::RemoveServer, this, &MemberCommands::removeServer);
    connect(session, &SessionLink::frameChanged, this, &MemberCommands::updateCommands);
    connect(session, &SessionLink::aboutToSwitch, this, [this](const Snapshot &, bool isOtherRun) {
        if (isOtherRun)
            m_requestedServerNames.clear();
    });
    connect(selection, &Selection::changed, this, &MemberCommands::updateCommands);
    updateCommands();
}

bool MemberCommands::hasRunBegun() const
{
    const Snapshot &shown = m_session->shown();
    return shown.turns > 0 || shown.can.isRealTime() || (view() && view()->now > Instant{});
}

const ServerView *MemberCommands::leader() const
{
    return view() && hasRunBegun() ? view()->leader() : nullptr;
}

const ServerView *MemberCommands::leadershipTransferTarget() const
{
    const ServerView *server = selectedServer();
    if (!server || server != view()->leader())
        return server;
    const ServerView *longest = nullptr;
    for (const ServerView &other : view()->servers)
        if (other.id != server->id && other.up && other.voter
            && (!longest || longest->status.lastLogIndex < other.status.lastLogIndex))
            longest = &other;
    return longest ? longest : server;
}

const ServerView *MemberCommands::serverToRemove() const
{
    if (!leader())
        return nullptr;
    if (const ServerView *server = selectedServer();
        server && view()->members.members().contains(server->id))
        return server;
    const auto &servers = view()->servers;
    const auto last = std::find_if(servers.rbegin(), servers.rend(), [this](const ServerView &s) {
        return s.voter && s.id != leader()->id;
    });
    return last == servers.rend() ? nullptr : &*last;
}

void MemberCommands::transferLeadership()
{
    const ServerView *to = leadershipTransferTarget();
    if (const ServerView *from = view() ? view()->leader() : nullptr; from && to)
        m_session->act(act::Transfer{from->id, to->id});
}

/// Requests that the selected server becomes a voter if it has no vote, or else that a new server
/// is created and added. Before the run has begun, requests a new run with one more server instead.
void MemberCommands::addServer()
{
    if (!hasRunBegun())
        return Q_EMIT resizeRequested(1);
    if (const ServerView *server = selectedServer(); server && !server->voter)
        return addToCluster(server->id);
    const auto isTaken = [this](const std::string &name) {
        const bool mayBeComing = m_session->isBehind() || !m_session->shown().can.repeats;
        return (mayBeComing && m_requestedServerNames.contains(name))
               || std::ranges::contains(view()->servers, name, &ServerView::name);
    };
    std::size_t number = view()->servers.size() + 1;
    while (isTaken("S" + std::to_string(number)))
        ++number;
    const std::string name = "S" + std::to_string(number);
    m_requestedServerNames.insert(name);
    m_session->addVoter(QString::fromStdString(name), act::CreateServer{name, std::nullopt, true});
}

void MemberCommands::addToCluster(NodeId id)
{
    const ServerView *server = view() ? view()->server(id) : nullptr;
    if (!server)
        return;
    const QString name = QString::fromStdString(server->name);
    if (!server->up)
        m_session->addVoter(name, act::Restart{{id}});
    else if (!m_session->shown().past)
        m_session->addVoter(name, std::nullopt);
    else // A past time is shown, so send an Action, which starts a branch there.
        requestChangeAtLeader(MemberChange::adding(id));
}

void MemberCommands::removeServer()
{
    const ServerView *server = serverToRemove();
    if (!hasRunBegun())
        return Q_EMIT resizeRequested(-1);
    if (!server)
        return;
    requestChangeAtLeader(
        {{}, {}, only(server->id), view()->members.learners.contains(server->id)});
}

void MemberCommands::requestChangeAtLeader(const MemberChange &change)
{
    if (const auto action = leader() ? change.actionFor(*leader()) : std::nullopt)
        m_session->act(*action);
}

void MemberCommands::updateCommands()
{
    const auto nameOf = [](const ServerView *server) {
        return server ? QString::fromStdString(server->name) : QString();
    };
    const ServerView *from = view() ? view()->leader() : nullptr;
    const ServerView *to = leadershipTransferTarget();
    const QString obstacle = !to            ? tr("select a server")
                             : !from        ? tr("there is no leader")
                             : from->paused ? tr("the leader is paused")
                             : to == from   ? tr("no other server can lead")
                             : !to->up      ? tr("%1 is down").arg(nameOf(to))
                             : !to->voter   ? tr("%1 has no vote").arg(nameOf(to))
                                            : QString();
    QAction *transfer = (*m_commands)[CommandId::TransferLeadership];
    transfer->setText(to ? tr("Transfer leadership to %1").arg(nameOf(to))
                         : tr("Transfer leadership"));
    m_commands->allow(CommandId::TransferLeadership, obstacle);

    const std::size_t servers = view() ? view()->servers.size() : 0;
    const ServerView *joining =
        hasRunBegun() && selectedServer() && !selectedServer()->voter ? selectedServer() : nullptr;
    QAction *add = (*m_commands)[CommandId::AddServer];
    const bool needsLeader = joining && joining->up && m_session->shown().past;
    add->setEnabled(needsLeader ? leader() != nullptr
                                : servers > 0 && (joining || servers < kMaxServers));
    add->setText(joining ? tr("A&dd %1 to the cluster").arg(nameOf(joining)) : tr("A&dd a server"));
    const ServerView *removed = serverToRemove();
    QAction *remove = (*m_commands)[CommandId::RemoveServer];
    remove->setText(removed ? tr("Remo&ve %1 from the cluster").arg(nameOf(removed))
                            : tr("Remo&ve a server"));
    const bool isVoter = removed && removed->voter;
    const bool isLast =
        hasRunBegun() ? !removed || (isVoter && view()->voters.size() < 2) : servers < 2;
    const bool isBusy = isVoter && leader()->changesMembers;
    m_commands->allow(CommandId::RemoveServer, hasRunBegun() && !leader() ? tr("there is no leader")
                                               : isLast ? tr("a cluster needs one voter")
                                               : isBusy ? tr("another change is under way")
                                                        : QString());
}

} // namespace flotilla
