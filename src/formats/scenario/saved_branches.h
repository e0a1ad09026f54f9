#pragma once

// A saved run has its current branch as ordinary lines. The other branches follow as comments, so
// that whatever plays a scenario plays the current branch:
//
//     #| branch 1 "The retry succeeds"
//     #|     at 900000us
//     #| branch 2 parent=1 current

#include "formats/scenario/run_bookmark.h"
#include "formats/scenario/script.h"

#include <QString>

#include <optional>
#include <span>
#include <vector>

namespace flotilla {

/// Begins each line that belongs to a branch.
inline constexpr QLatin1StringView kBranchLineMark("#|");
/// The comment above the first branch.
inline constexpr QLatin1StringView kBranchesHeading(
    "# The branches, each with all its actions. The current one has the lines above.");

/// A branch of a run that is being saved.
struct BranchToSave {
    std::size_t parent = 0; ///< The parent's position in the list, from 1; 0 for the first branch.
    QString name;
    Recording actions;
    Names names;
    RunPlace end;
};

/// Returns the lines that follow the ordinary lines of `branches[current]`, or "" if that is the
/// only branch. Each of `bookmarks` is written once, in the first other branch that has it.
[[nodiscard]] QString branchLinesOf(std::span<const BranchToSave> branches, std::size_t current,
                                    std::vector<RunBookmark> bookmarks);

/// Returns the branch, without statements, that a line such as `branch 2 parent=1` begins. Returns
/// nothing for any other line. `text` lacks kBranchLineMark, and `number` is the line's number.
[[nodiscard]] std::optional<SavedBranch> branchBegunBy(const QString &text, int number);

/// Returns a script with the set-up of `file` and the lines of `branch`, which is one of its
/// branches.
[[nodiscard]] Script scriptOfBranch(const Script &file, const SavedBranch &branch);

/// Returns sentences for a `script` that has several branches, but is played line by line. They
/// name the line that keeps the other branches from being played.
[[nodiscard]] QString unplayedBranchesWords(const Script &script);

} // namespace flotilla
