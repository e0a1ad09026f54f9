#pragma once

#include "picture/slides/deck.h"
#include "session/snapshot.h"

#include <map>
#include <optional>
#include <vector>

namespace flotilla {

/// A prepared run, as a presenter pages through it. Its pages are those of the slides, without
/// their limit.
class Talk {
public:
    /// A point of one of the run's branches.
    struct Place {
        int branch = 0; ///< The id of the branch.
        StoryPlace story;

        bool operator==(const Place &) const = default;
    };

    /// Returns the talk of `live`, if its slides have several branches or several bookmarks. A
    /// lesson, a scenario with unplayed lines and a run without recorded actions are no talks.
    [[nodiscard]] static std::optional<Talk> of(const Snapshot &live,
                                                const std::vector<RunBookmark> &bookmarks);

    /// Makes the pages again after a change of the bookmarks or the names. The told branches stay,
    /// unless they have been deleted.
    void update(const Snapshot &live, const std::vector<RunBookmark> &bookmarks);
    /// True if the current branch of `live` is as it was when the talk was made.
    [[nodiscard]] bool isUnchangedIn(const Snapshot &live) const;
    [[nodiscard]] bool tells(int branch) const;

    // Pages are counted from 1. Page 0 is the beginning of the first branch.
    [[nodiscard]] std::size_t pageCount() const { return m_pages.size(); }
    [[nodiscard]] Place placeOfPage(std::size_t page) const;
    [[nodiscard]] PresentedPage contentOfPage(std::size_t page) const;
    /// Returns the first page after `place`, or pageCount() + 1. The talk must tell its branch.
    [[nodiscard]] std::size_t pageAfter(const Place &place) const;
    /// Returns the last page before `place`, or 0. The talk must tell its branch.
    [[nodiscard]] std::size_t pageBefore(const Place &place) const;

private:
    /// Returns the number of pages that the talk shows before it reaches `place`. Those at `place`
    /// count only if `includesPlace` is true.
    [[nodiscard]] std::size_t countPagesUpTo(const Place &place, bool includesPlace) const;
    [[nodiscard]] StoryPlace storyPlaceOf(const Slide &slide) const;

    std::vector<int> m_told;        ///< The id of each branch of `m_deck`.
    std::map<int, RunPlace> m_ends; ///< The end of each branch of the run, told or not.
    Deck m_deck;
    std::vector<Slide> m_pages;
};

} // namespace flotilla
