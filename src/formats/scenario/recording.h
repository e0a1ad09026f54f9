#pragma once

#include "core/result.h"
#include "formats/scenario/run_bookmark.h"
#include "model/run_place.h"
#include "model/setup.h"

#include <QString>

#include <functional>
#include <string>
#include <vector>

namespace flotilla {

class Engine;
struct Script;
struct Statement;

/// What happens in a run as lines of a scenario, one after another, each at its place among the events.
class RecordedLines {
public:
    [[nodiscard]] std::string done(const RecordedAction &recorded, const Names &names);
    /// Time goes on to there, and nothing is done; turnsFirst: as of an action. Not before any place
    /// that was told.
    [[nodiscard]] std::string passed(Instant at, std::uint64_t turnsFirst);

private:
    Instant m_at{-1};
    std::uint64_t m_turnsTold = 0; ///< of that instant, since the last action
};

/// Returns the lines that follow the set-up: `actions` and the bookmarks among them, up to `end`.
/// Removes the written bookmarks from `bookmarks`, which keeps those of other branches.
[[nodiscard]] std::string courseLinesOf(const Recording &actions, const Names &names,
                                        const RunPlace &end, std::vector<RunBookmark> &bookmarks);

/// A run as a scenario: how it began, and everything that was done, each action at its place among
/// the events. Playing it gives the same trace.
///
/// begun: the set-up that the engine was made with; an engine's own changes with the run.
/// bookmarks: those of other branches are left out.
[[nodiscard]] QString recordingOf(const RunSetup &begun, const Engine &engine,
                                  const std::vector<RunBookmark> &bookmarks = {});

/// A run as it was so far: what its trace is made of again.
struct RunRecord {
    RunSetup begun;
    Recording actions;
    RunPlace end;
    QString scenario; ///< the same in words, as recordingOf tells it
    int revision = 1; ///< of the Raft that recorded it, as far as a journal says
};
[[nodiscard]] RunRecord recordOf(const RunSetup &begun, const Engine &engine,
                                 const std::vector<RunBookmark> &bookmarks = {});

/// True for the kinds of lines that recordingOf() writes.
[[nodiscard]] bool isLineOfRecord(const Statement &statement);
/// True for those lines, and for the lines that users may add to a saved run. None of them waits
/// for a reader.
[[nodiscard]] bool isLineOfEditedRecord(const Statement &statement);
/// True if `script` can be played to its end before it is shown. It must have other branches, an
/// action, or a line that advances the time. Its lines must be those of isLineOfRecord(); a saved
/// run may have those of isLineOfEditedRecord().
[[nodiscard]] bool canBePlayedWhole(const Script &script);

/// What a recording tells of its run. Refused: a scenario that is none, since it waits for something, or
/// looks whether something holds.
[[nodiscard]] Result<RunRecord> recordOf(const Script &recording);

/// Lets the run happen again in one thread, and writes its trace: the whole file or none.
/// goOn: asked now and then with the share that is done, 0 to 1; false breaks it off, as Refused.
[[nodiscard]] Result<Done> writeTrace(const RunRecord &run, const QString &fileName,
                                      const std::function<bool(double)> &goOn = {});

/// The first lines of such a scenario: all of how the run begins.
[[nodiscard]] std::string beginningOf(const RunSetup &setup);
/// The same without the servers' state: who takes part, and with which options.
[[nodiscard]] QString setUpLinesOf(const RunSetup &setup);

} // namespace flotilla
