#pragma once

#include <utility>

#include "etcd/etcd_cluster.h"
#include "formats/trace/timeline_sink.h"
#include "formats/trace/trace_checker.h"
#include "formats/trace/trace_writer.h"
#include "session/backend/feed.h"

#include <QFile>

namespace flotilla {

/// Records one branch of a run on etcd: its timeline, event list, violations and trace file.
class EtcdHistory final : public TraceSink {
public:
    EtcdHistory(const EtcdCluster &cluster, int branch);
    ~EtcdHistory() override;

    void begin(const TraceHeader &header) override;
    void take(const Event &event, const Names &names) override;
    /// If the last event happened on a server, checks the safety properties in the resulting state.
    void look() { m_checker.look(); }

    void addOutput(const OutputLine &line);

    [[nodiscard]] Timeline timeline();
    /// Returns the most recent lines of the members' log output, sorted by time.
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
    /// The first error in writing the trace file; empty if there was no error.
    QString m_traceWriteError;
    TraceWriter m_writer;
    std::vector<std::shared_ptr<const OutputLine>> m_output;
    /// The copy of m_output that output() returns; null after m_output has changed.
    std::shared_ptr<const decltype(m_output)> m_cachedOutputCopy;
};

} // namespace flotilla
