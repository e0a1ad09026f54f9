#pragma once

#include "gui/files/run_loader.h"

#include <functional>
#include <optional>

namespace flotilla {

/// The actions that the notice of an opened run can offer.
struct OpeningOffers {
    std::function<void()> goToEnd;
    std::function<void()> showFirstBookmark;
    /// Names the run that was open before, and returns to it. The text is "" if no run is kept.
    RunNotice previous;
};

/// The notice of a run that has opened: its text, its buttons and its lifetime.
struct OpeningNotice {
    RunNotice first; ///< Is shown with the first frame, unless its text is "".
    /// The text of a second button, which returns to the previous run; "" without that button.
    QString wayBack = {};
    /// The point that `first` speaks of. If this is empty, an offer lasts until time runs.
    std::optional<BranchPoint> point = {};
    RunNotice rest = {}; ///< Replaces `first` when the window leaves `point`.
};

/// Words the notice for `run`, whose first snapshot is `opened`.
[[nodiscard]] OpeningNotice openingNotice(const LoadedRun &run, const Snapshot &opened,
                                          const OpeningOffers &offers);

} // namespace flotilla
