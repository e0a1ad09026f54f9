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

/// A run that starts from its setup, optionally with a script.
struct NewRun {
    RunSetup setup;
    std::optional<Script> script = {};
    /// The page, counted from 1, at which a reader begins the script as a lesson. With 0, the
    /// script does not wait at its pages.
    std::size_t firstPage = 0;
    /// Asks the session to play the script up to this time before it shows the run. Ignored on a
    /// real-time back end.
    Instant playTo = {};
};

/// A scenario that is played to its end before it is shown. A failing line does not stop it.
struct PrePlayedScenario {
    std::shared_ptr<const Script> script;
};

/// A run that is replayed from its record, so that it can be continued.
struct RecordedRun {
    RunRecord record;
    PastBranches branches = {};
    bool isStored = false; ///< True if the record comes from the run's data folder.
    /// True if the record was stored by an earlier revision of Flotilla's Raft, so the replay may
    /// take another course.
    bool isOfEarlierRaft = false;
};

/// A trace or a recording from a file.
struct TraceRun {
    QString file;
    std::shared_ptr<const ImportedTrace> trace;
};

/// Resumes the suspended run that was opened with the same RunSource::token.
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
    QVariantMap settings = {}; ///< Settings for the chosen back end, whose header lists the keys.
    ClusterOptions options = {};
    /// The folder to which the built-in back end writes the run's journal. With "", no journal is
    /// written, unless the run is resumed from a folder that already has one.
    QString journalFolder = {};
    /// True if the run is shown in the window. Otherwise it need not keep a history, sends no
    /// Snapshot, and is not paused at a violation.
    bool isInteractive = true;
    /// Keeps the run resumable. When another run replaces this one, the session suspends this run,
    /// and keeps it until the caller drops the token or closes the session.
    std::shared_ptr<const void> token = {};
    /// True if the data folder holds an earlier run that has not been played yet. The new run may
    /// then overwrite it without a backup.
    bool replacesUnplayed = false;

    /// Returns the source of a run that plays `script` on the back end that the script names.
    [[nodiscard]] static RunSource of(Script script, std::size_t firstPage = 0, Instant playTo = {})
    {
        const QString name = script.engine.name.isEmpty() ? kBuiltInEngine : script.engine.name;
        RunSetup setup = script.setup;
        return {NewRun{std::move(setup), std::move(script), firstPage, playTo}, name};
    }
    /// Returns the script of a NewRun, or nullptr if there is none or the run is of another kind.
    [[nodiscard]] const Script *script() const
    {
        const auto *fresh = std::get_if<NewRun>(&run);
        return fresh && fresh->script ? &*fresh->script : nullptr;
    }
};

} // namespace flotilla
