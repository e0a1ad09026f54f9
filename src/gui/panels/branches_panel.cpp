#include "gui/panels/branches_panel.h"

#include "gui/base/keyboard.h"
#include "gui/panels/branches_model.h"
#include "gui/panels/comparison_view.h"
#include "gui/widgets/cramped.h"
#include "gui/widgets/row_delegate.h"
#include "gui/widgets/set_up.h"

#include <QLabel>
#include <QToolButton>
#include <QTreeView>

namespace flotilla {

namespace {

/// Returns the title of a branch, its state, and its first safety violation.
Row describeBranch(const QModelIndex &index)
{
    using enum RowPart::Ink;
    Row row{{{index.data().toString(), Plain, index.data(BranchesModel::IsCurrentRole).toBool()}},
            {{index.data(BranchesModel::WordsRole).toString(), Quiet}}};
    if (const QString violation = index.data(BranchesModel::ViolationRole).toString();
        !violation.isEmpty())
        row.further.push_back({violation, Alarm});
    return row;
}

} // namespace

BranchesPanel::BranchesPanel(SessionLink *link, Selection *selection, Commands *commands,
                             QWidget *parent)
    : Panel(link, selection, commands, parent), m_list(new QWidget(this)),
      m_comparison(new ComparisonView(link, (*commands)[CommandId::RepeatActions], this)),
      m_model(new BranchesModel(this)),
      m_delegate(new RowDelegate(RowDelegate::Lines::Two, describeBranch, this)),
      m_tree(new QTreeView(this)), m_hint(new QLabel(this)), m_whatIf(new QWidget(this)),
      m_buttons(columnIn(m_whatIf, {}, 6)), m_foot(new QVBoxLayout), m_commands(commands)
{
    m_hint->setObjectName(QStringLiteral("branchesHint"));
    m_hint->setWordWrap(true);
    m_hint->setMargin(8);
    m_tree->setObjectName(QStringLiteral("branchesTree"));
    m_tree->setAccessibleName(tr("Branches of the run"));
    m_tree->setModel(m_model);
    m_tree->setFrameShape(QFrame::NoFrame);
    m_tree->setAlternatingRowColors(false);
    m_tree->setAllColumnsShowFocus(true);
    m_tree->setExpandsOnDoubleClick(false);
    m_tree->setEditTriggers(QAbstractItemView::NoEditTriggers);
    m_tree->setContextMenuPolicy(Qt::ActionsContextMenu);
    m_tree->setVerticalScrollMode(QAbstractItemView::ScrollPerPixel);
    m_tree->setHeaderHidden(true);
    m_tree->setRootIsDecorated(false);
    m_tree->setItemsExpandable(false);
    m_tree->setItemDelegate(m_delegate);
    QAction *go = this->commands()[CommandId::GoToBranch];
    QAction *rename = this->commands()[CommandId::RenameBranch];
    QAction *remove = this->commands()[CommandId::DeleteBranch];
    for (QAction *action : {go, rename, remove})
        m_tree->addAction(action);
    auto *pages = columnIn(this);
    pages->addWidget(m_list);
    pages->addWidget(m_comparison);
    m_comparison->hide();
    auto *column = columnIn(m_list);
    m_tree->setMinimumHeight(1); // it can scroll, and the buttons cannot
    column->addWidget(m_tree, 1);
    column->addLayout(m_foot);
    m_foot->addWidget(m_hint);
    for (const CommandId command :
         {CommandId::RepeatActions, CommandId::CompareBranch, CommandId::BackToParent}) {
        QToolButton *button = commandButton(this->commands()[command], m_whatIf);
        button->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
        button->setMinimumWidth(1);
        m_buttons->addWidget(button);
        m_tree->addAction(button->defaultAction());
    }
    m_foot->addWidget(m_whatIf);
    m_whatIf->hide();

    connect(m_tree->selectionModel(), &QItemSelectionModel::currentChanged, this,
            &BranchesPanel::updateCommands);
    connect(m_tree, &QTreeView::activated, go, &QAction::trigger);
    connect(go, &QAction::triggered, this,
            [this] { Q_EMIT session().goToBranchRequested(markedId()); });
    connect(remove, &QAction::triggered, this, [this] { Q_EMIT removeRequested(markedId()); });
    connect(rename, &QAction::triggered, this, [this] {
        if (m_tree->isPersistentEditorOpen(m_tree->currentIndex()))
            return; // its name is being written
        m_tree->setFocus(Qt::OtherFocusReason);
        m_tree->edit(m_tree->currentIndex());
    });
    connect(m_model, &BranchesModel::renamed, link, &SessionLink::nameBranchRequested);
    commands->when(CommandId::CompareBranch, this, &BranchesPanel::compare);
    connect(link, &SessionLink::textsChanged, this, &BranchesPanel::allowComparison);
    connect(m_comparison, &ComparisonView::closeRequested, this, [this] { showComparison(false); });
    updateCommands();
}

const BranchFacts *BranchesPanel::branchToCompare() const
{
    const BranchesPtr &branches = session().live().branches;
    if (!branches)
        return nullptr;
    const BranchFacts *marked = isVisible() ? branches->find(markedId()) : nullptr;
    return marked != nullptr ? marked : branches->find(branches->current);
}

void BranchesPanel::compare()
{
    const BranchFacts *branch = branchToCompare();
    if (branch == nullptr || branch->parent == 0)
        return;
    m_comparison->setBranch(branch->id);
    showComparison(true);
}

void BranchesPanel::allowComparison()
{
    const BranchFacts *branch = branchToCompare();
    QString obstacle;
    if (branch == nullptr || session().live().branches->all.size() == 1)
        obstacle = tr("go back in time and act there first");
    else if (branch->parent == 0)
        obstacle = tr("the original run has no parent; select another branch");
    m_commands->allow(CommandId::CompareBranch, obstacle);
}

void BranchesPanel::showComparison(bool isShown)
{
    const bool hadFocus = isAncestorOf(window()->focusWidget());
    m_list->setHidden(isShown);
    m_comparison->setVisible(isShown);
    if (hadFocus)
        (isShown ? static_cast<QWidget *>(m_comparison) : m_tree)->setFocus(Qt::OtherFocusReason);
    allowComparison();
}

void BranchesPanel::beginRun()
{
    m_model->forget();
    m_branches.reset();
    updateCommands();
}

void BranchesPanel::showSnapshot(const Snapshot &snapshot)
{
    if (!snapshot.branches)
        return;
    const bool isNew = m_branches != snapshot.branches;
    const bool hasSwitched = !m_branches || m_branches->current != snapshot.branches->current;
    const int before = markedId();
    m_branches = snapshot.branches;
    m_model->show(snapshot.branches, session().live());
    if (!isNew)
        return allowComparison(); // The panel may just have become visible.
    m_isWhatIf = snapshot.can.repeats && m_branches->all.size() > 1;
    m_tree->expandAll();
    const QModelIndex same = m_model->indexOf(before);
    m_tree->setCurrentIndex(same.isValid() ? same : m_model->indexOf(m_branches->current));
    fitIndentation();
    arrangeFoot();
    updateCommands();
    if (hasSwitched)
        showCurrentBranch();
}

void BranchesPanel::resizeEvent(QResizeEvent *event)
{
    Panel::resizeEvent(event);
    fitIndentation();
    arrangeFoot();
    showCurrentBranch();
}

void BranchesPanel::hideEvent(QHideEvent *event)
{
    Panel::hideEvent(event);
    allowComparison();
}

void BranchesPanel::showCurrentBranch()
{
    if (m_branches)
        m_tree->scrollTo(m_model->indexOf(m_branches->current));
}

/// The deepest branch keeps two thirds of the width for its name.
void BranchesPanel::fitIndentation()
{
    if (!m_branches)
        return;
    int deepest = 1;
    QHash<int, int> depths; // a parent comes before its children
    for (const BranchFacts &branch : m_branches->all)
        deepest = std::max(deepest, *depths.insert(branch.id, depths.value(branch.parent) + 1));
    m_tree->setIndentation(std::min(fontInfo().pixelSize(), width() / 3 / deepest));
}

/// A flat panel puts the hint and the buttons in a row as far as they fit, so the list keeps its room.
void BranchesPanel::arrangeFoot()
{
    const bool isFlat = width() > 2 * height() || isCramped(*this);
    m_buttons->setContentsMargins(8, 0, 8, isFlat ? 2 : 8);
    m_buttons->setDirection(QBoxLayout::LeftToRight);
    const int spare = width() - m_buttons->sizeHint().width();
    const bool isRow = m_isWhatIf && isFlat && spare >= 0;
    if (!isRow)
        m_buttons->setDirection(QBoxLayout::TopToBottom);
    m_foot->setDirection(isRow ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
    m_hint->setText(hintText(isFlat));
    m_hint->setWordWrap(!isRow);
    const int heightOfList = height() - m_hint->heightForWidth(width());
    m_hint->setHidden(isRow ? m_hint->sizeHint().width() > spare
                            : isFlat && heightOfList < 2 * fontMetrics().height());
    m_whatIf->setVisible(isFlat ? isRow : m_isWhatIf);
}

QString BranchesPanel::hintText(bool isBrief) const
{
    if (!m_branches || m_branches->all.size() == 1)
        return tr("To start a branch, go back in the timeline and act there, for example "
                  "crash a server. The original run stays as a branch of its own.");
    if (isTouchInUse())
        return tr("Long press on a branch: switch, compare or delete.");
    const QString advice = tr("To judge a change, select its branch and compare it.");
    return isBrief ? advice : advice + u' ' + tr("Double-click a branch to continue it.");
}

void BranchesPanel::setTheme(const Theme &theme)
{
    m_delegate->setTheme(theme);
    m_comparison->setTheme(theme);
    m_tree->doItemsLayout();
}

int BranchesPanel::markedId() const
{
    return m_tree->currentIndex().data(BranchesModel::IdRole).toInt();
}

void BranchesPanel::updateCommands()
{
    const int id = markedId();
    const bool some = m_branches && m_branches->find(id);
    // It is being lived, or a branch that parted from it is.
    const bool isLived =
        some && std::ranges::count(m_branches->withChildren(id), m_branches->current) > 0;
    commands()[CommandId::GoToBranch]->setEnabled(some && id != m_branches->current);
    commands()[CommandId::RenameBranch]->setEnabled(some);
    commands()[CommandId::DeleteBranch]->setEnabled(some && !isLived);
    allowComparison();
}

} // namespace flotilla
