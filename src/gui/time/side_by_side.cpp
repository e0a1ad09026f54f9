#include "gui/time/side_by_side.h"

#include "explain/comparison.h"
#include "gui/canvas/branch_picture.h"
#include "gui/canvas/cluster_canvas.h"
#include "gui/time/beside_bar.h"
#include "gui/words.h"

#include <QAction>
#include <QEvent>

#include <algorithm>
#include <utility>

namespace flotilla {

SideBySide::SideBySide(QAction *toggle, ClusterCanvas *canvas, BranchPicture *picture,
                       BesideBar *bar, QObject *parent)
    : QObject(parent), m_toggle(toggle), m_canvas(canvas), m_picture(picture), m_bar(bar)
{
    connect(toggle, &QAction::toggled, this, &SideBySide::update);
    canvas->installEventFilter(this);
}

/// Where its servers stand, those of the other picture are to stand too.
bool SideBySide::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::Resize && m_toggle->isChecked())
        QMetaObject::invokeMethod(this, &SideBySide::update, Qt::QueuedConnection);
    return QObject::eventFilter(watched, event);
}

void SideBySide::beginRun()
{
    m_toggle->setChecked(false);
    m_view.reset();
    m_timeline = {};
    m_branches.reset();
    m_file.reset();
    m_lived = m_other = 0;
}

void SideBySide::show(const Snapshot &seen)
{
    m_view = seen.view;
    m_timeline = seen.timeline;
    m_branches = seen.branches;
    m_repeats = seen.can.repeats;
    if (seen.branches && seen.branches->current != m_lived) {
        // What was lived before is what one wants to see beside what came of it.
        m_other = std::exchange(m_lived, seen.branches->current);
        m_file.reset();
    }
    update();
}

void SideBySide::prefer(int id)
{
    if (id == m_lived)
        return;
    m_other = id;
    m_file.reset();
    update();
}

void SideBySide::showBeside(const QString &name, const Timeline &timeline)
{
    m_file.emplace().name = name;
    m_file->timeline = timeline;
    m_toggle->setChecked(true);
    update();
}

/// The one that was asked for; else the one that this one parted from, or the last that did from it.
void SideBySide::choose(const Branches &branches)
{
    if (m_other != m_lived && branches.find(m_other))
        return;
    m_other = branches.find(m_lived)->parent;
    if (m_other == 0 && branches.all.size() > 1)
        m_other = branches.all.back().id;
}

void SideBySide::update()
{
    const bool isThere = m_view && m_branches && (m_file || m_branches->all.size() > 1);
    m_toggle->setEnabled(isThere);
    const bool isOn = isThere && m_toggle->isChecked();
    m_picture->setVisible(isOn);
    m_bar->setVisible(isOn);
    if (!isOn)
        return m_canvas->setDiffering({});
    choose(*m_branches);
    const BranchFacts &here = *m_branches->find(m_lived);
    const BranchFacts &there = m_file ? *m_file : *m_branches->find(m_other);
    const Instant at = std::min(m_view->now, there.timeline.frontier());
    auto view = std::make_shared<const ClusterView>(there.timeline.at(at));
    const Changes differs =
        m_view->servers.size() == view->servers.size() ? changesBetween(*m_view, *view) : Changes{};
    m_canvas->setDiffering(differs);
    m_picture->setOptions(m_canvas->options());
    m_picture->setView(std::move(view), differs);
    name(here, there);
    if (m_file || !m_repeats)
        m_bar->tell(tr("These are separate runs, so some differences are chance."), {});
    else
        compareWith(here, there, at);
}

void SideBySide::name(const BranchFacts &here, const BranchFacts &there)
{
    const bool isOver = m_view->now > there.timeline.frontier();
    const QString end = clockWords(there.timeline.frontier());
    m_bar->name(tr("Left: %1").arg(branchTitle(here)),
                isOver ? tr("Right: %1, which ends at %2 s").arg(branchTitle(there), end)
                       : tr("Right: %1, at the same time").arg(branchTitle(there)));
    m_picture->setAccessibleName(tr("Another branch: %1").arg(branchTitle(there)));
}

/// It is told of the act that only one of them has, whichever of the two that is.
void SideBySide::compareWith(const BranchFacts &here, const BranchFacts &there, Instant at)
{
    const bool isChild = here.parent == there.id;
    const bool isParent = there.parent == here.id;
    const BranchFacts &parted = isParent ? there : here;
    const bool actIsHere = isParent == parted.isUndo; // what was taken back is in the other one
    const bool isActOfOne = isChild || isParent;
    const Timeline &ours = m_timeline;
    const RunComparison comparison = !isActOfOne || actIsHere ? compare(ours, there.timeline, at)
                                                           : compare(there.timeline, ours, at);
    const QString act = isActOfOne ? actionWords(parted.cause) : branchTitle(here);
    const QString cost = QString::fromStdString(costWords(comparison, act.toStdString()));
    m_bar->tell(isActOfOne ? cost : tr("Compared with “%1”: %2").arg(branchTitle(there), cost),
                QString::fromStdString(delayWords(comparison)));
}

} // namespace flotilla
