#pragma once

#include <utility>

#include "etcd/cluster_watch.h"
#include "model/story/chronicler.h"
#include "model/timeline_recorder.h"
#include "session/backend/backend.h"

#include <QElapsedTimer>

#include <deque>

namespace flotilla {

/// The back end that watches an existing etcd cluster. It is read-only, and shows the status that
/// the members report.
///
/// It reads these RunSource::settings: "endpoints" (comma-separated client addresses), and the PEM
/// files "authority", "certificate" and "key". A scenario cannot set them, because the user has to
/// confirm each address.
class WatchBackend final : public Backend {
    Q_OBJECT

public:
    [[nodiscard]] static Result<std::unique_ptr<Backend>> make(const RunSource &source);
    WatchBackend(const QList<QUrl> &endpoints, const QSslConfiguration &sslConfig);

    Result<Done> start() override;
    Result<ActionResult> apply(const Action &action) override;
    Result<Done> run(Instant) override { return Done{}; }
    Result<bool> step(Instant) override { return false; }
    [[nodiscard]] ClusterState state() const override
    {
        return {m_view.now, m_names, m_view.servers, m_view.clients};
    }
    [[nodiscard]] Timeline timeline() override
    {
        return m_recorder->timeline(m_view.now, m_chronicler->story());
    }
    void report(BackendReport &report) override;
    [[nodiscard]] Phase phase() const override
    {
        return m_recorder ? Phase::Ready : Phase::Starting;
    }
    void setSpeed(double speed) override;
    void suspend() override { m_watch.stop(); }

private:
    void beginTimeline();
    void update();
    void recordServerChange(const ServerView &now);
    void addServerFeedLine(const ServerView &server);
    void addLine(FeedLine line);
    [[nodiscard]] ServerView updatedView(ServerView server) const;
    [[nodiscard]] std::optional<NodeId> serverOfMemberId(std::uint64_t id) const;
    [[nodiscard]] RunFacts facts() const;

    ClusterWatch m_watch;
    /// The server for each etcd member id that has ever replied.
    std::map<std::uint64_t, NodeId> m_serversByMemberId;
    Names m_names;
    ClusterView m_view;
    std::vector<RaftOptions> m_options;
    /// Records the timeline. Empty until the first poll of all members has finished, and at least
    /// one member has replied.
    std::optional<TimelineRecorder> m_recorder;
    std::optional<Chronicler> m_chronicler; ///< Created together with m_recorder.
    std::deque<FeedLine> m_feed;
    std::uint64_t m_eventCount = 0;
    /// The number of lines at the end of m_feed that report() has not delivered yet.
    std::size_t m_unreportedFeedLineCount = 0;
    QElapsedTimer m_clock;
};

} // namespace flotilla
