#pragma once

#include <utility>

#include "gui/files/opening_plan.h"
#include "gui/widgets/message_bar.h"
#include "practice/puzzle.h"
#include "servers/data_folder/run_directory.h"
#include "session/backend/run_source.h"
#include "session/player/found_run.h"

#include <functional>
#include <optional>
#include <vector>

namespace flotilla {

struct Snapshot;

/// A message that is shown when a run has opened.
struct RunNotice {
    MessageBar::Tone tone = MessageBar::Tone::Offer;
    QString text = {};
    QString actionText = {};
    std::function<void()> action = {};
};

/// A run that is ready to be opened, with what the window shows about it.
struct LoadedRun {
    enum class Storage {
        NewFolder, ///< RunOpener chooses a folder
        AsGiven,   ///< the source has the folders, or the run has none
    };

    RunSource source;
    RunSetup setup; ///< at the start of the run
    Storage storage = Storage::NewFolder;
    QString title = {};
    std::vector<RunBookmark> bookmarks = {};
    OpeningPlan plan = {};
    RunNotice notice = {}; ///< A remark about the run's file or folder, for openingNotice().
    std::optional<practice::Puzzle> puzzle = {}; ///< if the scenario is one, it is opened instead
    std::optional<NewRun> begun = {};            ///< how a run that is kept has started
    bool isFound = false;                        ///< by a search, so it is not the user's own
    std::optional<QString> logs = {};            ///< likewise, if it is a table of logs
    std::optional<std::string> whyUnreachable = {}; ///< if Raft cannot reach its presets
    StoredView view = {};
    QString titleOfFile = {}; ///< The text of the scenario's `title` line; "" without one.
};

[[nodiscard]] LoadedRun loadSetup(const RunSetup &setup);
/// Loads a scenario, a lesson or a saved run. firstPage: where the reader of a lesson begins, from 1.
[[nodiscard]] Result<LoadedRun> loadScenario(const QString &file, std::size_t firstPage);
/// Loads a run with OpeningPlan::offeredEndTime again, at its end.
[[nodiscard]] LoadedRun loadWhole(const LoadedRun &live);
/// Loads the lesson, scenario or run that a link names.
[[nodiscard]] Result<LoadedRun> loadLink(const QString &link);
/// Loads a scenario with pages that practice has written. Its run is not stored.
[[nodiscard]] Result<LoadedRun> loadPracticeDemonstration(const QString &scenario);
/// True if the run is one of loadPracticeDemonstration().
[[nodiscard]] bool isDemonstration(const Snapshot &snapshot);
/// Loads a scenario that the program has written, as a run of the user's own. Its actions at time
/// 0 are done at once.
[[nodiscard]] Result<LoadedRun> loadGeneratedScenario(const QString &scenario,
                                                      const QString &title);
[[nodiscard]] LoadedRun loadFound(const FoundRun &found, const QString &title);
[[nodiscard]] LoadedRun loadReadTrace(const QString &file,
                                      const std::shared_ptr<const ImportedTrace> &trace);
/// Returns the stored run that a path names: its folder, or the leader_logs.db or run.flotilla in it.
[[nodiscard]] std::optional<PastRun> storedRunAt(const QString &path);
/// Loads a stored run as it was left. If its journal cannot be used, this is loadServerFiles().
[[nodiscard]] LoadedRun loadPast(const PastRun &past);
/// Returns a new run whose servers start with their files of a stored run, as for --resume.
[[nodiscard]] LoadedRun loadServerFiles(const PastRun &past);

/// Returns the size and the length of a run: "5 servers, 1.284 310 s".
[[nodiscard]] QString runExtent(std::size_t servers, Instant end);
/// Returns the name of a stored run, its size and its length.
[[nodiscard]] QString pastRunWords(const PastRun &past);

} // namespace flotilla
