#pragma once

#include "model/action.h"
#include "model/view.h"

#include <string>
#include <vector>

namespace flotilla {

/// Describes which options of a `set`, `net` or `disk` action make a difference.
struct SettingsEffect {
    /// The action in the scenario language, without the options that make no difference. Empty if
    /// no option or all of them would be omitted.
    std::string shorterText;
    /// True for a `net` or `disk` action with options that changes no existing link or disk. Always
    /// false for `set`, because a trace lacks some options that servers have had from the start.
    bool changesNothing = false;
};

/// A copy of the settings of a run's links, servers and disks at one time.
struct RunSettings {
    LinkTable links;
    std::vector<RaftOptions> options; ///< Indexed by server id.
    std::vector<DiskOptions> disks;   ///< Indexed by server id.

    void assign(const LinkTable &newLinks, const std::vector<RaftOptions> &newOptions,
                const std::vector<ServerView> &servers);
    /// Returns the effect that `action` has on these settings. The result has its default values
    /// for actions other than `set`, `net` and `disk`.
    [[nodiscard]] SettingsEffect effectOf(const Action &action, const Names &names) const;
};

} // namespace flotilla
