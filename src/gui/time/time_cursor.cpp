#include "gui/time/time_cursor.h"

#include "session/backend/trace_file.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <utility>

namespace flotilla {

namespace {

using namespace std::chrono_literals;

constexpr auto kFrame = 16ms;
/// After a pause of the wall clock (a laptop's lid) time does not jump.
constexpr double kMostWallMicros = 100'000;
/// "As fast as it can", of what needs only be read: virtual time a wall-clock time.
constexpr double kFastest = 20;
constexpr int kGlideMillis = 700;
/// How many coming events the past tells.
constexpr std::size_t kMostComing = 100;
/// Moments that are looked through at once, backwards.
constexpr std::uint64_t kStretch = Timeline::kChunk;

} // namespace

TimeCursor::TimeCursor(QObject *parent) : QObject(parent)
{
    m_timer.setTimerType(Qt::PreciseTimer);
    m_timer.setInterval(kFrame);
    m_glide.setDuration(kGlideMillis);
    connect(&m_timer, &QTimer::timeout, this, &TimeCursor::advance);
    connect(&m_glide, &QVariantAnimation::valueChanged, this, [this](const QVariant &micros) {
        if (const Instant at{std::llround(micros.toDouble())}; m_glideEnd)
            show(m_timeline.lastUpTo(at), at);
    });
    connect(&m_glide, &QVariantAnimation::finished, this, &TimeCursor::land);
}

void TimeCursor::beginRun()
{
    beginBranch();
    m_trail = {};
}

void TimeCursor::beginBranch()
{
    m_timer.stop();
    m_glideEnd.reset();
    m_past.reset();
    m_timeline = {};
    m_firstNews = {};
    m_clock = {};
    m_course = {};
    m_headsFor.reset();
}

void TimeCursor::setPresent(const Snapshot &present)
{
    m_timeline = present.timeline;
    m_now = present.view ? present.view->now : Instant{};
    m_speed = present.speed;
    m_follows = present.playsSteps();
    m_isChoosing = present.isChoosing;
    m_hasViolations = !present.violations.empty();
    m_how = present.telling();
    if (m_timeline.end() == 1)
        m_firstNews = present.news;
    if (std::exchange(m_traceFile, present.traceFile) != present.traceFile)
        m_isRecording = !m_traceFile.isEmpty() && isRecordingFile(m_traceFile);
    m_clock.setShowsEachMoment(m_isRecording);
    m_stepsOfPresent = present.news.steps;
    m_isPresentInFastForward = present.news.isFastForward;
    m_course = LessonCourse(present);
    // What is looked at may have been let go: the tape is not endless.
    if (m_past && m_past->moment.number < m_timeline.first())
        show(m_timeline.first(), m_timeline.moment(m_timeline.first()).at);
}

Instant TimeCursor::instant() const
{
    return m_past ? m_past->at : m_now;
}

std::uint64_t TimeCursor::moment() const
{
    if (m_past)
        return m_past->moment.number;
    return m_timeline.isEmpty() ? 0 : m_timeline.end() - 1;
}

Snapshot TimeCursor::asSeen(const Snapshot &present) const
{
    Snapshot seen = present;
    if (!m_past)
        return seen;
    seen.past = m_past->moment;
    if (m_glideEnd)
        seen.glidesTo = m_glideEnd->first;
    seen.headsFor = m_headsFor;
    seen.view = m_past->view;
    seen.upNext = comingOf(*m_past->view, m_timeline.names(), kMostComing,
                           m_timeline.options(m_past->moment.number));
    const bool some = !seen.upNext.empty() && seen.upNext.front().waits == Coming::Waits::No;
    seen.nextEvent = some ? seen.upNext.front().words : QString();
    seen.ledgerRows = m_past->moment.ledgerRows;
    seen.options = m_timeline.options(m_past->moment.number);
    seen.playing = isPlaying();
    seen.isStepping = isPlaying() && m_isStepping;
    seen.hurries = isPlaying() && m_clock.hurries();
    seen.news = m_past->news;
    std::erase_if(seen.violations, [this](const Violation &violation) {
        return violation.seq > m_past->moment.seq;
    });
    return seen;
}

void TimeCursor::show(std::uint64_t number, Instant at, News news)
{
    const auto placeAt = isPlaying() && !playsSteps() ? placeInPlay : placeAfter;
    jumpTo(placeAt(m_timeline, number, std::max(at, m_timeline.moment(number).at)), std::move(news));
}

void TimeCursor::jumpTo(StoryPlace place, News news)
{
    m_destination.reset();
    m_clock.jumpTo(m_timeline, place);
    m_headsFor = isPlaying() ? m_course.pageAfter(place.point()) : std::nullopt;
    const bool isTooFast = m_glideEnd || (isPlaying() && !playsSteps() && m_speed > kFastestTold);
    if (place.moment == 0 && place.steps == 0 && news.title.empty())
        m_clock.showNotice(m_firstNews);
    else if (!news.title.empty() || isTooFast)
        m_clock.showNotice(std::move(news));
    showAsTold(place.moment, place.at);
}

void TimeCursor::showAsTold(std::uint64_t number, Instant at)
{
    Past past;
    past.moment = m_timeline.moment(number);
    past.at = std::max(at, past.moment.at);
    ClusterView view = m_timeline.at(number);
    view.now = past.at;
    past.view = std::make_shared<const ClusterView>(std::move(view));
    past.news = m_clock.news(m_timeline, m_how);
    m_past = std::move(past);
    m_sinceShown.start();
    Q_EMIT moved();
}

void TimeCursor::lookAt(Instant instant)
{
    m_glideEnd.reset();
    if (m_timeline.isEmpty())
        return;
    if (instant >= m_now)
        return toPresent();
    show(m_timeline.lastUpTo(instant), instant);
}

void TimeCursor::lookAtMoment(quint64 number)
{
    m_glideEnd.reset();
    if (m_timeline.isEmpty())
        return;
    const std::uint64_t last = m_timeline.end() - 1;
    number = std::clamp<std::uint64_t>(number, m_timeline.first(), last);
    show(number, m_timeline.moment(number).at);
}

void TimeCursor::lookAtStep(quint64 number)
{
    m_glideEnd.reset();
    if (!m_timeline.isEmpty() && number < m_timeline.story().stepCount())
        jumpTo(endOfStep(m_timeline, static_cast<std::size_t>(number)));
}

void TimeCursor::lookAtPoint(const BranchPoint &point, const News &news)
{
    const bool isPresent = point.moment + 1 >= m_timeline.end() && point.at >= m_now;
    if (!isPresent && point.moment >= m_timeline.first() && point.moment < m_timeline.end())
        show(point.moment, point.at, news);
}

void TimeCursor::lookAtPlace(const StoryPlace &place)
{
    m_glideEnd.reset();
    m_timer.stop();
    if (place.moment < m_timeline.first())
        toBeginning();
    else if (place.moment < m_timeline.end())
        jumpTo(place);
}

void TimeCursor::playTo(const StoryPlace &place)
{
    land();
    if (!m_past || place.at <= instant())
        return lookAtPlace(place);
    m_clock.forgetAim();
    m_isStepping = true;
    m_destination = place;
    setOut();
}

std::optional<StoryPlace> TimeCursor::destination() const
{
    return isPlaying() && m_isStepping ? m_destination : std::nullopt;
}

void TimeCursor::lookAtEvent(Instant at, quint64 seq)
{
    if (m_timeline.isEmpty())
        return;
    std::uint64_t number = m_timeline.lastUpTo(at);
    while (number > m_timeline.first() && m_timeline.moment(number - 1).seq >= seq)
        --number;
    lookAtMoment(number);
}

void TimeCursor::glideTo(quint64 moment, Instant at)
{
    if (m_timeline.isEmpty())
        return;
    m_timer.stop();
    m_glideEnd.reset();
    m_glide.stop();
    const Instant from = instant();
    const Instant to = std::min(at, m_now);
    m_glide.setStartValue(static_cast<double>(from.micros));
    m_glide.setEndValue(static_cast<double>(to.micros));
    m_glideEnd = {moment, at};
    if (from == to)
        return land();
    m_glide.start();
    show(this->moment(), from);
}

void TimeCursor::land()
{
    const auto end = std::exchange(m_glideEnd, std::nullopt);
    if (end)
        showPoint({end->first, end->second});
}

/// Later moments of the same time stay ahead.
void TimeCursor::showPoint(const BranchPoint &point)
{
    m_glideEnd.reset();
    if (point.at.isNever() || (point.moment + 1 >= m_timeline.end() && point.at >= m_now))
        toPresent();
    else
        show(std::max(point.moment, m_timeline.first()), point.at);
}

void TimeCursor::toBeginning()
{
    lookAtMoment(0);
}

void TimeCursor::toPresent()
{
    m_glideEnd.reset();
    m_timer.stop();
    m_headsFor.reset();
    if (std::exchange(m_past, std::nullopt))
        Q_EMIT moved();
}

bool TimeCursor::stepBack(std::optional<Marks> marks)
{
    pause();
    if (m_timeline.isEmpty())
        return false;
    // Between two moments, the one behind is the next.
    const bool between = m_past && m_past->at > m_past->moment.at;
    const std::uint64_t before = moment() + (between ? 1 : 0);
    std::optional<std::uint64_t> found;
    if (marks)
        found = m_timeline.previous(before, *marks);
    else if (before > m_timeline.first())
        found = before - 1;
    if (found)
        showEvent(*found);
    return found.has_value();
}

void TimeCursor::showEvent(std::uint64_t number)
{
    m_glideEnd.reset();
    show(number, m_timeline.moment(number).at, newsOfRoutine(m_timeline, number));
}

StoryPlace TimeCursor::place() const
{
    return {moment(), instant(), m_past ? m_clock.steps() : m_stepsOfPresent};
}

void TimeCursor::noteStepStart()
{
    if (!m_timeline.isEmpty() && !m_glideEnd)
        m_trail.add(m_timeline, place());
}

void TimeCursor::toPreviousStep()
{
    pause();
    if (m_timeline.isEmpty())
        return;
    m_glideEnd.reset();
    const bool tellsFastForward = m_past ? m_past->news.isFastForward : m_isPresentInFastForward;
    LessonCourse::Stop stop = m_course.stopBefore(place(), tellsFastForward, m_headsFor);
    if (const auto start = m_trail.lastBetween(m_timeline, stop.place, place()))
        stop = {*start};
    for (const ShownBookmark &bookmark : std::as_const(m_bookmarks))
        if (bookmark.place && isClearlyBefore(stop.place.point(), bookmark.place->point())
            && isClearlyBefore(bookmark.place->point(), place().point()))
            stop = {*bookmark.place};
    const auto page = m_course.pageFrom(stop.place.point());
    if (stop.isPage || !(page || stop.fastForward))
        return jumpTo(stop.place);
    // A page at the very same point comes after the caption.
    if (stop.fastForward)
        m_clock.jumpTo(m_timeline, *stop.fastForward);
    else
        m_clock.jumpTo(m_timeline, stop.place, m_course.sceneTo(page).page);
    m_headsFor = page;
    showAsTold(stop.place.moment, stop.place.at);
}

/// Begins to play, up to the next page of a lesson.
void TimeCursor::setOut()
{
    const BranchPoint here{moment(), instant()};
    if (!m_headsFor && m_course.hasPageAt(here) && !m_past->news.isFastForward)
        m_clock.showNotice({}); // its step has been told before the page
    if (!m_headsFor)
        m_headsFor = m_course.pageAfter(here);
    m_wall.start();
    m_timer.start();
    showAsTold(here.moment, here.at);
}

void TimeCursor::reachPage(std::size_t page)
{
    m_timer.stop();
    if (m_course.isLiveAt(page))
        return toPresent();
    showPoint(*m_course.sceneTo(page).page);
}

void TimeCursor::playStep()
{
    if (isPlaying() && m_isStepping)
        return advanceInSteps(std::numeric_limits<double>::infinity());
    land();
    if (!m_past)
        return;
    m_clock.forgetAim();
    m_isStepping = true;
    m_destination.reset();
    setOut();
}

bool TimeCursor::stepForth(std::optional<Marks> marks)
{
    pause();
    if (!m_past)
        return false;
    std::optional<std::uint64_t> found;
    if (marks)
        found = m_timeline.next(moment(), *marks);
    else if (moment() + 1 < m_timeline.end())
        found = moment() + 1;
    if (found && *found + 1 < m_timeline.end()) {
        showEvent(*found);
        return true;
    }
    toPresent(); // which shows the last one too
    return found.has_value();
}

bool TimeCursor::stepBackTo(NodeId who)
{
    pause();
    if (m_timeline.isEmpty())
        return false;
    std::optional<std::uint64_t> found;
    for (std::uint64_t to = moment(); !found && to > m_timeline.first();) {
        const std::uint64_t from = std::max(m_timeline.first(), to < kStretch ? 0 : to - kStretch);
        m_timeline.forEach(from, to, [&](const Moment &each) {
            if (each.who == who)
                found = each.number;
        });
        to = from;
    }
    if (found)
        lookAtMoment(*found);
    return found.has_value();
}

bool TimeCursor::stepForthTo(NodeId who)
{
    pause();
    if (!m_past)
        return false;
    std::optional<std::uint64_t> found;
    for (std::uint64_t from = moment() + 1; !found && from < m_timeline.end(); from += kStretch)
        m_timeline.forEach(from, std::min(from + kStretch, m_timeline.end()),
                           [&](const Moment &each) {
                               if (!found && each.who == who)
                                   found = each.number;
                           });
    if (found)
        lookAtMoment(*found);
    else
        toPresent();
    return found.has_value();
}

void TimeCursor::play()
{
    m_isStepping = false;
    land();
    if (!m_past || isPlaying())
        return;
    m_clock.read(static_cast<double>(m_sinceShown.elapsed()) / 1000);
    setOut();
}

void TimeCursor::pause()
{
    if (!isPlaying())
        return;
    m_timer.stop();
    m_clock.showBegunStep(m_timeline, {moment(), instant()});
    if (m_past)
        m_past->news = m_clock.news(m_timeline, m_how);
    Q_EMIT moved();
}

/// The live run stops at those violations that it has not told yet, and a lesson stops at its page.
std::optional<StoryPlace> TimeCursor::comingViolation() const
{
    if (!m_hasViolations || m_headsFor)
        return std::nullopt;
    const auto next = violationAfter(m_timeline, m_clock.steps());
    return next && next->steps <= m_stepsOfPresent ? next : std::nullopt;
}

void TimeCursor::stopAt(StoryPlace violation)
{
    constexpr Duration kOverrun = Duration::millis(5); // of a live run at a constant speed
    m_timer.stop();
    if (m_now - violation.at <= kOverrun)
        toPresent();
    else
        jumpTo(violation);
}

void TimeCursor::advance()
{
    const double wall =
        std::min(static_cast<double>(m_wall.nsecsElapsed()) / 1000, kMostWallMicros);
    m_wall.start();
    if (m_isChoosing)
        return;
    if (playsSteps())
        return advanceInSteps(wall / 1e6);
    const double speed = std::isinf(m_speed) ? kFastest : m_speed;
    const Instant played =
        m_past->at + Duration{std::max<std::int64_t>(1, std::llround(wall * speed))};
    if (m_headsFor && played >= m_course.sceneTo(m_headsFor).page->at)
        return reachPage(*m_headsFor);
    if (const auto violation = comingViolation(); violation && played >= violation->at)
        return stopAt(*violation);
    if (played < m_now)
        return lookAt(played);
    toPresent();
    Q_EMIT arrived();
}

bool TimeCursor::playsSteps() const
{
    return m_isStepping || m_follows || (m_isRecording && !std::isinf(m_speed))
           || m_course.isInFastForward({moment(), instant()});
}

void TimeCursor::aim(double pace)
{
    const StoryPlace from = place();
    const Gait gait = m_isStepping ? Gait::Step : Gait::Play;
    StepClock usual = m_clock;
    usual.aimWithin(m_timeline, from.moment, from.at, m_now, gait, 1 / pace,
                    m_course.sceneTo(m_headsFor));
    StepEnd end = *usual.end();
    if (const auto start = m_isStepping ? m_trail.firstAfter(m_timeline, from) : std::nullopt;
        start && start->steps == from.steps && start->at < end.place.at)
        end = endByStop(m_timeline, from, end, start->point());
    m_aimsAtBookmark = false;
    for (const ShownBookmark &bookmark : std::as_const(m_bookmarks)) {
        if (m_isStepping && bookmark.place && isClearlyBefore(from.point(), bookmark.place->point())) {
            end = endByStop(m_timeline, from, end, bookmark.place->point());
            m_aimsAtBookmark = bookmark.isAt(end.place.point());
            break;
        }
    }
    if (const auto place = destination(); place && end.place != *place)
        end = {*place};
    if (end.place == usual.end()->place)
        m_clock = std::move(usual);
    else
        m_clock.aim(m_timeline, from.at, end, gait, 1 / pace);
}

void TimeCursor::advanceInSteps(double seconds)
{
    const double pace = std::min(m_speed, 1.0) / kNormalSpeed;
    if (!m_clock.isUnderWay())
        aim(pace);
    const auto violation = comingViolation();
    m_clock.pass(seconds * pace);
    if (const auto place = destination(); place && m_clock.hasArrived())
        return lookAtPlace(*place);
    if (m_headsFor && m_clock.hasArrived() && m_clock.end()->text == StepEnd::Text::TellsPage)
        return reachPage(*m_headsFor);
    if (violation && !m_isStepping && m_clock.steps() >= violation->steps)
        return stopAt(*violation);
    const std::uint64_t number = m_clock.momentIn(m_timeline, moment());
    const Instant now = m_clock.now();
    const bool isAllTold = m_clock.steps() >= m_stepsOfPresent && (m_isStepping || m_clock.readingLeft() <= 0);
    if (m_headsFor || !m_clock.hasArrived() || number + 1 < m_timeline.end() || now < m_now
        || !isAllTold) {
        if (m_isStepping && m_clock.hasArrived())
            m_timer.stop();
        return showAsTold(number, now);
    }
    const bool hasNewStep = m_clock.end()->text == StepEnd::Text::TellsStep;
    toPresent();
    if (!m_isStepping)
        Q_EMIT arrived();
    else if (m_traceFile.isEmpty() && !hasNewStep && !m_aimsAtBookmark
             && m_timeline.moment(number).at < now)
        Q_EMIT stepReachedPresent();
}

} // namespace flotilla
