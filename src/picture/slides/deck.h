#pragma once

#include "core/result.h"
#include "picture/audience.h"
#include "picture/layout.h"

#include <QString>

#include <optional>
#include <variant>
#include <vector>

namespace flotilla {

/// The content of a set of slides: one or more branches of a run, and their look.
struct Deck {
    static constexpr std::size_t kMostPages = 500;

    struct Branch {
        /// The point up to which an earlier branch of the deck has the same past.
        struct Parting {
            std::size_t from = 0; ///< The index of that branch in Deck::branches.
            BranchPoint point;
        };

        Timeline timeline;
        std::vector<Violation> violations = {};
        /// The bookmarks that no earlier branch of the deck has, in the order of the run.
        std::vector<ExportedBookmark> bookmarks = {};
        QString name = {};
        std::optional<Parting> parting = {}; ///< Empty for the first branch.
    };

    std::vector<Branch> branches = {}; ///< In the order of their pages.
    QString title = {};                ///< Empty if the run has no title.
    Theme theme = Theme::light();
    LayoutWishes wishes = {};
    Instant from = {};
    Instant to = Instant::never();
    bool hasOnlyBookmarks = false; ///< If true, only bookmarks and partings get pages.
    /// The name of the run's file, such as "talk.flotilla". Without such a suffix, it is ignored.
    QString runFile = {};

    /// Returns the number of bookmarks in the time range, in all branches.
    [[nodiscard]] std::size_t bookmarkCount() const;
};

struct StepSlide {
    std::size_t number = 0; ///< As in StoryStep.
};
struct BookmarkSlide {
    QString caption;
    Index entry = {}; ///< As in ExportedBookmark.
    /// The number of the step at whose end the bookmark is. That step has no page of its own.
    std::optional<std::size_t> step = {};
};
/// The subject of the first page of a later branch.
struct PartingSlide {
    /// The last page before the parting, counted from 1; 0 if the deck has no such page.
    std::size_t fromPage = 0;
};

/// One page of a deck.
struct Slide {
    std::size_t branch = 0; ///< An index into Deck::branches.
    BranchPoint point;      ///< The state that the page shows.
    std::variant<StepSlide, BookmarkSlide, PartingSlide> subject;

    /// Returns the number of the step that the page tells, also below a bookmark's caption.
    [[nodiscard]] std::optional<std::size_t> step() const;
};

/// Returns the order of a talk: for each branch its parting, and then its own steps and bookmarks
/// in the deck's time range. A step's page has the point of its last fact. If there are more than
/// `most` pages, it stops after `most` + 1.
[[nodiscard]] std::vector<Slide> pagesInOrder(const Deck &deck, std::size_t most);
/// Returns pagesInOrder() with the limit Deck::kMostPages. The page of a step has a later point, at
/// which the step's messages are under way.
[[nodiscard]] std::vector<Slide> slidesOf(const Deck &deck);

/// Returns the headline of `slide`. `view` is the cluster state at Slide::point.
[[nodiscard]] Headline headlineOfSlide(const Deck &deck, const Slide &slide,
                                       const ClusterView &view);

} // namespace flotilla
