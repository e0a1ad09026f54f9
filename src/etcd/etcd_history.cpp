#include "etcd/etcd_history.h"

#include "formats/files/held_files.h"
#include "formats/trace/trace_check.h"

#include <QSaveFile>

#include <algorithm>

namespace flotilla {

EtcdHistory::EtcdHistory(const EtcdCluster &cluster, int branch)
    : m_cluster(cluster),
      m_timelineSink(
          cluster.state(), cluster.traffic().links(),
          [this](std::uint32_t id, Instant) { return arrivalTimeOf(id); }, feed, cluster.now()),
      m_checker(cluster.state(), TraceChecker::Clients::Some,
                [this](Violation violation) {
                    if (violations.size() < TraceVerdict::kMostProofs)
                        violations.push_back(std::move(violation));
                }),
      m_traceFile(cluster.dataFolder() + QStringLiteral("/branch-%1.ndjson").arg(branch)),
      m_writer([this](std::string_view lines) {
          const QByteArrayView bytes(lines);
          if (m_traceWriteError.isEmpty()
              && (m_traceFile.write(bytes.data(), bytes.size()) != bytes.size()
                  || !m_traceFile.flush()))
              m_traceWriteError = m_traceFile.errorString();
      })
{
    if (!m_traceFile.open(QIODevice::WriteOnly))
        m_traceWriteError = m_traceFile.errorString();
}

EtcdHistory::~EtcdHistory()
{
    m_writer.flush();
}

void EtcdHistory::begin(const TraceHeader &header)
{
    for (TraceSink *sink :
         std::initializer_list<TraceSink *>{&m_timelineSink, &m_checker, &m_writer})
        sink->begin(header);
}

void EtcdHistory::take(const Event &event, const Names &names)
{
    for (TraceSink *sink :
         std::initializer_list<TraceSink *>{&m_timelineSink, &m_checker, &m_writer})
        sink->take(event, names);
    if (std::holds_alternative<what::Act>(event.body))
        m_timelineSink.setOptions(m_cluster.raftOptions());
}

/// Returns when the message `id` will arrive, or nothing if it is held. Returns the current time if
/// the message is not queued. A forwarded message is therefore drawn at its receiver until the
/// trace records it as received or dropped.
std::optional<Instant> EtcdHistory::arrivalTimeOf(std::uint32_t id) const
{
    const auto &queued = m_cluster.traffic().queued();
    const auto found = queued.find(id);
    if (found == queued.end())
        return m_cluster.now();
    return found->second.due.isNever() ? std::nullopt : std::optional(found->second.due);
}

void EtcdHistory::addOutput(const OutputLine &line)
{
    constexpr std::ptrdiff_t kKeptOutputLines = 20'000;
    if (std::ssize(m_output) > kKeptOutputLines + kKeptOutputLines / 10)
        m_output.erase(m_output.begin(), m_output.end() - kKeptOutputLines);
    m_output.insert(std::ranges::upper_bound(m_output, line.at, {}, &OutputLine::at),
                    std::make_shared<const OutputLine>(line));
    m_cachedOutputCopy.reset();
}

std::shared_ptr<const std::vector<std::shared_ptr<const OutputLine>>> EtcdHistory::output()
{
    if (!m_cachedOutputCopy)
        m_cachedOutputCopy = std::make_shared<const decltype(m_output)>(m_output);
    return m_cachedOutputCopy;
}

Timeline EtcdHistory::timeline()
{
    return m_timelineSink.timeline(m_cluster.now());
}

Result<Done> EtcdHistory::saveTrace(const QString &fileName)
{
    constexpr qint64 kBlockBytes = 1 << 20;
    m_writer.flush();
    if (!m_traceWriteError.isEmpty())
        return Error{
            (m_traceFile.fileName() + QStringLiteral(": ") + m_traceWriteError).toStdString()};
    QFile from(m_traceFile.fileName());
    if (!from.open(QIODevice::ReadOnly))
        return Error{from.errorString().toStdString()};
    return saveFile(fileName, [&](QSaveFile &to) {
        bool ok = from.seek(0);
        while (ok && !from.atEnd())
            ok = to.write(from.read(kBlockBytes)) > 0;
        return ok;
    });
}

} // namespace flotilla
