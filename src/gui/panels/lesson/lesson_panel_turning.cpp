// Page navigation of LessonPanel: which page is shown, and what the buttons, the keys and a
// presenter's remote control do.

#include "gui/files/lesson_shelf.h"
#include "gui/files/run_loader.h"
#include "gui/input/key_router.h"
#include "gui/panels/lesson/lesson_panel.h"
#include "gui/panels/lesson/prediction_box.h"
#include "gui/panels/lesson/predictions.h"
#include "gui/time/lesson_course.h"
#include "gui/widgets/answer_button.h"
#include "ui_lesson_panel.h"

#include <QLineEdit>
#include <QScrollBar>

#include <algorithm>
#include <utility>

namespace flotilla {

/// Returns the index of the page to show: the newest page that the lesson had reached at the shown
/// moment. If several pages share a moment, the page that the reader has turned to is preferred.
///
/// An animated jump through the history shows the page of its destination at once. In contrast, a
/// page towards which the history plays or steps is not shown before the arrival.
std::size_t LessonPanel::pageNow() const
{
    const auto &pages = m_telling->pages;
    const std::size_t count =
        std::clamp<std::size_t>(shown().headsFor.value_or(pages.size()), 1, pages.size());
    std::size_t page = count - 1;
    while (shown().past && page > 0
           && pages[page].moment > shown().glidesTo.value_or(shown().past->number))
        --page;
    return m_turnedTo < count && pages[m_turnedTo].moment == pages[page].moment ? m_turnedTo : page;
}

bool LessonPanel::isAstray() const
{
    const auto &since = m_telling->strayedAt;
    return since && (!shown().past || shown().glidesTo.value_or(shown().past->number) >= *since);
}

bool LessonPanel::isBetweenPages() const
{
    // In the demonstration of a practice question, and while the window animates a jump through the
    // history, the current page describes what is playing. So the lesson is not between pages.
    if (isDemonstration(shown()) || shown().glidesTo)
        return false;
    const LessonState::Page &page = m_telling->pages[pageNow()];
    if (shown().past)
        return shown().past->number > page.moment || shown().headsFor > pageNow();
    return !m_telling->isOver
           && (shown().playing || m_telling->waits == LessonState::Waits::No
               || m_telling->isTaskUnderWay);
}

bool LessonPanel::isNextAtOnce(std::size_t page) const
{
    const auto &pages = m_telling->pages;
    return page + 1 < pages.size() && pages[page].point() == pages[page + 1].point();
}

LessonPanel::Next LessonPanel::next() const
{
    if (m_telling != shown().lesson)
        return Next::Return;
    if (isAstray() && !m_telling->isOver)
        return Next::Recover;
    const bool isLive = !shown().past || shown().glidesTo == shown().timeline.end() - 1;
    if (!isLive || pageNow() + 1 < m_telling->pages.size())
        return shown().playing ? Next::Skip : Next::Turn;
    if (!m_telling->trouble.isEmpty())
        return Next::Restart;
    if (m_telling->isOver)
        return lessonAfter(m_telling->file).isEmpty() ? Next::Shelf : Next::NextLesson;
    if (m_telling->waits == LessonState::Waits::Task && !m_telling->isTaskUnderWay)
        return Next::Nothing;
    return shown().playing ? Next::Skip : Next::GoOn;
}

QString LessonPanel::nextWords() const
{
    if (!isAside() && m_predictions->isWaiting())
        return hasMoreBelow() ? tr("To the question") : tr("Skip question");
    switch (isAside() ? Next::Return : next()) {
    case Next::Nothing:
    case Next::Turn:
    case Next::GoOn:
        return tr("Next");
    case Next::Skip:
        return tr("Skip ahead");
    case Next::Return:
        return tr("Continue");
    case Next::Recover:
        return tr("Back to the page");
    case Next::Restart:
        return tr("Begin again");
    case Next::NextLesson:
        return tr("Next lesson");
    case Next::Shelf:
        return m_wayBack.isEmpty() ? tr("All lessons") : m_wayBack;
    }
    return {};
}

bool LessonPanel::skipQuestion()
{
    if (!m_predictions->isWaiting())
        return true;
    m_predictions->answer(std::nullopt);
    return next() == Next::GoOn || next() == Next::Turn;
}

void LessonPanel::goNext()
{
    if (m_predictions->isWaiting() && hasMoreBelow())
        return m_ui->pageArea->verticalScrollBar()->triggerAction(QScrollBar::SliderToMaximum);
    if (!skipQuestion())
        return;
    const std::size_t page = pageNow();
    switch (next()) {
    case Next::Nothing:
        return;
    case Next::Turn:
        if (isNextAtOnce(page) || !shown().past)
            return turnTo(page + 1);
        return commands()[CommandId::PlayPause]->trigger();
    case Next::GoOn:
        if (shown().glidesTo)
            Q_EMIT session().instantRequested(Instant::never());
        return Q_EMIT session().playRequested();
    case Next::Skip:
        if (!shown().past)
            return Q_EMIT session().skipToNextPageRequested();
        return shown().headsFor ? turnTo(*shown().headsFor)
                                : Q_EMIT session().instantRequested(Instant::never());
    case Next::Return:
        return Q_EMIT session().goToBranchRequested(m_branch);
    case Next::Recover:
        return recover();
    case Next::Restart:
        return Q_EMIT pageRequested(1);
    case Next::NextLesson:
        return open(lessonAfter(m_telling->file));
    case Next::Shelf:
        return m_wayBack.isEmpty() ? choose() : Q_EMIT wayBackRequested();
    }
}

void LessonPanel::goBack()
{
    const std::size_t page = pageNow();
    turnTo(isBetweenPages() || page == 0 ? page : page - 1);
}

void LessonPanel::turnTo(std::size_t page)
{
    noteTurn(page);
    const LessonState::Page &to = m_telling->pages[page];
    if (LessonCourse(session().live()).isLiveAt(page))
        Q_EMIT session().glideToMomentRequested(shown().timeline.end() - 1, Instant::never());
    else
        Q_EMIT session().glideToMomentRequested(to.moment, to.at);
    showPage();
}

void LessonPanel::noteTurn(std::size_t page)
{
    if (std::exchange(m_turnedTo, page) != page && page + 1 == m_telling->pageCount)
        keepProgress(*m_telling, !shown().can.isRealTime());
}

bool LessonPanel::hasRestToPresent() const
{
    const QScrollBar *bar = m_ui->pageArea->verticalScrollBar();
    return (hasMoreBelow() || bar->maximum() - bar->value() > fontMetrics().height() / 2)
           && !isBetweenPages();
}

bool LessonPanel::leadsOn(bool isForward) const
{
    const Next leads = next();
    if (leads == Next::Return || leads == Next::Restart || isAstray())
        return false;
    if (leads != Next::NextLesson && leads != Next::Shelf)
        return true;
    return shown().moment() <= m_telling->pages.back().moment && (!isForward || hasRestToPresent());
}

void LessonPanel::presentNext()
{
    if (isAside())
        return comeBack();
    if (hasRestToPresent())
        return m_ui->pageArea->verticalScrollBar()->triggerAction(QScrollBar::SliderPageStepAdd);
    if (!skipQuestion())
        return;
    const Next leads = next();
    if (leads == Next::NextLesson || leads == Next::Shelf)
        return;
    if (leads == Next::Nothing)
        return Q_EMIT session().helpRequested(true);
    const bool plays = leads == Next::GoOn || leads == Next::Skip
                       || (leads == Next::Turn && !isNextAtOnce(pageNow()));
    if (plays && (!shown().can.isRealTime() || shown().past))
        commands()[CommandId::NextStep]->trigger();
    else
        goNext();
}

void LessonPanel::presentPrevious()
{
    if (isAside())
        return comeBack();
    const std::size_t page = pageNow();
    if (isBetweenPages() || (page > 0 && !isNextAtOnce(page - 1)))
        commands()[CommandId::PreviousStep]->trigger();
    else if (page > 0)
        turnTo(page - 1);
}

bool LessonPanel::hasOwnFocus() const
{
    const QWidget *focus = window()->focusWidget();
    return isAncestorOf(focus) || m_ui->foot->isAncestorOf(focus);
}

/// Moves the focus to the control that the reader needs next: the question, the help button or the
/// Next button. The move is normally not repeated while the page and that control stay the same.
///
/// `hadFocus` says whether the panel had the focus before it was updated. A mouse user's focus is
/// moved only then, so that it does not jump elsewhere when a button disappears.
void LessonPanel::leadFocus(bool hadFocus)
{
    QWidget *target = m_predictions->isWaiting() && isVisible() ? m_predictions->box()
                      : next() == Next::Nothing                 ? static_cast<QWidget *>(m_help)
                                                                : m_ui->nextButton;
    const std::pair<std::size_t, const QWidget *> led(pageNow(), target);
    // Do not take the focus from another widget while the run plays between two pages. The reader
    // may just have typed a command for a task, and a second Enter would then press "Skip ahead".
    if (isAside() || (!hadFocus && isBetweenPages()) || std::exchange(m_led, led) == led)
        return;
    const auto *field = qobject_cast<QLineEdit *>(window()->focusWidget());
    const bool isTyping =
        field != nullptr ? !field->text().isEmpty() : isTypedIn(window()->focusWidget());
    const bool isBusy = isTyping || !isVisible();
    if (commands().keys()->isKeyboardInUse() && (hadFocus || !isBusy))
        target->setFocus(Qt::TabFocusReason);
    else if (hadFocus)
        target->setFocus(Qt::MouseFocusReason);
}

} // namespace flotilla
