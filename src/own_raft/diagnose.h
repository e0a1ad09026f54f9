#pragma once

#include "model/diagnosis.h"
#include "own_raft/recording/recording.h"

namespace flotilla {

/// Checks a recording against the rules of Figure 2, and describes how the test ended.
///
/// A rule is checked only if the recording contains the data that it needs. A correct program must
/// get no finding, regardless of its network, its tester and the load on the computer.
[[nodiscard]] Diagnosis diagnose(const RaftRecording &recording);

/// Returns the step at which the test begins its final shutdown of all servers, or the last step of
/// the recording if there is no such shutdown. The recording must have at least one step.
[[nodiscard]] std::size_t lastStepBeforeShutdown(const RaftRecording &recording);

/// True if a user should look at the test of `a` before the test of `b`. A failed test comes before
/// a test that has not failed. In a tie, the test with the more serious kind of finding comes
/// first.
[[nodiscard]] bool isWorse(const Diagnosis &a, const Diagnosis &b);

} // namespace flotilla
