#include "etcd/etcd_stage.h"

#include <chrono>

namespace flotilla {

namespace {

constexpr std::chrono::milliseconds kFrameTime{16};
constexpr std::size_t kMostListed = 100;

/// The window suggests commands such as x=1, which mean a put.
Action forKeyValueStore(const Action &action)
{
    const auto *submit = std::get_if<act::Submit>(&action);
    const std::size_t sign = submit && !callIn(submit->text) ? submit->text.find('=') : 0;
    if (sign == 0 || sign == std::string::npos)
        return action;
    const Call put{
        Call::Kind::Put, submit->text.substr(0, sign), submit->text.substr(sign + 1), {}};
    return act::Submit{submit->client, callText(put), submit->at};
}

} // namespace

EtcdStage::EtcdStage(EtcdOptions options, std::optional<Script> lesson)
    : m_options(std::move(options)), m_script(std::move(lesson)),
      m_branches(std::make_shared<const Branches>(Branches{1, {BranchFacts{}}}))
{
    m_frames.setTimerType(Qt::PreciseTimer);
    m_frames.setInterval(kFrameTime);
    connect(&m_frames, &QTimer::timeout, this, &EtcdStage::frame);
    connect(&m_terminal, &EtcdTerminal::printed, this, &Stage::printed);
}

void EtcdStage::open(const RunRequest &)
{
    if (m_history) {
        m_history->feed.tellAgain(m_history->feed.linesUpTo(~std::uint64_t{}));
        awaitShown();
        return Q_EMIT opened(snapshot());
    }
    m_isOpening = true;
    if (m_cluster)
        return; // its members are starting at a mark
    auto made = EtcdCluster::make(m_options);
    if (!made)
        return Q_EMIT failed(QString::fromStdString(made.error().message));
    m_cluster = *std::move(made);
    listen();
    if (!m_script)
        m_actions.emplace_back(act::AddClient{"C1", {}, false});
    m_cluster->setSpeed(0);
    m_cluster->start();
}

void EtcdStage::listen()
{
    EtcdCluster *cluster = m_cluster.get();
    cluster->addSink(this);
    connect(cluster, &EtcdCluster::began, this, &EtcdStage::hasBegun);
    connect(
        cluster, &EtcdCluster::failed, this,
        [this](const QString &why) {
            m_cluster.reset(); // with the members that did start
            Q_EMIT failed(why);
        },
        Qt::QueuedConnection);
    connect(cluster, &EtcdCluster::told, this, [this] {
        m_history->look();
        if (m_player)
            m_player->look();
        if (m_goal && m_history->milestones.countOf(m_goal->what) > m_goal->countBefore)
            pause();
        if (!m_frames.isActive())
            m_frames.start();
    });
    connect(cluster, &EtcdCluster::misfitMet, this, [this](const QString &what) {
        Q_EMIT refused(
            tr("A message was not understood. It was passed on, but is not shown: %1").arg(what));
    });
    connect(cluster, &EtcdCluster::memberLost, this,
            [this](const QString &name, const QString &lastWords) {
                Q_EMIT refused(
                    tr("%1 has ended unexpectedly. Its last output is in the terminal.").arg(name));
                Q_EMIT printed(lastWords);
            });
}

void EtcdStage::begin(const TraceHeader &header)
{
    m_history.emplace(*m_cluster, m_branches->current);
    m_history->begin(header);
    m_violationsTold = 0;
}

void EtcdStage::hasBegun()
{
    awaitShown();
    if (m_script)
        beginLesson();
    frame();
    if (std::exchange(m_isOpening, false))
        Q_EMIT opened(snapshot());
    else
        Q_EMIT branched(snapshot());
}

void EtcdStage::beginLesson()
{
    using Cue = EtcdPlayer::Cue;
    const auto begins = [this](const Statement &statement) {
        if (!m_lesson->mayBegin(statement))
            return Cue::Wait;
        const auto timeline = [this] { return m_history->timeline(); };
        return m_lesson->begin(statement, timeline, leaderAmong(m_cluster->state().servers()))
                   ? Cue::Reader
                   : Cue::Play;
    };
    const auto ended = [this](const Statement &statement) { m_lesson->finish(statement); };
    m_lesson.emplace(*m_script, 1);
    m_player.emplace(*std::exchange(m_script, std::nullopt), *m_cluster,
                     EtcdPlayer::Hooks{begins, ended, [] {}});
}

void EtcdStage::pace()
{
    if (!m_history)
        return;
    m_hasRun = m_hasRun || m_isPlaying;
    m_cluster->setSpeed(!m_isPlaying ? 0 : m_goal ? 1 : m_speed);
    if (!m_frames.isActive())
        m_frames.start();
}

void EtcdStage::play()
{
    m_goal.reset();
    m_isPlaying = m_history.has_value();
    if (m_lesson)
        m_lesson->goOn();
    pace();
}

void EtcdStage::pause()
{
    m_goal.reset();
    m_isPlaying = false;
    pace();
}

void EtcdStage::step()
{
    pause();
    m_hasRun = true;
    if (m_history && !m_cluster->isBusy())
        m_cluster->step();
}

void EtcdStage::setSpeed(double speed)
{
    m_speed = std::min(speed, 1.0);
    pace();
}

void EtcdStage::runTo(const RunGoal &goal)
{
    if (!m_history)
        return;
    play();
    m_goal = {goal, m_cluster->now(), m_history->milestones.countOf(goal)};
    pace();
}

void EtcdStage::help()
{
    if (m_player)
        m_player->help();
    play();
}

void EtcdStage::act(const Action &action)
{
    const Action meant = forKeyValueStore(action);
    if (std::holds_alternative<act::Submit>(meant) && EtcdCluster::whyNot(meant))
        return Q_EMIT refused(tr("etcd stores keys and values. Write x=1, put x 1 or get x."));
    m_actions.push_back(meant);
    if (m_lesson && m_lesson->telling()->waits == Telling::Waits::Task)
        play();
    pace();
}

void EtcdStage::holdMessage(std::uint32_t id)
{
    if (m_history && m_cluster->traffic().waiting().contains(id))
        m_cluster->hold(id);
    else
        Q_EMIT refused(tr(
            "This message has reached its receiver already. Choose one that is still on its way."));
}

void EtcdStage::holdLink(NodeId from, NodeId to, bool held)
{
    if (m_history)
        m_cluster->hold({from, to}, held);
}

void EtcdStage::type(const QString &line)
{
    if (!m_history)
        return Q_EMIT printed(tr("The members are starting. Try again in a moment."));
    if (!m_isPlaying)
        Q_EMIT printed(tr("(The members are paused. Press Play or Step to get a reply.)"));
    m_terminal.type(line, m_cluster->endpoint(m_cluster->memberToAsk()));
}

void EtcdStage::saveTrace(const QString &file)
{
    if (!m_history)
        return Q_EMIT refused(tr("The members are starting. Try again in a moment."));
    if (const auto done = m_history->saveTrace(file); done)
        Q_EMIT saved(file);
    else
        Q_EMIT refused(tr("%1 cannot be written: %2. Choose another place.")
                           .arg(file, QString::fromStdString(done.error().message)));
}

void EtcdStage::frame()
{
    if (!m_history)
        return m_frames.stop();
    for (; !m_actions.empty() && !m_cluster->isBusy(); m_actions.pop_front())
        if (const auto done = m_cluster->apply(m_actions.front()); !done)
            Q_EMIT refused(tr("This is not possible with etcd: %1.")
                               .arg(QString::fromStdString(done.error().message)));
    playLesson();
    lookAtGoal();
    if (std::exchange(m_violationsTold, m_history->violations.size())
        < m_history->violations.size())
        pause();
    if (!m_isPlaying && !m_cluster->isBusy())
        m_frames.stop();
    offerSnapshot();
}

void EtcdStage::playLesson()
{
    if (!m_player || m_player->isFinished() || m_lesson->telling()->waits == Telling::Waits::Reader)
        return;
    const auto played = m_player->goOn();
    if (m_player->isFinished())
        m_lesson->end(played ? QString() : QString::fromStdString(played.error().message));
    const TimeWish wish = m_lesson->takeWish();
    if (wish.speed)
        setSpeed(*wish.speed);
    if (wish.stops)
        pause();
}

void EtcdStage::lookAtGoal()
{
    if (!m_goal)
        return;
    const Goal goal = *m_goal;
    const Aim aim = goal.what.aim ? *goal.what.aim : Aim{};
    const Timeline timeline = m_history->timeline();
    const Instant now = timeline.frontier();
    if (aim.held && aim.held(timeline, timeline.moment(timeline.end() - 1), timeline.at(now))) {
        pause();
        Q_EMIT reached(goal.what, now, now - goal.since);
    } else if (now - goal.since > aim.within) {
        pause();
        Q_EMIT refused(tr("It did not happen within %1.")
                           .arg(QString::fromStdString(durationText(aim.within))));
    }
}

void EtcdStage::offerSnapshot()
{
    if (m_history)
        Stage::offerSnapshot();
}

Snapshot EtcdStage::snapshot()
{
    Snapshot now;
    now.timeline = m_history->timeline();
    now.view = std::make_shared<const ClusterView>(now.timeline.at(now.timeline.frontier()));
    now.feed = m_history->feed.takeLines();
    now.upNext = comingOf(*now.view, now.timeline.names(), kMostListed);
    const bool isDue = !now.upNext.empty() && now.upNext.front().waits == Coming::Waits::No;
    now.nextEvent =
        isDue ? now.upNext.front().words : tr("The members run for one heartbeat interval");
    now.turns = m_hasRun ? now.timeline.end() : 0;
    now.parts.ports = now.parts.check = now.parts.repeats = false;
    now.parts.proxies = true;
    now.parts.safety = EngineParts::Safety::Servers;
    now.parts.takes = [](const Action &action) { return !EtcdCluster::whyNot(action); };
    now.dataFolder = m_cluster->dataFolder();
    now.playing = m_isPlaying;
    now.scriptRunning = m_player && !m_player->isFinished();
    now.telling = m_lesson ? m_lesson->telling() : nullptr;
    now.speed = now.effectiveSpeed = m_speed;
    if (m_goal) {
        now.goal = m_goal->what;
        now.goalSince = m_goal->since;
    }
    now.branches = m_branches;
    now.options.assign(now.view->servers.size(), m_cluster->raftOptions());
    now.violations = m_history->violations;
    now.engineWords = tr("Real etcd members: every run is different");
    now.clientCommand = m_cluster->clientCommand();
    for (const KeptMark &mark : m_marks)
        now.marks.push_back(mark.at);
    const auto &held = m_cluster->traffic().heldLinks();
    now.heldLinks.assign(held.begin(), held.end());
    return now;
}

} // namespace flotilla
