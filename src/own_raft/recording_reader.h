#pragma once

#include "core/result.h"
#include "own_raft/line_scan.h"
#include "own_raft/recording.h"

#include <string>
#include <string_view>
#include <vector>

namespace flotilla {

class TraceLines;

/// The lines below one header.
struct RecordingFilePart {
    NonStepFields header;
    std::vector<ScannedLine> lines;
    RaftRecording metadata; ///< all but its servers and steps
};

/// Reads files in the format flotilla-raft/1 (resources/docs/own-raft-format.md).
///
/// A program that breaks Raft's rules writes what contradicts itself, so nothing is refused for its
/// content. An error means that a line cannot be understood; it names the line and the reason.
class RecordingReader {
public:
    /// name: of the file, for messages.
    [[nodiscard]] Result<Done> read(TraceLines &lines, const std::string &name);

    /// Returns one recording per test. Parts that follow each other and have different servers are
    /// one cluster on several machines.
    [[nodiscard]] Result<std::vector<RaftRecording>> finish();

private:
    [[nodiscard]] Result<Done> parseLine(std::string_view text, std::uint64_t number);
    void storeLine(LineScanResult scan, std::uint64_t number);

    ServerIdNumbering m_ids;
    std::vector<std::string> m_files;
    std::vector<RecordingFilePart> m_parts;
    std::size_t m_firstPartIndexOfCurrentFile = 0; ///< of the file that is being read
    std::optional<Error> m_pendingCutOffLineError; ///< of the last line, if only its end is missing
};

/// Reads one file.
[[nodiscard]] Result<std::vector<RaftRecording>> readRecordings(TraceLines &lines,
                                                                const std::string &name);

} // namespace flotilla
