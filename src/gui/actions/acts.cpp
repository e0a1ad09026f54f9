#include "gui/actions/acts.h"

#include "core/hash.h"
#include "explain/disk_facts.h"
#include "explain/tally.h"
#include "gui/actions/disk_commands.h"
#include "gui/actions/member_commands.h"
#include "gui/actions/sending.h"
#include "gui/base/words.h"
#include "model/check/broken_rules.h"
#include "model/working_leader.h"
#include "session/click_actions.h"

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

/// "Delay" puts a message off by so much.
constexpr Duration kDelay = Duration::millis(50);
/// A slow link takes so many times as long as the others.
constexpr std::int64_t kSlow = 10;

/// Selects one message. Its type and its ends are for the words of the action.
Match only(const ClusterView &view, std::uint32_t messageId)
{
    Match match;
    match.ids = {messageId};
    if (const MessageView *found = view.message(messageId)) {
        match.from = {found->message->from};
        match.to = {found->message->to};
        match.types = {typeName(*found->message)};
    }
    return match;
}

/// Returns the actions that cause a split vote. They first crash the working leader, if there is
/// one, since its heartbeats would restart all election timers.
Result<std::vector<Action>> splitVoteAfterCrash(const Snapshot &shown)
{
    ClusterView view = *shown.view;
    const ServerView *leader = workingLeaderAmong(view.servers, view.links, shown.options);
    if (leader != nullptr)
        view.servers[leader->id.value].up = false;
    auto actions = splitVoteActions(view, shown.options);
    if (actions && leader != nullptr)
        actions->insert(actions->begin(), act::Crash{leader->id});
    return actions;
}

bool isCut(const ServerView &server, const ClusterView &view)
{
    return std::any_of(view.servers.begin(), view.servers.end(), [&](const ServerView &other) {
        return other.id != server.id
               && (!view.links.isUp(server.id, other.id) || !view.links.isUp(other.id, server.id));
    });
}

/// Returns the actions that heal all links. act::Heal leaves out those of clients.
std::vector<Action> healing(const ClusterView &view)
{
    std::vector<Action> all;
    if (std::ranges::any_of(view.servers, [&](const ServerView &one) { return isCut(one, view); }))
        all.emplace_back(act::Heal{});
    for (const ClientView &client : view.clients)
        for (const ServerView &server : view.servers)
            if (!view.links.isUp(client.id, server.id) || !view.links.isUp(server.id, client.id))
                all.emplace_back(act::SetLink{client.id, server.id, true, false});
    return all;
}

/// Returns the actions that make a link as usual again. They name only what changes, and the
/// headline tells the last one.
std::vector<Action> healing(const LinkTable &links, const LinkHit &link)
{
    const TraitsChange usual = TraitsChange::to(links.commonTraits());
    const TraitsChange there = TraitsChange::to(links.traits(link.from, link.to));
    const TraitsChange back = TraitsChange::to(links.traits(link.to, link.from));
    const auto needed = [&](auto trait) {
        return there.*trait != usual.*trait || back.*trait != usual.*trait ? usual.*trait
                                                                           : std::nullopt;
    };
    const TraitsChange change{needed(&TraitsChange::delay), needed(&TraitsChange::loss),
                              needed(&TraitsChange::dup), needed(&TraitsChange::reorder),
                              needed(&TraitsChange::longReorder)};
    std::vector<Action> all;
    if (change != TraitsChange{})
        all.emplace_back(act::NetLink{link.from, link.to, change, false});
    if (!links.isUp(link.from, link.to) || !links.isUp(link.to, link.from))
        all.emplace_back(act::SetLink{link.from, link.to, true, false});
    return all;
}

/// Offers Undo or Redo. named: "Undo: %1". line: the action in the scenario language; "" if there is none.
void offerAgain(QAction &command, const QString &plain, const QString &named, const QString &line)
{
    constexpr qsizetype kMost = 40; // characters, so that the menu stays narrow
    QString action = line.isEmpty() ? line : actionWords(line);
    if (action.size() > kMost)
        action = action.left(kMost - 1) + u'…';
    command.setEnabled(!line.isEmpty());
    command.setText(line.isEmpty() ? plain : named.arg(action.replace(u'&', QStringLiteral("&&"))));
}

/// True if a snapshot would replace entries. With its rule off, these include unapplied ones.
bool canCompact(const ServerView &server, const std::vector<RaftOptions> &options)
{
    const bool takesAll =
        server.id.value < options.size() && options[server.id.value].isOff(Rule::SnapshotApplied);
    const Status &status = server.status;
    return (takesAll ? status.lastLogIndex : status.lastApplied) > status.snapshotIndex;
}

bool isLink(const LinkHit &link)
{
    return link.from.isServer() && link.to.isServer();
}

} // namespace

Acts::Acts(SessionLink *session, Commands *commands, Selection *selection, QObject *parent)
    : QObject(parent), m_session(session), m_commands(commands), m_selection(selection)
{
    connect(session, &SessionLink::frameChanged, this, &Acts::showFrame);
    connect(session, &SessionLink::aboutToSwitch, this, [this](const Snapshot &, bool isOtherRun) {
        if (isOtherRun) {
            m_givenCommands = 0;
            m_lastGiven = {};
        }
    });
    m_members = new MemberCommands(session, commands, selection, this);
    connect(m_members, &MemberCommands::resizeRequested, this, &Acts::resizeRequested);
    new DiskCommands(session, commands, selection, this);
    connectCluster();
    connectServer();
    connectMessage();
    connectLink();
    connect(selection, &Selection::changed, this, &Acts::update);
    update();
}

void Acts::showFrame(const Snapshot &snapshot)
{
    m_selection->keepTo(view());
    update();
    const ServerView *waiting = view() && m_toRebuild ? view()->server(*m_toRebuild) : nullptr;
    if (!waiting || waiting->up)
        m_toRebuild.reset();
    else if (view()->leader() && !snapshot.past)
        act(act::Rebuild{*std::exchange(m_toRebuild, std::nullopt)});
}

void Acts::rebuild(NodeId server)
{
    if (view() && view()->leader())
        act(act::Rebuild{server});
    else
        m_toRebuild = server;
}

void Acts::giveCommand(NodeId leader)
{
    if (!view())
        return;
    m_lastGiven = {leader, view()->now};
    // Only a client's command changes a value, so this one must not look like an assignment.
    act(act::Propose{leader, "v" + std::to_string(m_givenCommands + 1)});
    ++m_givenCommands;
}

const MessageView *Acts::message() const
{
    const auto id = m_selection->message();
    return view() && id ? view()->message(*id) : nullptr;
}

void Acts::activate(const Hit &what)
{
    if (const auto *message = std::get_if<MessageHit>(&what); message && view()) {
        act(act::Deliver{only(*view(), message->id)});
        return;
    }
    if (const auto *link = std::get_if<LinkHit>(&what); link && view() && isLink(*link)) {
        const bool cut =
            !view()->links.isUp(link->from, link->to) && !view()->links.isUp(link->to, link->from);
        act(act::SetLink{link->from, link->to, cut, false});
        return;
    }
    const NodeId *id = std::get_if<NodeId>(&what);
    const ServerView *hit = view() && id ? view()->server(*id) : nullptr;
    if (!hit)
        return;
    if (hit->up && hit->paused)
        act(act::Resume{hit->id});
    else
        crashOrRestart(*hit);
}

void Acts::crashOrRestart(const ServerView &server)
{
    if (server.up)
        crash(server.id);
    else
        act(act::Restart{{server.id}});
}

void Acts::connectCluster()
{
    m_commands->when(CommandId::SubmitSomething, this, [this] {
        const Snapshot &shown = m_session->shown();
        if (!takesCommands(shown))
            return;
        const ClientView *client = sendingClient(shown);
        // Another server may lead by the time that a waiting command is sent.
        const ServerView *leader = !client || client->status.done() ? view()->leader() : nullptr;
        m_session->actAll(sendingActions(shown, exampleCommand(),
                                         leader ? std::optional(leader->id) : std::nullopt));
    });
    m_commands->when(CommandId::CrashLeader, this, [this] {
        if (const ServerView *leader = view() ? view()->leader() : nullptr)
            crash(leader->id);
    });
    m_commands->when(CommandId::RestartLeader, this, [this] {
        if (const ServerView *leader = view() ? view()->leader() : nullptr)
            m_session->actAll({act::Crash{leader->id}, act::Restart{{leader->id}}});
    });
    m_commands->when(CommandId::CrashRandom, this, &Acts::crashRandom);
    m_commands->when(CommandId::BringAllBack, this, &Acts::bringAllBack);
    m_commands->when(CommandId::HealAll, this, [this] {
        if (view())
            m_session->actAll(healing(*view()));
    });
    m_commands->when(CommandId::AddClient, this, [this] {
        if (view())
            act(furtherClient(m_session->shown()));
    });
    m_commands->when(CommandId::AlignTimers, this, [this] {
        const auto actions = splitVoteAfterCrash(m_session->shown());
        if (!actions)
            return refuseSplitVote(actions.error().message);
        if (const auto *crash = std::get_if<act::Crash>(&actions->front()))
            Q_EMIT noticeRequested(
                tr("%1 crashes first, since its heartbeats would restart all election timers.")
                    .arg(nameOf(*view(), crash->server)));
        m_session->actAll(*actions);
    });
    m_commands->when(CommandId::SpreadTimers, this, [this] { act(act::Timers{false, {}}); });
    m_commands->when(CommandId::UndoAct, this, [this] { m_session->undo(); });
    m_commands->when(CommandId::RedoAct, this, [this] { m_session->redo(); });
    m_commands->when(CommandId::TakeClients, this, [this](bool isOpen) {
        Q_EMIT m_session->backendRequested(request::TakeClients{isOpen});
    });
    m_commands->when(CommandId::MendRules, this, [this] {
        OptionsChange change;
        change.rulesOn = brokenIn(m_session->shown().options);
        const bool isCached = view() && savesToCache(*view());
        std::vector<Action> all;
        if (!change.rulesOn.empty())
            all.emplace_back(act::Set{{}, change});
        if (isCached)
            all.emplace_back(act::Disk{{}, {{}, {}, Duration{}}});
        m_session->actAll(all);
    });
}

/// Shows a notice that ends when `reason` no longer applies.
void Acts::refuseSplitVote(const std::string &reason)
{
    Q_EMIT m_session->inputRefused(QString::fromStdString(reason), [this, reason] {
        if (!view())
            return true;
        const auto actions = splitVoteAfterCrash(m_session->shown());
        return actions.ok() || actions.error().message != reason;
    });
}

void Acts::connectServer()
{
    const auto when = [this](CommandId command, auto slot) {
        m_commands->when(command, this, [this, slot] {
            if (const ServerView *chosen = server())
                slot(*chosen);
        });
    };
    when(CommandId::ToggleServer, [this](const ServerView &s) { crashOrRestart(s); });
    when(CommandId::CrashWithMessages, [this](const ServerView &s) {
        // Select the messages by sender instead of by id, so that "Repeat my later actions" can
        // apply the drop in another branch.
        Match sent;
        sent.from = {s.id};
        m_session->actAll({act::Crash{s.id}, act::Drop{sent}});
    });
    when(CommandId::RebuildServer, [this](const ServerView &s) { act(act::Rebuild{s.id}); });
    when(CommandId::PauseServer, [this](const ServerView &s) {
        if (s.paused)
            act(act::Resume{s.id});
        else
            act(act::Pause{s.id});
    });
    when(CommandId::TimeOutServer, [this](const ServerView &s) {
        if (s.status.role == Role::Leader)
            act(act::Heartbeat{s.id});
        else
            act(act::Timeout{s.id});
    });
    when(CommandId::TakeSnapshot, [this](const ServerView &s) { act(act::Compact{s.id}); });
    when(CommandId::IsolateServer, [this](const ServerView &s) { act(act::Isolate{s.id}); });
    when(CommandId::HealServer, [this](const ServerView &s) { act(act::Heal{s.id}); });
    when(CommandId::GiveCommand, [this](const ServerView &s) { giveCommand(s.id); });
    when(CommandId::SubmitHere, [this](const ServerView &s) { Q_EMIT submitHereRequested(s.id); });
}

void Acts::connectMessage()
{
    const auto when = [this](CommandId command, auto make) {
        m_commands->when(command, this, [this, make] {
            if (const MessageView *chosen = message())
                act(make(only(*view(), chosen->id)));
        });
    };
    when(CommandId::DeliverMessage, [](Match m) -> Action { return act::Deliver{std::move(m)}; });
    when(CommandId::DropMessage, [](Match m) -> Action { return act::Drop{std::move(m)}; });
    when(CommandId::DelayMessage, [](Match m) -> Action {
        return act::Delay{std::move(m), kDelay};
    });
    when(CommandId::DuplicateMessage,
         [](Match m) -> Action { return act::Duplicate{std::move(m)}; });
}

void Acts::connectLink()
{
    const auto when = [this](CommandId command, auto slot) {
        m_commands->when(command, this, [this, slot](bool checked) {
            if (const auto link = m_selection->link(); link && isLink(*link))
                slot(*link, checked);
        });
    };
    when(CommandId::CutLink, [this](const LinkHit &link, bool cut) {
        act(act::SetLink{link.from, link.to, !cut, false});
    });
    const auto cutOneWay = [this](const LinkHit &link, bool cut) {
        if (cut && view() && !view()->links.isUp(link.from, link.to)) // it is cut both ways
            act(act::SetLink{link.to, link.from, true, true});
        else
            act(act::SetLink{link.from, link.to, !cut, true});
    };
    when(CommandId::CutLinkOneWay, cutOneWay);
    when(CommandId::CutLinkOtherWay, [cutOneWay](const LinkHit &link, bool cut) {
        cutOneWay({link.to, link.from}, cut);
    });
    when(CommandId::SlowLink, [this](const LinkHit &link, bool checked) {
        if (view())
            act(slowed(link, checked));
    });
    when(CommandId::HealLink, [this](const LinkHit &link, bool) {
        if (view())
            m_session->actAll(healing(view()->links, link));
    });
}

Action Acts::slowed(const LinkHit &link, bool slow) const
{
    const LinkTraits &common = view()->links.commonTraits();
    const std::int64_t factor = slow ? kSlow : 1;
    TraitsChange change;
    change.delay = {common.delayMin * factor, common.delayMax * factor};
    if (slow && common.delayMax == Duration{})
        change.delay = {kDelay, kDelay};
    return act::NetLink{link.from, link.to, change, false};
}

void Acts::crashRandom()
{
    std::vector<NodeId> up;
    if (view()) {
        for (const ServerView &server : view()->servers) {
            if (server.up)
                up.push_back(server.id);
        }
    }
    if (up.empty())
        return;
    const std::uint64_t draw = hashOf(m_session->shown().turns, view()->now.micros);
    act(act::Crash{up[draw % up.size()]});
}

void Acts::bringAllBack()
{
    if (!view())
        return;
    const auto now = m_session->shown().view;
    const auto isDown = [](const ServerView &server) { return !server.up; };
    act::Restart members; // a removed server stays stopped
    for (const ServerView &server : now->servers)
        if (isDown(server) && isMember(*now, server))
            members.servers.push_back(server.id);
    std::vector<Action> all;
    if (!members.servers.empty())
        all.emplace_back(std::ssize(members.servers) == std::ranges::count_if(now->servers, isDown)
                             ? act::Restart{}
                             : members);
    for (const ServerView &server : now->servers) {
        if (server.up && server.paused)
            all.emplace_back(act::Resume{server.id});
    }
    m_session->actAll(all);
}

/// A leader that gets a command and crashes in the same instant has saved the entry, and not sent it.
void Acts::crash(NodeId server)
{
    const Match unsent = appendsSentAt(*view(), server, view()->now);
    if (m_lastGiven != std::pair(server, view()->now) || unsent.ids.empty())
        act(act::Crash{server});
    else
        m_session->actAll({act::Crash{server}, act::Drop{unsent}});
}

/// Returns x=1, x=2 …, counted over all clients.
std::string Acts::exampleCommand() const
{
    std::uint64_t before = 0;
    for (const ClientView &client : view()->clients)
        before += client.status.answered + client.status.waiting + (client.status.open ? 1 : 0);
    return "put x " + std::to_string(before + 1);
}

void Acts::update()
{
    const ClusterView *now = view();
    const bool leads = now && now->leader();
    const auto any = [now](auto is) { return now && std::ranges::any_of(now->servers, is); };
    const bool someUp = any([](const ServerView &s) { return s.up; });
    const bool someVoters =
        any([](const ServerView &s) { return s.up && s.voter && s.status.role != Role::Leader; });
    on(CommandId::SubmitSomething).setEnabled(takesCommands(m_session->shown()));
    on(CommandId::CrashLeader).setEnabled(leads);
    on(CommandId::RestartLeader).setEnabled(leads);
    on(CommandId::CrashRandom).setEnabled(someUp);
    on(CommandId::BringAllBack).setEnabled(any([now](const ServerView &s) {
        return (!s.up && isMember(*now, s)) || s.paused;
    }));
    offerAgain(on(CommandId::UndoAct), tr("&Undo the last action"), tr("&Undo: %1"),
               m_session->shown().lastAct);
    offerAgain(on(CommandId::RedoAct), tr("Redo the actio&n"), tr("Redo the actio&n: %1"),
               m_session->shown().undoneAct);
    on(CommandId::Partition).setEnabled(now && now->servers.size() > 1);
    on(CommandId::HealAll).setEnabled(now && !healing(*now).empty());
    on(CommandId::AddClient).setEnabled(now && now->clients.size() < kMaxClients);
    on(CommandId::FindRun).setEnabled(now);
    on(CommandId::TakeClients).setEnabled(now);
    on(CommandId::TakeClients).setChecked(m_session->shown().clientPort != 0);
    on(CommandId::AlignTimers).setEnabled(someVoters);
    on(CommandId::SpreadTimers).setEnabled(someVoters);
    on(CommandId::MendRules).setEnabled(!brokenIn(m_session->shown().options).empty()
                                        || (now && savesToCache(*now)));

    const ServerView *chosen = server();
    const bool awake = chosen && chosen->up && !chosen->paused && !chosen->isBlocked();
    on(CommandId::ToggleServer).setEnabled(chosen);
    on(CommandId::ToggleServer).setText(!chosen || chosen->up ? tr("&Crash") : tr("Rest&art"));
    on(CommandId::CrashWithMessages).setEnabled(chosen && chosen->up);
    on(CommandId::RebuildServer).setEnabled(chosen && !chosen->up && leads);
    on(CommandId::PauseServer).setEnabled(chosen && chosen->up);
    on(CommandId::PauseServer).setText(!chosen || !chosen->paused ? tr("&Pause") : tr("R&esume"));
    on(CommandId::TimeOutServer).setEnabled(awake && chosen->voter);
    on(CommandId::TimeOutServer)
        .setText(chosen && chosen->status.role == Role::Leader ? tr("Send heart&beats now")
                                                               : tr("Let the &timer expire"));
    on(CommandId::TakeSnapshot)
        .setEnabled(awake && canCompact(*chosen, m_session->shown().options));
    on(CommandId::IsolateServer).setEnabled(chosen && now->servers.size() > 1);
    on(CommandId::HealServer).setEnabled(chosen && isCut(*chosen, *now));
    on(CommandId::GiveCommand).setEnabled(awake && chosen->status.role == Role::Leader);
    on(CommandId::SubmitHere).setEnabled(chosen && takesCommands(m_session->shown()));
    on(CommandId::RunToChosen).setEnabled(chosen);
    on(CommandId::BackToChosen).setEnabled(chosen);

    const MessageView *flying = message();
    for (const CommandId command :
         {CommandId::DeliverMessage, CommandId::DropMessage, CommandId::DuplicateMessage})
        on(command).setEnabled(flying);
    on(CommandId::DelayMessage).setEnabled(flying && flying->arrives);
    on(CommandId::Why)
        .setEnabled(now && !std::holds_alternative<std::monostate>(m_selection->asks()));
    on(CommandId::Inspect)
        .setEnabled(!std::holds_alternative<std::monostate>(m_selection->current()));
    updateLink();
}

void Acts::updateLink()
{
    const ClusterView *now = view();
    const auto link = m_selection->link();
    const bool some = now && link && isLink(*link);
    for (const CommandId command :
         {CommandId::CutLink, CommandId::CutLinkOneWay, CommandId::CutLinkOtherWay,
          CommandId::SlowLink, CommandId::EditLink})
        on(command).setEnabled(some);
    m_commands->allow(CommandId::HealLink,
                      !some                                ? tr("select a link")
                      : healing(now->links, *link).empty() ? tr("the link has no fault")
                                                           : QString());
    const bool there = some && !now->links.isUp(link->from, link->to);
    const bool back = some && !now->links.isUp(link->to, link->from);
    const bool slow = some && now->links.traits(link->from, link->to).delayMax > Duration{}
                      && now->links.traits(link->from, link->to).delayMin
                             >= now->links.commonTraits().delayMin * kSlow;
    on(CommandId::CutLink).setChecked(there && back);
    on(CommandId::CutLinkOneWay).setChecked(there && !back);
    on(CommandId::CutLinkOtherWay).setChecked(back && !there);
    const auto oneWay = [now](NodeId from, NodeId to) {
        return tr("Cut one way: %1 → %2")
            .arg(QString::fromStdString(now->server(from)->name),
                 QString::fromStdString(now->server(to)->name));
    };
    const bool isNamed = some && now->server(link->from) && now->server(link->to);
    on(CommandId::CutLinkOneWay)
        .setText(isNamed ? oneWay(link->from, link->to) : tr("Cut it &one way"));
    on(CommandId::CutLinkOtherWay)
        .setText(isNamed ? oneWay(link->to, link->from) : tr("Cut it the other way"));
    on(CommandId::SlowLink).setChecked(slow);
}

} // namespace flotilla
