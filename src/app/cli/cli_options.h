#pragma once

#include "core/result.h"
#include "session/backend/run_source.h"

#include <QString>
#include <QStringList>

#include <optional>

namespace flotilla {

/// What `run --seeds` is told on the command line.
struct SeedsOptions {
    QStringList files;
    std::uint64_t first = 1;
    std::size_t count = 0;
    bool json = false;
    bool csv = false;
    bool quiet = false;
    QString plot; ///< "" for none
};

/// What `run`, `drive` and `etcd` are told on the command line.
struct CliOptions {
    QString file;         ///< of a scenario
    QString engine;       ///< overrides the scenario's; "" if it does not
    QVariantMap settings; ///< of the back end
    ClusterOptions cluster;
    std::optional<std::uint64_t> seed;
    QString traceFile; ///< "": none; "-": standard output
    bool quiet = false;
    bool story = false;                ///< its steps are printed, in place of its events
    bool explains = false;             ///< the story has the scenario's texts, servers and rows
    bool json = false;                 ///< of the story
    std::optional<SeedsOptions> seeds; ///< then all other members are unused

    /// Returns the run that plays a script with these options.
    [[nodiscard]] RunSource sourceFor(Script script) const;
};

/// verb: "run" or "drive". Error: bad usage, in words. arguments: what stands behind the verb.
[[nodiscard]] Result<CliOptions> readCliOptions(const QString &verb, const QStringList &arguments);

/// `flotilla-cli run --help`.
[[nodiscard]] QString helpText(const QString &verb);

} // namespace flotilla
