#pragma once

#include "model/run_place.h"

#include <QString>

#include <cstdint>
#include <optional>
#include <vector>

namespace flotilla {

/// A bookmark: a captioned point in a run that the user can return to.
struct RunBookmark {
    /// Identifies the bookmark's exact position among the events at its time, and the branches that
    /// contain this position. If the run records no actions, the three fields hold 0, the moment's
    /// number and the branch's id instead.
    struct Anchor {
        std::size_t actions = 0; ///< The number of actions before the bookmark (see RunPlace).
        /// The number of events (turns) at the same virtual time that precede the bookmark, counted
        /// from the last action at that time.
        std::uint64_t turnsFirst = 0;
        std::uint64_t branch = 0; ///< The hash of the preceding actions, from ActionDigests.

        bool operator==(const Anchor &) const = default;
    };

    Instant at;
    QString caption;
    /// If empty, the bookmark has just a time. It then belongs to every branch, and comes after all
    /// events at that time.
    std::optional<Anchor> anchor = {};
    /// If true, the bookmark is just a flag on the timeline: it has no caption on the stage and no
    /// list row, and playback does not stop at it.
    bool isOnlyFlag = false;

    /// Returns the bookmark's position in the run. `anchor` must be set.
    [[nodiscard]] RunPlace place() const { return {anchor->actions, at, anchor->turnsFirst}; }
    bool operator==(const RunBookmark &) const = default;
};

/// Identifies a branch by a hash of its actions up to a given position. Since the actions determine
/// a run, the hash also matches branches that fork later, and it matches again after Undo and Redo.
/// These hashes are stored in files.
class ActionDigests {
public:
    /// Keeps references to `actions` and `names`, which must outlive this object.
    ActionDigests(const Recording &actions, const Names &names);

    /// Returns the anchor for `place`, which the branch must already have reached.
    [[nodiscard]] RunBookmark::Anchor anchorAt(const RunPlace &place);
    /// True if the branch, whose current position is `end`, has passed the anchor of `bookmark`.
    [[nodiscard]] bool hasPassed(const RunBookmark &bookmark, const RunPlace &end);

private:
    const Recording &m_actions;
    const Names &m_names;
    std::vector<std::uint64_t> m_digestByActionCount{
        0}; ///< Element n is the hash of the first n actions.
};

} // namespace flotilla
