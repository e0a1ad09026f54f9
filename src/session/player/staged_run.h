#pragma once

#include "session/player/found_run.h"
#include "sim/exhaustive/staging.h"

#include <QString>

namespace flotilla {

/// Returns a run that the exhaustive search has found, as the text of a scenario. Each move gets a
/// bookmark with the sentence that describes it.
[[nodiscard]] QString scenarioOf(const search::StagedRun &run, const QString &title);
/// Returns `run` as the text of a lesson. The text `firstPage` opens the lesson, and one page per
/// move follows. `lastPage` is appended to the final page. The lesson ends at the first violation.
[[nodiscard]] QString lessonOf(const search::StagedRun &run, const QString &title,
                               const QString &firstPage, const QString &lastPage);
/// Returns `run` as a script that is ready to be played.
[[nodiscard]] FoundRun foundRunOf(const search::StagedRun &run);

} // namespace flotilla
