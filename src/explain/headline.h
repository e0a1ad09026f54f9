#pragma once

#include "core/options.h"
#include "explain/argument.h"
#include "explain/disk_facts.h"
#include "model/view.h"
#include "model/violation.h"

#include <string>
#include <vector>

namespace flotilla {

class Timeline;

/// The state of a cluster in plain words, in the user's language: who leads, and what it takes to
/// make progress. Both texts are plain text, and may contain a user's command.
struct Headline {
    std::string title;     ///< one short sentence; "" for a cluster without voters
    std::string detail;    ///< one or two sentences; may be empty
    bool isBroken = false; ///< it tells of a violation
    /// Shown in the logs, since the state alone does not tell them.
    std::vector<LostEntries> losses = {};
    Argument argument = {};
    bool isWaitingForTimer = false; ///< the detail names the timer that everything waits for
    /// The text that is the caption of a bookmark, and so gets a flag.
    enum class Flag { None, Title, PaceNote };
    Flag flag = Flag::None;

    bool operator==(const Headline &) const = default;
};

/// options: by server; empty if they are not known. violations: of the run. A violation is the
/// headline for 20 ms from the time at which it happened; with a timeline, the detail also sums up its story.
/// Losses are known only with a timeline. It predicts nothing that the rest of the timeline
/// contradicts, and nothing from scriptActsAt on.
[[nodiscard]] Headline headlineOf(const ClusterView &view,
                                  const std::vector<RaftOptions> &options = {},
                                  const std::vector<Violation> &violations = {},
                                  const Timeline *timeline = nullptr,
                                  Instant scriptActsAt = Instant::never());

} // namespace flotilla
