#pragma once

#include "core/result.h"
#include "formats/situation/situation_text.h"

#include <QString>

#include <array>

namespace flotilla::practice {

/// The ways to parse the logs in an assignment file. The older editions imitate how earlier
/// releases treated comments, so that hand-ins made with those releases can still be graded.
enum class LogParserEdition {
    Current,
    /// Imitates release 0.3.0, which dropped not only comments but also remarks, such as most words
    /// after a left arrow.
    DropsRemarks,
    /// Imitates release 0.4.0, which also read values from comments.
    ReadsValuesInComments,
};
inline constexpr std::array kLogParserEditions{LogParserEdition::Current,
                                               LogParserEdition::ReadsValuesInComments,
                                               LogParserEdition::DropsRemarks};

/// Parses `block`, the lines between `situation` and `end` in an assignment file. Returns an error
/// if the logs cannot be parsed. It is also an error if the parser has to alter them, for example
/// by skipping a line with digits or by adding an entry.
[[nodiscard]] Result<situation::ParsedSituation> readAssignedLogs(const QString &block,
                                                                  LogParserEdition edition);

} // namespace flotilla::practice
