#include "builtin/playback.h"

#include "builtin/live_run.h"

#include <QFileInfo>

#include <algorithm>
#include <chrono>
#include <cmath>

namespace flotilla {

namespace {

using namespace std::chrono_literals;

/// One frame of the window.
constexpr auto kFrame = 16ms;
/// How much of a frame the cluster may work; the rest is for being told things.
constexpr qint64 kWorkNanos = 12'000'000;
/// How many coming events a snapshot tells.
constexpr std::size_t kMostComing = 100;

} // namespace

Playback::Playback(QObject *parent) : Stage(parent), m_timer(new QTimer(this))
{
    m_timer->setTimerType(Qt::PreciseTimer);
    m_timer->setInterval(kFrame);
    connect(m_timer, &QTimer::timeout, this, &Playback::tick);
    m_branches.journal.onFailure = [this](const Error &error) {
        if (!m_branches.isInMemory()) // else the user knows
            Q_EMIT refused(
                tr("%1. The run continues, but it is not stored: if the program crashes, "
                   "the run is lost. Save the run before you close the window.")
                    .arg(QString::fromStdString(error.message)));
    };
}

Playback::~Playback() = default;

void Playback::whenIdle(std::function<void()> call)
{
    m_waiting.push_back(std::move(call));
    if (m_busy)
        return;
    m_busy = true;
    while (!m_waiting.empty()) {
        const auto next = std::move(m_waiting.front());
        m_waiting.pop_front();
        next();
    }
    m_busy = false;
}

void Playback::open(const RunRequest &request)
{
    whenIdle([this, request] { begin(request); });
}

void Playback::giveWay(const std::function<void()> &then)
{
    whenIdle([this, then] {
        tellLeft();
        endRun();
        m_branches.forget();
        m_trace.reset();
        then();
    });
}

void Playback::goOn(std::function<void()> call)
{
    whenIdle([this, call = std::move(call)] {
        if (!canGoOn())
            return;
        call();
        offerSnapshot();
    });
}

void Playback::begin(const RunRequest &request)
{
    tellLeft();
    endRun(); // its folder is free for the one that follows
    m_escapes = false;
    m_branches.forget();
    m_trace = request.trace;
    if (m_trace) {
        m_traceFile = request.traceFile;
        m_isTraceTold = false;
        m_traceLesson = request.traceLesson;
        awaitShown();
        Q_EMIT opened(snapshot());
        return;
    }
    auto run = m_branches.open(request);
    if (!run) {
        Q_EMIT failed(QString::fromStdString(run.error().message));
        return;
    }
    if (const auto restored = m_branches.restore(request); !restored)
        refuse(restored.error());
    // One that was resumed began with what its folder held; only the engine knows that.
    m_begun = request.left                       ? request.left->begun
              : request.goesOnFrom == RunPlace{} ? (*run)->engine().setup()
                                                 : request.setup;
    m_branches.journal.open(RunDirectory(request.journalFolder.isEmpty() ? request.options.dataFolder
                                                                         : request.journalFolder),
                            m_begun);
    const QString deviation = handleDeviation(request);
    adopt(*std::move(run));
    playTo(request.playedTo);
    // Of a lesson, what is to be read first is there from the beginning.
    const auto telling = m_run->driver->telling();
    if (telling && telling->pageCount > 0 && telling->pages.empty())
        handle(m_run->driver->advance(Instant::never(), kAllTurns));
    Q_EMIT opened(snapshot());
    if (!deviation.isEmpty())
        Q_EMIT refused(deviation);
}

/// A page that waits for its reader is turned, one that waits for an action is not.
void Playback::playTo(Instant until)
{
    const auto place = [this] {
        const TellingPtr telling = m_run->driver->telling();
        return std::pair(m_run->engine().now(), telling ? telling->pages.size() : 0);
    };
    while (m_run->engine().now() < until) {
        const auto before = place();
        const auto done = m_run->driver->advance(until, kAllTurns);
        const bool ends = !done && done.error().fault == Fault::Environment;
        handle(ends ? done : Done{});
        if (ends || place() == before)
            return;
    }
}

void Playback::adopt(std::unique_ptr<LiveRun> run)
{
    m_run = std::move(run);
    if (m_ports) {
        m_run->engine().addSink(m_ports.get());
        m_ports->follow(m_run->engine());
    }
    listenTo(m_run->cluster.get());
    m_pacer.restart();
    m_violationsTold = m_run->engine().violations().size();
    awaitShown();
    m_branches.journal.rewrite(m_run->engine());
    m_branches.journal.setBranches(*m_branches.tree.facts());
}

void Playback::listenTo(LiveCluster *cluster)
{
    connect(cluster, &LiveCluster::actionRecorded, this,
            [this] { m_branches.journal.append(m_run->engine()); });
    connect(cluster, &LiveCluster::saveFailureMet, this,
            [this](const QString &server, const QString &why) {
                const std::size_t crash = m_run->engine().recording().size() - 1;
                const RecordedAction &crashed = m_run->engine().recording()[crash];
                if (!escape({crash, crashed.at, crashed.turnsFirst}, why))
                    Q_EMIT refused(
                        tr("%1 is down because its state cannot be saved: %2").arg(server, why));
            });
    // The window shows the last message, so that has to name all servers.
    connect(cluster, &LiveCluster::memoryLost, this,
            [this, before = QString()](NodeId server, const QString &why) mutable {
                const QString name = QString::fromStdString(m_run->engine().names().of(server));
                Q_EMIT staysDown(server, name, why + before);
                before += u'\n' + why;
            });
    connect(cluster, &LiveCluster::folderNoted, this, &Playback::refused);
    connect(cluster, &LiveCluster::strangerMet, this, [this](NodeId server, const QString &why) {
        whenIdle([this, server, why] { tellStranger(server, why); });
    });
}

void Playback::tellLeft()
{
    if (!m_run || (m_run->engine().turns() == 0 && m_run->engine().recording().size() == 0))
        return;
    if (auto state = m_run->stateNow())
        Q_EMIT left(
            std::make_shared<const LeftRun>(LeftRun{*std::move(state), m_branches.tree, m_begun}));
}

void Playback::endRun()
{
    setPlaying(false);
    if (m_run)
        m_branches.journal.append(m_run->engine());
    m_run.reset();
    m_ports.reset();
    m_takesClients = false;
}

void Playback::tellStranger(NodeId server, const QString &why)
{
    if (!m_run)
        return;
    m_run->feed.tellAside(m_run->engine().now(), server, m_run->engine().names().of(server),
                          tr("rejects an unauthenticated connection: %1").arg(why).toStdString());
    offerSnapshot();
}

void Playback::close()
{
    whenIdle([this] {
        endRun();
        Q_EMIT closed();
    });
}

void Playback::play()
{
    goOn([this] {
        m_goal.reset();
        setPlaying(true);
    });
}

void Playback::pause()
{
    whenIdle([this] {
        setPlaying(false);
        offerSnapshot();
    });
}

void Playback::step()
{
    goOn([this] {
        setPlaying(false);
        handle(m_run->driver->advance(Instant::never(), 1));
    });
}

void Playback::runTo(const RunGoal &goal)
{
    goOn([this, goal] {
        m_goal.emplace(goal, m_run->engine(), m_run->milestones);
        if (m_goal->isReached(m_run->engine(), m_run->milestones))
            stopAt(*m_goal);
        else
            setPlaying(true);
    });
}

void Playback::setAutopilot(const Autopilot &autopilot)
{
    whenIdle([this, autopilot] {
        if (!canAct())
            return offerSnapshot();
        m_run->driver->set(autopilot);
        offerSnapshot();
    });
}

void Playback::takeClients(bool takes)
{
    whenIdle([this, takes] {
        if (!canAct())
            return offerSnapshot();
        if (!m_run->cluster->parts().ports) {
            Q_EMIT refused(tr("External clients cannot connect to a simulated cluster, because its "
                              "servers have no sockets."));
            return offerSnapshot();
        }
        if (takes && !m_ports) {
            auto ports = ClientPorts::open(0, m_run->engine());
            if (!ports) {
                refuse(ports.error());
                return offerSnapshot();
            }
            m_ports = *std::move(ports);
            m_run->engine().addSink(m_ports.get());
            connect(m_ports.get(), &ClientPorts::failed, this, &Playback::refused);
            connect(m_ports.get(), &ClientPorts::strangerMet, this,
                    [this](NodeId server, const QString &why) {
                        whenIdle([this, server, why] { tellStranger(server, why); });
                    });
        }
        m_takesClients = takes;
        if (takes)
            m_ports->handOver(m_run->engine());
        else if (m_ports)
            m_ports->close();
        offerSnapshot();
    });
}

void Playback::cancel()
{
    whenIdle([this] {
        if (!m_goal)
            return;
        setPlaying(false);
        offerSnapshot();
    });
}

void Playback::help()
{
    goOn([this] {
        m_run->driver->help();
        setPlaying(true);
    });
}

void Playback::setSpeed(double speed)
{
    whenIdle([this, speed] {
        m_pacer.setSpeed(speed);
        offerSnapshot();
    });
}

void Playback::setFollowing(bool follows)
{
    whenIdle([this, follows] {
        m_pacer.setFollowing(follows);
        offerSnapshot();
    });
}

void Playback::act(const Action &action)
{
    whenIdle([this, action] {
        if (!canAct())
            return;
        const RunPlace before = m_run->engine().place();
        const auto done = m_run->act(action);
        // A server that can't come up stays down, and the rest runs on; without a folder nobody could.
        const bool isWorld = !done && done.error().fault == Fault::Environment;
        const bool ends = isWorld && !std::holds_alternative<act::Restart>(action)
                          && !std::holds_alternative<act::CreateServer>(action);
        const bool isHomeless = isWorld && !QFileInfo::exists(m_run->cluster->dataFolder());
        if ((ends || isHomeless) && !m_run->cluster->isBroken()
            && escape(before, QString::fromStdString(done.error().message)))
            return act(action); // there
        if (!done && !ends)
            refuse(action, done.error());
        // Who has been asked to do something wants to see what comes of it.
        const TellingPtr telling = m_run->driver->telling();
        if (done && telling && telling->waits == Telling::Waits::Task)
            setPlaying(true);
        handle(ends ? Result<Done>(done.error()) : Done{});
        offerSnapshot();
    });
}

void Playback::inspect(const Look &look)
{
    whenIdle([this, look] {
        if (m_run)
            look(m_run->engine());
    });
}

void Playback::setPlaying(bool playing)
{
    if (!playing)
        m_goal.reset();
    if (m_playing == playing)
        return;
    m_playing = playing;
    m_pacer.restart();
    if (playing)
        m_timer->start();
    else
        m_timer->stop();
}

void Playback::tick()
{
    if (m_busy)
        return; // the cluster is still at work on the last one
    whenIdle([this] {
        if (!m_playing || !m_run)
            return;
        m_run->cluster->restartWhoCanSave();
        if (m_takesClients)
            m_ports->handOver(m_run->engine());
        if (m_goal)
            advanceToGoal();
        else
            advance();
        offerSnapshot();
    });
}

void Playback::advance()
{
    m_pacer.beginFrame(m_pacer.looksAhead() ? aheadOfInterest() : Duration{});
    QElapsedTimer work;
    work.start();
    while (m_playing && !m_escapes && work.nsecsElapsed() < kWorkNanos) {
        const Duration slice = m_pacer.takeSlice();
        if (slice.micros == 0)
            return;
        const std::uint64_t watched = m_run->interest.count();
        handle(m_run->driver->advance(m_run->engine().now() + slice, kAllTurns));
        if (m_pacer.looksAhead()
            && (m_run->interest.count() > watched || aheadOfInterest().micros == 0))
            m_pacer.slowDown();
    }
}

/// As FollowPace wants it.
Duration Playback::aheadOfInterest() const
{
    const Instant next = std::min(nextOfInterest(m_run->engine()), m_run->driver->nextAct());
    return next.isNever() ? Duration{-1} : next - m_run->engine().now();
}

void Playback::stopAt(const GoalRun &goal)
{
    const GoalRun reachedNow = goal; // it may be m_goal
    setPlaying(false);
    const Instant now = m_run->engine().now();
    if (reachedNow.goal.aim)
        Q_EMIT reached(reachedNow.goal, now, now - reachedNow.since);
}

/// One event after the other, so that it ends right after the one that is waited for.
void Playback::advanceToGoal()
{
    const GoalRun goal = *m_goal; // a violation stops the clock, and may be what is waited for
    Engine &engine = m_run->engine();
    QElapsedTimer work;
    work.start();
    while (m_goal && !m_escapes && work.nsecsElapsed() < kWorkNanos) {
        const std::uint64_t turns = engine.turns();
        const std::size_t acts = engine.recording().size();
        const bool scriptEnds = !m_run->driver->finished();
        const auto done = m_run->driver->advance(goal.deadline, 1);
        const bool isThere = done && goal.isReached(engine, m_run->milestones);
        handle(done);
        if (isThere)
            return stopAt(goal);
        if (!m_goal)
            return; // something went wrong, and has been told
        const bool nothingCame = engine.turns() == turns && engine.recording().size() == acts
                                 && scriptEnds == !m_run->driver->finished();
        if (!nothingCame)
            continue;
        setPlaying(false);
        Q_EMIT refused(engine.upcoming()
                           ? missedWords(goal.goal, engine, goal.deadline - goal.since)
                           : tr("The condition cannot be met: no event is scheduled."));
    }
}

void Playback::handle(const Result<Done> &result)
{
    const bool isLedger =
        !result && result.error().fault == Fault::Environment && !m_run->cluster->isBroken();
    if (isLedger && escape(m_run->engine().place(), QString::fromStdString(result.error().message)))
        return;
    if (!result) {
        setPlaying(false);
        const QString message = QString::fromStdString(result.error().message);
        if (result.error().fault == Fault::Environment) {
            tellLeft();
            Q_EMIT failed(message);
        } else {
            Q_EMIT refused(message);
        }
    }
    if (m_run->engine().violations().size() > m_violationsTold) {
        m_violationsTold = m_run->engine().violations().size();
        setPlaying(false); // a broken safety property stops the clock where it broke
    }
    heed(m_run->driver->takeWish());
}

void Playback::heed(const TimeWish &wish)
{
    if (wish.speed) {
        m_pacer.setSpeed(*wish.speed);
        m_pacer.setFollowing(false); // the script knows what is to be watched
    }
    if (wish.stops)
        setPlaying(false);
}

void Playback::shown()
{
    whenIdle([this] { Stage::shown(); });
}

void Playback::offerSnapshot()
{
    if (!m_run && !m_trace)
        return;
    if (m_run && (!m_playing || m_branches.journal.isDue()))
        m_branches.journal.append(m_run->engine());
    Stage::offerSnapshot();
}

Snapshot Playback::snapshot()
{
    if (m_trace)
        return snapshotOfTrace();
    const Engine &engine = m_run->engine();
    const LiveCluster &cluster = *m_run->cluster;
    Snapshot now;
    now.view = std::make_shared<const ClusterView>(engine.view());
    now.feed = m_run->feed.takeLines();
    now.timeline = engine.timeline();
    now.upNext = comingOf(engine, kMostComing);
    if (!now.upNext.empty() && now.upNext.front().waits == Coming::Waits::No)
        now.nextEvent = now.upNext.front().words;
    now.turns = engine.turns();
    now.runHash = engine.runHash();
    now.ledgerRows = engine.ledger().size();
    now.parts = cluster.parts();
    now.ledgerFile = cluster.ledgerFile();
    now.dataFolder = cluster.dataFolder();
    now.playing = m_playing;
    now.scriptRunning = !m_run->driver->finished();
    now.telling = m_run->driver->telling();
    now.speed = m_pacer.speed();
    now.effectiveSpeed = m_pacer.effectiveSpeed();
    now.following = m_pacer.follows();
    if (m_goal) {
        now.goal = m_goal->goal;
        now.goalSince = m_goal->since;
    }
    now.autopilot = m_run->driver->settings();
    now.clientPort = m_takesClients ? m_ports->portOf(Names::serverId(0)) : quint16{0};
    now.branches = m_branches.tree.facts();
    now.acts = engine.recording().size();
    if (!m_run->userActs.empty())
        now.lastAct = QString::fromStdString(
            actionText(engine.recording()[m_run->userActs.back().place].action, engine.names()));
    now.seed = engine.setup().seed;
    for (const ServerView &server : engine.servers())
        now.options.push_back(engine.optionsOf(server.id));
    now.pressure = cluster.pressure();
    now.determinism = cluster.determinism();
    now.violations = engine.violations();
    return now;
}

} // namespace flotilla
