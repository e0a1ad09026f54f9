#include "session/backend/file_backend.h"

#include "formats/files/held_files.h"
#include "session/backend/run_source.h"
#include "session/backend/trace_file.h"

#include <QCoreApplication>
#include <QDir>
#include <QFileInfo>

#include <algorithm>

namespace flotilla {

namespace {

/// The back end for a run that is read from a file. report() shows the end of the run, with its
/// timeline. state() shows the position that run() and step() have reached, so a script can move
/// through the run from its start.
class FileBackend final : public Backend {
    Q_DECLARE_TR_FUNCTIONS(FileBackend)

public:
    /// `servers` are the server names that the script uses. start() fails unless the file's list of
    /// servers begins with them. start() reads the file only if `run` has no trace yet.
    FileBackend(TraceRun run, std::vector<std::string> servers)
        : Backend({.clock = Capabilities::Clock::Finished,
                   .safety = Capabilities::Safety::None,
                   .takes = [](const Action &) { return false; }}),
          m_run(std::move(run)), m_scriptServerNames(std::move(servers))
    {
    }

    Result<Done> start() override
    {
        if (!m_run.trace) {
            auto trace = loadTrace(m_run.file);
            if (!trace)
                return trace.error();
            m_run.trace = std::make_shared<const ImportedTrace>(*std::move(trace));
        }
        const auto &names = history().names().servers;
        if (std::ranges::mismatch(m_scriptServerNames, names).in1 != m_scriptServerNames.end())
            return inputError(tr("%1 has other servers than the scenario. Change the cluster line.")
                                  .arg(m_run.file));
        m_isFeedReported = false;
        moveTo(history().first(), {});
        return Done{};
    }

    Result<ActionResult> apply(const Action &) override
    {
        return Error{tr("This is a trace. You can view it, but not change it. To act on servers, "
                        "open a scenario or create a cluster.")
                         .toStdString()};
    }

    Result<Done> run(Instant until) override
    {
        const Instant end = history().frontier();
        const Instant to = std::min(until, end);
        moveTo(std::max(m_moment.number, history().lastUpTo(to)), to);
        if (until > end)
            return Error{tr("The trace ends here. Use the timeline to go back.").toStdString()};
        return Done{};
    }

    Result<bool> step(Instant before) override
    {
        const std::uint64_t next = m_moment.number + 1;
        const bool isDue = next < history().end() && history().moment(next).at < before;
        if (isDue)
            moveTo(next, {});
        return isDue;
    }

    [[nodiscard]] ClusterState state() const override
    {
        return stateOf(history(), m_moment, m_view);
    }

    [[nodiscard]] Timeline timeline() override { return history(); }

    void report(BackendReport &report) override
    {
        Backend::report(report);
        const ImportedTrace &trace = *m_run.trace;
        if (!std::exchange(m_isFeedReported, true))
            report.feed = trace.feed;
        report.turns = 0;
        report.traceFile = m_run.file;
        report.seed = trace.header.seed;
        report.options.assign(report.view->servers.size(), trace.header.options);
        report.violations = trace.violations;
        report.diagnosis = trace.diagnosis;
    }

private:
    [[nodiscard]] const Timeline &history() const { return m_run.trace->timeline; }

    void moveTo(std::uint64_t moment, Instant at)
    {
        const Instant before = m_view.now;
        m_moment = history().moment(moment);
        m_view = history().at(moment);
        m_view.now = std::max({m_view.now, at, before});
    }

    TraceRun m_run;
    std::vector<std::string> m_scriptServerNames;
    Moment m_moment;
    ClusterView m_view;
    bool m_isFeedReported = false;
};

} // namespace

Result<std::unique_ptr<Backend>> makeFileBackend(const RunSource &source)
{
    const Script *script = source.script();
    if (const auto *read = std::get_if<TraceRun>(&source.run))
        return {std::make_unique<FileBackend>(*read, std::vector<std::string>())};
    if (!script || script->engine.argument.isEmpty())
        return Error{"the engine \"file\" needs a trace or a recording: write engine file \"NAME\"",
                     Fault::BadInput};
    const QString file = QFileInfo(script->fileName).dir().filePath(script->engine.argument);
    return {std::make_unique<FileBackend>(TraceRun{file, nullptr}, script->setup.names().servers)};
}

} // namespace flotilla
