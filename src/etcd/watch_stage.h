#pragma once

#include <utility>

#include "etcd/cluster_watch.h"
#include "model/timeline_recorder.h"
#include "session/stage.h"

#include <QElapsedTimer>

#include <deque>

namespace flotilla {

/// An etcd cluster elsewhere under the window: read only, and known by its members' status alone.
class WatchStage final : public Stage {
    Q_OBJECT

public:
    WatchStage(const QList<QUrl> &endpoints, const QSslConfiguration &security);

    void open(const RunRequest &request) override;
    void play() override;
    void pause() override;
    void act(const Action &action) override;
    void branchAt(const BranchPoint &, const Action &action) override { act(action); }

private:
    [[nodiscard]] Snapshot snapshot() override;
    void offerSnapshot() override;
    void begin();
    void update();
    void record(const ServerView &now);
    void list(const ServerView &server);
    [[nodiscard]] ServerView viewOf(ServerView server) const;
    [[nodiscard]] std::optional<NodeId> memberOf(std::uint64_t id) const;
    [[nodiscard]] RunFacts facts() const;

    ClusterWatch m_watch;
    std::map<std::uint64_t, NodeId> m_ids; ///< of all members that have ever replied
    Names m_names;
    ClusterView m_view;
    std::vector<RaftOptions> m_options;
    std::optional<TimelineRecorder> m_recorder; ///< empty until all members have replied or failed
    BranchesPtr m_branches;
    std::deque<FeedLine> m_feed;
    std::uint64_t m_seq = 0;
    std::size_t m_newLines = 0; ///< at the end of the feed
    QElapsedTimer m_clock;
};

} // namespace flotilla
