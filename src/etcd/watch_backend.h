#pragma once

#include <utility>

#include "etcd/cluster_watch.h"
#include "model/story/chronicler.h"
#include "model/timeline_recorder.h"
#include "session/backend/backend.h"

#include <QElapsedTimer>

#include <deque>

namespace flotilla {

/// An etcd cluster elsewhere: read only, and known by its members' status alone.
///
/// RunSource::settings: "endpoints" (client addresses with commas between them), and the PEM files "authority",
/// "certificate" and "key". A scenario cannot name them, because the user has to confirm each address.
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
    std::map<std::uint64_t, NodeId> m_serversByMemberId; ///< of all members that have ever replied
    Names m_names;
    ClusterView m_view;
    std::vector<RaftOptions> m_options;
    std::optional<TimelineRecorder> m_recorder; ///< empty until all members have replied or failed
    std::optional<Chronicler> m_chronicler;     ///< likewise
    std::deque<FeedLine> m_feed;
    std::uint64_t m_eventCount = 0;
    std::size_t m_unreportedFeedLineCount = 0; ///< at the end of the feed
    QElapsedTimer m_clock;
};

} // namespace flotilla
