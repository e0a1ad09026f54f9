#include "app/window_measure.h"

#include "app/bench/bench_figures.h"
#include "core/invariant.h"
#include "gui/main_window.h"
#include "gui/time/time_cursor.h"
#include "session/backend/feed.h"
#include "sim/pure_engine.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QTextStream>
#include <QTimer>

#include <algorithm>
#include <chrono>
#include <utility>

namespace flotilla {

namespace {

using namespace std::chrono_literals;

/// Until there is a leader, and fonts and pictures are in their caches.
constexpr auto kSettling = 1500ms;
/// Other programs can only make a round worse: the best of some counts.
constexpr int kRounds = 4;
constexpr auto kRound = 1500ms;
/// Until the marks of what changed last have gone.
constexpr auto kSettle = 1s;
constexpr auto kIdle = 2s;
constexpr double kFaultsPerSecond = 2;
constexpr std::uint64_t kLongRun = 1'000'000; ///< events
/// Frames of a drag over the whole tape.
constexpr int kDrag = 120;

/// As the conductor would tell it.
Snapshot longRun()
{
    PureEngine engine(bench::workload());
    Feed feed;
    engine.addSink(&feed);
    engine.keepTimeline();
    auto done = engine.start();
    while (done && engine.turns() < kLongRun) {
        bench::fillLines(engine, Duration::seconds(1));
        done = engine.run(engine.now() + Duration::seconds(1));
    }
    FLOTILLA_INVARIANT(done, "a pure engine meets no broken world");
    Snapshot run;
    run.view = std::make_shared<const ClusterView>(engine.view());
    run.feed = feed.takeLines();
    run.timeline = engine.timeline();
    run.turns = engine.turns();
    run.ledgerRows = engine.ledger().size();
    run.ledgerFile = QStringLiteral("leader_logs.db"); // the past does without
    run.following = true;
    run.branches = std::make_shared<const Branches>(Branches{1, {BranchFacts{}}});
    run.options.resize(bench::kServers);
    return run;
}

} // namespace

WindowMeasure::WindowMeasure(MainWindow &window) : QObject(&window), m_window(window)
{
    connect(&window.session(), &SessionLink::snapshotShown, this, [this] {
        ++m_frames;
        if (!std::exchange(m_begun, true))
            QMetaObject::invokeMethod(this, &WindowMeasure::begin, Qt::QueuedConnection);
        else if (m_scrubs)
            QMetaObject::invokeMethod(this, &WindowMeasure::scrub, Qt::QueuedConnection);
    });
}

void WindowMeasure::begin()
{
    Q_EMIT m_window.session().speedRequested(1);
    Q_EMIT m_window.session().autopilotRequested({true, kFaultsPerSecond, 1});
    Q_EMIT m_window.session().playRequested();
    QTimer::singleShot(kSettling, this, &WindowMeasure::startRound);
}

void WindowMeasure::startRound()
{
    m_frames = 0;
    m_cpuBefore = bench::threadCpuMillis();
    m_wall.start();
    QTimer::singleShot(kRound, Qt::PreciseTimer, this, &WindowMeasure::endRound);
}

void WindowMeasure::endRound()
{
    const double frames = std::max(m_frames, 1);
    const double cpu = (bench::threadCpuMillis() - m_cpuBefore) / frames;
    m_framesPerSecond =
        std::max(m_framesPerSecond, m_frames * 1e9 / static_cast<double>(m_wall.nsecsElapsed()));
    m_frameMillis = m_rounds == 0 ? cpu : std::min(m_frameMillis, cpu);
    if (++m_rounds < kRounds) {
        startRound();
        return;
    }
    Q_EMIT m_window.session().pauseRequested();
    QTimer::singleShot(kSettle, this, &WindowMeasure::startIdle);
}

void WindowMeasure::startIdle()
{
    m_cpuBefore = bench::cpuMillis();
    m_wall.start();
    QTimer::singleShot(kIdle, this, &WindowMeasure::endIdle);
}

void WindowMeasure::endIdle()
{
    m_idleMillis =
        (bench::cpuMillis() - m_cpuBefore) * 1e9 / static_cast<double>(m_wall.nsecsElapsed());
    startScrub();
}

void WindowMeasure::startScrub()
{
    Snapshot run;
    for (int i = 0; i < kRounds; ++i) {
        m_wall.start();
        run = longRun();
        m_eventsPerSecond =
            std::max(m_eventsPerSecond, static_cast<double>(run.turns) * 1e9
                                            / static_cast<double>(m_wall.nsecsElapsed()));
    }
    m_end = run.view->now;
    m_rounds = 0;
    m_frames = 0;
    m_scrubs = true;
    m_wall.start();
    m_window.showOpened(run); // its frame begins the first drag
}

/// The next frame of a hand that drags from the end of the tape to its beginning.
void WindowMeasure::scrub()
{
    if (m_frames > kDrag) {
        m_scrubFrames =
            std::max(m_scrubFrames, m_frames * 1e9 / static_cast<double>(m_wall.nsecsElapsed()));
        m_frames = 0;
        m_wall.start();
        if (++m_rounds == kRounds)
            return tell();
    }
    m_window.cursor().lookAt(Instant{m_end.micros / (kDrag + 1) * (kDrag - m_frames)});
}

void WindowMeasure::tell()
{
    m_scrubs = false;
    const QJsonObject found{{QStringLiteral("framesPerSecond"), m_framesPerSecond},
                            {QStringLiteral("frameMillis"), m_frameMillis},
                            {QStringLiteral("idleMillisPerSecond"), m_idleMillis},
                            {QStringLiteral("eventsPerSecond"), m_eventsPerSecond},
                            {QStringLiteral("scrubFramesPerSecond"), m_scrubFrames}};
    QTextStream(stdout) << QJsonDocument(found).toJson(QJsonDocument::Compact) << '\n';
    m_window.close();
}

} // namespace flotilla
