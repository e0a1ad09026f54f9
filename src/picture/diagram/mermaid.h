#pragma once

#include "core/result.h"
#include "model/timeline.h"

#include <QString>

namespace flotilla {

/// Returns the moments from `first` to `last` as a Mermaid sequence diagram. It selects messages,
/// notes and folded waits much as a Diagram does. Mermaid's arrows have no duration, so a message
/// is listed when it arrives or is dropped, or at the end if it is still in flight. Fails if the
/// range has too many moments, or if the text would be longer than Mermaid accepts by default.
[[nodiscard]] Result<QString> mermaidOf(const Timeline &timeline, std::uint64_t first,
                                        std::uint64_t last, bool hidesIdle = true);

} // namespace flotilla
