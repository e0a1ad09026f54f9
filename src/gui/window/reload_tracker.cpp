#include "gui/window/reload_tracker.h"

#include "formats/input/run_link.h"
#include "gui/files/run_opener.h"
#include "gui/panels/lesson/lesson_panel.h"

#include <utility>

namespace flotilla {

ReloadTracker::ReloadTracker(SessionLink *session, const RunOpener *opener,
                             const LessonPanel *lesson, QObject *parent)
    : QObject(parent), m_session(session), m_opener(opener), m_lesson(lesson),
      m_runTarget(opener->begin().reloadTarget)
{
    const auto noteAction = [this] {
        m_hasActed = true;
        update();
    };
    connect(session, &SessionLink::actionRequested, this, noteAction);
    connect(session, &SessionLink::voterRequested, this, noteAction);
    connect(session, &SessionLink::branched, this, noteAction);
    connect(opener, &RunOpener::bookmarksEdited, this, noteAction);
    connect(session, &SessionLink::liveChanged, this,
            [this](const Snapshot &live, const Snapshot &before) {
                m_hasPlayed =
                    m_hasPlayed || (live.view && before.view && live.view->now != before.view->now);
            });
    connect(session, &SessionLink::switched, this, [this](const Snapshot &, bool isOtherRun) {
        if (!isOtherRun)
            return;
        ++m_openedRuns;
        m_hasActed = false;
        m_hasPlayed = false;
        update();
    });
    connect(opener, &RunOpener::titled, this, &ReloadTracker::update);
    connect(session, &SessionLink::textsChanged, this, &ReloadTracker::update);
}

void ReloadTracker::setEditedLogs(const std::optional<QString> &text)
{
    m_logsLink.clear();
    if (text)
        if (const auto link = linkTo(LinkedLogTable{*text}, {}))
            m_logsLink = *link;
    m_hasShownLogs = m_hasShownLogs || text.has_value();
    update();
}

void ReloadTracker::update()
{
    if (m_openedRuns == 0)
        return;
    m_runTarget = targetOfRun().value_or(m_runTarget);
    const ReloadTarget target{m_runTarget.source, m_runTarget.page, m_logsLink};
    if (std::exchange(m_emitted, target) != target)
        Q_EMIT changed(target);
}

/// Returns the target that reopens the current run, or std::nullopt to keep the previous target.
std::optional<ReloadTarget> ReloadTracker::targetOfRun() const
{
    const Snapshot &live = m_session->live();
    const QString &folder = m_opener->folder();
    // Opening a long run takes a while. Use its folder already, in case of a reload meanwhile.
    if (m_opener->isOpening())
        return !folder.isEmpty() && RunDirectory(folder).wasRecorded()
                   ? std::optional(ReloadTarget{folder})
                   : std::nullopt;
    // Reopen a built-in script at its page, since a run's folder stores no pages. Prefer the folder
    // once the user has acted, because only the folder has those actions. Lessons have no folder.
    if (live.isLesson() && live.lesson->file.startsWith(u':') && m_lesson->shownPage() > 0
        && (folder.isEmpty() || !m_hasActed))
        return ReloadTarget{live.lesson->file, m_lesson->shownPage()};
    // Keep the original start arguments until the visitor changes the first run. They restore more
    // than the run's folder would; for example, a link also specifies the time to show.
    const bool isAsStarted = m_openedRuns == 1 && !m_hasActed && !m_hasPlayed && !m_hasShownLogs
                             && (live.turns == 0 || !m_opener->begin().file.isEmpty());
    if (isAsStarted || folder.isEmpty())
        return std::nullopt;
    return ReloadTarget{folder};
}

} // namespace flotilla
