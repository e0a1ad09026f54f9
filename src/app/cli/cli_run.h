#pragma once

#include "app/cli/cli_options.h"
#include "app/cli/cli_trace_file.h"
#include "app/terminal.h"
#include "session/session.h"

namespace flotilla {

/// `flotilla-cli run` and `etcd`: plays a file and tells what happens. Returns the exit code.
int runScenario(const CliOptions &options);
/// `flotilla-cli drive`: a dialogue over standard input and output. Returns the exit code.
int runDrive(const CliOptions &options);

/// A session that writes its problems to standard error, and its events to trace files.
class CliSession {
public:
    /// tell: gets the problems that the run meets.
    explicit CliSession(std::function<void(std::string_view)> tell = complain);
    /// Adds a trace file, before the run starts. "-" is standard output; "" adds none.
    /// Refuses to overwrite one of the inputs, or a file of the stored run in `dataFolder`.
    Result<Done> addTrace(const QString &name, const QStringList &inputs,
                          const QString &dataFolder);
    /// Ends the run and its traces. Returns the exit code: this one, or 4 if it is 0 and a trace cannot be written.
    int finish(int code);

    [[nodiscard]] Session &session() { return m_session; }
    [[nodiscard]] bool hadDiskError() const { return m_hadDiskError; }

private:
    std::vector<std::unique_ptr<TraceFile>> m_traces;
    Session m_session;
    bool m_hadDiskError = false;
};

} // namespace flotilla
