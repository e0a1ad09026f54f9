#include "gui/panels/timing_panel.h"

#include "gui/widgets/extension_rows.h"
#include "ui_timing_panel.h"

#include <algorithm>

namespace flotilla {

namespace {

bool isSameTiming(const RaftOptions &a, const RaftOptions &b)
{
    return a.electionTimeoutMin == b.electionTimeoutMin
           && a.electionTimeoutMax == b.electionTimeoutMax && a.heartbeat == b.heartbeat
           && a.clientTimeout == b.clientTimeout;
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
    for (FigureBox *box :
         {m_ui->timeoutMinBox, m_ui->timeoutMaxBox, m_ui->heartbeatBox, m_ui->clientTimeoutBox})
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
        const auto isDefault = [](Duration timeout) { return timeout == kClientPatience; };
        if (m_ui->clientTimeoutBox->isEnabled() && !std::ranges::all_of(clientTimeouts(), isDefault))
            change.clientTimeout = kClientPatience;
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

void TimingPanel::beginBranch()
{
    if (m_rest.isPending()) // That change was meant for the previous branch.
        showOptions();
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
    m_ui->clientTimeoutBox->show(*m_shown.clientTimeout);
    m_untouched = valuesInBoxes();
    m_ui->clientTimeoutBox->setEnabled(m_ui->scopeBox->currentIndex() <= 0);
    m_rest.forget(); // nobody turned them
    showWords();
}

void TimingPanel::showWords()
{
    QStringList notes;
    const auto isLikeFirst = [this](const auto &one) {
        return isSameTiming(one, m_options.front());
    };
    if (m_ui->scopeBox->currentIndex() <= 0 && !std::ranges::all_of(m_options, isLikeFirst))
        notes << tr("The servers have different settings. The fields show the shortest and the "
                    "longest timeout. A change here applies to all servers.");
    if (const auto timeouts = clientTimeouts();
        std::ranges::min(timeouts) != std::ranges::max(timeouts))
        notes << tr("The clients have different timeouts. The field shows the longest.");
    notes << tr("A change takes effect at once. A new election timeout restarts the timers.");
    m_ui->note->setText(notes.join(QLatin1Char(' ')));
}

OptionsChange TimingPanel::valuesInBoxes() const
{
    OptionsChange values;
    values.electionTimeout = {m_ui->timeoutMinBox->duration(), m_ui->timeoutMaxBox->duration()};
    values.heartbeat = m_ui->heartbeatBox->duration();
    values.clientTimeout = m_ui->clientTimeoutBox->duration();
    return values;
}

/// Sends only what differs.
void TimingPanel::change()
{
    OptionsChange change = valuesInBoxes();
    if (change.electionTimeout == m_untouched.electionTimeout)
        change.electionTimeout.reset();
    if (change.heartbeat == m_untouched.heartbeat)
        change.heartbeat.reset();
    if (change.clientTimeout == m_untouched.clientTimeout)
        change.clientTimeout.reset();
    if (!m_options.empty() && (change.electionTimeout || change.heartbeat || change.clientTimeout))
        set(change);
}

void TimingPanel::set(const OptionsChange &change)
{
    std::vector<NodeId> servers; // none: all
    if (const int place = m_ui->scopeBox->currentIndex() - 1; place >= 0)
        servers.push_back(Names::serverId(static_cast<std::size_t>(place)));
    session().act(act::Set{servers, change});
}

RaftOptions TimingPanel::shownOptions() const
{
    const int place = m_ui->scopeBox->currentIndex() - 1;
    RaftOptions options = place < 0 ? joined(m_options) : m_options[static_cast<std::size_t>(place)];
    options.clientTimeout = std::ranges::max(clientTimeouts());
    return options;
}

std::vector<Duration> TimingPanel::clientTimeouts() const
{
    const std::optional<Duration> forAll = m_options.front().clientTimeout;
    if (forAll || shown().clientTimeouts.empty())
        return {forAll.value_or(kClientPatience)};
    return shown().clientTimeouts;
}

} // namespace flotilla
