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
    /// text is "" if the return is not offered.
    RunNotice previous;
};

/// The notice that appears when a run has been opened: its text, its buttons and its lifetime.
struct OpeningNotice {
    /// The notice to show with the first frame. Nothing is shown if its text is "".
    RunNotice first;
    /// The label of a second button, which returns to the previous run; "" if there is no such
    /// button.
    QString wayBack = {};
    /// The point in the run that the text of `first` describes, such as the start in "The run is at
    /// its start". If this is empty, a notice with Tone::Offer is withdrawn when the run starts
    /// playing.
    std::optional<BranchPoint> point = {};
    /// The notice that replaces `first` if `first` is still shown when the user leaves `point`. It
    /// is like `first`, but does not say which time is shown.
    RunNotice rest = {};
};

/// Builds the notice for `run`, whose first snapshot is `opened`.
[[nodiscard]] OpeningNotice openingNotice(const LoadedRun &run, const Snapshot &opened,
                                          const OpeningOffers &offers);

} // namespace flotilla
