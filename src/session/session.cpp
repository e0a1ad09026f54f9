#include "session/session.h"

#include "session/backend_list.h"
#include "session/session_run.h"

#include <QEventLoop>
#include <QPointer>

#include <algorithm>
#include <chrono>

namespace flotilla {

namespace {

constexpr std::chrono::milliseconds kWindowFrameInterval{16};
/// The frame interval of a non-interactive run. Commands of external clients are picked up once per
/// frame, so the interval is as short as the simulated network's default minimum delay.
constexpr std::chrono::milliseconds kHeadlessFrameInterval{5};
/// How often finishScript() polls a real-time back end.
constexpr std::chrono::milliseconds kScriptPollInterval{2};
/// The virtual time that execute() lets pass after the next event, before it checks for an
/// interruption.
constexpr Duration kInterruptibleSlice = Duration::millis(100);

} // namespace

Session::Session(QObject *parent)
    : QObject(parent), m_frameTimer(new QTimer(this)), m_retryTimer(new QTimer(this))
{
    m_retryTimer->setSingleShot(true);
    m_retryTimer->callOnTimeout(this, [this] { post([this] { retryWrites(); }); });
    m_frameTimer->setTimerType(Qt::PreciseTimer);
    connect(m_frameTimer, &QTimer::timeout, this, [this] {
        if (!backend())
            m_frameTimer->stop();
        else if (!m_isInPostedCall)
            postForCurrentRun([this](SessionRun &run) { runFrame(run); });
    });
}

Session::~Session() = default;

void Session::post(std::function<void()> call)
{
    m_postedCalls.push_back(std::move(call));
    if (std::exchange(m_isInPostedCall, true))
        return;
    while (!m_postedCalls.empty()) {
        const auto next = std::move(m_postedCalls.front());
        m_postedCalls.pop_front();
        next();
    }
    m_isInPostedCall = false;
}

Backend *Session::backend() const
{
    const bool isThere = m_run && m_run->backend->phase() != Backend::Phase::Starting;
    return isThere ? m_run->backend.get() : nullptr;
}

void Session::postForCurrentRun(CallOnRun request)
{
    post([this, request = std::move(request)] {
        if (backend())
            request(*m_run);
        update();
    });
}

void Session::open(const RunSource &source)
{
    post([this, source] {
        if (const auto started = start(source); !started)
            Q_EMIT failed(QString::fromStdString(started.error().message));
    });
}

Result<Done> Session::start(const RunSource &source)
{
    suspendOrEndRun(); // This frees the data folder for the next run.
    auto run = makeRun(source);
    if (!run)
        return run.error();
    m_run = *std::move(run);
    m_frameTimer->setInterval(m_run->isInteractive ? kWindowFrameInterval : kHeadlessFrameInterval);
    m_pacer.restoreUserSpeed();
    m_nextSnapshotSignal = SnapshotSignal::Opened;
    if (auto started = m_run->backend->start(); !started) {
        m_run.reset();
        watchDueWrites();
        return started;
    }
    if (backend())
        beginRun(*m_run);
    update();
    return Done{};
}

void Session::suspendOrEndRun()
{
    setPlaying(false);
    m_frameTimer->stop();
    if (m_run && !m_run->token.expired()) {
        m_run->backend->suspend();
        m_suspendedRuns.push_back(std::move(m_run));
    }
    m_run.reset();
    watchDueWrites();
}

Result<std::unique_ptr<SessionRun>> Session::makeRun(const RunSource &source)
{
    if (std::holds_alternative<KeptRun>(source.run)) {
        const auto kept = std::ranges::find_if(
            m_suspendedRuns, [&](const auto &run) { return run->token.lock() == source.token; });
        if (kept == m_suspendedRuns.end())
            return Error{tr("That run was not on the disk, and its state is lost.").toStdString()};
        auto run = std::move(*kept);
        m_suspendedRuns.erase(kept);
        return run;
    }
    auto made = makeBackend(source);
    if (!made)
        return made.error();
    auto run = std::make_unique<SessionRun>();
    run->backend = *std::move(made);
    run->token = source.token;
    run->isInteractive = source.isInteractive;
    if (const auto *plan = std::get_if<NewRun>(&source.run))
        run->pendingNewRun = *plan;
    for (TraceSink *sink : m_sinks)
        run->backend->addSink(sink);
    if (source.isInteractive)
        run->backend->addSink(&run->eventCounter);
    connectBackend(run->backend.get());
    return run;
}

void Session::connectBackend(Backend *backend)
{
    const auto isCurrent = [this, known = QPointer(backend)] {
        return m_run && m_run->backend.get() == known;
    };
    // `later` handles a signal through post(). A request that is being carried out thus finishes
    // first. The signal is dropped if its back end is no longer current by then.
    const auto later = [=, this]<typename... Values>(void (Backend::*signal)(Values...),
                                                     auto slot) {
        connect(backend, signal, this, [=, this](Values... values) {
            post([=, this] {
                if (isCurrent())
                    std::invoke(slot, this, values...);
            });
        });
    };
    later(&Backend::warned, &Session::refused);
    later(&Backend::staysDown, &Session::staysDown);
    later(&Backend::printed, &Session::printed);
    later(&Backend::saved, &Session::saved);
    later(&Backend::recorded, &Session::recorded);
    later(&Backend::failed, &Session::failed);
    later(&Backend::started, [](Session *session) {
        session->beginRun(*session->m_run);
        session->update();
    });
    later(&Backend::fileCheckDue, &Session::checkFiles);
    connect(backend, &Backend::logged, this, &Session::logged);
    connect(backend, &Backend::openingProgressed, this, &Session::openingProgressed);
    connect(backend, &Backend::changed, this, [this, isCurrent] {
        if (isCurrent() && this->backend())
            observeRealTimeEvent(*m_run);
    });
}

/// Sets up the history and the script after the back end has started, or has restarted at a
/// checkpoint.
void Session::beginRun(SessionRun &run)
{
    Backend &backend = *run.backend;
    if (auto past = backend.takeLoadedHistory()) {
        run.history = RunHistory(*std::move(past));
        const Engine &engine = *backend.engine();
        run.driver.members() = MemberChanges::waitingIn(engine.recording(), engine.names());
    }
    storeBranches(run);
    run.recordedActions.reset();
    run.aheadFrom.reset();
    run.seenViolationCount = backend.state().violations.size();
    setPlaying(run.can().clock == Capabilities::Clock::Wall);
    auto plan = std::exchange(run.pendingNewRun, std::nullopt);
    const Timeline past = backend.timeline();
    const bool isNew = m_pacer.isFollowingStory() && past.end() == 1 && !(plan && plan->script)
                       && !leaderAmong(backend.state().servers) && run.can().repeats;
    run.setNotice(isNew ? introductoryNews() : News());
    if (!plan || !plan->script)
        return;
    run.driver =
        Driver(Runner(*std::move(plan->script), backend, plan->firstPage, m_scriptListener));
    const Lesson *lesson = run.driver.lesson();
    const bool showsAll = lesson && run.can().clock == Capabilities::Clock::Finished;
    playScriptTo(run, showsAll ? Instant::never() : plan->playTo);
    if (lesson && lesson->state()->pageCount > 0 && lesson->state()->pages.empty())
        playToFirstPage(run);
    else if (Runner *script = run.driver.script();
             script && lesson && run.can().repeats && !run.hasLessonPages())
        handleAdvanceResult(run, script->reachBookmarks(backend, run.now()));
}

void Session::close()
{
    post([this] {
        setPlaying(false);
        m_frameTimer->stop();
        m_run.reset();
        m_suspendedRuns.clear();
        Q_EMIT closed();
    });
}

ScriptResult Session::finishScript()
{
    QEventLoop loop;
    Result<Done> done = Done{};
    connect(this, &Session::failed, &loop, [&done](const QString &why) {
        done = Error{why.toStdString(), Fault::Environment};
    });
    while (done) {
        if (Backend *started = backend()) {
            started->setSpeed(1);
            done = m_run->driver.advance(*started, Instant::never());
            if (const auto ending = m_run->driver.ending())
                return {*ending, done};
        }
        QTimer::singleShot(kScriptPollInterval, Qt::PreciseTimer, &loop, &QEventLoop::quit);
        loop.exec();
    }
    return {Ending::Broken, done};
}

Result<ActionResult> Session::execute(const Statement &statement,
                                      const std::function<bool()> &isInterrupted)
{
    Backend &backend = *m_run->backend;
    if (!m_isPlaying)
        backend.maintain();
    m_run->player.begin(statement, backend);
    while (true) {
        const Engine *engine = backend.engine();
        const auto next = isInterrupted && engine ? engine->upcoming() : std::nullopt;
        const Instant until = next
                                  ? std::max(next->key.instant, engine->now()) + kInterruptibleSlice
                                  : Instant::never();
        std::uint64_t events = kAllEvents;
        const auto played = m_run->player.go(backend, until, events);
        if (!played)
            return played.error();
        if (*played || until.isNever() || backend.phase() == Backend::Phase::Busy)
            return m_run->player.result();
        if (isInterrupted())
            return Error{'"' + statement.text.toStdString() + "\" was interrupted", Fault::Refused};
    }
}

void Session::reportRefusal(const Error &error)
{
    Q_EMIT refused(QString::fromStdString(error.message));
}

void Session::request(const BackendRequest &request)
{
    post([this, request] {
        if (!m_run)
            return;
        if (!backend())
            return Q_EMIT refused(tr("The members are starting. Try again in a moment."));
        if (const auto done = m_run->backend->handle(request); !done)
            reportRefusal(done.error());
        if (!m_isPlaying) // Otherwise the next frame does the update.
            update();
    });
}

void Session::update()
{
    if (!backend())
        return;
    SessionRun &run = *m_run;
    // A back end that follows the wall clock needs no regular frames. Its changed() signal starts
    // the frame timer.
    const bool isPolled = run.can().clock == Capabilities::Clock::Wall;
    if (!(m_isPlaying && !isPolled) && !m_isPlayingOneStoryStep
        && run.backend->phase() != Backend::Phase::Busy)
        m_frameTimer->stop();
    else if (!m_frameTimer->isActive())
        m_frameTimer->start();
    if (!run.isInteractive)
        return;
    run.backend->setSpeed(currentSpeed(run));
    watchDueWrites();
    run.resyncStepClock();
    const auto undo = run.history.takeLastUndo();
    if (m_nextSnapshotSignal == SnapshotSignal::Branched)
        run.setNotice(undo ? newsOfUndo(undo->action.toStdString(), undo->furtherCommands)
                           : News());
    const SnapshotSignal next = std::exchange(m_nextSnapshotSignal, SnapshotSignal::Update);
    if (next == SnapshotSignal::Update)
        return sendSnapshotIfWindowReady();
    m_isSnapshotShown = m_isSnapshotStale = false;
    Snapshot first = makeSnapshot();
    first.arrival = run.history.takeBranchArrival();
    if (undo && undo->removesBranch)
        first.undoneAt = undo->point;
    if (const auto &point = first.undoneAt;
        point && (point->at < run.now() || point->moment + 1 < first.timeline.end())) {
        // The window will show the past point of the undone action, with the Undo notice from
        // `first`. Remove the notice from the live state.
        run.setNotice({});
        m_isSnapshotStale = true;
    }
    if (next == SnapshotSignal::Opened)
        Q_EMIT opened(first);
    else
        Q_EMIT branched(first);
}

void Session::shown()
{
    post([this] {
        m_isSnapshotShown = true;
        if (std::exchange(m_isSnapshotStale, false) && backend())
            sendSnapshotIfWindowReady();
    });
}

void Session::answerSyncRequest()
{
    post([this] {
        if (std::exchange(m_isSnapshotStale, false) && backend())
            Q_EMIT snapshotTaken(makeSnapshot());
        Q_EMIT syncAnswered();
    });
}

void Session::sendSnapshotIfWindowReady()
{
    if (std::exchange(m_isSnapshotShown, false))
        Q_EMIT snapshotTaken(makeSnapshot());
    else
        m_isSnapshotStale = true;
}

Snapshot Session::makeSnapshot()
{
    SessionRun &run = *m_run;
    const bool isRealTime = run.can().isRealTime();
    Snapshot now;
    now.can = run.can();
    now.timeline = run.backend->timeline();
    run.backend->report(now);
    now.playing = m_isPlaying;
    if (const Lesson *lesson = run.driver.lesson())
        now.lesson = lesson->state();
    now.speed = isRealTime ? run.realTimeSpeed : m_pacer.speed();
    now.isStepping = m_isPlayingOneStoryStep;
    now.isChoosing = m_isUserChoosing;
    now.hurries = isPlayingInStorySteps(run) && run.stepClock.hurries();
    now.aheadFrom = run.aheadFrom;
    now.following = !isRealTime && m_pacer.isFollowingStory();
    now.news = newsFor(now);
    if (m_activeStopCondition) {
        now.stop = m_activeStopCondition->condition;
        now.stopSince = m_activeStopCondition->since;
    }
    now.autopilot = run.driver.autopilot();
    now.hasUnplayedScript = run.driver.script() && run.driver.script()->hasUnplayedLines();
    if (now.hasUnplayedScript && !now.upNext.empty())
        now.scriptActsAt = run.driver.script()->earliestAction(*run.backend, now.upNext.front().at);
    if (const Engine *engine = run.backend->engine()) {
        if (!run.recordedActions || run.recordedActions->size() != engine->recording().size())
            run.recordedActions = std::make_shared<const Recording>(engine->recording());
        now.actions = run.recordedActions;
        now.livePlace = engine->place();
    }
    run.history.addToSnapshot(*run.backend, now);
    return now;
}

} // namespace flotilla
