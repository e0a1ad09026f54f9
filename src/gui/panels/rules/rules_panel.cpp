#include "gui/panels/rules/rules_panel.h"

#include "explain/rule_words.h"
#include "gui/base/safety_words.h"
#include "gui/input/command_table.h"
#include "gui/panels/rules/claim_delegate.h"
#include "gui/panels/rules/claim_model.h"
#include "gui/panels/rules/safety_panel.h"
#include "gui/widgets/cramped.h"
#include "gui/widgets/set_up.h"

#include <QLabel>
#include <QListView>
#include <QScrollBar>

#include <algorithm>

namespace flotilla {

namespace {

Claim::Standing standingOf(Rule rule, const std::vector<RaftOptions> &servers)
{
    const auto off = std::ranges::count_if(
        servers, [rule](const RaftOptions &options) { return options.isOff(rule); });
    if (off == 0)
        return Claim::Standing::On;
    return off == std::ssize(servers) ? Claim::Standing::Off : Claim::Standing::Partly;
}

} // namespace

RulesPanel::RulesPanel(SessionLink *link, Selection *selection, Commands *commands, QWidget *parent)
    : Panel(link, selection, commands, parent), m_list(new QListView(this)),
      m_model(new ClaimModel(this)), m_delegate(new ClaimDelegate(this)), m_hint(new QLabel(this)),
      m_safety(new SafetyPanel(link, selection, commands, this))
{
    setUpPlainLabel(m_hint, "rulesHint");
    m_hint->setText(tr("Disable a rule and see which safety property is violated."));
    setUpPanelList(m_list, "rulesView", tr("Rules of Raft"), m_model, m_delegate);
    auto *column = columnIn(this);
    column->addWidget(m_hint);
    column->addWidget(m_list, 1);
    column->addWidget(m_safety);
    connect(m_safety, &SafetyPanel::unfolded, this, [this](bool isOpen) {
        m_showsSafety = isOpen;
        shareRoom();
    });
    connect(this, &Panel::resized, this, &RulesPanel::shareRoom);
    connect(link, &SessionLink::aboutToSwitch, this, &RulesPanel::fitTo);
    connect(m_model, &ClaimModel::switchRequested, this, [this](int row, bool on) {
        OptionsChange change;
        (on ? change.rulesOn : change.rulesOff).insert(static_cast<Rule>(row));
        session().act(act::Set{{}, change});
    });
    connect(selection, &Selection::changed, this, &RulesPanel::showLit);
    // The panel may get its size, and the rules their lines, only later.
    connect(m_list->verticalScrollBar(), &QScrollBar::rangeChanged, this, [this] {
        if (m_lit)
            m_list->scrollTo(m_list->currentIndex(), QAbstractItemView::PositionAtTop);
    });
}

void RulesPanel::fitTo(const Snapshot &run)
{
    m_hasRules = !run.can.isRealTime() && run.can.takes(act::Set{});
    m_safety->setAlone(!m_hasRules);
    shareRoom();
    constexpr CommandId kName = CommandId::ShowRules;
    commands()[kName]->setText(
        m_hasRules      ? saidInTable(commandTable()[static_cast<std::size_t>(kName)].text)
        : run.diagnosis ? tr("Findings")
                        : tr("Safety"));
}

/// On a phone, there is room for the rules or for the properties.
void RulesPanel::shareRoom()
{
    const bool showsRules = m_hasRules && !(m_showsSafety && isCramped(*this));
    m_hint->setVisible(showsRules && !isCramped(*this));
    m_list->setVisible(showsRules);
    static_cast<QBoxLayout *>(layout())->setStretchFactor(m_safety,
                                                          m_showsSafety || !m_hasRules ? 1 : 0);
}

void RulesPanel::showSafety()
{
    m_safety->setFolded(false);
}

void RulesPanel::beginRun()
{
    m_lit.reset();
    m_model->show({});
}

void RulesPanel::showSnapshot(const Snapshot &snapshot)
{
    if (!snapshot.view || snapshot.options.empty()) // none: a trace
        return beginRun();
    QList<Claim> lines;
    for (std::size_t i = 0; i < kRules; ++i) {
        const auto rule = static_cast<Rule>(i);
        const RuleWords words = wordsOf(rule);
        lines.append({standingOf(rule, snapshot.options),
                      QString::fromStdString(words.name),
                      QString::fromStdString(words.says),
                      paperSectionWords(words.section),
                      {},
                      {}});
    }
    m_model->show(lines);
    showLit();
}

/// Brings it into sight, once: who reads may then go elsewhere.
void RulesPanel::showLit()
{
    if (m_lit == selection().lit().rule || m_model->rowCount() == 0)
        return;
    m_lit = selection().lit().rule;
    if (!m_lit)
        return m_list->selectionModel()->clear();
    m_safety->setFolded(true);
    const QModelIndex index = m_model->index(static_cast<int>(*m_lit));
    m_list->setCurrentIndex(index);
    m_list->scrollTo(index, QAbstractItemView::PositionAtTop);
}

void RulesPanel::setTheme(const Theme &theme)
{
    m_delegate->setTheme(theme);
    m_safety->setTheme(theme);
    m_hint->setFont(theme.font(theme.readingSize()));
    m_list->doItemsLayout();
}

} // namespace flotilla
