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
    std::string title;     ///< The first line; "" for a cluster without voters.
    std::string detail;    ///< The second line, which adds to the title; may be empty.
    bool isBroken = false; ///< True if the headline reports a violation.
    /// Lost entries to draw in the log table. They come from the history, since the cluster state
    /// no longer contains them.
    std::vector<LostEntries> losses = {};
    Argument argument = {};
    /// True if the headline describes a wait for a known election timer, or a client's attempts to
    /// reach a leader.
    bool isWaitingForTimer = false;
    /// Says where a bookmark's caption is shown, so that a flag icon can be drawn before it. The
    /// caption takes the place of either the title or the note about the playback speed.
    enum class Flag { None, Title, PaceNote };
    Flag flag = Flag::None;

    bool operator==(const Headline &) const = default;
};

/// Returns the headline that describes `view`. `options` has the options of each server, or is
/// empty if they are unknown. `violations` are those of the whole run; a violation takes over the
/// headline for 20 ms of run time after it has happened, or until a later one does.
///
/// `timeline` may be null. With a timeline, the headline can also include lost entries and the
/// cause of a violation. The timeline's later events are used to check a prediction of which server
/// starts the next election.
///
/// `scriptActsAt` is the earliest time at which the running scenario or lesson may act. Since an
/// action can change the outcome, the headline does not predict which server's timer starts an
/// election at or after that time.
[[nodiscard]] Headline headlineOf(const ClusterView &view,
                                  const std::vector<RaftOptions> &options = {},
                                  const std::vector<Violation> &violations = {},
                                  const Timeline *timeline = nullptr,
                                  Instant scriptActsAt = Instant::never());

} // namespace flotilla
