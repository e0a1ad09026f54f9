#pragma once

#include "core/result.h"
#include "formats/situation/situation_text.h"

#include <QString>

#include <array>

namespace flotilla::practice {

/// The ways in which the logs of an assignment are read, and were read by released versions.
enum class LogParserEdition {
    Current,
    DropsRemarks,          ///< 0.3.0 dropped the words behind an arrow too
    ReadsValuesInComments, ///< 0.4.0 took values from comments
};
inline constexpr std::array kLogParserEditions{LogParserEdition::Current,
                                               LogParserEdition::ReadsValuesInComments,
                                               LogParserEdition::DropsRemarks};

/// Reads the lines between `situation` and `end`. Refused if a line is skipped or an entry is guessed.
[[nodiscard]] Result<situation::ParsedSituation> readAssignedLogs(const QString &block,
                                                                  LogParserEdition edition);

} // namespace flotilla::practice
