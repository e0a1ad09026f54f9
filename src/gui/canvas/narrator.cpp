#include "gui/canvas/narrator.h"

#include "gui/canvas/append_buttons.h"
#include "gui/canvas/canvas_announcer.h"
#include "gui/canvas/cluster_canvas.h"
#include "gui/files/run_loader.h"
#include "gui/widgets/speech.h"
#include "picture/audience.h"
#include "sim/situation/start_check.h"

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

/// True if the lesson has a page at or after the run's latest violation, and before the shown
/// moment.
bool hasPageAfterViolation(const Snapshot &snapshot)
{
    return snapshot.lesson && !snapshot.violations.empty()
           && std::ranges::any_of(snapshot.lesson->pages, [&](const LessonState::Page &page) {
                  return page.moment >= snapshot.timeline.first() && page.moment < snapshot.moment()
                         && snapshot.timeline.moment(page.moment).seq
                                >= snapshot.violations.back().seq;
              });
}

/// Decides whether to remind the user to press Play or Step, because the live run still stands at
/// its latest action. A user who follows a lesson needs no reminder, because the lesson's page says
/// how to continue.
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

/// True if the live run is shown and has messages that wait for the user to deliver them. This
/// requires manual delivery, and that no script lines are left to play. False for a trace file.
bool holdsAllMessages(const Snapshot &snapshot)
{
    return snapshot.view && snapshot.view->links.isManual() && !snapshot.view->inFlight.empty()
           && !snapshot.past && !snapshot.hasUnplayedScript && snapshot.traceFile.isEmpty();
}

/// Returns a short note on why the run stands still or moves unusually fast, such as "All messages
/// are held." Returns "" if no note is needed.
QString paceNoteOf(const Snapshot &snapshot)
{
    if (!snapshot.playing && !isPausedAfterAction(snapshot))
        return {};
    if (snapshot.playing && snapshot.isStill())
        return Narrator::tr("Time waits while you choose.");
    if (holdsAllMessages(snapshot))
        return Narrator::tr("All messages are held.");
    if (!snapshot.playing)
        return Narrator::tr("Time is paused: press Play or Step.");
    return snapshot.hurries ? Narrator::tr("Fast forward") : QString();
}

/// Returns what the bookmarks add to the headline now. In a pause, these are the bookmarks at the
/// shown position, unless a talk has a page there. While Play goes through the story's steps, they
/// are the bookmarks that it has just passed in the current step. None are shown during a Step.
PresentedPage bookmarkPageOf(const Snapshot &snapshot)
{
    if (snapshot.page)
        return *snapshot.page;
    PresentedPage page;
    QStringList captions;
    for (const ShownBookmark &bookmark : snapshot.bookmarks) {
        const BranchPoint here{snapshot.moment(), snapshot.view->now};
        const bool isJustPassed = bookmark.place && !snapshot.isStepping && snapshot.playsSteps()
                                  && !(here < bookmark.place->point())
                                  && bookmark.place->steps == snapshot.news.steps
                                  && here.at - bookmark.place->at < kStepStaysOpenFor;
        if (snapshot.playing ? isJustPassed : bookmark.isAt(here)) {
            captions << bookmark.mark.caption.simplified();
            page.entry = std::max(page.entry, bookmark.mark.entry);
        }
    }
    page.bookmark = captions.join(u" · ");
    return page;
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
    // While the cluster waits for a timer, the detail line may name the timer that is due next.
    // Omit that line in a demonstration, because its script may make another timer expire.
    if (isScripted && m_baseHeadline.isWaitingForTimer)
        m_baseHeadline.detail.clear();
    const ServerView *leader = m_view ? m_view->leader() : nullptr;
    m_mouseHint.clear();
    if (leader != nullptr && snapshot.following && snapshot.can.repeats && snapshot.acts == 0
        && !snapshot.lesson && !m_baseHeadline.isBroken) {
        m_mouseHint = tr("Your turn: send a command such as x=1, or click %1 to crash it.")
                          .arg(QString::fromStdString(leader->name))
                          .toStdString();
        m_detailBehindHint = std::exchange(m_baseHeadline.detail, m_mouseHint);
    }
    // While a lesson is paused at a page, the headline shows the state instead of the news, because
    // the page's text refers to the state. The news of a fast-forward is still shown.
    const bool isPausedAtPage = snapshot.lesson && !snapshot.playing && !snapshot.headsFor
                                && !snapshot.news.isFastForward
                                && std::ranges::contains(snapshot.lesson->pages, snapshot.moment(),
                                                         &LessonState::Page::moment);
    const PresentedPage page = bookmarkPageOf(snapshot);
    News news = snapshot.news;
    // Normally the headline keeps reporting a violation. Once a lesson has moved on from a page
    // after the violation, let the news take over the headline again.
    news.precedesViolation =
        news.precedesViolation || page.hidesViolation || hasPageAfterViolation(snapshot);
    if (!isPausedAtPage)
        m_baseHeadline = withNews(std::move(m_baseHeadline), news);
    if (news.hasMouseHint) {
        m_mouseHint = news.detail;
        m_detailBehindHint.clear();
    }
    // When the lesson plays on after a question, keep the question in the headline until the first
    // caption arrives. Otherwise the description of the cluster state would flash up in between.
    m_isQuestionPinned = !m_predictionQuestion.isEmpty() && snapshot.lesson && snapshot.playing
                         && snapshot.news.title.empty();
    QString pace = paceNoteOf(snapshot);
    const QString &bookmark = page.bookmark;
    if (std::exchange(m_lastNews, news) != news)
        m_bookmarkCaptionAtUndo = news.isUndo ? bookmark : QString();
    if (!bookmark.isEmpty()) {
        if (!snapshot.playing && !m_baseHeadline.isBroken && bookmark != m_bookmarkCaptionAtUndo) {
            m_baseHeadline = withBookmark(std::move(m_baseHeadline), bookmark.toStdString());
        } else if (!snapshot.isChoosing) {
            pace = bookmark;
            m_baseHeadline.flag = Headline::Flag::PaceNote;
        }
    }
    if (!page.ending.isEmpty())
        m_baseHeadline = withOtherEnding(std::move(m_baseHeadline), page.ending);
    if (!snapshot.playing && page.entry != Index{})
        m_baseHeadline =
            withLookAt(std::move(m_baseHeadline), snapshot.timeline, snapshot.moment(), page.entry);
    m_canvas->setPace(pace);
    m_canvas->setHint(snapshot.lesson || snapshot.past ? QString() : appendButtonHint(*m_canvas));
    // While time waits for the user to choose, for example in a menu, the step may be incomplete.
    // Announce it to screen readers later.
    const bool waitsForChoice = snapshot.playing && snapshot.isStill();
    if (!isPausedAtPage && m_predictionQuestion.isEmpty() && !waitsForChoice)
        m_canvas->announcer()->tellHeadline(m_baseHeadline,
                                            !snapshot.news.title.empty() || !snapshot.playing);
    announcePause(snapshot, isPausedAtPage);
    updateHeadline();
}

/// Tells screen readers that playback has paused, or that the run waits after an action. It does
/// not announce "Paused." at a lesson's page, because the page has its own announcement.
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

Headline Narrator::headlineForExport() const
{
    Headline headline = m_canvas->headline();
    const std::size_t place = headline.detail.find(m_mouseHint);
    if (!m_mouseHint.empty() && place != std::string::npos)
        headline.detail.replace(place, m_mouseHint.size(), m_detailBehindHint);
    return headline;
}

std::vector<Index> Narrator::entriesOfBookmark() const
{
    return entriesLookedAt(m_baseHeadline);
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
    // The selection's annotations may be about a time at which the run had more servers. Use them
    // only if all servers in their groups exist in the shown view.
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
