#include "etcd/etcd_backend.h"

#include "etcd/etcd_script.h"
#include "model/command_label.h"
#include "session/backend/run_source.h"

namespace flotilla {

namespace {

constexpr std::size_t kMostUpcomingEvents = 100;

struct EtcdMark : BackendCheckpoint {
    QString name;
};

/// Rewrites a submitted command for etcd, which stores keys and values instead of plain text. An
/// assignment such as x=1, which the window suggests, becomes a put. The key may be a path, as is
/// common in etcd, but must not contain "://" like a URL. Other actions are returned unchanged.
Action forKeyValueStore(const Action &action)
{
    const auto *submit = std::get_if<act::Submit>(&action);
    if (!submit)
        return action;
    const auto call = parseAssignment(submit->text);
    const bool isKey = call && !call->key.contains("://");
    return act::Submit{submit->client, isKey ? callText(*call) : typedCall(submit->text),
                       submit->at};
}

Result<EtcdOptions> etcdOptionsOfSource(const RunSource &source)
{
    if (const Script *script = source.script())
        return etcdOptionsOf(*script);
    const auto duration = [&](const char *key, Duration usual) {
        return Duration{
            source.settings.value(QLatin1StringView(key), qint64{usual.micros}).toLongLong()};
    };
    EtcdOptions options;
    options.names = std::get<NewRun>(source.run).setup.names().servers;
    options.heartbeat = duration("heartbeat", options.heartbeat);
    options.electionTimeout = duration("electionTimeout", options.electionTimeout);
    options.delay = duration("delay", options.delay);
    options.preVote = source.settings.value(QStringLiteral("preVote")).toBool();
    return options;
}

/// Returns a message for the GUI if this platform cannot run etcd, or if `program` is not found.
/// Returns "" otherwise. The command line gets its own message from EtcdCluster::make().
QString whyNoEtcd(const QString &program, bool isInDialog)
{
    if (!kPlatformCanRunEtcd)
        return EtcdBackend::tr(
            "etcd members can be started on Linux and macOS only, because Windows "
            "cannot pause them. You can watch a cluster that runs elsewhere.");
    const auto found = findEtcdExecutable(program);
    if (!found && (program.contains(u'/') || qEnvironmentVariableIsSet("FLATPAK_ID")))
        return QString::fromStdString(found.error().message);
    if (!found)
        return EtcdBackend::tr(
                   "There is no program “%1”. Install etcd with “apt install "
                   "etcd-server” (Debian, Ubuntu) or “brew install etcd” (macOS), or %2.")
            .arg(program, isInDialog
                              ? EtcdBackend::tr("choose its file above")
                              : EtcdBackend::tr("choose its file in File > New etcd cluster"));
    return {};
}

} // namespace

Result<std::unique_ptr<Backend>> EtcdBackend::make(const RunSource &source)
{
    auto options = etcdOptionsOfSource(source);
    if (!options)
        return options.error();
    if (source.options.resume)
        return Error{"etcd members begin with an empty log; leave out --resume", Fault::BadInput};
    options->program =
        source.settings.value(QStringLiteral("program"), options->program).toString();
    options->dataFolder = source.options.dataFolder;
    const bool isInDialog = source.settings.value(QStringLiteral("inDialog")).toBool();
    if (const QString why = whyNoEtcd(options->program, isInDialog);
        !why.isEmpty() && source.isInteractive)
        return Error{why.toStdString(), Fault::Environment};
    if (const auto checked = checkEtcdTimers(*options); !checked)
        return checked.error();
    auto made = std::make_unique<EtcdBackend>(
        *std::move(options), std::get<NewRun>(source.run).setup, source.isInteractive);
    made->m_printsStory = source.settings.value(QStringLiteral("story")).toBool();
    return {std::move(made)};
}

EtcdBackend::EtcdBackend(EtcdOptions options, const RunSetup &setup, bool isInteractive)
    : Backend({.clock = Capabilities::Clock::Slowed,
               .safety = Capabilities::Safety::Servers,
               .canHoldMessages = true,
               .hasTerminal = true,
               .marks = true,
               .takes = [](const Action &action) { return !EtcdCluster::whyUnsupported(action); }}),
      m_options(std::move(options)), m_isInteractive(isInteractive)
{
    for (const ClientSetup &client : setup.clients)
        m_addClientActions.emplace_back(
            act::AddClient{client.name, client.isAtChosen ? std::optional(client.at) : std::nullopt,
                           client.outside, client.options});
    for (const NodeId from : setup.names().serverIds())
        for (const NodeId to : setup.names().serverIds())
            if (!setup.links.isUp(from, to))
                m_cutLinkActions.emplace_back(act::SetLink{from, to, false, true});
    connect(&m_terminal, &EtcdTerminal::printed, this, &Backend::printed);
}

Result<Done> EtcdBackend::start()
{
    if (m_history)
        m_history->feed.tellAgain(m_history->feed.linesUpTo(~std::uint64_t{}));
    if (m_cluster)
        return Done{};
    auto made = EtcdCluster::make(m_options);
    if (!made)
        return made.error();
    m_cluster = *std::move(made);
    connectClusterSignals();
    if (m_isInteractive)
        setSpeed(0);
    m_cluster->start();
    return Done{};
}

void EtcdBackend::connectClusterSignals()
{
    EtcdCluster *cluster = m_cluster.get();
    if (m_isInteractive || m_printsStory)
        cluster->addSink(this);
    for (TraceSink *sink : sinks())
        cluster->addSink(sink);
    connect(cluster, &EtcdCluster::started, this, &EtcdBackend::finishStart);
    connect(
        cluster, &EtcdCluster::failed, this,
        [this](const QString &why) {
            m_hasStarted = false;
            m_history.reset();
            m_cluster.reset(); // This also kills the members that did start.
            Q_EMIT failed(why);
        },
        Qt::QueuedConnection);
    connect(cluster, &EtcdCluster::eventRecorded, this, [this] {
        if (m_history)
            m_history->look();
        Q_EMIT changed();
    });
    connect(cluster, &EtcdCluster::decodeFailed, this, [this](const QString &what) {
        Q_EMIT logged(QStringLiteral("a message was not understood, and was passed on: ") + what);
        Q_EMIT warned(
            tr("A message was not understood. It was passed on, but is not shown: %1").arg(what));
    });
    connect(cluster, &EtcdCluster::memberEndedUnexpectedly, this,
            [this](const QString &name, const QString &reason) {
                Q_EMIT logged(name + QStringLiteral(" has ended unexpectedly: ") + reason);
                Q_EMIT warned(tr("%1 has ended: %2").arg(name, reason));
            });
    connect(cluster, &EtcdCluster::actionFailedLater, this, [this](const QString &text) {
        Q_EMIT logged(text);
        Q_EMIT warned(text);
    });
    connect(cluster, &EtcdCluster::outputLineRead, this, [this](const OutputLine &line) {
        if (m_history)
            m_history->addOutput(line);
    });
}

void EtcdBackend::begin(const TraceHeader &header)
{
    m_history.emplace(*m_cluster, ++m_branchCount);
    m_history->begin(header);
}

void EtcdBackend::finishStart()
{
    if (!m_isInteractive) {
        Q_EMIT printed(QStringLiteral("clients can connect: ") + m_cluster->clientCommand());
        Q_EMIT printed(m_cluster->versionAndOptionsWords());
    }
    std::vector<Action> first = std::exchange(m_addClientActions, {});
    first.insert(first.end(), m_cutLinkActions.begin(), m_cutLinkActions.end());
    m_cutLinkActions.clear();
    for (const Action &action : first)
        if (const auto done = apply(action); !done)
            return Q_EMIT m_cluster->failed(QString::fromStdString(done.error().message));
    m_hasStarted = true;
    Q_EMIT started();
}

Backend::Phase EtcdBackend::phase() const
{
    return !m_hasStarted ? Phase::Starting : m_cluster->isBusy() ? Phase::Busy : Phase::Ready;
}

Result<ActionResult> EtcdBackend::apply(const Action &action)
{
    const Action meant = forKeyValueStore(action);
    const auto done = m_cluster->apply(meant);
    if (done && std::holds_alternative<act::AddClient>(meant))
        m_addClientActions.push_back(meant);
    if (done)
        return ActionResult{};
    if (!m_isInteractive)
        return done.error();
    return Error{(std::holds_alternative<act::Submit>(meant)
                      ? tr("etcd stores keys and values. Write x=1, put x 1 or get x.")
                      : tr("This is not possible with etcd: %1.")
                            .arg(QString::fromStdString(done.error().message)))
                     .toStdString()};
}

void EtcdBackend::setSpeed(double speed)
{
    if (!m_cluster)
        return;
    m_hasRun = m_hasRun || speed > 0;
    if (std::exchange(m_speed, speed) != speed)
        m_cluster->setSpeed(speed);
    if (m_hasStarted && m_cluster->firstInconsistency()
        && !std::exchange(m_hasLoggedMissingEvent, true))
        Q_EMIT logged(QString::fromStdString("an event is missing in the trace: "
                                             + *m_cluster->firstInconsistency()));
}

Result<Done> EtcdBackend::run(Instant)
{
    if (std::exchange(m_isClockStoppedByStep, false))
        m_cluster->setSpeed(m_speed);
    return Done{};
}

Result<bool> EtcdBackend::step(Instant)
{
    m_hasRun = m_isClockStoppedByStep = true;
    m_cluster->step();
    return true;
}

ClusterState EtcdBackend::state() const
{
    ClusterState state = stateOf(m_cluster->state(), m_cluster->now());
    state.sentCount = m_cluster->sentCount();
    if (m_history)
        state.violations = m_history->violations;
    return state;
}

Timeline EtcdBackend::timeline()
{
    return m_history ? m_history->timeline() : Timeline();
}

Result<Done> EtcdBackend::handle(const BackendRequest &request)
{
    if (const auto *message = std::get_if<request::HoldMessage>(&request)) {
        if (!m_cluster->traffic().queued().contains(message->id))
            return Error{tr("This message has reached its receiver already. Choose one that is "
                            "still on its way.")
                             .toStdString()};
        m_cluster->hold(message->id);
    } else if (const auto *link = std::get_if<request::HoldLink>(&request)) {
        m_cluster->hold({link->from, link->to}, link->isHeld);
    } else if (const auto *typed = std::get_if<request::ExecuteTerminalLine>(&request)) {
        if (m_speed == 0)
            Q_EMIT printed(tr("(The members are paused. Press Play or Step to get a reply.)"));
        m_terminal.runCommand(typed->line, m_cluster->clientPort(m_cluster->memberToAsk()));
    } else if (const auto *save = std::get_if<request::SaveTrace>(&request)) {
        if (const auto done = m_history->saveTrace(save->file); !done)
            return Error{tr("%1 cannot be written: %2. Choose another place.")
                             .arg(save->file, QString::fromStdString(done.error().message))
                             .toStdString()};
        Q_EMIT saved(save->file);
    }
    return Done{};
}

Result<BackendCheckpointPtr> EtcdBackend::checkpoint(std::optional<RunPlace>)
{
    auto mark = std::make_shared<EtcdMark>();
    mark->name = QString::number(m_markCount);
    if (const auto kept = m_cluster->saveMark(mark->name); !kept)
        return kept.error();
    ++m_markCount;
    mark->timeline = timeline();
    return {std::move(mark)};
}

Result<Done> EtcdBackend::restore(const BackendCheckpoint &checkpoint)
{
    setSpeed(0);
    m_hasStarted = false;
    m_history.reset();
    if (const auto gone = m_cluster->restoreMark(static_cast<const EtcdMark &>(checkpoint).name);
        !gone)
        Q_EMIT m_cluster->failed(QString::fromStdString(gone.error().message));
    return Done{};
}

void EtcdBackend::report(BackendReport &report)
{
    Backend::report(report);
    report.feed = m_history->feed.takeLines();
    report.upNext = comingOf(*report.view, report.timeline.names(), kMostUpcomingEvents);
    const bool isDue = !report.upNext.empty() && report.upNext.front().waits == Coming::Waits::No;
    report.nextEvent =
        isDue ? report.upNext.front().words : tr("The members run for one heartbeat interval");
    report.turns = m_hasRun ? report.timeline.end() : 0;
    report.dataFolder = m_cluster->dataFolder();
    report.options.assign(report.view->servers.size(), m_cluster->raftOptions());
    report.engineWords = m_cluster->versionAndOptionsWords();
    report.output = m_history->output();
    report.clientCommand = m_cluster->clientCommand();
    const auto &held = m_cluster->traffic().heldLinks();
    report.heldLinks.assign(held.begin(), held.end());
}

} // namespace flotilla
