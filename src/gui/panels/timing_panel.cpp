#include "gui/panels/timing_panel.h"

#include "gui/widgets/extension_rows.h"
#include "ui_timing_panel.h"

#include <algorithm>

namespace flotilla {

namespace {

bool isSameTiming(const RaftOptions &a, const RaftOptions &b)
{
    return a.electionTimeoutMin == b.electionTimeoutMin
           && a.electionTimeoutMax == b.electionTimeoutMax && a.heartbeat == b.heartbeat;
}

/// Returns the timing of several servers: their shortest and longest timeout, their slowest heartbeat.
RaftOptions joined(const std::vector<RaftOptions> &options)
{
    RaftOptions all = options.front();
    for (const RaftOptions &one : options) {
        all.electionTimeoutMin = std::min(all.electionTimeoutMin, one.electionTimeoutMin);
        all.electionTimeoutMax = std::max(all.electionTimeoutMax, one.electionTimeoutMax);
        all.heartbeat = std::max(all.heartbeat, one.heartbeat);
    }
    return all;
}

/// Only in what the two differ.
OptionsChange changeBetween(const RaftOptions &before, const RaftOptions &after)
{
    OptionsChange change;
    if (before.electionTimeoutMin != after.electionTimeoutMin
        || before.electionTimeoutMax != after.electionTimeoutMax)
        change.electionTimeout = {after.electionTimeoutMin, after.electionTimeoutMax};
    if (before.heartbeat != after.heartbeat)
        change.heartbeat = after.heartbeat;
    return change;
}

} // namespace

TimingPanel::TimingPanel(SessionLink *link, Selection *selection, Commands *commands,
                         QWidget *parent)
    : Panel(link, selection, commands, parent), m_ui(std::make_unique<Ui::TimingPanel>()),
      m_rest(this)
{
    m_ui->setupUi(this);
    m_extensions = new ExtensionRows(m_ui->form);
    connect(m_extensions, &ExtensionRows::changed, this, &TimingPanel::set);
    keepInOrder(m_ui->timeoutMinBox, m_ui->timeoutMaxBox);
    for (FigureBox *box : {m_ui->timeoutMinBox, m_ui->timeoutMaxBox, m_ui->heartbeatBox})
        m_rest.watch(box);
    connect(&m_rest, &EditRest::settled, this, &TimingPanel::change);
    connect(m_ui->scopeBox, &QComboBox::activated, this, [this] {
        m_rest.forget();
        showOptions();
        if (!m_options.empty())
            m_extensions->show(shownOptions());
    });
    connect(m_ui->paperButton, &QToolButton::clicked, this, [this] {
        m_rest.forget();
        const RaftOptions paper;
        OptionsChange change;
        change.electionTimeout = {paper.electionTimeoutMin, paper.electionTimeoutMax};
        change.heartbeat = paper.heartbeat;
        set(change);
    });
    m_ui->content->setEnabled(false);
}

TimingPanel::~TimingPanel() = default;

void TimingPanel::beginRun()
{
    m_options.clear();
    m_rest.forget();
    m_ui->scopeBox->clear();
    m_ui->note->clear();
    m_ui->content->setEnabled(false);
}

QScrollArea *TimingPanel::optionsArea() const
{
    return m_ui->scroll;
}

void TimingPanel::showSnapshot(const Snapshot &snapshot)
{
    if (!snapshot.view || snapshot.options.size() < snapshot.view->servers.size())
        return beginRun();
    const bool first = m_options.empty();
    m_options = snapshot.options;
    m_options.resize(snapshot.view->servers.size());
    m_ui->content->setEnabled(true);
    if (m_ui->scopeBox->count() != static_cast<int>(m_options.size()) + 1)
        showScope(*snapshot.view);
    // Else what is being typed, or is on its way, would be taken back for a moment.
    if (first || (!m_rest.isPending() && !isSameTiming(shownOptions(), m_shown)))
        showOptions();
    m_extensions->show(shownOptions());
    showWords();
}

void TimingPanel::showScope(const ClusterView &view)
{
    const int before = m_ui->scopeBox->currentIndex();
    m_ui->scopeBox->clear();
    m_ui->scopeBox->addItem(tr("all servers"));
    for (const ServerView &server : view.servers)
        m_ui->scopeBox->addItem(tr("%1 only").arg(QString::fromStdString(server.name)));
    m_ui->scopeBox->setCurrentIndex(std::clamp(before, 0, m_ui->scopeBox->count() - 1));
}

void TimingPanel::showOptions()
{
    if (m_options.empty())
        return;
    m_shown = shownOptions();
    m_ui->timeoutMinBox->show(m_shown.electionTimeoutMin);
    m_ui->timeoutMaxBox->show(m_shown.electionTimeoutMax);
    m_ui->heartbeatBox->show(m_shown.heartbeat);
    m_rest.forget(); // nobody turned them
    showWords();
}

void TimingPanel::showWords()
{
    QStringList notes;
    if (m_ui->scopeBox->currentIndex() <= 0 && differ())
        notes << tr("The servers have different settings. The fields show the shortest and the "
                    "longest timeout. A change here applies to all servers.");
    notes << tr("A change takes effect at once and restarts all election timers.");
    m_ui->note->setText(notes.join(QLatin1Char(' ')));
}

void TimingPanel::change()
{
    if (m_options.empty() || isSameTiming(wished(), m_shown))
        return;
    set(changeBetween(m_shown, wished()));
}

void TimingPanel::set(const OptionsChange &change)
{
    const bool all = m_ui->scopeBox->currentIndex() <= 0;
    session().act(act::Set{all ? std::vector<NodeId>{} : servers(), change});
}

std::vector<NodeId> TimingPanel::servers() const
{
    const int place = m_ui->scopeBox->currentIndex() - 1;
    if (place >= 0)
        return {Names::serverId(static_cast<std::size_t>(place))};
    std::vector<NodeId> all;
    for (std::size_t i = 0; i < m_options.size(); ++i)
        all.push_back(Names::serverId(i));
    return all;
}

RaftOptions TimingPanel::shownOptions() const
{
    std::vector<RaftOptions> options;
    for (const NodeId id : servers())
        options.push_back(m_options[id.value]);
    return joined(options);
}

RaftOptions TimingPanel::wished() const
{
    RaftOptions options = m_shown;
    options.electionTimeoutMin = m_ui->timeoutMinBox->duration();
    options.electionTimeoutMax = m_ui->timeoutMaxBox->duration();
    options.heartbeat = m_ui->heartbeatBox->duration();
    return options;
}

bool TimingPanel::differ() const
{
    return std::any_of(m_options.begin(), m_options.end(), [this](const RaftOptions &options) {
        return !isSameTiming(options, m_options.front());
    });
}

} // namespace flotilla
