#pragma once

#include "model/diagnosis.h"
#include "own_raft/recording.h"

namespace flotilla {

/// Checks a recording against the rules of Figure 2, and tells how it ended.
///
/// A rule is only applied where the recording has what it is about. A program that keeps the rules gets
/// no finding, whatever its network, its tester and the load of the computer do.
[[nodiscard]] Diagnosis diagnose(const RaftRecording &recording);

/// Returns the step at which the test begins to stop all servers; the last step if it does not.
/// The recording must have steps.
[[nodiscard]] std::size_t lastStepBeforeShutdown(const RaftRecording &recording);

/// True if a user should look at the first test before the second.
[[nodiscard]] bool isWorse(const Diagnosis &a, const Diagnosis &b);

} // namespace flotilla
