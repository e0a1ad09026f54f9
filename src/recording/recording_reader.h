#pragma once

#include "core/result.h"
#include "recording/recording.h"

#include <string>

namespace flotilla {

class TraceLines;

/// Reads a recording in the format flotilla-raft/1 (resources/docs/own-raft-format.md).
///
/// A program that breaks Raft's rules writes what contradicts itself, so nothing is refused for what it
/// tells. An error means that a line cannot be understood; it names the line and the reason.
/// name: of the file, for messages.
[[nodiscard]] Result<RaftRecording> readRecording(TraceLines &lines, const std::string &name);

} // namespace flotilla
