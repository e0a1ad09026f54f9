#pragma once

#include "model/run_place.h"

#include <QString>

#include <cstdint>
#include <optional>
#include <vector>

namespace flotilla {

/// A moment of a run that somebody wants to find again.
struct RunBookmark {
    /// The place among the events of its time, and the branches that have this place.
    /// If the run records no actions, these are 0, the number of the moment, and the branch's id.
    struct Anchor {
        std::size_t actions = 0; ///< as in RunPlace
        std::uint64_t turnsFirst = 0;
        std::uint64_t branch = 0; ///< as of ActionDigests

        bool operator==(const Anchor &) const = default;
    };

    Instant at;
    QString caption;
    /// Without it, the bookmark follows all events of its time, in every branch.
    std::optional<Anchor> anchor = {};
    bool isOnlyFlag = false; ///< it gets no caption on the stage, no row and no stop

    /// Needs an anchor.
    [[nodiscard]] RunPlace place() const { return {anchor->actions, at, anchor->turnsFirst}; }
    bool operator==(const RunBookmark &) const = default;
};

/// Names a branch by its actions up to a place. The actions determine a run, so the name also fits
/// the branches that part later, and it fits again after Undo and Redo. Files have these numbers.
class ActionDigests {
public:
    /// Both must outlive it.
    ActionDigests(const Recording &actions, const Names &names);

    /// place: one that the branch has passed.
    [[nodiscard]] RunBookmark::Anchor anchorAt(const RunPlace &place);
    /// True if the branch has passed the anchor of a bookmark. end: where the branch is now.
    [[nodiscard]] bool hasPassed(const RunBookmark &bookmark, const RunPlace &end);

private:
    const Recording &m_actions;
    const Names &m_names;
    std::vector<std::uint64_t> m_digestByActionCount{0}; ///< by number of actions
};

} // namespace flotilla
