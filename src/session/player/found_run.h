#pragma once

#include "formats/scenario/script.h"
#include "sim/random/trial.h"

#include <QString>

namespace flotilla {

/// A run in which a property fell, as a scenario that shows it: slowly, and to the end. Played on any
/// engine it comes to the same end.
///
/// repeat: the command that finds it again.
[[nodiscard]] QString scenarioOf(const explore::Finding &finding, const QString &repeat);

/// The same for who plays it at once: in place of words, what is done.
struct FoundRun {
    Script script; ///< its end is the run's
    Instant end;   ///< right after the property fell
};
[[nodiscard]] FoundRun foundRunOf(const explore::Finding &finding);
/// Returns a script that continues a run from the place `from` with its recorded actions, and ends
/// at `end`.
[[nodiscard]] Script scriptOfActions(const Engine &engine, const RunPlace &from, Instant end);

} // namespace flotilla
