#include "gui/panels/branches_model.h"

#include "gui/base/safety_words.h"
#include "gui/base/words.h"
#include "gui/widgets/plain_tip.h"
#include "model/story/run_story.h"
#include "session/branch_course.h"
#include "session/branch_leader.h"
#include "session/branch_title.h"

#include <QLocale>
#include <QScopedValueRollback>

namespace flotilla {

namespace {

/// With what the view of the present tells.
BranchFacts livedNow(BranchFacts facts, const Snapshot &live)
{
    const ClusterView &view = *live.view;
    facts.course = std::make_shared<const BranchCourse>(courseOf(live, facts.id));
    facts.end = view.now;
    facts.committed = highestCommitOf(view.servers);
    describeLeader(facts, view);
    return facts;
}

/// Returns a line that names the first safety violation of `branch`, or "" if it has none.
QString branchViolationLine(const BranchFacts &branch)
{
    const Timeline &timeline = branch.course->timeline;
    const auto moment =
        timeline.isEmpty() ? std::nullopt : timeline.next(timeline.first(), Mark::Violation);
    QString line;
    if (moment)
        timeline.story().forEachFrom(*moment, [&](const StoryFact &one) {
            if (const auto *violated = one.as<fact::Violated>())
                line = BranchesModel::tr("%1 is violated at %2 s")
                           .arg(propertyName(violated->property), clockWords(one.at));
            return line.isEmpty() && one.moment == *moment;
        });
    return line;
}

} // namespace

BranchesModel::BranchesModel(QObject *parent) : QStandardItemModel(0, 1, parent)
{
    connect(this, &QStandardItemModel::itemChanged, this, [this](const QStandardItem *item) {
        if (!m_isWriting)
            Q_EMIT renamed(item->data(IdRole).toInt(), item->text());
    });
}

void BranchesModel::forget()
{
    m_branches.reset();
    removeRows(0, rowCount());
}

QModelIndex BranchesModel::indexOf(int id) const
{
    const auto found = match(index(0, 0), IdRole, id, 1, Qt::MatchExactly | Qt::MatchRecursive);
    return found.isEmpty() ? QModelIndex() : found.front();
}

void BranchesModel::show(const BranchesPtr &branches, const Snapshot &live)
{
    const QScopedValueRollback writing(m_isWriting, true);
    const bool isNew = m_branches != branches;
    if (isNew) {
        m_branches = branches;
        build(*m_branches);
    }
    const BranchFacts current = livedNow(*m_branches->find(m_branches->current), live);
    write(current, true);
    for (const BranchFacts &other : m_branches->all)
        if (isNew && other.id != current.id)
            write(other, false);
}

void BranchesModel::build(const Branches &branches)
{
    removeRows(0, rowCount());
    for (const BranchFacts &branch : branches.all) {
        auto *item = new QStandardItem; // the model's, in a moment
        item->setData(branch.id, IdRole);
        QStandardItem *parent = itemFromIndex(indexOf(branch.parent));
        (parent ? parent : invisibleRootItem())->appendRow(item);
    }
}

/// Only what differs, since every change is told to who reads screens.
void BranchesModel::write(const BranchFacts &branch, bool isCurrent)
{
    QStandardItem *item = itemFromIndex(indexOf(branch.id));
    const auto set = [item](const QVariant &value, int role) {
        if (item->data(role) != value)
            item->setData(value, role);
    };
    const QString title = branchTitle(branch);
    const QString span = tr("%1 to %2 s").arg(clockWords(branch.parting), clockWords(branch.end));
    const QString leader = branch.leader.isEmpty()
                               ? tr("no leader in term %1").arg(branch.term.value)
                               : tr("%1 leads term %2").arg(branch.leader).arg(branch.term.value);
    const QString brief = span + QStringLiteral(" · ") + leader;
    const QString line = brief + QStringLiteral(" · ")
                         + tr("%1 committed").arg(QLocale().toString(branch.committed.value));
    const QString violation = branchViolationLine(branch);
    const QString all = violation.isEmpty() ? line : line + u'\n' + violation;
    set(violation, ViolationRole);
    set(title, Qt::DisplayRole);
    set(brief, WordsRole);
    set(isCurrent, IsCurrentRole);
    set(tr("%1: %2").arg(title, line), Qt::AccessibleTextRole);
    set(violation, Qt::AccessibleDescriptionRole);
    set(plainTip(isCurrent ? tr("%1\n%2").arg(title, all)
                           : tr("%1\n%2\nDouble-click: continue this branch").arg(title, all)),
        Qt::ToolTipRole);
}

} // namespace flotilla
