#include "gui/actions/disk_commands.h"

#include "gui/widgets/growing.h"
#include "ui_disk_delay_dialog.h"

#include <QDialog>

#include <algorithm>

namespace flotilla {

namespace {

constexpr Duration kSlowDiskDelay = Duration::millis(40);
constexpr Duration kCacheFlushInterval = Duration::seconds(120);

} // namespace

DiskCommands::DiskCommands(SessionLink *session, Commands *commands, Selection *selection,
                           QObject *parent)
    : QObject(parent), m_session(session), m_commands(commands), m_selection(selection)
{
    const auto when = [this](CommandId command, auto slot) {
        m_commands->when(command, this, [this, slot](bool isOn) {
            if (selectedServer() != nullptr)
                slot(isOn);
        });
    };
    using How = act::Damage::How;
    when(CommandId::SlowDisk, [this](bool isOn) {
        setDiskDelay(*selectedServer(), isOn ? kSlowDiskDelay : Duration{}, false);
    });
    when(CommandId::StallDisk, [this](bool isOn) {
        setDiskDelay(*selectedServer(), isOn ? longestElectionTimeout() * 2 : Duration{}, isOn);
    });
    when(CommandId::DiskDelay, [this](bool) { openDelayDialog(); });
    when(CommandId::CacheDisk, [this](bool isOn) {
        DiskOptionsChange change;
        change.flush = isOn ? kCacheFlushInterval : Duration{};
        m_session->act(act::Disk{{selectedServer()->id}, change});
    });
    when(CommandId::CutPower,
         [this](bool) { m_session->act(act::PowerFail{{selectedServer()->id}}); });
    when(CommandId::WipeFile, [this](bool) { damageFile(How::Wipe); });
    when(CommandId::CutFile, [this](bool) { damageFile(How::Tail); });
    when(CommandId::DamageEntry, [this](bool) { damageFile(How::Entry); });
    commands->when(CommandId::CutAllPower, this, [this] { m_session->act(act::PowerFail{}); });
    connect(session, &SessionLink::frameChanged, this, &DiskCommands::updateCommands);
    connect(selection, &Selection::changed, this, &DiskCommands::updateCommands);
    updateCommands();
}

Duration DiskCommands::longestElectionTimeout() const
{
    Duration longest;
    for (const RaftOptions &options : m_session->shown().options)
        longest = std::max(longest, options.electionTimeoutMax);
    return longest;
}

const ServerView *DiskCommands::selectedServer() const
{
    return m_selection->serverIn(m_session->shown().view.get());
}

Index DiskCommands::entryToDamage() const
{
    const ServerView &server = *selectedServer();
    const Index last = server.disk ? server.disk->saved.lastIndex : server.log.lastIndex();
    const auto *entry = std::get_if<EntryHit>(&m_selection->current());
    if (entry != nullptr && entry->index > server.status.snapshotIndex && entry->index <= last)
        return entry->index;
    return last > server.status.snapshotIndex ? last : Index{};
}

void DiskCommands::openDelayDialog()
{
    const ServerView &server = *selectedServer();
    const DiskOptions now = server.disk ? server.disk->options : DiskOptions{};
    auto *dialog = new QDialog(qobject_cast<QWidget *>(m_commands->parent()));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    Ui::DiskDelayDialog form{};
    form.setupUi(dialog);
    dialog->setWindowTitle(tr("Disk of %1").arg(QString::fromStdString(server.name)));
    form.delayBox->show(now.delayMax);
    form.delayBox->selectAll();
    form.blockingBox->setChecked(now.blocking);
    connect(form.delayBox, &FigureBox::refused, dialog, [dialog, form](const QString &reason) {
        form.advice->setText(QStringLiteral("⚠ ") + reason);
        form.advice->show();
        growToText(dialog);
    });
    connect(form.buttons, &QDialogButtonBox::accepted, dialog, [dialog] {
        if (applyFiguresIn(dialog))
            dialog->accept();
    });
    connect(form.buttons, &QDialogButtonBox::rejected, dialog, &QDialog::reject);
    connect(dialog, &QDialog::accepted, this, [this, form, id = server.id] {
        const auto view = m_session->shown().view;
        if (const ServerView *meant = view ? view->server(id) : nullptr)
            setDiskDelay(*meant, form.delayBox->duration(), form.blockingBox->isChecked());
    });
    dialog->open();
}

void DiskCommands::setDiskDelay(const ServerView &server, Duration delay, bool blocks)
{
    DiskOptionsChange change{std::pair(delay, delay)};
    if (blocks != (server.disk && server.disk->options.blocking))
        change.blocking = blocks;
    m_session->act(act::Disk{{server.id}, change});
}

void DiskCommands::damageFile(act::Damage::How how)
{
    using How = act::Damage::How;
    const act::Damage damage{selectedServer()->id, how,
                             how == How::Entry  ? entryToDamage().value
                             : how == How::Tail ? 1U
                                                : 0U};
    if (selectedServer()->up)
        m_session->actAll({act::Crash{damage.server}, damage});
    else
        m_session->act(damage);
}

void DiskCommands::updateCommands()
{
    using enum CommandId;
    const Commands &on = *m_commands;
    const ServerView *server = selectedServer();
    const DiskView disk = server != nullptr && server->disk ? *server->disk : DiskView{};
    const QString unselected = server != nullptr ? QString() : tr("select a server");
    for (const CommandId command : {SlowDisk, StallDisk, DiskDelay, CacheDisk, CutPower})
        m_commands->allow(command, unselected);
    const QString gone = disk.damage.isWiped ? tr("its file is gone") : unselected;
    m_commands->allow(WipeFile, gone);
    for (const CommandId command : {CutFile, DamageEntry})
        m_commands->allow(command, gone.isEmpty() && entryToDamage() == Index{}
                                       ? tr("its file has no entries")
                                       : gone);
    on[CutAllPower]->setEnabled(m_session->shown().view != nullptr);
    on[SlowDisk]->setChecked(disk.options.isSlow() && !disk.options.blocking);
    on[StallDisk]->setChecked(disk.options.isSlow() && disk.options.blocking);
    on[CacheDisk]->setChecked(disk.options.hasCache());
}

} // namespace flotilla
