#pragma once

#include "picture/slides/deck.h"
#include "session/snapshot.h"

#include <vector>

namespace flotilla {

/// Returns the ids of the branches that the slides of a run tell, each after its parent. These are
/// the current branch, its ancestors, and each branch that has a name or a bookmark of its own.
/// `bookmarks` are those of all branches.
[[nodiscard]] std::vector<int> toldBranchesOf(const Snapshot &live,
                                              const std::vector<RunBookmark> &bookmarks);

/// Returns the branches `told`, a result of toldBranchesOf(), for a deck. A branch continues from
/// the earlier one with which it shares the most, so that the deck tells each step once.
[[nodiscard]] std::vector<Deck::Branch> deckBranchesOf(const Snapshot &live,
                                                       const std::vector<RunBookmark> &bookmarks,
                                                       const std::vector<int> &told);

} // namespace flotilla
