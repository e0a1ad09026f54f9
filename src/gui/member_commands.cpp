#include "gui/member_commands.h"

#include <algorithm>
#include <utility>

namespace flotilla {

MemberCommands::MemberCommands(SessionLink *session, Commands *commands, Selection *selection,
                               QObject *parent)
    : QObject(parent), m_session(session), m_commands(commands), m_selection(selection)
{
    commands->when(CommandId::TransferLeadership, this, &MemberCommands::transfer);
    commands->when(CommandId::AddServer, this, &MemberCommands::add);
    commands->when(CommandId::RemoveServer, this, &MemberCommands::remove);
    connect(session, &SessionLink::frameChanged, this, &MemberCommands::update);
    connect(session, &SessionLink::frameChanged, this, &MemberCommands::joinWaiting);
    connect(session, &SessionLink::caughtUp, this, &MemberCommands::joinWaiting);
    connect(session, &SessionLink::aboutToSwitch, this, &MemberCommands::reopenJoins);
    connect(selection, &Selection::changed, this, &MemberCommands::update);
    update();
}

bool MemberCommands::hasBegun() const
{
    const Snapshot &shown = m_session->shown();
    return shown.turns > 0 || shown.can.isRealTime() || (view() && view()->now > Instant{});
}

/// An Undo of nothing but the change itself leaves it undone.
void MemberCommands::reopenJoins(const Snapshot &next, bool isOtherRun)
{
    if (isOtherRun)
        m_joins.clear();
    for (auto &[name, join] : m_joins)
        join.isOpen = !join.actsBefore || (join.hasActed && next.acts < *join.actsBefore);
}

void MemberCommands::joinWaiting()
{
    const Snapshot &shown = m_session->shown();
    if (!view() || shown.past || m_session->isBehind())
        return;
    NodeSet joining;
    for (const ServerView &server : view()->servers) {
        const auto join = m_joins.find(server.name);
        if (join == m_joins.end() || !join->second.isOpen)
            continue;
        const bool isRestartUndone = !server.up && !join->second.isCreated && shown.can.repeats;
        if (server.voter || (isRestartUndone && shown.undoneAct.isEmpty()))
            m_joins.erase(join);
        else if (!isRestartUndone)
            joining.insert(server.id);
    }
    const ServerView *by = leader();
    if (joining.empty() || !by || by->paused || by->changesMembers)
        return;
    const Term term = by->status.currentTerm;
    if (by->log.lastTerm() == term && by->log.termAt(by->status.commitIndex) != term)
        return; // it has to commit an entry of its term first
    bool endsClick = false;
    joining.forEach([&](NodeId id) {
        Join &join = m_joins[view()->server(id)->name];
        join.isOpen = false;
        join.actsBefore = shown.acts;
        endsClick = endsClick || join.hasActed;
    });
    changeVoters(view()->members.voters | joining, endsClick);
}

const ServerView *MemberCommands::leader() const
{
    return view() && hasBegun() ? view()->leader() : nullptr;
}

const ServerView *MemberCommands::successor() const
{
    const ServerView *server = chosen();
    if (!server || server != view()->leader())
        return server;
    const ServerView *longest = nullptr;
    for (const ServerView &other : view()->servers)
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
        server && view()->members.members().contains(server->id))
        return server;
    const auto &servers = view()->servers;
    const auto last = std::find_if(servers.rbegin(), servers.rend(), [this](const ServerView &s) {
        return s.voter && s.id != leader()->id;
    });
    return last == servers.rend() ? nullptr : &*last;
}

void MemberCommands::transfer()
{
    const ServerView *to = successor();
    if (const ServerView *from = view() ? view()->leader() : nullptr; from && to)
        m_session->act(act::Transfer{from->id, to->id});
}

/// The selected server if it is no member; else a new one.
void MemberCommands::add()
{
    if (!hasBegun())
        return Q_EMIT resizeRequested(1);
    if (const ServerView *server = chosen(); server && !server->voter) {
        const NodeId id = server->id; // the view may be another after an action
        m_joins[server->name] = {.hasActed = !server->up};
        if (!server->up)
            m_session->act(act::Restart{{id}});
        else
            joinWaiting();
        return;
    }
    const auto isTaken = [this](const std::string &name) {
        const bool mayBeComing = m_session->isBehind() || !m_session->shown().can.repeats;
        return (mayBeComing && m_joins.contains(name))
               || std::ranges::count(view()->servers, name, &ServerView::name) > 0;
    };
    std::size_t number = view()->servers.size() + 1;
    while (isTaken("S" + std::to_string(number)))
        ++number;
    const std::string name = "S" + std::to_string(number);
    m_joins[name] = {.isCreated = true, .hasActed = true};
    m_session->act(act::CreateServer{name, std::nullopt});
}

void MemberCommands::remove()
{
    const ServerView *server = leaving();
    if (!hasBegun())
        return Q_EMIT resizeRequested(-1);
    if (!server)
        return;
    m_joins.erase(server->name);
    if (view()->members.learners.contains(server->id))
        return m_session->act(act::Learner{act::Learner::How::Remove, server->id});
    changeVoters(view()->members.voters - only(server->id), false);
}

void MemberCommands::changeVoters(NodeSet voters, bool endsClick)
{
    act::Reconfig change;
    voters.forEach([&change](NodeId id) { change.voters.push_back(id); });
    if (const ServerView *by = leader()) {
        change.server = by->id;
        if (endsClick)
            m_session->actAlso(change);
        else
            m_session->act(change);
    }
}

void MemberCommands::update()
{
    const auto nameOf = [](const ServerView *server) {
        return server ? QString::fromStdString(server->name) : QString();
    };
    const ServerView *from = view() ? view()->leader() : nullptr;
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

    const std::size_t servers = view() ? view()->servers.size() : 0;
    const ServerView *joining = hasBegun() && chosen() && !chosen()->voter ? chosen() : nullptr;
    QAction *add = (*m_commands)[CommandId::AddServer];
    add->setEnabled(servers > 0 && (joining || servers < kMaxServers));
    add->setText(joining ? tr("A&dd %1 to the cluster").arg(nameOf(joining)) : tr("A&dd a server"));
    const ServerView *removed = leaving();
    QAction *remove = (*m_commands)[CommandId::RemoveServer];
    remove->setText(removed ? tr("Remo&ve %1 from the cluster").arg(nameOf(removed))
                            : tr("Remo&ve a server"));
    const bool isVoter = removed && removed->voter;
    const bool isLast =
        hasBegun() ? !removed || (isVoter && view()->voters.size() < 2) : servers < 2;
    const bool isBusy = isVoter && leader()->changesMembers;
    m_commands->allow(CommandId::RemoveServer, hasBegun() && !leader() ? tr("there is no leader")
                                               : isLast ? tr("a cluster needs one voter")
                                               : isBusy ? tr("another change is under way")
                                                        : QString());
}

} // namespace flotilla
