#pragma once

#include "core/result.h"
#include "own_raft/recording/recording_reader.h"

#include <string>
#include <vector>

namespace flotilla {

/// Combines the parts that the machines of a cluster have written into one recording. Numbers the
/// servers from 0 and the entries from 1, orders the steps, and links related steps.
[[nodiscard]] Result<RaftRecording> assembleRecording(std::vector<RecordingFilePart> parts,
                                                      const ServerIdNumbering &ids,
                                                      const std::vector<std::string> &files);

} // namespace flotilla
