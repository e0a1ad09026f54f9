#include "gui/time/tape_bar.h"

#include "gui/base/words.h"
#include "gui/input/commands.h"
#include "gui/time/tape_view.h"
#include "session/branch_course.h"
#include "session/branch_title.h"

#include <QAction>
#include <QHBoxLayout>
#include <QMenu>
#include <QToolButton>

#include <utility>

namespace flotilla {

TapeBar::TapeBar(QWidget *parent)
    : QWidget(parent), m_tape(new TapeView(this)), m_present(new QToolButton(this)),
      m_branchesList(new QToolButton(this))
{
    setAttribute(Qt::WA_StyledBackground); // else a plain widget has none
    m_tape->setObjectName(QStringLiteral("tape"));
    m_tape->setAccessibleName(tr("Timeline"));
    m_present->setObjectName(QStringLiteral("toPresentButton"));
    auto *row = new QHBoxLayout(this);
    row->setContentsMargins(10, 6, 10, 2);
    row->setSpacing(6);
    m_branchesList->setObjectName(QStringLiteral("branchesButton"));
    m_branchesList->setToolTip(tr("List the branches and switch between them"));
    connect(m_branchesList, &QToolButton::clicked, this, &TapeBar::branchesRequested);
    m_branchesList->hide();
    row->addWidget(m_tape, 1);
    row->addWidget(m_branchesList, 0, Qt::AlignTop);
    row->addWidget(m_present, 0, Qt::AlignTop);
}

void TapeBar::follow(SessionLink *session, const Commands *commands)
{
    using enum CommandId;
    connect(session, &SessionLink::aboutToSwitch, this, &TapeBar::beginRun);
    connect(session, &SessionLink::frameChanged, this, &TapeBar::show);
    connect(m_tape, &TapeView::lookRequested, session, &SessionLink::instantRequested);
    connect(m_tape, &TapeView::pointRequested, session, &SessionLink::pointRequested);
    connect(m_tape, &TapeView::partingRequested, this, [session](int branch, Instant at) {
        // The time alone would show the state after the action that began the branch.
        const Snapshot &live = session->live();
        const BranchPoint point = partingOf(courseOf(live, live.branches->current),
                                            courseOf(live, branch), *live.branches);
        if (point.at == at)
            Q_EMIT session->pointRequested(point);
        else
            Q_EMIT session->instantRequested(at);
    });
    connect(m_tape, &TapeView::stepRequested, this,
            [commands](int by) { (*commands)[by < 0 ? StepBack : Step]->trigger(); });
    m_tape->setContextMenuPolicy(Qt::CustomContextMenu);
    connect(m_tape, &QWidget::customContextMenuRequested, this, [=, this](QPoint at) {
        auto *menu = new QMenu(m_tape);
        menu->setAttribute(Qt::WA_DeleteOnClose);
        for (const TapeView::Parting &parting : m_tape->partingsAt(at)) {
            QString title = briefBranchTitle(*m_branches->find(parting.branch));
            menu->addAction(tr("Switch to “%1”").arg(title.replace(u'&', QStringLiteral("&&"))),
                            session, [session, id = parting.branch] {
                                Q_EMIT session->goToBranchRequested(id);
                            });
        }
        if (!menu->isEmpty())
            menu->addSeparator();
        const Timeline &timeline = session->shown().timeline;
        if (const auto wait = session->shown().can.repeats && !timeline.isEmpty()
                                  ? waitForLeader(timeline, timeline.lastUpTo(m_tape->place().at(at.x())))
                                  : std::nullopt)
            menu->addAction(luckQuestion(*wait), session,
                            [session, wait] { Q_EMIT session->luckRequested(*wait); });
        commands->fill(menu, {ToBeginning, BackToElection, BackToCommit, BackToMessage,
                              RunToMessage, RunToCommit, RunToElection, ToPresent});
        if (m_tape->underMouse() && !m_tape->tape().isEmpty()
            && !m_tape->meansTime(at, session->shown().view->now))
            menu->addAction((*commands)[Bookmark]->text(), this,
                            [this, time = m_tape->timeAt(at)] { Q_EMIT bookmarkRequested(time); });
        else // the menu was opened by a key, or at the playhead
            menu->addAction((*commands)[Bookmark]);
        menu->popup(m_tape->mapToGlobal(at));
    });
    QAction *toPresent = (*commands)[ToPresent];
    toPresent->setIconText(tr("Live"));
    m_present->setDefaultAction(toPresent);
    m_present->setAccessibleName(Commands::nameOf(toPresent));
    m_present->setToolButtonStyle(Qt::ToolButtonTextOnly);
}

void TapeBar::setTheme(const Theme &theme)
{
    m_tape->setTheme(theme);
}

void TapeBar::beginRun()
{
    m_tape->beginRun();
    m_branches.reset();
}

void TapeBar::show(const Snapshot &seen)
{
    if (!seen.view)
        return beginRun();
    m_tape->show(seen.timeline, seen.view->now, seen.past.has_value());
    m_tape->setBookmarks(seen.bookmarks);
    if (seen.branches && m_branches != seen.branches)
        showBranches(seen.branches);
    const bool hasRoom = width() > fontInfo().pixelSize() * 40;
    m_branchesList->setVisible(hasRoom && m_branches && m_branches->all.size() > 1);
}

void TapeBar::showBranches(const BranchesPtr &branches)
{
    m_branches = branches;
    QList<TapeView::Parting> partings;
    for (const BranchFacts &other : branches->all)
        if (const Instant at = branches->sharedUntil(branches->current, other.id);
            other.id != branches->current && at >= Instant{})
            partings.append({at, branchTitle(other), other.id});
    m_tape->setPartings(std::move(partings));
    const auto count = static_cast<int>(branches->all.size());
    m_branchesList->setText(tr("%1 branches").arg(count));
    m_branchesList->setAccessibleName(m_branchesList->text());
}

} // namespace flotilla
