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
    std::string title;     ///< One short sentence; "" for a cluster without voters.
    std::string detail;    ///< One or two sentences; may be empty.
    bool isBroken = false; ///< True if the headline reports a violation.
    /// Lost entries to draw in the log table. They come from the history, since the cluster state
    /// no longer contains them.
    std::vector<LostEntries> losses = {};
    Argument argument = {};
    /// True if the headline describes a wait for an election timer, or a client's wait for a
    /// leader.
    bool isWaitingForTimer = false;
    /// Says which text shows a bookmark's caption, and is therefore drawn with a flag icon: the
    /// title, or the note about the playback pace.
    enum class Flag { None, Title, PaceNote };
    Flag flag = Flag::None;

    bool operator==(const Headline &) const = default;
};

/// Returns the headline that describes `view`. `options` has the options of each server, or is
/// empty if they are unknown. `violations` are those of the whole run; a violation takes over the
/// headline for 20 ms of run time after it has happened.
///
/// `timeline` may be null. With a timeline, the headline also includes lost entries and the cause
/// of a violation, and it avoids predicting an election that the rest of the timeline contradicts.
///
/// `scriptActsAt` is the earliest time at which a script may act. The headline does not predict
/// which server starts an election at or after that time.
[[nodiscard]] Headline headlineOf(const ClusterView &view,
                                  const std::vector<RaftOptions> &options = {},
                                  const std::vector<Violation> &violations = {},
                                  const Timeline *timeline = nullptr,
                                  Instant scriptActsAt = Instant::never());

} // namespace flotilla
