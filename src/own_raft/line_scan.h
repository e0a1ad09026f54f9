#pragma once

#include "own_raft/recording.h"

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace flotilla {

/// The ids that a program gives its servers, numbered in the order in which they are read.
class ServerIdNumbering {
public:
    std::size_t numberOf(std::string id);
    [[nodiscard]] const std::vector<std::string> &idsByNumber() const { return m_idsByNumber; }

private:
    std::map<std::string, std::size_t> m_numberById;
    std::vector<std::string> m_idsByNumber;
};

/// One line of a recording. Servers are still numbers of ServerIds, also in `vote` and `from`.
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

/// The keys that only headers, set-up notes and the end of a test have.
struct NonStepFields {
    std::string schema;
    std::string test;
    std::int64_t servers = 0;
    std::optional<std::int64_t> startUnixMicros; ///< Unix time of t = 0, in microseconds
    std::string untrustedRecordingPart;
    std::optional<bool> failed;
    std::string output;
};

struct LineScanResult {
    ScannedLine line;
    NonStepFields extras;
    std::string problem;   ///< why the line cannot be understood; "" if it can
    bool isCutOff = false; ///< the problem is that it ends too early
};

/// Reads one line. An unknown event has no problem, whatever JSON it holds.
[[nodiscard]] LineScanResult scanRecordedLine(std::string_view text, ServerIdNumbering &ids);

} // namespace flotilla
