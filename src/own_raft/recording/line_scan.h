#pragma once

#include "own_raft/recording/recording.h"

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace flotilla {

/// Numbers the ids that a recorded program gives its servers, in the order of their first mention.
/// Other values in the place of an id, such as -1 for "no vote", get a number too.
class ServerIdNumbering {
public:
    std::size_t numberOf(std::string id);
    [[nodiscard]] const std::vector<std::string> &idsByNumber() const { return m_idsByNumber; }

private:
    std::map<std::string, std::size_t> m_numberById;
    std::vector<std::string> m_idsByNumber;
};

/// One parsed line of a recording. Servers are identified by the numbers from ServerIdNumbering,
/// until assembleRecording() assigns the final numbers. This also applies to `step.vote` and
/// `step.request.from`.
struct ScannedLine {
    enum class Kind { Header, Step, Setup, End, Unknown };
    using LogIndexesByServer = std::vector<std::pair<std::size_t, std::int64_t>>;

    Kind kind = Kind::Unknown;
    RecordedStep step;
    std::size_t server = RecordedStep::kNone;
    std::size_t to = RecordedStep::kNone;
    LogIndexesByServer next;
    LogIndexesByServer match;
};

/// The fields that are specific to the header, to set-up notes, and to the end of a test.
struct NonStepFields {
    std::string schema;
    std::string test;
    std::int64_t servers = 0;
    /// The Unix time at which the recording's clock was 0, in microseconds.
    std::optional<std::int64_t> startUnixMicros;
    /// The part of the recording that a set-up note warns about, such as "log".
    std::string untrustedRecordingPart;
    std::optional<bool> failed;
    std::string output;
};

struct LineScanResult {
    ScannedLine line;
    NonStepFields extras;
    /// Why the line cannot be parsed; "" if it was parsed, or skipped as `Unknown`.
    std::string problem;
    /// True if parsing failed at the end of the line, which suggests that the line is truncated.
    bool isCutOff = false;
};

/// Parses one line of a recording, and adds new server ids to `ids`. A line with an unknown event
/// is not an error as long as it is a valid JSON object.
[[nodiscard]] LineScanResult scanRecordedLine(std::string_view text, ServerIdNumbering &ids);

} // namespace flotilla
