#include "gui/member_commands.h"

#include <algorithm>
#include <utility>

namespace flotilla {

MemberCommands::MemberCommands(Commands *commands, Selection *selection, QObject *parent)
    : QObject(parent), m_commands(commands), m_selection(selection)
{
    const auto when = [&](CommandId command, auto slot) {
        connect((*commands)[command], &QAction::triggered, this, slot);
    };
    when(CommandId::TransferLeadership, &MemberCommands::transfer);
    when(CommandId::AddServer, &MemberCommands::add);
    when(CommandId::RemoveServer, &MemberCommands::remove);
    connect(selection, &Selection::changed, this, &MemberCommands::update);
    update();
}

void MemberCommands::showSnapshot(const Snapshot &snapshot)
{
    m_view = snapshot.view;
    update();
    if (!m_view || snapshot.past || m_joins.empty())
        return;
    for (const ServerView &server : m_view->servers) {
        if (server.name != m_joins)
            continue;
        m_joins.clear();
        NodeSet voters = m_view->members.voters;
        voters.insert(server.id);
        return changeVoters(voters);
    }
}

const ServerView *MemberCommands::leader() const
{
    return m_view && m_view->now > Instant{} ? m_view->leader() : nullptr;
}

const ServerView *MemberCommands::chosen() const
{
    const auto id = m_selection->server();
    return m_view && id ? m_view->server(*id) : nullptr;
}

const ServerView *MemberCommands::successor() const
{
    const ServerView *server = chosen();
    if (!server || server != m_view->leader())
        return server;
    const ServerView *longest = nullptr;
    for (const ServerView &other : m_view->servers)
        if (other.id != server->id && other.up && other.voter
            && (!longest || longest->status.lastLogIndex < other.status.lastLogIndex))
            longest = &other;
    return longest ? longest : server;
}

const ServerView *MemberCommands::leaving() const
{
    if (!leader())
        return nullptr;
    if (const ServerView *server = chosen();
        server && m_view->members.members().contains(server->id))
        return server;
    const auto &servers = m_view->servers;
    const auto last = std::find_if(servers.rbegin(), servers.rend(), [this](const ServerView &s) {
        return s.voter && s.id != leader()->id;
    });
    return last == servers.rend() ? nullptr : &*last;
}

void MemberCommands::transfer()
{
    const ServerView *to = successor();
    if (const ServerView *from = m_view ? m_view->leader() : nullptr; from && to)
        Q_EMIT actionRequested(act::Transfer{from->id, to->id});
}

/// The selected server if it is no member; else a new one.
void MemberCommands::add()
{
    if (!leader())
        return Q_EMIT resizeRequested(1);
    if (const ServerView *server = chosen(); server && !server->voter) {
        NodeSet voters = m_view->members.voters;
        voters.insert(server->id);
        return changeVoters(voters);
    }
    const auto isTaken = [this](const std::string &name) {
        return std::any_of(m_view->servers.begin(), m_view->servers.end(),
                           [&](const ServerView &server) { return server.name == name; });
    };
    std::size_t number = m_view->servers.size() + 1;
    while (isTaken("S" + std::to_string(number)))
        ++number;
    m_joins = "S" + std::to_string(number);
    Q_EMIT actionRequested(act::CreateServer{m_joins, std::nullopt});
}

void MemberCommands::remove()
{
    const ServerView *server = leaving();
    if (!server)
        return Q_EMIT resizeRequested(-1);
    if (m_view->members.learners.contains(server->id))
        return Q_EMIT actionRequested(act::Learner{act::Learner::How::Remove, server->id});
    NodeSet voters = m_view->members.voters;
    voters.erase(server->id);
    changeVoters(voters);
}

void MemberCommands::changeVoters(NodeSet voters)
{
    act::Reconfig change;
    voters.forEach([&change](NodeId id) { change.voters.push_back(id); });
    if (const ServerView *by = leader()) {
        change.server = by->id;
        Q_EMIT actionRequested(change);
    }
}

void MemberCommands::update()
{
    const auto nameOf = [](const ServerView *server) {
        return server ? QString::fromStdString(server->name) : QString();
    };
    const ServerView *from = m_view ? m_view->leader() : nullptr;
    const ServerView *to = successor();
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

    const std::size_t servers = m_view ? m_view->servers.size() : 0;
    const ServerView *joining = leader() && chosen() && !chosen()->voter ? chosen() : nullptr;
    QAction *add = (*m_commands)[CommandId::AddServer];
    add->setEnabled(servers > 0 && (joining || servers < kMaxServers));
    add->setText(joining ? tr("A&dd %1 to the cluster").arg(nameOf(joining)) : tr("A&dd a server"));
    const ServerView *removed = leaving();
    QAction *remove = (*m_commands)[CommandId::RemoveServer];
    remove->setEnabled(leader() ? removed && m_view->voters.size() > 1 : servers > 1);
    remove->setText(removed ? tr("Remo&ve %1 from the cluster").arg(nameOf(removed))
                            : tr("Remo&ve a server"));
}

} // namespace flotilla
