#pragma once

#include "core/result.h"
#include "formats/situation/situation_text.h"

#include <QString>

#include <array>
#include <cstdint>

namespace flotilla::practice {

/// A way to parse the logs in an assignment file. All but the default one imitate earlier releases,
/// so that hand-ins made with those releases can still be graded.
struct LogParserEdition {
    enum class Comments : std::uint8_t {
        Dropped,
        /// Comments are passed to the parser, which may read values from them, as in release 0.4.0.
        ReadForValues,
        /// Comments are dropped, and so are remarks such as "<- stale", as in release 0.3.0.
        DroppedWithRemarks,
    };

    Comments comments = Comments::Dropped;
    /// If true, a combining mark, such as a Thai or Hindi vowel sign, splits a server's name, as in
    /// releases up to 0.11.0.
    bool splitsNamesAtMarks = false;
};
inline constexpr std::array<LogParserEdition, 6> kLogParserEditions{{
    {LogParserEdition::Comments::Dropped},
    {LogParserEdition::Comments::ReadForValues},
    {LogParserEdition::Comments::DroppedWithRemarks},
    {LogParserEdition::Comments::Dropped, true},
    {LogParserEdition::Comments::ReadForValues, true},
    {LogParserEdition::Comments::DroppedWithRemarks, true},
}};

/// Parses `block`, the lines between `situation` and `end` in an assignment file. Returns an error
/// if the logs cannot be parsed. It is also an error if the parser has to alter them, for example
/// by skipping a line with digits or by adding an entry.
[[nodiscard]] Result<situation::ParsedSituation> readAssignedLogs(const QString &block,
                                                                  LogParserEdition edition);

} // namespace flotilla::practice
