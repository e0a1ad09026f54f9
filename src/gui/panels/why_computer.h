#pragma once

#include "gui/panels/why_answer.h"

namespace flotilla {

/// Returns the lines of the section "On this computer": the bytes received, the thread and the
/// saves that were observed for `moment`. A long list is cut off. Returns no lines for the
/// timeline's first moment, or if the snapshot has no observation for `moment`, as with simulated
/// servers or very old events. `who` selects one endpoint; NodeId{} selects all.
[[nodiscard]] QList<WhyLine> linesOnThisComputer(const Snapshot &snapshot, std::uint64_t moment,
                                                 NodeId who = {});

} // namespace flotilla
