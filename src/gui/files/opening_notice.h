#pragma once

#include "gui/files/run_loader.h"

#include <functional>
#include <optional>

namespace flotilla {

/// The actions that the buttons of an OpeningNotice can trigger.
struct OpeningOffers {
    std::function<void()> goToEnd;
    std::function<void()> showFirstBookmark;
    /// A notice that names the previously open run, with an action that returns to that run. Its
    /// text is "" if no previous run is kept.
    RunNotice previous;
};

/// The notice that appears when a run has been opened: its text, its buttons and its lifetime.
struct OpeningNotice {
    /// The notice to show with the first frame. Nothing is shown if its text is "".
    RunNotice first;
    /// The label of a second button, which returns to the previous run; "" if there is no such
    /// button.
    QString wayBack = {};
    /// The point in the run that the text of `first` describes. If there is no such point, a notice
    /// with Tone::Offer is withdrawn when the run starts playing.
    std::optional<BranchPoint> point = {};
    /// The notice that replaces `first` when the user leaves `point`. It lacks the sentence about
    /// the shown time.
    RunNotice rest = {};
};

/// Builds the notice for `run`, whose first snapshot is `opened`.
[[nodiscard]] OpeningNotice openingNotice(const LoadedRun &run, const Snapshot &opened,
                                          const OpeningOffers &offers);

} // namespace flotilla
