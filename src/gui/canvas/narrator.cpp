#include "gui/canvas/narrator.h"

#include "gui/canvas/append_buttons.h"
#include "gui/canvas/canvas_announcer.h"
#include "gui/canvas/cluster_canvas.h"
#include "gui/files/run_loader.h"
#include "gui/widgets/speech.h"
#include "sim/situation/start_check.h"

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

/// True if the lesson has a page between the last violation and the shown moment.
bool hasPageAfterViolation(const Snapshot &snapshot)
{
    return snapshot.lesson && !snapshot.violations.empty()
           && std::ranges::any_of(snapshot.lesson->pages, [&](const LessonState::Page &page) {
                  return page.moment >= snapshot.timeline.first() && page.moment < snapshot.moment()
                         && snapshot.timeline.moment(page.moment).seq
                                >= snapshot.violations.back().seq;
              });
}

/// True if the live run has not advanced since the last action. False while the user follows a
/// lesson, because its page says how to continue.
bool isPausedAfterAction(const Snapshot &snapshot)
{
    const Timeline &run = snapshot.timeline;
    if (!snapshot.view || run.isEmpty() || snapshot.past || snapshot.isStepping
        || (snapshot.isLesson() && !snapshot.lesson->strayedAt))
        return false;
    if (snapshot.can.repeats) {
        const Moment last = run.moment(snapshot.moment());
        return !snapshot.lastAct.isEmpty() && last.marks.contains(Mark::Act)
               && last.at == snapshot.view->now;
    }
    const auto action = run.previous(run.end(), Mark::Act);
    return snapshot.traceFile.isEmpty() && action && run.moment(*action).at == snapshot.view->now;
}

/// True if messages are held for manual delivery and no script is left to deliver them, so that the
/// user has to.
bool holdsAllMessages(const Snapshot &snapshot)
{
    return snapshot.view && snapshot.view->links.isManual() && !snapshot.view->inFlight.empty()
           && !snapshot.past && !snapshot.hasUnplayedScript && snapshot.traceFile.isEmpty();
}

/// Returns a note that explains a pause, held messages or fast-forwarding where the user would not
/// expect them. Returns "" if no note is needed.
QString paceNoteOf(const Snapshot &snapshot)
{
    if (!snapshot.playing)
        return isPausedAfterAction(snapshot) ? Narrator::tr("Paused: press Play or Step.")
                                             : QString();
    if (snapshot.isStill())
        return Narrator::tr("Time waits while you choose.");
    if (holdsAllMessages(snapshot))
        return Narrator::tr("All messages are held.");
    return snapshot.hurries ? Narrator::tr("Fast forward") : QString();
}

/// Returns the captions of the bookmarks at which the run is paused, or which playback has just
/// passed within the current step. Returns "" if there is no such bookmark.
QString bookmarkNoteOf(const Snapshot &snapshot)
{
    QStringList captions;
    for (const ShownBookmark &bookmark : snapshot.bookmarks) {
        const BranchPoint here{snapshot.moment(), snapshot.view->now};
        const bool isJustPassed = bookmark.place && !snapshot.isStepping && snapshot.playsSteps()
                                  && !(here < bookmark.place->point())
                                  && bookmark.place->steps == snapshot.news.steps
                                  && here.at - bookmark.place->at < kStepStaysOpenFor;
        if (snapshot.playing ? isJustPassed : bookmark.isAt(here))
            captions << bookmark.mark.caption.simplified();
    }
    return captions.join(u" · ");
}

} // namespace

Narrator::Narrator(Selection *selection, ClusterCanvas *canvas)
    : QObject(canvas), m_selection(selection), m_canvas(canvas)
{
    connect(selection, &Selection::changed, this, &Narrator::updateHeadline);
}

void Narrator::showSnapshot(const Snapshot &snapshot,
                            const std::optional<std::string> &whyUnreachable)
{
    m_view = snapshot.view;
    m_baseHeadline = m_view ? headlineOf(*m_view, snapshot.options, snapshot.violations,
                                         &snapshot.timeline, snapshot.scriptActsAt)
                            : Headline{};
    if (!snapshot.violations.empty() && whyUnreachable)
        m_baseHeadline.detail = situation::unreachableBlame() + ' ' + *whyUnreachable;
    const bool isScripted = isDemonstration(snapshot);
    // Do not name the timer that is due next, because the demonstration decides which one expires.
    if (isScripted && m_baseHeadline.isWaitingForTimer)
        m_baseHeadline.detail.clear();
    const ServerView *leader = m_view ? m_view->leader() : nullptr;
    if (leader != nullptr && snapshot.following && snapshot.can.repeats && snapshot.acts == 0
        && !snapshot.lesson && !m_baseHeadline.isBroken)
        m_baseHeadline.detail =
            tr("Your turn: send a command such as x=1, or click %1 to crash it.")
                .arg(QString::fromStdString(leader->name))
                .toStdString();
    // While a lesson is paused at a page, the headline shows the state instead of the news, because
    // the page's text refers to the state.
    const bool isPausedAtPage =
        snapshot.lesson && !snapshot.playing && !snapshot.headsFor && !snapshot.news.isFastForward
        && std::ranges::count(snapshot.lesson->pages, snapshot.moment(), &LessonState::Page::moment)
               > 0;
    News news = snapshot.news;
    // Once the lesson has moved past a violation, the news may replace the violation's headline.
    news.precedesViolation = news.precedesViolation || hasPageAfterViolation(snapshot);
    if (!isPausedAtPage)
        m_baseHeadline = withNews(std::move(m_baseHeadline), news);
    // Keep the question until the first caption arrives. Otherwise the headline of the state would
    // flash up in between.
    m_isQuestionPinned = !m_predictionQuestion.isEmpty() && snapshot.lesson && snapshot.playing
                         && snapshot.news.title.empty();
    QString pace = paceNoteOf(snapshot);
    const QString bookmark = bookmarkNoteOf(snapshot);
    if (std::exchange(m_lastNews, news) != news)
        m_bookmarkCaptionAtUndo = news.isUndo ? bookmark : QString();
    if (!bookmark.isEmpty()) {
        if (!snapshot.playing && !m_baseHeadline.isBroken && bookmark != m_bookmarkCaptionAtUndo) {
            m_baseHeadline.detail = std::exchange(m_baseHeadline.title, bookmark.toStdString())
                                    + ' ' + m_baseHeadline.detail;
            m_baseHeadline.flag = Headline::Flag::Title;
        } else if (!snapshot.isChoosing) {
            pace = bookmark;
            m_baseHeadline.flag = Headline::Flag::PaceNote;
        }
    }
    m_canvas->setPace(pace);
    m_canvas->setHint(snapshot.lesson || snapshot.past ? QString() : appendButtonHint(*m_canvas));
    const bool waitsForChoice =
        snapshot.playing && snapshot.isStill(); // The step is announced once it is complete.
    if (!isPausedAtPage && m_predictionQuestion.isEmpty() && !waitsForChoice)
        m_canvas->announcer()->tellHeadline(m_baseHeadline,
                                            !snapshot.news.title.empty() || !snapshot.playing);
    announcePause(snapshot, isPausedAtPage);
    updateHeadline();
}

/// Announces to screen readers that playback has paused, or that the run waits after an action. A
/// pause at a lesson's page is skipped, because the page has its own announcement.
void Narrator::announcePause(const Snapshot &snapshot, bool isPausedAtPage)
{
    const bool played = std::exchange(m_wasPlaying, snapshot.playing && !snapshot.isStepping);
    const bool rested =
        std::exchange(m_wasPausedAfterAction, !snapshot.playing && isPausedAfterAction(snapshot));
    if (m_wasPausedAfterAction && !rested)
        announce(m_canvas, paceNoteOf(snapshot));
    else if (played && !snapshot.playing && !isPausedAtPage)
        announce(m_canvas, tr("Paused."));
}

void Narrator::setQuestion(const QString &question)
{
    m_canvas->setHidesOutcome(!question.isEmpty());
    if (!m_isQuestionPinned && std::exchange(m_predictionQuestion, question) != question)
        updateHeadline();
}

void Narrator::updateHeadline()
{
    Headline headline = m_baseHeadline;
    if (!m_predictionQuestion.isEmpty()) {
        headline.title = tr("What do you predict?").toStdString();
        headline.detail = m_predictionQuestion.toStdString();
        headline.isBroken = false;
        headline.flag = Headline::Flag::None;
    }
    // An explanation may refer to a time at which the run had more servers than the shown view has.
    const Argument &explained = m_selection->lit().argument;
    const auto isThere = [this](const Argument::Group &group) {
        return m_view && group.servers.bits() >> m_view->servers.size() == 0;
    };
    if (!explained.isEmpty() && std::ranges::all_of(explained.groups, isThere)
        && !m_baseHeadline.isBroken)
        headline.argument = explained;
    m_canvas->setHeadline(headline);
}

} // namespace flotilla
