#include "gui/practice/demo_auto_player.h"

#include "gui/files/run_opener.h"
#include "session/session_link.h"
#include "session/snapshot.h"

#include <algorithm>

namespace flotilla {

namespace {

// The length of the pause on each page of the lesson. It may be shorter than the time needed to
// read the page, because the text stays visible after the run resumes.
constexpr int kBasePauseMillis = 600;
constexpr qsizetype kPauseMillisPerLetter = 18;
constexpr qsizetype kMostExtraPauseMillis = 4000;

} // namespace

DemoAutoPlayer::DemoAutoPlayer(SessionLink *session, const RunOpener *opener, QObject *parent)
    : QObject(parent), m_opener(opener)
{
    m_readingPauseTimer.setSingleShot(true);
    connect(&m_readingPauseTimer, &QTimer::timeout, session, &SessionLink::playRequested);
    connect(session, &SessionLink::opened, this, &DemoAutoPlayer::handleSnapshot);
    connect(session, &SessionLink::snapshotTaken, this, &DemoAutoPlayer::handleSnapshot);
    connect(opener, &RunOpener::ended, this, &DemoAutoPlayer::stop);
    const auto stopAt = [&](auto... requests) {
        (connect(session, requests, this, &DemoAutoPlayer::stop), ...);
    };
    stopAt(&SessionLink::pauseRequested, &SessionLink::stepRequested,
           &SessionLink::storyStepRequested, &SessionLink::runToRequested,
           &SessionLink::actionRequested, &SessionLink::branchRequested,
           &SessionLink::undoRequested, &SessionLink::instantRequested,
           &SessionLink::glideToMomentRequested, &SessionLink::lookRequested);
}

void DemoAutoPlayer::start()
{
    m_isAutoPlaying = true;
}

void DemoAutoPlayer::stop()
{
    m_isAutoPlaying = false;
    m_readingPauseTimer.stop();
}

void DemoAutoPlayer::handleSnapshot(const Snapshot &snapshot)
{
    if (!m_isAutoPlaying || m_opener->isOpening() || !isDemonstration(snapshot))
        return;
    const LessonState &lesson = *snapshot.lesson;
    if (lesson.isOver || lesson.strayedAt)
        return stop();
    if (snapshot.playing)
        return m_readingPauseTimer.stop();
    // Add reading time only if the lesson is waiting for the reader. The run can also be paused in
    // the middle of a page, by a safety violation.
    const bool isToBeRead = lesson.waits == LessonState::Waits::Reader && lesson.pages.size() > 1;
    const qsizetype letters = isToBeRead ? lesson.pages.back().text.size() : 0;
    if (!m_readingPauseTimer.isActive())
        m_readingPauseTimer.start(
            kBasePauseMillis
            + static_cast<int>(std::min(letters * kPauseMillisPerLetter, kMostExtraPauseMillis)));
}

} // namespace flotilla
