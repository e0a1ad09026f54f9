#pragma once

#include "core/result.h"
#include "own_raft/recording/line_scan.h"
#include "own_raft/recording/recording.h"

#include <string>
#include <string_view>
#include <vector>

namespace flotilla {

class TraceLines;

/// One header line of a recording file, and the lines up to the next header.
struct RecordingFilePart {
    NonStepFields header;
    std::vector<ScannedLine> lines;
    /// Holds the part's result, output, set-up mistakes and similar data. Its `names` and `steps`
    /// stay empty.
    RaftRecording metadata;
};

/// Reads files in the format flotilla-raft/1 (resources/docs/own-raft-format.md).
///
/// The reader accepts lines that break Raft's rules or contradict each other, because a faulty
/// program writes such lines. An error about a line that cannot be parsed names the line and the
/// reason.
class RecordingReader {
public:
    /// Reads all lines of one file. `name` is the file name to show in errors and findings.
    [[nodiscard]] Result<Done> read(TraceLines &lines, const std::string &name);

    /// Returns one recording per test, or an error if a test has more than kMaxServers servers.
    /// Consecutive parts with no server in common are merged, as one cluster that ran on several
    /// machines.
    [[nodiscard]] Result<std::vector<RaftRecording>> finish();

private:
    [[nodiscard]] Result<Done> parseLine(std::string_view text, std::uint64_t number);
    void storeLine(LineScanResult scan, std::uint64_t number);

    ServerIdNumbering m_ids;
    std::vector<std::string> m_files;
    std::vector<RecordingFilePart> m_parts;
    /// The index in `m_parts` of the first part of the file that is being read.
    std::size_t m_firstPartIndexOfCurrentFile = 0;
    /// A postponed error about the previous line, which was incomplete or overwritten. read()
    /// returns the error if another line of the same test follows, other than the "end" line.
    /// Otherwise the recording is just marked as cut off. If the header has a start time, several
    /// processes may share the file, so a line that is merely incomplete is skipped instead.
    std::optional<Error> m_pendingCutOffLineError;
};

/// Reads a single file, and returns one recording per test in it.
[[nodiscard]] Result<std::vector<RaftRecording>> readRecordings(TraceLines &lines,
                                                                const std::string &name);

} // namespace flotilla
