#include "gui/time/branch_guide.h"

#include "gui/base/words.h"
#include "gui/input/commands.h"
#include "gui/input/key_texts.h"
#include "gui/time/bookmarks.h"
#include "gui/time/branch_words.h"
#include "gui/widgets/message_bar.h"
#include "session/branch_course.h"
#include "session/branch_title.h"

#include <utility>

namespace flotilla {

BranchGuide::BranchGuide(SessionLink *session, Commands *commands, Bookmarks *bookmarks,
                         MessageBar *bar)
    : QObject(bar), m_session(session), m_commands(commands), m_bookmarks(bookmarks), m_bar(bar)
{
    commands->when(CommandId::RepeatActions, session, &SessionLink::repeatLaterActions);
    commands->when(CommandId::BackToParent, session, &SessionLink::parentRequested);
    connect((*commands)[CommandId::Present], &QAction::toggled, bar, &QWidget::hide);
    connect(session, &SessionLink::aboutToSwitch, this, &BranchGuide::handleAboutToSwitch);
    connect(session, &SessionLink::repeatLaterActionsRequested, this,
            [this] { m_bookmarkCountBeforeRepeat = m_session->shown().bookmarks.size(); });
    connect(session, &SessionLink::switched, this, &BranchGuide::showRepeatedActionsNotice);
    connect(session, &SessionLink::switched, this, [this] {
        if (const auto parting = std::exchange(m_partingToShow, std::nullopt))
            Q_EMIT m_session->pointRequested(*parting);
    });
    connect(session, &SessionLink::textsChanged, this, &BranchGuide::updateCommandsAndNotice);
    connect(session, &SessionLink::nothingRepeated, this, [session](const RepeatReport &report) {
        Q_EMIT session->inputRefused(repeatReportWords(report));
    });
}

void BranchGuide::setCramped(bool isCramped)
{
    m_isWindowCramped = isCramped;
    if (isCramped && !m_bar->isHidden())
        m_bar->fade();
}

bool BranchGuide::usesBriefNotices() const
{
    return m_isWindowCramped || (*m_commands)[CommandId::Present]->isChecked();
}

QString BranchGuide::withBackKeyHint(const QString &text, const Snapshot &live) const
{
    if (!(*m_commands)[CommandId::Present]->isChecked() || live.isLesson()
        || live.branches->find(live.branches->current)->own != 0)
        return text;
    return text + u' ' + withKeys(tr("{PreviousRun} takes you back."));
}

void BranchGuide::handleAboutToSwitch(const Snapshot &next, bool isOtherRun)
{
    const Snapshot &before = m_session->live();
    const int ignored = std::exchange(m_ignoredBranch, 0);
    m_bar->withdrawOffer();
    // Hide the notice if another run is opened, or if the branch that is being left no longer
    // exists in `next`. That happens when Undo has removed the branch.
    if (isOtherRun || !before.branches || next.branches->current == ignored
        || next.branches->find(before.branches->current) == nullptr) {
        m_noticeKind = NoticeKind::Other;
        m_bar->hide();
    } else if (before.branches->current != next.branches->current) {
        showBranchChangeNotice(next, before);
    } else if (next.arrival) {
        m_noticeKind = NoticeKind::Repeat;
    } else if (m_noticeKind == NoticeKind::Repeat && !m_bar->isHidden()
               && next.behind.actions > before.behind.actions) { // The user has undone Repeat.
        showNewBranchNotice(next);
    }
}

void BranchGuide::showBranchChangeNotice(const Snapshot &next, const Snapshot &before)
{
    const BranchFacts &branch = *next.branches->find(next.branches->current);
    m_noticeKind = NoticeKind::Other;
    if (next.arrival)
        m_bar->tell(MessageBar::Tone::Note,
                    returnedToParentWords(branch, *next.branches->find(before.branches->current),
                                          std::get<LeftBehind>(next.arrival->how)));
    else if (before.branches->find(branch.id) != nullptr)
        showContinuedNotice(next, before);
    else if (next.can.repeats && branch.own == 0 && !before.isLesson())
        showNewBranchNotice(next);
    else
        m_bar->tell(MessageBar::Tone::Note, branchStartWords(branch));
}

void BranchGuide::showContinuedNotice(const Snapshot &next, const Snapshot &before)
{
    const BranchFacts &branch = *next.branches->find(next.branches->current);
    // A presenter switches in order to tell the other ending. A lesson's pages lead by themselves.
    if ((*m_commands)[CommandId::Present]->isChecked() && !next.isLesson())
        m_partingToShow = partingOf(courseOf(next, branch.id),
                                    courseOf(next, before.branches->current), *next.branches);
    const QString words =
        tr("Branch “%1” continues at %2 s.")
            .arg(branchTitle(branch),
                 clockWords(m_partingToShow ? m_partingToShow->at : next.view->now));
    if (!before.parting || before.branches->parent()->id != branch.id || next.isLesson()
        || usesBriefNotices())
        return m_bar->tell(MessageBar::Tone::Note, words);
    m_bar->tell(MessageBar::Tone::Offer, words, tr("Show where the branches part"),
                [this, point = pointOf(next.timeline, next.actions->size(), *before.parting)] {
                    Q_EMIT m_session->pointRequested(point);
                });
    m_bar->fade();
}

void BranchGuide::showRepeatedActionsNotice(const Snapshot &live)
{
    const auto *report = live.arrival ? std::get_if<RepeatReport>(&live.arrival->how) : nullptr;
    if (report == nullptr)
        return;
    QString words = repeatReportWords(*report);
    if (m_session->shown().bookmarks.size() < m_bookmarkCountBeforeRepeat)
        words += u'\n' + tr("Later bookmarks no longer fit this branch. Undo restores them.");
    const std::size_t left = m_bookmarks->countLeftInParent();
    if (left == 0 || (*m_commands)[CommandId::Present]->isChecked())
        return showWithReturnButton(words, live);
    m_bar->tell(MessageBar::Tone::Note,
                words + u'\n'
                    + tr("Bookmarks left behind: %1. Their captions may be untrue here.").arg(left),
                tr("Copy the bookmarks here"), [this, words] {
                    m_bookmarks->copyFromParent();
                    showWithReturnButton(words, m_session->live());
                });
    m_bar->offerAlso((*m_commands)[CommandId::BackToParent]);
}

void BranchGuide::showNewBranchNotice(const Snapshot &live)
{
    m_noticeKind = NoticeKind::NewBranch;
    showWithReturnButton(newBranchWords(live), live);
    if (live.behind.isEmpty())
        m_bar->fade();
}

void BranchGuide::showWithReturnButton(const QString &text, const Snapshot &live)
{
    if (usesBriefNotices())
        return m_bar->tell(MessageBar::Tone::Note, withBackKeyHint(text, live));
    const bool namesParent = m_noticeKind == NoticeKind::NewBranch && !live.behind.isEmpty();
    const BranchFacts &parent = *live.branches->parent();
    m_bar->tell(MessageBar::Tone::Note, text,
                namesParent ? tr("Return there") : tr("Return to the branch before"),
                [this, id = parent.id] { Q_EMIT m_session->goToBranchRequested(id); });
}

/// Enables or disables the commands that need a parent branch, and updates the notice about a
/// new branch. That notice counts the client commands that only the parent branch has committed.
/// The count drops if the new branch commits a command that was in flight when the branches parted.
void BranchGuide::updateCommandsAndNotice()
{
    const Snapshot &live = m_session->live();
    QString obstacle;
    if (!live.branches || live.branches->parent() == nullptr)
        obstacle = tr("go back in time and act there first");
    m_commands->allow(CommandId::BackToParent, obstacle);
    if (obstacle.isEmpty() && !live.hasLaterActions)
        obstacle = live.hasUnplayedScript ? tr("a script is playing")
                                          : tr("none comes after this branch's last action");
    m_commands->allow(CommandId::RepeatActions, obstacle);
    if (m_noticeKind != NoticeKind::NewBranch || m_bar->isHidden())
        return;
    m_bar->offerAlso(live.hasLaterActions && !usesBriefNotices()
                         ? (*m_commands)[CommandId::RepeatActions]
                         : nullptr,
                     tr("Repeat actions"));
    if (const QString words = withBackKeyHint(newBranchWords(live), live); words != m_bar->text()) {
        if (live.behind.isEmpty())
            showNewBranchNotice(live);
        else
            m_bar->reword(words);
    }
}

} // namespace flotilla
