#pragma once

#include "gui/panels/why/why_answer.h"

namespace flotilla {

/// Returns the lines of the section "On this computer": the bytes received, the thread and the
/// saves that were observed for `moment`. `who` selects one endpoint; NodeId{} selects all. A long
/// list is cut off.
///
/// Returns no lines if no observation is found, for example for simulated servers, very old events
/// or the timeline's first moment.
[[nodiscard]] QList<WhyLine> linesOnThisComputer(const Snapshot &snapshot, std::uint64_t moment,
                                                 NodeId who = {});

} // namespace flotilla
