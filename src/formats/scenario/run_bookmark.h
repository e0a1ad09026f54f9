#pragma once

#include "model/run_place.h"

#include <QString>

#include <cstdint>
#include <optional>
#include <vector>

namespace flotilla {

/// A bookmark: a captioned point in a run that the user can return to.
struct RunBookmark {
    /// The bookmark's exact position among the events at its time. It also identifies the branches
    /// that contain this position.
    ///
    /// Some back ends do not record actions. For their runs, `actions` is 0, `turnsFirst` holds the
    /// moment's number, and `branch` holds the branch's id.
    struct Anchor {
        std::size_t actions = 0; ///< The number of actions before the bookmark (see RunPlace).
        /// The number of events before the bookmark that have the same virtual time as the
        /// bookmark. If an action precedes it at that time, only the events after the latest such
        /// action count.
        std::uint64_t turnsFirst = 0;
        std::uint64_t branch = 0; ///< The hash of the preceding actions, from ActionDigests.

        bool operator==(const Anchor &) const = default;
    };

    Instant at;
    QString caption;
    /// The bookmark's exact position. If empty, the bookmark is placed by its time alone: its flag
    /// is then shown in every branch, and it usually comes after all events at that time.
    std::optional<Anchor> anchor = {};
    /// If true, the bookmark is just a flag on the timeline: it has no caption on the stage and no
    /// list row, and playback does not stop at it.
    bool isOnlyFlag = false;
    Index entry = {}; ///< The entry whose majorities the stage shows at the bookmark; 0 for none.

    /// Returns the bookmark's position in the run. `anchor` must be set.
    [[nodiscard]] RunPlace place() const { return {anchor->actions, at, anchor->turnsFirst}; }
    bool operator==(const RunBookmark &) const = default;
};

/// Computes hashes of a branch's first n actions, which identify the branch up to that point. The
/// actions determine a run, so a hash is also valid in branches that fork off later. It is valid
/// again after Undo and Redo, too. These hashes are stored in files.
class ActionDigests {
public:
    /// Keeps references to `actions` and `names`, which must outlive this object.
    ActionDigests(const Recording &actions, const Names &names);

    /// Returns the anchor for `place`, which the branch must already have reached.
    [[nodiscard]] RunBookmark::Anchor anchorAt(const RunPlace &place);
    /// True if the branch contains the anchored position of `bookmark`, and has already reached it.
    /// `end` is the branch's current position. `bookmark` must have an anchor.
    [[nodiscard]] bool hasPassed(const RunBookmark &bookmark, const RunPlace &end);

private:
    const Recording &m_actions;
    const Names &m_names;
    std::vector<std::uint64_t> m_digestByActionCount{
        0}; ///< Element n is the hash of the first n actions.
};

} // namespace flotilla
