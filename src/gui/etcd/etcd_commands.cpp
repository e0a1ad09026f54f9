#include "gui/etcd/etcd_commands.h"

#include "gui/etcd/etcd_dialogs.h"
#include "gui/files/run_opener.h"

#include <algorithm>

namespace flotilla {

EtcdCommands::EtcdCommands(SessionLink *session, Commands *commands, Selection *selection,
                           RunOpener *opener, QWidget *window)
    : QObject(window), m_session(session), m_commands(commands), m_selection(selection)
{
    const auto open = [opener](const RunSource &source) {
        // An etcd run does not use the five-server setup that is passed here. The setup is a
        // placeholder, because every LoadedRun needs one.
        opener->open(LoadedRun{source, plainSetup(5, RunOpener::kUsualSeed),
                               LoadedRun::Storage::AsGiven, QStringLiteral("etcd")});
    };
    commands->when(CommandId::NewEtcd, this, [=] { openNewEtcdDialog(window, open); });
    commands->when(CommandId::WatchEtcd, this, [=] { openWatchEtcdDialog(window, open); });
    commands->when(CommandId::Hold, this, &EtcdCommands::setSelectionHeld);
    commands->when(CommandId::KeepMark, this, [this] { Q_EMIT m_session->keepMarkRequested(); });
    commands->when(CommandId::BackToMark, this, [this] {
        Q_EMIT m_session->goBackToMarkRequested(static_cast<int>(m_session->shown().marks.size())
                                                - 1);
    });
    for (const CommandId command : {CommandId::NewEtcd, CommandId::WatchEtcd})
        (*commands)[command]->setVisible(kHasRealServers);
    connect(session, &SessionLink::textsChanged, this, &EtcdCommands::updateCommands);
    connect(selection, &Selection::changed, this, &EtcdCommands::updateCommands);
}

void EtcdCommands::setSelectionHeld(bool held)
{
    if (const auto link = m_selection->link())
        Q_EMIT m_session->backendRequested(request::HoldLink{link->from, link->to, held});
    else if (const auto id = m_selection->message(); id && held)
        Q_EMIT m_session->backendRequested(request::HoldMessage{*id});
    else
        (*m_commands)[CommandId::DeliverMessage]->trigger();
}

void EtcdCommands::updateCommands()
{
    const Snapshot &shown = m_session->shown();
    const ClusterView *live = shown.past ? nullptr : shown.view.get();
    const auto link = m_selection->link();
    const auto id = m_selection->message();
    const bool isLink = link && link->from.isServer() && link->to.isServer();
    const auto isHeld = [&](const MessageView &message) {
        return message.id == id && !message.arrives;
    };
    const QString obstacle = live ? QString() : tr("go to live first");
    m_commands->allow(CommandId::Hold, isLink || id ? obstacle : tr("select a message or a link"));
    (*m_commands)[CommandId::Hold]->setChecked(
        isLink ? std::ranges::contains(shown.heldLinks, std::pair(link->from, link->to))
               : live && std::ranges::any_of(live->inFlight, isHeld));
    m_commands->allow(CommandId::KeepMark, obstacle);
    m_commands->allow(CommandId::BackToMark,
                      shown.marks.empty() ? tr("keep a mark first") : QString());
}

} // namespace flotilla
