#include "gui/panels/network_panel.h"

#include "gui/base/words.h"
#include "ui_network_panel.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace flotilla {

NetworkPanel::NetworkPanel(SessionLink *link, Selection *selection, Commands *commands,
                           QWidget *parent)
    : Panel(link, selection, commands, parent), m_ui(std::make_unique<Ui::NetworkPanel>()),
      m_rest(this)
{
    m_ui->setupUi(this);
    keepInOrder(m_ui->latencyMinBox, m_ui->latencyMaxBox);
    for (FigureBox *box : findChildren<FigureBox *>())
        m_rest.watch(box);
    connect(m_ui->longReorderBox, &QCheckBox::clicked, this, &NetworkPanel::change);
    connect(&m_rest, &EditRest::settled, this, &NetworkPanel::change);
    connect(m_ui->manualBox, &QCheckBox::clicked, this, [this](bool manual) {
        session().act(act::Net{manual, {}});
    });
    connect(m_ui->linksBox, &QComboBox::activated, this, [this](int place) {
        m_rest.settle();
        turnTo(place > 0 ? std::optional(m_links[static_cast<std::size_t>(place - 1)])
                         : std::nullopt);
    });
    connect(m_ui->directionBox, &QComboBox::activated, this, &NetworkPanel::showTraits);
    connect(selection, &Selection::changed, this, [this] {
        if (isVisible())
            followSelection();
    });
    beginRun();
}

NetworkPanel::~NetworkPanel() = default;

void NetworkPanel::beginRun()
{
    m_rest.forget();
    m_names = {};
    m_ui->content->setEnabled(false);
}

void NetworkPanel::beginBranch()
{
    if (m_rest.isPending()) // That change was meant for the previous branch.
        showTraits();
}

QScrollArea *NetworkPanel::optionsArea() const
{
    return m_ui->scroll;
}

void NetworkPanel::showSnapshot(const Snapshot &snapshot)
{
    m_ui->content->setEnabled(true);
    listLinks(*snapshot.view);
    followSelection();
    // Else what is being typed, or is on its way, would be taken back for a moment.
    if (!m_rest.isPending() && !(traits() == m_shown))
        showTraits();
    const bool isManual = snapshot.view->links.isManual();
    m_ui->manualBox->setChecked(isManual);
    // Going back to latencies would let go all that is held.
    for (FigureBox *box : {m_ui->latencyMinBox, m_ui->latencyMaxBox})
        box->setEnabled(!isManual);
    for (FigureBox *box : {m_ui->lossBox, m_ui->dupBox, m_ui->reorderBox})
        box->setEnabled(!isManual || m_link);
    m_ui->longReorderBox->setEnabled(m_ui->reorderBox->isEnabled() && m_shown.reorder > 0);
    m_ui->note->setText(note());
}

void NetworkPanel::listLinks(const ClusterView &view)
{
    const Names names = namesNow(view);
    if (std::exchange(m_names, names) == names)
        return;
    m_links.clear();
    for (const ServerView &one : view.servers)
        for (const ServerView &other : view.servers)
            if (one.id < other.id)
                m_links.push_back({one.id, other.id});
    for (const ClientView &client : view.clients)
        for (const ServerView &server : view.servers)
            m_links.push_back({client.id, server.id});
    m_ui->linksBox->clear();
    m_ui->linksBox->addItem(tr("all links"));
    for (const LinkHit &link : m_links)
        m_ui->linksBox->addItem(
            tr("the link %1 – %2").arg(nameOf(view, link.from), nameOf(view, link.to)));
    turnTo(m_link);
}

/// A link that is only pointed at changes nothing.
void NetworkPanel::followSelection()
{
    const Hit chosen = selection().chosen();
    if (!shown().view || m_names.servers.empty() || std::exchange(m_followed, chosen) == chosen)
        return;
    m_rest.settle();
    const auto *link = std::get_if<LinkHit>(&chosen);
    turnTo(link != nullptr ? std::optional(*link) : std::nullopt);
}

void NetworkPanel::turnTo(std::optional<LinkHit> link)
{
    const auto listed = std::ranges::find_if(m_links, [&link](const LinkHit &one) {
        return link == one || link == LinkHit{one.to, one.from};
    });
    m_link = listed == m_links.end() ? std::nullopt : link;
    m_ui->linksBox->setCurrentIndex(m_link ? static_cast<int>(listed - m_links.begin()) + 1 : 0);
    m_ui->directionBox->clear();
    m_ui->directionBox->addItem(tr("both"));
    m_ui->directionBox->setEnabled(m_link.has_value());
    if (m_link) {
        const QString from = nameOf(*shown().view, m_link->from);
        const QString to = nameOf(*shown().view, m_link->to);
        m_ui->directionBox->addItems(
            {tr("only %1 → %2").arg(from, to), tr("only %1 → %2").arg(to, from)});
    }
    showTraits();
}

LinkHit NetworkPanel::direction() const
{
    return m_ui->directionBox->currentIndex() == 2 ? LinkHit{m_link->to, m_link->from} : *m_link;
}

const LinkTraits &NetworkPanel::traits() const
{
    const LinkTable &links = shown().view->links;
    return m_link ? links.traits(direction().from, direction().to) : links.commonTraits();
}

void NetworkPanel::showTraits()
{
    m_shown = traits();
    m_ui->latencyMinBox->show(m_shown.delayMin);
    m_ui->latencyMaxBox->show(m_shown.delayMax);
    m_ui->lossBox->showValue(m_shown.loss * 100);
    m_ui->dupBox->showValue(m_shown.dup * 100);
    m_ui->reorderBox->showValue(m_shown.reorder * 100);
    m_ui->longReorderBox->setChecked(m_shown.longReorder);
    m_rest.forget(); // nobody turned them
    m_ui->note->setText(note());
}

/// Says where the fields are not the whole truth.
QString NetworkPanel::note() const
{
    if (!shown().pressure.isEmpty())
        return shown().pressure;
    const ClusterView &view = *shown().view;
    const LinkTable &links = view.links;
    if (m_link) {
        const auto [from, to] = direction();
        if (!links.isUp(from, to) || !links.isUp(to, from))
            return tr("This link is cut, in one direction or both.");
        return m_ui->directionBox->currentIndex() > 0 || links.traits(to, from) == traits()
                   ? QString()
                   : tr("The two directions differ. The fields show %1 → %2.")
                         .arg(nameOf(view, from), nameOf(view, to));
    }
    const bool someDiffer = std::ranges::any_of(m_links, [&links](const LinkHit &one) {
        return !(links.traits(one.from, one.to) == links.commonTraits())
               || !(links.traits(one.to, one.from) == links.commonTraits());
    });
    return someDiffer ? tr("Some links have settings of their own. A change here applies to all.")
                      : tr("To change one link, click it on the stage. Its context menu cuts it.");
}

/// Shares that were not touched stay as they are, however many digits they have.
void NetworkPanel::change()
{
    TraitsChange change;
    const std::pair delay(m_ui->latencyMinBox->duration(), m_ui->latencyMaxBox->duration());
    if (delay != std::pair(m_shown.delayMin, m_shown.delayMax))
        change.delay = delay;
    const auto changed = [](const FigureBox *box, double share) {
        return std::abs(box->value() - share * 100) < 0.001 ? std::nullopt
                                                            : std::optional(box->value() / 100);
    };
    change.loss = changed(m_ui->lossBox, m_shown.loss);
    change.dup = changed(m_ui->dupBox, m_shown.dup);
    change.reorder = changed(m_ui->reorderBox, m_shown.reorder);
    if (m_ui->longReorderBox->isChecked() != m_shown.longReorder)
        change.longReorder = !m_shown.longReorder;
    if (!change.delay && !change.loss && !change.dup && !change.reorder && !change.longReorder)
        return;
    if (m_link)
        session().act(act::NetLink{direction().from, direction().to, change,
                                   m_ui->directionBox->currentIndex() > 0});
    else
        session().act(act::Net{false, change});
}

} // namespace flotilla
