#include "session/player/runner.h"

#include "explain/action_words.h"
#include "model/text/phrases.h"
#include "session/backend/engine_backend.h"
#include "sim/pure_engine.h"

#include <algorithm>

namespace flotilla {

// The part of Runner that checks whether a lesson's pages are still true while the reader changes
// the run.

namespace {

constexpr Duration kTaskTrialDuration = Duration::seconds(10);
constexpr std::uint64_t kMostTaskTrialEvents = 100'000;
constexpr Duration kLeastTaskCheckInterval = Duration::millis(1);

} // namespace

bool Runner::isGuarded(const Backend &backend) const
{
    return m_lesson && m_lesson->isRead() && m_lesson->state()->pageCount > 0
           && !m_lesson->state()->strayedAt && backend.engine() != nullptr;
}

const RehearsedPage *Runner::rehearsedPage()
{
    if (!m_rehearsal)
        m_rehearsal = std::make_shared<const std::vector<RehearsedPage>>(rehearsePages(*m_script));
    const std::size_t count = m_lesson->state()->pages.size();
    return count <= m_rehearsal->size() ? &(*m_rehearsal)[count - 1] : nullptr;
}

void Runner::stray(Backend &backend, const PageFacts &expected, const std::string &cause)
{
    if (!m_ending)
        m_ending = Ending::Failed;
    const bool hasTask = m_lesson->state()->waits == LessonState::Waits::Task;
    const RehearsedPage *page = hasTask ? rehearsedPage() : nullptr;
    const QString difference =
        PageFacts::of(*backend.engine())
            .describeDifference(expected, page != nullptr ? page->factsWhenSolved : expected,
                                backend.state().now);
    const Timeline timeline = backend.timeline();
    m_lesson->endFastForward(backend);
    m_lesson->stray(timeline.isEmpty() ? 0 : timeline.end() - 1,
                    difference.isEmpty() ? QString::fromStdString(cause) : difference);
}

void Runner::beginPage(Backend &backend, const Statement &statement)
{
    if (!isGuarded(backend))
        return;
    m_shown = PageFacts::of(*backend.engine());
    m_nextLook = backend.state().now + kLeastTaskCheckInterval;
    if (statement.is<line::Try>()) {
        m_hasHadTask = true;
        if (const RehearsedPage *page = rehearsedPage())
            m_lesson->setAnswers(page->answers);
    } else if (m_hasHadTask) {
        const RehearsedPage *page = rehearsedPage();
        if (page != nullptr
            && !m_shown.isEquivalentForPageText(page->factsWhenShown, m_lesson->wordsOfPage())) {
            m_lesson->doubtTask();
            stray(backend, page->factsWhenShown);
        }
    }
}

bool Runner::wouldFinishTask(Backend &backend, bool withAnswers) const
{
    const auto checkpoint = backend.checkpoint({});
    if (!checkpoint || !(*checkpoint)->engine)
        return true; // Without a checkpoint, assume that the task can be finished.
    PureEngine engine(*(*checkpoint)->engine);
    if (!engine.start())
        return true;
    EngineBackend trial(engine);
    Runner copy = *this;
    copy.m_listener = {};
    copy.m_isTrial = true;
    if (withAnswers)
        copy.help();
    const auto &task = std::get<line::Try>(m_script->statements[m_next].what);
    std::uint64_t events = kMostTaskTrialEvents;
    (void)copy.advance(trial, engine.now() + task.until.within.value_or(kTaskTrialDuration),
                       events);
    return copy.m_next != m_next || copy.m_ending == Ending::Held;
}

bool Runner::takeAction(Backend &backend)
{
    const bool hasTask = m_lesson && m_lesson->state()->waits == LessonState::Waits::Task;
    m_hasActed = true;
    if (!isGuarded(backend))
        return hasTask;
    const RehearsedPage *page = hasTask ? rehearsedPage() : nullptr;
    const PageFacts now = PageFacts::of(*backend.engine());
    const bool mayHold =
        hasTask
        && (page == nullptr
            || now.hasFaultStateOfEither(m_shown, page->factsWhenSolved, m_lesson->wordsOfPage()));
    setOnCourse(mayHold && wouldFinishTask(backend, false));
    const bool isPartOfTask =
        mayHold && now.hasSameRolesAs(m_shown)
        && (page == nullptr
            || now.hasFaultStateOfEither(m_shown, page->factsWhenSolved, now.serverNamesText()));
    if (!m_isOnCourse && (!isPartOfTask || !wouldFinishTask(backend, true))) {
        const Engine &engine = *backend.engine();
        stray(backend, m_shown,
              engine.recording().empty()
                  ? std::string()
                  : phrase("Lesson", "The lesson does not expect you to %1.")
                        .arg(actionWords(
                            actionText(engine.recording().back().action, engine.names()))));
    }
    // Let time run if that finishes the task, or if the script has been played to its end and the
    // reader plays freely.
    return m_isOnCourse || m_ending == Ending::Held;
}

bool Runner::needsAction(Backend &backend) const
{
    return isGuarded(backend) && m_lesson->state()->waits == LessonState::Waits::Task
           && !m_isOnCourse && ((hasAnswers() && !m_hasActed) || !wouldFinishTask(backend, false));
}

void Runner::watchPage(Backend &backend)
{
    if (!isGuarded(backend) || m_isOnCourse || m_nextAnswer)
        return;
    const LessonState &state = *m_lesson->state();
    const Instant now = backend.state().now;
    const bool hasTask = state.waits == LessonState::Waits::Task;
    if ((!hasTask && !state.isOver) || now <= state.pages.back().at)
        return;
    const PageFacts facts = PageFacts::of(*backend.engine());
    const bool holds = facts.hasSameRolesAs(m_shown);
    if (!hasTask) {
        if (!holds || !facts.hasFaultStateOfEither(m_shown, m_shown, facts.serverNamesText()))
            stray(backend, m_shown);
    } else if (!holds) {
        setOnCourse(wouldFinishTask(backend, false));
        if (!m_isOnCourse)
            stray(backend, m_shown);
    } else if (now >= m_nextLook) {
        m_nextLook =
            now
            + std::max(kLeastTaskCheckInterval, Duration{(now - state.pages.back().at).micros / 4});
        if (!wouldFinishTask(backend, true))
            stray(backend, facts, phrase("Lesson", "Too much time has passed for the task."));
    }
}

} // namespace flotilla
