#pragma once

#include <utility>

#include "etcd/etcd_cluster.h"
#include "formats/trace/timeline_sink.h"
#include "formats/trace/trace_checker.h"
#include "formats/trace/trace_writer.h"
#include "session/backend/feed.h"

#include <QFile>

namespace flotilla {

/// What the window keeps of one branch of a run on etcd: timeline, list of events, violations and trace file.
class EtcdHistory final : public TraceSink {
public:
    EtcdHistory(const EtcdCluster &cluster, int branch);
    ~EtcdHistory() override;

    void begin(const TraceHeader &header) override;
    void take(const Event &event, const Names &names) override;
    /// Checks the state after the last event.
    void look() { m_checker.look(); }

    void addOutput(const OutputLine &line);

    [[nodiscard]] Timeline timeline();
    /// Returns the last lines of the members' output, by their time.
    [[nodiscard]] std::shared_ptr<const std::vector<std::shared_ptr<const OutputLine>>> output();
    Result<Done> saveTrace(const QString &fileName);

    Feed feed;
    std::vector<Violation> violations;

private:
    [[nodiscard]] std::optional<Instant> arrivalTimeOf(std::uint32_t id) const;

    const EtcdCluster &m_cluster;
    TimelineSink m_timelineSink;
    TraceChecker m_checker;
    QFile m_traceFile;
    QString m_traceWriteError; ///< "": the file has all events
    TraceWriter m_writer;
    std::vector<std::shared_ptr<const OutputLine>> m_output;
    std::shared_ptr<const decltype(m_output)> m_cachedOutputCopy; ///< a copy; null after a change
};

} // namespace flotilla
