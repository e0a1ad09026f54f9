#include "gui/disk_commands.h"

#include "ui_disk_delay_dialog.h"

#include <QDialog>

#include <algorithm>

namespace flotilla {

namespace {

constexpr Duration kSlowSave = Duration::millis(40);
constexpr Duration kLazyFlush = Duration::seconds(120);

} // namespace

DiskCommands::DiskCommands(SessionLink *session, Commands *commands, Selection *selection,
                           QObject *parent)
    : QObject(parent), m_session(session), m_commands(commands), m_selection(selection)
{
    const auto when = [this](CommandId command, auto slot) {
        m_commands->when(command, this, [this, slot](bool isOn) {
            if (chosen() != nullptr)
                slot(isOn);
        });
    };
    using How = act::Damage::How;
    when(CommandId::SlowDisk,
         [this](bool isOn) { setDelay(*chosen(), isOn ? kSlowSave : Duration{}, false); });
    when(CommandId::StallDisk, [this](bool isOn) {
        setDelay(*chosen(), isOn ? longestTimeout() * 2 : Duration{}, isOn);
    });
    when(CommandId::DiskDelay, [this](bool) { askDelay(); });
    when(CommandId::CacheDisk, [this](bool isOn) {
        DiskOptionsChange change;
        change.flush = isOn ? kLazyFlush : Duration{};
        m_session->act(act::Disk{{chosen()->id}, change});
    });
    when(CommandId::CutPower, [this](bool) { m_session->act(act::PowerFail{{chosen()->id}}); });
    when(CommandId::WipeFile, [this](bool) { damage(How::Wipe); });
    when(CommandId::CutFile, [this](bool) { damage(How::Tail); });
    when(CommandId::DamageEntry, [this](bool) { damage(How::Entry); });
    commands->when(CommandId::CutAllPower, this, [this] { m_session->act(act::PowerFail{}); });
    connect(session, &SessionLink::frameChanged, this, &DiskCommands::update);
    connect(selection, &Selection::changed, this, &DiskCommands::update);
    update();
}

Duration DiskCommands::longestTimeout() const
{
    Duration longest;
    for (const RaftOptions &options : m_session->shown().options)
        longest = std::max(longest, options.electionTimeoutMax);
    return longest;
}

const ServerView *DiskCommands::chosen() const
{
    return m_selection->serverIn(m_session->shown().view.get());
}

Index DiskCommands::entryInFile() const
{
    const ServerView &server = *chosen();
    const Index last = server.disk ? server.disk->saved.lastIndex : server.log.lastIndex();
    const auto *entry = std::get_if<EntryHit>(&m_selection->current());
    if (entry != nullptr && entry->index > server.status.snapshotIndex && entry->index <= last)
        return entry->index;
    return last > server.status.snapshotIndex ? last : Index{};
}

void DiskCommands::askDelay()
{
    const ServerView &server = *chosen();
    const DiskOptions now = server.disk ? server.disk->options : DiskOptions{};
    auto *dialog = new QDialog(qobject_cast<QWidget *>(m_commands->parent()));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    Ui::DiskDelayDialog form{};
    form.setupUi(dialog);
    dialog->setWindowTitle(tr("Disk of %1").arg(QString::fromStdString(server.name)));
    form.delayBox->setValue(static_cast<double>(now.delayMax.micros) / 1000);
    form.delayBox->selectAll();
    form.blockingBox->setChecked(now.blocking);
    connect(form.buttons, &QDialogButtonBox::accepted, dialog, &QDialog::accept);
    connect(form.buttons, &QDialogButtonBox::rejected, dialog, &QDialog::reject);
    connect(dialog, &QDialog::accepted, this, [this, form, id = server.id] {
        const auto view = m_session->shown().view;
        if (const ServerView *meant = view ? view->server(id) : nullptr)
            setDelay(*meant, {qRound64(form.delayBox->value() * 1000)},
                     form.blockingBox->isChecked());
    });
    dialog->open();
}

void DiskCommands::setDelay(const ServerView &server, Duration delay, bool blocks)
{
    DiskOptionsChange change{std::pair(delay, delay)};
    if (blocks != (server.disk && server.disk->options.blocking))
        change.blocking = blocks;
    m_session->act(act::Disk{{server.id}, change});
}

void DiskCommands::damage(act::Damage::How how)
{
    using How = act::Damage::How;
    const act::Damage damage{chosen()->id, how,
                             how == How::Entry  ? entryInFile().value
                             : how == How::Tail ? 1U
                                                : 0U};
    if (chosen()->up)
        m_session->actAll({act::Crash{damage.server}, damage});
    else
        m_session->act(damage);
}

void DiskCommands::update()
{
    using enum CommandId;
    const Commands &on = *m_commands;
    const ServerView *server = chosen();
    const DiskView disk = server != nullptr && server->disk ? *server->disk : DiskView{};
    const QString unselected = server != nullptr ? QString() : tr("select a server");
    for (const CommandId command : {SlowDisk, StallDisk, DiskDelay, CacheDisk, CutPower})
        m_commands->allow(command, unselected);
    const QString gone = disk.damage.isWiped ? tr("its file is gone") : unselected;
    m_commands->allow(WipeFile, gone);
    for (const CommandId command : {CutFile, DamageEntry})
        m_commands->allow(command, gone.isEmpty() && entryInFile() == Index{}
                                       ? tr("its file has no entries")
                                       : gone);
    on[CutAllPower]->setEnabled(m_session->shown().view != nullptr);
    on[SlowDisk]->setChecked(disk.options.isSlow() && !disk.options.blocking);
    on[StallDisk]->setChecked(disk.options.isSlow() && disk.options.blocking);
    on[CacheDisk]->setChecked(disk.options.hasCache());
}

} // namespace flotilla
