#include "etcd/watch_backend.h"

#include "formats/files/held_files.h"
#include "session/backend/run_source.h"

#include <QTime>

#include <algorithm>
#include <limits>

namespace flotilla {

namespace {

constexpr std::size_t kMostWatchFeedLines = 10'000;

/// Converts an etcd log index for display. Returns 0, which is not drawn, if the index is too large
/// for the timeline.
Index shownIndex(std::uint64_t index)
{
    return {index <= std::numeric_limits<std::int32_t>::max() ? static_cast<std::uint32_t>(index)
                                                              : 0};
}

} // namespace

Result<std::unique_ptr<Backend>> WatchBackend::make(const RunSource &source)
{
    const auto setting = [&](const char *key) {
        return source.settings.value(QLatin1StringView(key)).toString().trimmed();
    };
    const CertificateFiles files{setting("authority"), setting("certificate"), setting("key")};
    if (setting("endpoints").isEmpty())
        return inputError(source.script()
                              ? tr("A scenario cannot watch a cluster. Use File > Watch an etcd "
                                   "cluster, or flotilla-cli watch.")
                              : tr("Enter at least one address, such as https://HOST:2379."));
    if (files.certificate.isEmpty() != files.key.isEmpty())
        return inputError(tr("A client certificate needs its key. Choose both files."));
    const auto sslConfig = readCertificates(files);
    if (!sslConfig)
        return sslConfig.error();
    const auto urls = parseEndpoints(setting("endpoints"), !files.caCertificate.isEmpty()
                                                               || !files.certificate.isEmpty());
    if (!urls)
        return urls.error();
    if (urls->size() > static_cast<qsizetype>(kMaxServers))
        return inputError(tr("The window shows at most %1 members.").arg(kMaxServers));
    return {std::make_unique<WatchBackend>(*urls, *sslConfig)};
}

WatchBackend::WatchBackend(const QList<QUrl> &endpoints, const QSslConfiguration &sslConfig)
    : Backend({.clock = Capabilities::Clock::Wall,
               .safety = Capabilities::Safety::None,
               .takes = [](const Action &) { return false; }}),
      m_watch(endpoints, sslConfig),
      m_options(static_cast<std::size_t>(endpoints.size()), kUncorrectedDefaults.server)
{
    for (const QUrl &endpoint : endpoints) {
        ServerView server;
        server.id = Names::serverId(m_view.servers.size());
        server.name = 'S' + std::to_string(server.id.value + 1);
        server.traits = kPolledTraits;
        m_names.servers.push_back(server.name);
        m_view.voters.insert(server.id);
        m_view.servers.push_back(server);
        m_feed.push_back({0,
                          {},
                          server.id,
                          {},
                          FeedKind::Election,
                          server.name,
                          tr("is %1").arg(endpoint.authority()).toStdString()});
    }
    connect(&m_watch, &ClusterWatch::updated, this, &WatchBackend::update);
    connect(&m_watch, &ClusterWatch::noticeReported, this,
            [this](const QString &subject, const QString &words) {
                addLine({m_eventCount,
                         m_view.now,
                         {},
                         {},
                         FeedKind::Fault,
                         subject.toStdString(),
                         words.toStdString()});
            });
}

Result<Done> WatchBackend::start()
{
    m_watch.start();
    m_unreportedFeedLineCount = m_feed.size();
    return Done{};
}

void WatchBackend::setSpeed(double speed)
{
    if (speed == 0)
        m_watch.stop();
    else if (!m_watch.isRunning())
        m_watch.start();
}

Result<ActionResult> WatchBackend::apply(const Action &)
{
    return Error{tr("Flotilla only watches this cluster, and never changes it.").toStdString()};
}

void WatchBackend::update()
{
    for (const ServerView &server : m_view.servers) {
        const ClusterWatch::WatchedMember &member = m_watch.members()[server.id.value];
        if (member.status)
            m_serversByMemberId[member.status->id] = server.id;
    }
    if (!m_recorder)
        return beginTimeline();
    m_view.now = {m_clock.nsecsElapsed() / 1000};
    for (const ServerView &server : m_view.servers)
        if (const ServerView now = updatedView(server); !(now == server))
            recordServerChange(now);
    Q_EMIT changed();
}

void WatchBackend::beginTimeline()
{
    if (!m_watch.isRunning())
        return;
    if (m_serversByMemberId.empty()) {
        m_watch.stop();
        const ClusterWatch::WatchedMember &first = m_watch.members().front();
        return Q_EMIT failed(
            tr("no member replied (%1: %2)").arg(first.endpoint.authority(), first.failure));
    }
    m_clock.start();
    for (ServerView &server : m_view.servers) {
        server = updatedView(server);
        if (!server.voter)
            m_view.voters.erase(server.id);
        addServerFeedLine(server);
    }
    m_recorder.emplace(m_view.voters);
    m_recorder->begin(facts(), {});
    m_chronicler.emplace(Chronicler::Scene{m_names, m_view.servers, m_view.clients, m_view.links,
                                           m_options, m_view.voters},
                         m_view.now);
    Q_EMIT started();
}

std::optional<NodeId> WatchBackend::serverOfMemberId(std::uint64_t id) const
{
    const auto found = m_serversByMemberId.find(id);
    return found == m_serversByMemberId.end() ? std::nullopt : std::optional(found->second);
}

ServerView WatchBackend::updatedView(ServerView server) const
{
    const auto &polled = m_watch.members()[server.id.value].status;
    if (std::exchange(server.up, polled.has_value()) && !polled)
        server.downSince = m_view.now;
    if (!polled)
        return server;
    Status &status = server.status = {};
    status.currentTerm = {polled->term};
    status.role = polled->role;
    status.votedFor = serverOfMemberId(polled->vote);
    status.commitIndex = shownIndex(polled->commit);
    status.lastApplied = shownIndex(polled->applied);
    server.leader = serverOfMemberId(polled->leaderId);
    server.voter = !m_watch.isLearner(polled->id);
    for (const auto &[id, matchIndex] : polled->matchIndex)
        if (const auto peer = serverOfMemberId(id); peer && *peer != server.id) {
            status.peers.insert(*peer);
            status.matchIndex[peer->value] = shownIndex(matchIndex);
        }
    return server;
}

void WatchBackend::recordServerChange(const ServerView &now)
{
    const ServerView before = std::exchange(m_view.servers[now.id.value], now);
    const bool isNewRole = before.status.role != now.status.role
                           || before.status.currentTerm != now.status.currentTerm;
    ++m_eventCount;
    if (isNewRole || before.up != now.up || before.voter != now.voter
        || before.status.votedFor != now.status.votedFor)
        addServerFeedLine(now);
    if (isNewRole && now.status.role == Role::Leader)
        m_recorder->noted(now.id, NoteBecameLeader{});
    else if (isNewRole && now.status.role == Role::Candidate)
        m_recorder->noted(now.id, NoteTimeout{});
    Event seen{m_eventCount, m_view.now, now.id, &now.status, what::Persisted{}};
    if (before.up != now.up)
        seen.body = now.up ? EventBody(what::Restart{}) : what::Crash{};
    m_chronicler->take(seen);
    m_chronicler->endTurn(m_recorder->moment());
    if (before.up != now.up)
        return m_recorder->acted(facts());
    m_recorder->turn(now, false, 0, m_view.now);
    m_recorder->endTurn(m_eventCount);
}

/// Adds a line about the server's state to the event list. The line includes the time of day, so
/// that users can compare it with the members' own logs.
void WatchBackend::addServerFeedLine(const ServerView &server)
{
    const Status &status = server.status;
    const auto &polled = m_watch.members()[server.id.value].status;
    QString words = (status.role == Role::Leader      ? tr("leads term %1")
                     : !server.voter                  ? tr("is a learner in term %1")
                     : status.role == Role::Follower  ? tr("is a follower in term %1")
                     : status.role == Role::Candidate ? tr("is a candidate in term %1")
                                                      : tr("is a pre-candidate in term %1"))
                        .arg(status.currentTerm.value);
    if (!server.up)
        words = m_watch.members()[server.id.value].failure;
    else if (status.votedFor && status.votedFor != server.id)
        words = tr("%1, and voted for %2")
                    .arg(words, QString::fromStdString(m_names.of(*status.votedFor)));
    if (polled && polled->leaderId != 0 && !server.leader)
        words = tr("%1; its leader is %2, which is not watched")
                    .arg(words, m_watch.nameOf(polled->leaderId));
    words += QStringLiteral(" (%1)").arg(QTime::currentTime().toString());
    addLine({m_eventCount, m_view.now, server.id, status.currentTerm,
             server.up ? FeedKind::Election : FeedKind::Fault, server.name, words.toStdString()});
}

void WatchBackend::addLine(FeedLine line)
{
    m_feed.push_back(std::move(line));
    if (m_feed.size() > kMostWatchFeedLines)
        m_feed.pop_front();
    m_unreportedFeedLineCount = std::min(m_unreportedFeedLineCount + 1, m_feed.size());
}

RunFacts WatchBackend::facts() const
{
    return {m_view.now,     m_eventCount, 0,         m_names, m_view.servers,
            m_view.clients, m_view.links, m_options, {}};
}

void WatchBackend::report(BackendReport &report)
{
    Backend::report(report);
    report.feed.assign(
        m_feed.end() - static_cast<std::ptrdiff_t>(std::exchange(m_unreportedFeedLineCount, 0)),
        m_feed.end());
    report.turns = report.timeline.end();
    report.engineWords = m_watch.isRunning()
                             ? tr("Read only: one status request per second to each member")
                             : tr("Paused: no requests are sent, and changes are missed");
}

} // namespace flotilla
