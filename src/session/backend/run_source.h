#pragma once

#include <utility>

#include "formats/scenario/recording.h"
#include "formats/scenario/script.h"
#include "servers/cluster/cluster_options.h"
#include "servers/data_folder/branches.h"

#include <QString>
#include <QVariantMap>

#include <memory>
#include <optional>
#include <variant>

namespace flotilla {

struct ImportedTrace;

/// A run from its start.
struct NewRun {
    RunSetup setup;
    std::optional<Script> script = {};
    /// The page, from 1, at which a reader begins the script as a lesson. With 0 it is played without pauses.
    std::size_t firstPage = 0;
    Instant playTo = {}; ///< the script is played up to here before the run is shown
};

/// A scenario that is played whole before it is shown. It continues after a line that fails.
struct PrePlayedScenario {
    std::shared_ptr<const Script> script;
};

/// The record of a run, which continues at its end.
struct RecordedRun {
    RunRecord record;
    PastBranches branches = {};
    bool isStored = false;        ///< it is the record in the data folder
    bool isOfEarlierRaft = false; ///< and was written before the latest corrections of Raft
};

/// A trace or a recording that has been read.
struct TraceRun {
    QString file;
    std::shared_ptr<const ImportedTrace> trace;
};

/// The run that was opened with the same RunSource::token, as it was left.
struct KeptRun {};

/// Names of back ends, as in the scenario command `engine`.
inline constexpr QLatin1StringView kBuiltInEngine("builtin");
inline constexpr QLatin1StringView kEtcdEngine("etcd");
inline constexpr QLatin1StringView kWatchEngine("watch");
inline constexpr QLatin1StringView kFileEngine("file");

/// Describes the run that a session is to open.
struct RunSource {
    std::variant<NewRun, PrePlayedScenario, RecordedRun, TraceRun, KeptRun> run;
    QString engine = kBuiltInEngine;
    QVariantMap settings = {}; ///< for one back end; its header lists the keys
    ClusterOptions options = {};
    QString journalFolder = {}; ///< the run is stored here while it happens; "": it is not stored
    /// True for the window. Otherwise the run has no history and no snapshots, and continues after a violation.
    bool isInteractive = true;
    /// When another run replaces this one, the session keeps it as long as a copy of this exists.
    std::shared_ptr<const void> token = {};
    bool replacesUnplayed = false; ///< the run takes the place of an unplayed one in its folder

    /// Returns a run that plays a scenario, on the back end that it names.
    [[nodiscard]] static RunSource of(Script script, std::size_t firstPage = 0, Instant playTo = {})
    {
        const QString name = script.engine.name.isEmpty() ? kBuiltInEngine : script.engine.name;
        RunSetup setup = script.setup;
        return {NewRun{std::move(setup), std::move(script), firstPage, playTo}, name};
    }
    /// Returns nullptr if the run has no script.
    [[nodiscard]] const Script *script() const
    {
        const auto *fresh = std::get_if<NewRun>(&run);
        return fresh && fresh->script ? &*fresh->script : nullptr;
    }
};

} // namespace flotilla
